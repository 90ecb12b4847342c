import type { RemoteShell } from '../../remote/shell.ts';

/** A write waits only if its socket's buffer is full, and Linux gives each at least twice this much. */
const CLOGGED_BYTES = 8192;
/** The local address and port, the remote ones, and the unacknowledged bytes of a socket that can still send. */
const OPEN_SOCKET = /^ *\d+: (\w+):(\w+) (\w+):(\w+) 0[18] (\w+):/gm;

/** The ports of the sockets on which Toxiproxy may be waiting for a receiver. */
export interface CloggedPorts {
  readonly local: ReadonlySet<number>;
  readonly remote: ReadonlySet<number>;
}

/**
 * @param shell runs in Toxiproxy's network
 * @throws HarnessError if it has ended
 */
export async function findCloggedPorts(shell: Pick<RemoteShell, 'run'>): Promise<CloggedPorts> {
  const table = await shell.run("grep -hv ' 00000000:[0-9A-F]\\{8\\} ' /proc/net/tcp*");
  const ports = { local: new Set<number>(), remote: new Set<number>() };
  for (const [, from, local, to, remote, bytes] of table.matchAll(OPEN_SOCKET)) {
    if (Number(`0x${bytes}`) < CLOGGED_BYTES) continue;
    ports.local.add(Number(`0x${local}`));
    // The gateway shares this network, and its receiver is Toxiproxy itself.
    if (from !== to) ports.remote.add(Number(`0x${remote}`));
  }
  return ports;
}
