import {
  chmodSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  truncateSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import { dockerRuns } from '../../../cli/testing/docker-runs.ts';
import { docker } from '../engine/docker-cli.ts';
import { baseImage } from '../engine/images.ts';
import { formatLabels, RUN_LABEL } from '../engine/names.ts';
import { cleanRun } from '../leftovers/clean.ts';
import { skipsDocker } from '../machine/testing/skip.ts';
import { formatBind } from './make-copies.ts';
import { makeViews } from './make-views.ts';
import { giveToOwner, type ServiceUser } from './owners.ts';
import type { MountView } from './plan-views.ts';

const isSkipped = await skipsDocker("views of the user's folders");
const { results } = dockerRuns();
const runId = `test-${process.pid}-views`;
const labels = { [RUN_LABEL]: runId, splitbrain: '1' };
const image = baseImage();
const NIGHTLY = { tags: 'nightly' };

/** Listens on a socket and a FIFO in `/own`, and prints whether each folder leads to them. */
const PROBE = `const { O_NONBLOCK, O_WRONLY } = fs.constants;
child_process.execSync('mkfifo /own/fifo');
fs.openSync('/own/fifo', O_NONBLOCK);
net.createServer().listen('/own/socket', async () => {
  for (const folder of ['/own', '/view']) {
    const tries = [events.once(net.connect(folder + '/socket'), 'connect'), fs.promises.open(folder + '/fifo', O_WRONLY | O_NONBLOCK)];
    console.log(folder, ...(await Promise.allSettled(tries)).map(({ status }) => status));
  }
  process.exit();
});`;
const SEALED = '/own fulfilled fulfilled\n/view rejected rejected';

let projects = 0;

/** The name of the view's volume. With a user, the owners of its files count as fake. */
async function makeView(
  given: Partial<MountView> & Pick<MountView, 'source'>,
  user?: ServiceUser,
): Promise<string | undefined> {
  const view = { definition: null, volume: 'view', services: ['db'], missingParts: [], ...given };
  const options = {
    project: `splitbrain-${runId}-${++projects}`,
    image,
    labels,
    disks: new Map(),
    users: new Map(user && [['db', user]]),
    folder: results,
    runFolder: results,
    signal: new AbortController().signal,
  };
  const [made] = await makeViews([view], options, user !== undefined);
  return made?.name;
}

const runWith = (view: string | undefined, ...args: string[]) =>
  docker(['run', '--rm', '--network', 'none', '--volume', `${view}:/view:ro,nocopy`, ...args]);
const createVolume = (name: string) =>
  docker(['volume', 'create', ...formatLabels(labels), `${runId}-${name}`]);

describe.skipIf(isSkipped)('a view', () => {
  afterAll(() => cleanRun(runId));

  test('has files of any size and the missing folders, but no socket or FIFO that works', async () => {
    const source = mkdtempSync(join(results, 'a,b:c '));
    mkdirSync(join(source, 'data'));
    writeFileSync(join(source, 'data/large'), '');
    truncateSync(join(source, 'data/large'), 2 ** 31);
    const view = await makeView({ source, missingParts: ['data/n1'] });
    expect(await runWith(view, image, 'ls', '/view/data')).toBe('large\nn1');
    expect(readdirSync(join(source, 'data'))).toEqual(['large']);
    const own = `${formatBind(source)}=false,target=/own`;
    expect(await runWith(view, '--mount', own, image, 'node', '-e', PROBE)).toBe(SEALED);
  });

  test('of an external volume has none that works either', async () => {
    const name = await createVolume('external');
    const view = await makeView({ source: 'own', definition: { external: true, name } });
    expect(await runWith(view, '-v', `${name}:/own`, image, 'node', '-e', PROBE)).toBe(SEALED);
    await expect(makeView({ source: `${name}-2`, definition: { external: true } })).rejects.toThrow(
      'does not exist',
    );
  });

  test('has the files of a volume that its driver mounts', NIGHTLY, async () => {
    const device = mkdtempSync(join(results, 'device'));
    writeFileSync(join(device, 'key'), 'old');
    const definition = { driver_opts: { type: 'none', o: 'bind', device } };
    const view = await makeView({ source: 'keys', definition });
    expect(await runWith(view, image, 'cat', '/view/key')).toBe('old');
    await cleanRun(runId);
    expect(readdirSync(device)).toEqual(['key']);
  });

  test('is a copy if the engine can make no overlay', NIGHTLY, async () => {
    const source = mkdtempSync(join(results, 'deep'));
    writeFileSync(join(source, 'key'), 'old');
    // Linux stacks at most two overlays.
    let name = await makeView({ source });
    for (let depth = 2; depth <= 3 && !name?.endsWith('-copy'); depth++) {
      name = await makeView({ source: 'own', definition: { external: true, name } });
    }
    expect(name).toMatch(/-copy$/);
    expect(await runWith(name, image, 'cat', '/view/key')).toBe('old');
  });

  describe('of files with fake owners', () => {
    const root = { user: '', image, isFixed: false };

    /** Who owns a private key and a large public file in the view. */
    async function listOwners(user: ServiceUser): Promise<string> {
      const source = mkdtempSync(join(results, 'project'));
      mkdirSync(join(source, 'certs'), { mode: 0o700 });
      writeFileSync(join(source, 'certs/key'), 'secret', { mode: 0o600 });
      writeFileSync(join(source, 'certs/large'), '');
      chmodSync(join(source, 'certs/large'), 0o644);
      truncateSync(join(source, 'certs/large'), 2 ** 31);
      const view = await makeView({ source }, user);
      return await runWith(
        view,
        '-w',
        '/view/certs',
        image,
        'stat',
        '-c',
        '%n %a %u',
        '.',
        'key',
        'large',
      );
    }
    const me = process.getuid?.();

    test('gives the private ones to the user that an entrypoint may become, and copies no others', async () => {
      expect(await listOwners(root)).toBe(`. 700 1000\nkey 600 1000\nlarge 644 ${me}`);
    });

    test("gives them to a user whose number only the service's image has", NIGHTLY, async () => {
      expect(await listOwners({ ...root, user: 'nobody:root' })).toContain('key 600 65534');
    });

    test('leaves them to a service that must stay root', NIGHTLY, async () => {
      expect(await listOwners({ ...root, isFixed: true })).toContain(`key 600 ${me}`);
    });
  });

  test('that is a copy can be given to a user', NIGHTLY, async () => {
    const name = await createVolume('owner');
    await giveToOwner(name, '65534', { image, labels, users: new Map() });
    expect(await runWith(name, image, 'stat', '-c', '%u', '/view')).toBe('65534');
  });
});
