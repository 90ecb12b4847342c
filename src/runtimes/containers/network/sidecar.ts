import { quote } from 'shlex';
import { RemoteShell } from '../../remote/shell.ts';
import { formatLabels, type RunLayout, toxiproxyContainer } from '../engine/names.ts';

/** Has what the sidecar's programs have printed. */
export const SIDECAR_OUTPUT = '/tmp/output';

/** What a container of ours is made of. */
export interface SidecarOptions {
  readonly image: string;
  readonly labels: Readonly<Record<string, string>>;
}

/**
 * Starts a container with a shell in Toxiproxy's network, because Toxiproxy's own image has none.
 *
 * @param options more options of `docker run`
 */
export function openSidecar(
  layout: RunLayout,
  { image, labels }: SidecarOptions,
  options: readonly string[],
): RemoteShell {
  const name = `${layout.project}-sidecar`;
  return new RemoteShell(name, [
    'docker',
    ...['run', '--interactive', '--name', name, '--log-driver', 'none', ...formatLabels(labels)],
    ...['--cap-drop', 'ALL', '--cap-add', 'NET_BIND_SERVICE', ...options],
    ...['--network', `container:${toxiproxyContainer(layout)}`, image, 'sh'],
  ]);
}

/**
 * Waits for the sidecar, and starts these JavaScript programs there, in one process.
 *
 * @throws HarnessError if its container does not start
 */
export async function startPrograms(
  sidecar: RemoteShell,
  programs: readonly string[],
): Promise<void> {
  const start = `node --eval ${quote(programs.join('\n'))} >${SIDECAR_OUTPUT} 2>&1 &`;
  await sidecar.run(programs.length === 0 ? 'true' : start);
}
