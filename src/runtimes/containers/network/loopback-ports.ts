import { once } from 'node:events';
import { Worker } from 'node:worker_threads';

/** Where the connections to a loopback port go. */
export interface Onward {
  readonly host: string;
  readonly port: number;
  /** Sent before the client's data. */
  readonly header?: string;
}

/** Ports on loopback that lead into a run's network. */
export interface LoopbackPorts {
  readonly ports: readonly number[];
  /** Also ends its connections. */
  close(): void;
}

const PROGRAM = `const net = require('node:net');
const { parentPort, workerData } = require('node:worker_threads');
const options = { noDelay: true, allowHalfOpen: true };
const forward = (from, to) => from.on('error', () => {}).on('close', () => to.destroySoon()).pipe(to);
const listen = ({ host, port, header }) => new Promise((resolve) => {
  const server = net.createServer(options, (client) => {
    const onward = net.connect({ ...options, host, port });
    if (header) onward.write(header);
    forward(client, onward);
    forward(onward, client);
  }).listen(0, '127.0.0.1', () => resolve(server.address().port));
});
Promise.all(workerData.map(listen)).then((ports) => parentPort.postMessage(ports));`;

/**
 * Opens a port for each destination. Docker could publish them, but needs a process and several
 * firewall rules for each. They have their own thread, because a client may block the main one.
 *
 * @param onFailure called if that thread fails
 */
export async function openLoopbackPorts(
  destinations: readonly Onward[],
  onFailure: (error: Error) => void,
): Promise<LoopbackPorts> {
  const worker = new Worker(PROGRAM, { eval: true, execArgv: [], workerData: destinations });
  const [ports] = await once(worker.on('error', onFailure), 'message');
  return { ports, close: () => void worker.terminate() };
}
