import { docker, tryDocker } from '../engine/docker-cli.ts';
import { formatLabels } from '../engine/names.ts';

/**
 * Defines `mounts` and `hasFakeOwners` in a program that runs in a container. Engines in a virtual
 * machine, such as Docker Desktop, get the user's files through these file systems. There, a file
 * may seem to belong to whoever looks at it, so our containers see root.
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
  /** Whether it lacks the right to become another user. */
  readonly isFixed: boolean;
}

/** What is needed to find and to change owners. */
interface OwnerOptions {
  /** Of our own containers. */
  readonly image: string;
  readonly labels: Readonly<Record<string, string>>;
  /** By service. */
  readonly users: ReadonlyMap<string, ServiceUser>;
}

/** The last accounts of images that have added none. */
const BASE_ACCOUNTS = ['root', 'nobody', '_apt'];

const isRoot = ({ user }: ServiceUser) => /^(?:root|0|)(?::|$)/.test(user);

/**
 * The number of the user who needs the files of these services: the first one that is not root. If
 * all start as root, an entrypoint may still change to the account that its image has added last.
 * Root can use that one's files too.
 *
 * @throws HarnessError if the engine fails
 */
export async function findOwner(
  services: readonly string[],
  { users, labels }: OwnerOptions,
): Promise<string | undefined> {
  const all = services.flatMap((service) => users.get(service) ?? []);
  const named = all.find((user) => !isRoot(user));
  if (named === undefined) {
    if (all.some(({ isFixed }) => isFixed)) return undefined;
    for (const image of new Set(all.map((user) => user.image))) {
      const last = (await readAccounts(image, labels)).at(-1);
      if (last !== undefined && !BASE_ACCOUNTS.includes(last.name ?? '')) return last.id;
    }
    return undefined;
  }
  const [name = ''] = named.user.split(':');
  if (/^\d+$/.test(name)) return name;
  // Docker reports an unknown user when the service starts.
  return (await readAccounts(named.image, labels)).find((account) => account.name === name)?.id;
}

/**
 * Gives a user the files of root in a volume.
 *
 * @throws HarnessError if the engine fails
 */
export async function giveToOwner(
  volume: string,
  owner: string,
  { image, labels }: OwnerOptions,
): Promise<void> {
  await docker([
    ...['run', '--rm', '--network', 'none', ...formatLabels(labels)],
    ...['--mount', `type=volume,source=${volume},target=/to,volume-nocopy`, image],
    ...['chown', '--recursive', '--no-dereference', '--from=0', owner, '/to'],
  ]);
}

/** It starts nothing, because the image may have no program but the store. */
async function readAccounts(image: string, labels: OwnerOptions['labels']) {
  const container = await docker(['create', ...formatLabels(labels), image, 'unused']);
  const { stdout: tar } = await tryDocker(['cp', '--follow-link', `${container}:/etc/passwd`, '-']);
  await docker(['rm', '--volumes', container]);
  const lines = tar.replaceAll('\0', '\n').matchAll(/^([^:\n]+):[^:\n]*:(\d+):/gm);
  return [...lines].map(([, name, id]) => ({ name, id }));
}
