import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, onTestFinished, test } from 'vitest';
import { command, runFolder, temporaryFolder } from '../../cli/testing/command.ts';
import { skipsDocker } from '../../runtimes/containers/machine/testing/skip.ts';

const STORE = fileURLToPath(new URL('testing/snapshot-store', import.meta.url));
/** The second and the third start fail. */
const SCRIPT = `echo >>/starts
case $(wc -l </starts) in
  2) echo 'the lock is taken'; exit 1 ;;
  3) echo 'FATAL bad table'; exit 0 ;;
esac
exec node /program/server.mjs`;

test.skipIf(await skipsDocker('exits'))(
  'an allowed message excuses only the process that printed it',
  async () => {
    const { path, remove } = temporaryFolder();
    onTestFinished(remove);
    cpSync(STORE, path, { recursive: true });
    const compose = join(path, 'compose.yaml');
    const script = JSON.stringify(['sh', '-c', SCRIPT.split('$').join('$$')]);
    writeFileSync(
      compose,
      readFileSync(compose, 'utf8').replace('[node, /program/server.mjs]', () => script),
    );
    writeFileSync(join(path, 'splitbrain.yaml'), 'allowedExits: [lock is taken]\n', { flag: 'a' });
    const [scenario, results] = [join(path, 'crash.yaml'), join(path, 'results')];
    writeFileSync(scenario, 'name: crash\nsteps: [{ at: 0s, crash: db, for: 100ms }]\n');
    const { stdout, stderr } = await command(
      'run',
      ...['--system', path, '--scenario', scenario, '--results', results, '--duration', '15s'],
    );
    expect(stdout, stderr).toMatch(
      /^violation: failed restart: .* db exited with code 0 .*: FATAL bad table$/m,
    );
    expect(stdout).toMatch(/^ {2}exits +db exited with code 1 .*: the lock is taken$/m);
    const log = readFileSync(join(runFolder(results), 'nodes', 'db.log'), 'utf8');
    expect(log.replaceAll(/^\S+ /gm, '').trim().split('\n').slice(-7)).toEqual([
      '--- splitbrain: the node was killed by a fault',
      '--- splitbrain: the node started',
      'the lock is taken',
      "--- splitbrain: the node exited with code 1 (excused by 'allowedExits')",
      '--- splitbrain: the node started',
      'FATAL bad table',
      '--- splitbrain: the node exited with code 0 (no excuse)',
    ]);
  },
);
