import { docker, tryDocker } from '../engine/docker-cli.ts';
import { formatLabels } from '../engine/names.ts';

/**
 * Defines `mounts` and `hasFakeOwners` in a program that runs in a container. Engines in a virtual
 * machine, such as Docker Desktop, get the user's files through these file systems. There, a file may
 * seem to belong to whoever looks at it, so our containers see root.
 */
export const FIND_MOUNTS = `const mounts = fs.readFileSync('/proc/mounts', 'utf8').trim().split('\\n')
  .map((line) => line.split(' ')).map(([, path, type]) => ({ path, type }));
const hasFakeOwners = (at) => mounts.some(({ path, type }) =>
  path === at && ['fakeowner', 'virtiofs', '9p', 'fuse.grpcfuse', 'fuse.osxfs'].includes(type));`;

/** As whom a service starts. */
export interface ServiceUser {
  /** A name or a number, with or without a group. Empty for root. */
  readonly user: string;
  /** Has the number for a name. */
  readonly image: string;
}

/** The first user of these services that is not root. */
export function findUser(
  services: readonly string[],
  users: ReadonlyMap<string, ServiceUser>,
): ServiceUser | undefined {
  return services
    .flatMap((service) => users.get(service) ?? [])
    .find(({ user }) => !/^(?:root|0|)(?::|$)/.test(user));
}

/**
 * Gives a user the files of root in a volume.
 *
 * @throws HarnessError if the engine fails
 */
export async function giveToUser(
  volume: string,
  user: ServiceUser,
  { image, labels }: { readonly image: string; readonly labels: Readonly<Record<string, string>> },
): Promise<void> {
  const id = await findUserId(user, formatLabels(labels));
  // Docker reports an unknown user when the service starts.
  if (id === undefined) return;
  await docker([
    ...['run', '--rm', '--network', 'none', ...formatLabels(labels)],
    ...['--mount', `type=volume,source=${volume},target=/to,volume-nocopy`, image],
    ...['chown', '--recursive', '--no-dereference', '--from=0', id, '/to'],
  ]);
}

/** It starts nothing, because the image may have no program but the store. */
async function findUserId(
  { user, image }: ServiceUser,
  labels: readonly string[],
): Promise<string | undefined> {
  const [name = ''] = user.split(':');
  if (/^\d+$/.test(name)) return name;
  const container = await docker(['create', ...labels, image, 'unused']);
  const { stdout: tar } = await tryDocker(['cp', '--follow-link', `${container}:/etc/passwd`, '-']);
  await docker(['rm', '--volumes', container]);
  const lines = tar.replaceAll('\0', '\n').split('\n');
  return lines.find((line) => line.startsWith(`${name}:`))?.split(':')[2];
}
