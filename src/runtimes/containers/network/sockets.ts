/** Reads the kernel's table of the TCP sockets in Toxiproxy's network. */
import type { RemoteShell } from '../../remote/shell.ts';

/**
 * A write waits only if its socket's buffer is full, and Linux gives each at least twice this much.
 */
const CLOGGED_BYTES = 8192;
/**
 * Of a socket that can still send: the local address and port, the remote ones, the unacknowledged
 * bytes, its timer, and how often it has sent them again.
 */
const OPEN_SOCKET = /^ *\d+: (\w+):(\w+) (\w+):(\w+) 0[18] (\w+):\w+(?: (\w+):\w+ (\w+))?/gm;
/** The local port of an established connection. */
const CONNECTED_PORT = /^ *\d+: \w+:(\w+) \w+:\w+ 01 /gm;
/** The timer of a socket whose receiver has no room. */
const PROBE_TIMER = '04';

/** The ports of the sockets on which Toxiproxy may be waiting for a receiver. */
export interface CloggedPorts {
  readonly local: ReadonlySet<number>;
  readonly remote: ReadonlySet<number>;
}

/**
 * @param shell runs in Toxiproxy's network
 * @param hasAnyBacklog whether a socket also counts if so little waits in it that Toxiproxy can
 *   still write
 * @throws HarnessError if it has ended
 */
export async function findCloggedPorts(
  shell: Pick<RemoteShell, 'run'>,
  hasAnyBacklog = false,
): Promise<CloggedPorts> {
  const table = await shell.run("grep -hv ' 00000000:[0-9A-F]\\{8\\} ' /proc/net/tcp*");
  const ports = { local: new Set<number>(), remote: new Set<number>() };
  for (const [, from, local, to, remote, bytes, timer, retries = 0] of table.matchAll(
    OPEN_SOCKET,
  )) {
    const isWaiting = timer === PROBE_TIMER || Number(`0x${retries}`) > 0;
    if (Number(`0x${bytes}`) < CLOGGED_BYTES && !(hasAnyBacklog && isWaiting)) continue;
    ports.local.add(Number(`0x${local}`));
    // The gateway shares this network, and its receiver is Toxiproxy itself.
    if (from !== to) ports.remote.add(Number(`0x${remote}`));
  }
  return ports;
}

/** How many connections Toxiproxy has accepted on these ports, and not yet closed. */
export async function countConnections(
  shell: Pick<RemoteShell, 'run'>,
  ports: readonly number[],
): Promise<number> {
  const table = await shell.run('cat /proc/net/tcp*');
  return [...table.matchAll(CONNECTED_PORT)].filter(([, port]) =>
    ports.includes(Number(`0x${port}`)),
  ).length;
}
