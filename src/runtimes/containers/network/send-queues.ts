import { RemoteShell } from '../../remote/shell.ts';
import { docker } from '../engine/docker-cli.ts';
import {
  formatLabels,
  type Layout,
  networkContainer,
  toxiproxyContainer,
} from '../engine/names.ts';

/** A write waits only if its socket's buffer is full, and Linux gives each at least twice this much. */
const CLOGGED_BYTES = 8192;
/** The local port, the remote port and the unacknowledged bytes of a socket that can still send. */
const OPEN_SOCKET = /^ *\d+: \w+:(\w+) \w+:(\w+) 0[18] (\w+):/gm;

/** The ports of the sockets on which Toxiproxy may be waiting for a receiver. */
export interface CloggedPorts {
  readonly local: ReadonlySet<number>;
  readonly remote: ReadonlySet<number>;
}

/**
 * Opens a shell in Toxiproxy's network. Its own image has none, so this starts a container with the
 * image and the labels of a holder.
 *
 * @throws HarnessError if the holder does not exist
 */
export async function openToxiproxyShell(layout: Layout): Promise<RemoteShell> {
  const holder = networkContainer(layout, layout.nodes[0] ?? 1);
  const config = await docker(['inspect', '--format', '{{json .Config}}', holder]);
  const { Image, Labels } = JSON.parse(config) as { Image: string; Labels: Record<string, string> };
  const ours = Object.entries(Labels).filter(([label]) => label.startsWith('splitbrain'));
  const name = `${layout.project}-queues`;
  await docker([
    ...['create', '--interactive', '--name', name, '--cap-drop', 'ALL', '--log-driver', 'none'],
    ...formatLabels(Object.fromEntries(ours)),
    ...['--network', `container:${toxiproxyContainer(layout)}`, Image, 'sh'],
  ]);
  return new RemoteShell(name, ['docker', 'start', '--interactive', name]);
}

/**
 * @param shell runs in Toxiproxy's network
 * @throws HarnessError if it has ended
 */
export async function findCloggedPorts(shell: Pick<RemoteShell, 'run'>): Promise<CloggedPorts> {
  const table = await shell.run("grep -hv ' 00000000:[0-9A-F]\\{8\\} ' /proc/net/tcp*");
  const ports = { local: new Set<number>(), remote: new Set<number>() };
  for (const [, local, remote, bytes] of table.matchAll(OPEN_SOCKET)) {
    if (Number(`0x${bytes}`) < CLOGGED_BYTES) continue;
    ports.local.add(Number(`0x${local}`));
    ports.remote.add(Number(`0x${remote}`));
  }
  return ports;
}
