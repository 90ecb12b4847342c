import type { NodeId, RaftMessage } from '../../raft/messages.ts';
import type { Host } from '../host.ts';
import type { AdminOrder, AdminReply, ServerConfig, Status } from '../protocol.ts';
import { Turn } from './event-loop-turn.ts';
import { FolderDisk } from './folder-disk.ts';
import { HttpPort } from './http/http-port.ts';
import { ClientPort } from './network/client-port.ts';
import type { RequestHandler } from './network/parse-request.ts';
import { Peers } from './network/peers.ts';
import { RealHost } from './real-host.ts';
import type { NodeSettings } from './settings.ts';
import { TraceFile } from './trace-file.ts';
import { Uptime } from './uptime.ts';

/** The part of `Server` that the host uses. */
export interface NodeServer {
  start(done: (error: Error | null) => void): void;
  onPeerMessage(from: NodeId, message: RaftMessage): void;
  onClientRequest: RequestHandler;
  /** Executes an operator's order, or refuses it with a reason. */
  order(order: AdminOrder): AdminReply;
  /** Runs the effects of everything that arrived since the last flush. */
  flush(): void;
  /** Null until it has started. */
  status(): Status | null;
  stop(): void;
}

export type ServerFactory = (host: Host, config: ServerConfig) => NodeServer;

/** A running node. */
export interface RunningNode {
  /** The ports that it listens on. Differs from the settings if those say 0. */
  readonly ports: NodeSettings['ports'];
  status(): Status;
  /** Stops the node gracefully. Resolves when all its files and connections are closed. */
  stop(): Promise<void>;
}

/**
 * Starts a node. Its server recovers from disk before the ports open, so nobody talks to a node
 * that does not know its state yet.
 *
 * @param fatal ends the process. Called at most once; the node sends nothing after it.
 * @throws Error if recovery fails or a port is not available
 */
export async function runNode(
  settings: NodeSettings,
  createServer: ServerFactory,
  fatal: (reason: string) => void,
): Promise<RunningNode> {
  const { id } = settings.server;
  const { dataFolder, traceFile } = settings;
  const uptime = settings.server.reads === 'lease' && traceFile !== null ? Uptime.open() : null;
  const trace = traceFile === null ? null : new TraceFile(traceFile, id, Date.now, uptime);
  const flushTrace = (): void => trace?.flush();
  const disk = new FolderDisk(dataFolder, flushTrace);
  const host = new RealHost({
    id,
    disk,
    uptime,
    send: (to, message) => peers.send(to, message),
    trace: (record) => trace?.write(record),
    fatal: (reason) => {
      // The trace may be on the disk that is full.
      try {
        trace?.flush();
      } finally {
        fatal(reason);
      }
    },
  });
  const server = createServer(host, settings.server);
  const { peers, clients, http } = connectServer(server, settings, { host, disk, flushTrace });
  const stop = async (): Promise<void> => {
    server.stop();
    peers.close();
    clients.close();
    await http.close();
    await disk.settled();
    disk.close();
    trace?.close();
    uptime?.close();
  };
  try {
    await startServer(server);
    const { incarnation } = requireStatus(server);
    const at = (port: number): { host: string; port: number } => ({ host: settings.host, port });
    const ports = {
      peer: await peers.open(at(settings.ports.peer), incarnation),
      client: await clients.open(at(settings.ports.client), incarnation),
      http: await http.open(at(settings.ports.http)),
    };
    return { ports, status: () => requireStatus(server), stop };
  } catch (error) {
    await stop();
    throw error;
  }
}

/** Creates the ports that lead to a server. They are not open yet. */
function connectServer(
  server: NodeServer,
  settings: NodeSettings,
  { host, disk, flushTrace }: { host: Host; disk: FolderDisk; flushTrace: () => void },
): { readonly peers: Peers; readonly clients: ClientPort; readonly http: HttpPort } {
  const { id } = settings.server;
  const turn = new Turn({ flush: () => server.flush(), beforeSend: flushTrace });
  const onRequest: RequestHandler = (clientHost, request, reply) =>
    server.onClientRequest(clientHost, request, reply);
  const peers = new Peers({
    id,
    addresses: settings.peers,
    electionTimeoutMs: settings.server.electionTimeoutMs,
    randomInt: (limit) => host.randomInt(limit),
    sendLater: turn.sendToPeerLater,
    onMessage: (from, message) => server.onPeerMessage(from, message),
    onBatchEnd: turn.flushLater,
  });
  const clients = new ClientPort({
    id,
    sendLater: turn.sendToClientLater,
    onRequest,
    onBatchEnd: turn.flushLater,
  });
  const http = new HttpPort({
    id,
    onRequest,
    onBatchEnd: turn.flushLater,
    beforeSend: flushTrace,
    status: () => ({ ...requireStatus(server), disk: { syncs: disk.syncs } }),
    order: (order) => server.order(order),
  });
  return { peers, clients, http };
}

function startServer(server: NodeServer): Promise<void> {
  return new Promise((resolve, reject) => {
    server.start((error) => (error === null ? resolve() : reject(error)));
  });
}

function requireStatus(server: NodeServer): Status {
  const status = server.status();
  if (status === null) throw new Error('the server has no status before it has started');
  return status;
}
