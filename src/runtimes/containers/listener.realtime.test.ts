import {
  chmodSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  realpathSync,
  rmSync,
  symlinkSync,
} from 'node:fs';
import { release } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { execa } from 'execa';
import { afterAll, beforeAll, describe, expect, onTestFinished, test, vi } from 'vitest';
import { packageFolder } from '../../base/package-folder.ts';
import { hashOf } from '../../base/random.ts';
import { eventually, temporaryFolder } from '../../cli/testing/command.ts';
import { DATA_VARIABLE, Listener } from './listener.ts';
import { canRun, compileC } from './testing/build-clocks.ts';

const { path, remove } = temporaryFolder();
const programs = join(path, 'bin');
afterAll(remove);

const LETTERS = 'abcdefghijklmnopqrstuvwxyz';

/** `sync(name)` syncs a file, and prints its name or the error. */
const PRELUDE = `const fs = require('node:fs');
// Newer versions of Node throw if an open file is collected as garbage.
globalThis.files = [];
const sync = async (name) => {
  const file = await fs.promises.open(name, 'a');
  files.push(file);
  console.log(await file.sync().then(() => name, ({ code }) => code));
};`;

async function setUp() {
  rmSync(join(programs, 'points'), { force: true });
  const onFailure = vi.fn();
  const listener = new Listener('n1', [join(programs, 'relay')], onFailure);
  onTestFinished(() => listener.close());
  await listener.update();
  const data = realpathSync(mkdtempSync(join(path, 'data-')));
  const launch = (...words: readonly string[]) => {
    const env = { [DATA_VARIABLE]: data };
    // A container ends all its processes together.
    const inContainer = [
      '--pid',
      '--fork',
      '--kill-child',
      '--mount-proc',
      join(programs, 'listen'),
    ];
    const node = execa('unshare', [...inContainer, ...words], { cwd: data, env, reject: false });
    onTestFinished(() => void node.kill('SIGKILL'));
    let output = '';
    node.stdout.on('data', (text) => {
      output += text;
    });
    return { node, lines: () => output.split('\n').slice(0, -1) };
  };
  const start = (script: string) =>
    launch(process.execPath, '--eval', `${PRELUDE} (async () => { ${script} })()`);
  return { listener, onFailure, data, start, launch };
}

const canUnshare = !(
  await execa('unshare', ['--pid', '--fork', '--mount-proc', 'true'], { reject: false })
).failed;

const hasNewKernel = release().localeCompare('5.19', 'en', { numeric: true }) >= 0;

describe.runIf(canUnshare && hasNewKernel && (await canRun('gcc')))(
  'the listener for crash points',
  () => {
    let diskCalls: string;
    beforeAll(async () => {
      diskCalls = await compileC('disk-calls', path);
      await execa('sh', [join(packageFolder(), 'docker/points/build'), programs]);
    });

    test('names each call in the data by the pattern of its file, and leaves the program as it is', async () => {
      const { listener, data, start } = await setUp();
      mkdirSync(join(data, 'wal'));
      symlinkSync(join(data, 'wal'), `${data}-link`);
      const names = [
        'wal/0000000000000000-00000000000000af.wal',
        'wal/0000000000000001-0000000000000b00.wal',
        'db.tmp.3141592',
        'log12',
        'tmpX3kQ9z',
        '123e4567-e89b-abcd-a456-426614174000.sst',
        'with space\tand tab',
        `${path}/outside`,
      ];
      const { node } = start(`
      for (const name of ${JSON.stringify(names)}) await sync(name);
      fs.renameSync('wal/../log12', 'log13');
      fs.unlinkSync('${data}-link/${names[0]?.slice(4)}');
      console.log('pid', process.pid);
      process.stdin.on('end', () => process.exit(7)).resume();`);
      await eventually('the last call is counted', () => listener.calls.has('remove:wal/#.wal'));
      node.stdin.end();
      const { exitCode, stdout } = await node;
      expect([exitCode, stdout.split('\n').at(-1), listener.obstacle]).toEqual([7, 'pid 1', null]);
      expect(Object.fromEntries(listener.calls)).toEqual({
        'sync:wal/#.wal': 2,
        'sync:db.tmp.#': 1,
        'sync:log#': 1,
        'sync:#': 1,
        'sync:#.sst': 1,
        'sync:with?space?and?tab': 1,
        'rename:log#': 1,
        'remove:wal/#.wal': 1,
      });
    });

    test.each(['removed', 'killed'])(
      'a trap after a call stops its thread before the next step, until it is %s',
      async (end) => {
        const { listener, data, start } = await setUp();
        await listener.setTrap({
          points: ['rename:old'],
          isExcept: false,
          skips: 0,
          hold: 'disk',
          isAfter: true,
        });
        const { node } = start(
          `fs.writeFileSync('old', ''); fs.renameSync('old', 'new'); fs.writeFileSync('next', '');`,
        );
        await eventually(
          'the call is made',
          () => listener.held !== null && readdirSync(data).includes('new'),
        );
        await sleep(100);
        expect(readdirSync(data)).toEqual(['new']);
        if (end === 'killed') node.kill('SIGKILL');
        else await listener.setTrap(null);
        await node;
        expect(readdirSync(data).includes('next')).toBe(end === 'removed');
      },
    );

    test.each([
      ['point', ['before', 'other']],
      ['disk', ['before']],
    ] as const)(
      'a trap holds the %s until it is removed, whatever signals come',
      async (hold, passed) => {
        const { listener, start } = await setUp();
        await listener.setTrap({
          points: ['sync:before', 'sync:other'],
          isExcept: true,
          skips: 0,
          hold,
        });
        const { node, lines } = start(`
      process.on('SIGUSR2', () => {});
      await sync('before');
      const held = sync('rare');
      await new Promise((go) => process.stdin.once('data', go));
      process.kill(process.pid, 'SIGUSR2');
      await Promise.all([held, sync('other')]);
      process.exit();`);
        await eventually('the trap has caught a call', () => listener.held !== null);
        node.stdin.write('go');
        await eventually('the other call is made', () => listener.calls.has('sync:other'));
        await eventually('all others have passed', () => lines().length >= passed.length);
        await sleep(100);
        expect([listener.held, lines()]).toEqual(['sync:rare', passed]);
        await listener.setTrap(null);
        await node;
        expect(lines().sort()).toEqual(['before', 'other', 'rare']);
      },
    );

    test('gives one name to all points after the first 200', async () => {
      const { listener, start } = await setUp();
      const letters = (i: number) =>
        [...`${i}`].map((digit) => 'ghijklmnop'[Number(digit)]).join('');
      const names = Array.from({ length: 205 }, (_, i) => letters(i));
      start(`for (const name of ${JSON.stringify(names)}) await sync(name);
        fs.renameSync('g', 'last'); await new Promise((go) => setTimeout(go, 1e6));`);
      await eventually('the last call is counted', () => listener.calls.has('rename:*'));
      expect([listener.calls.size, listener.calls.get('sync:*')]).toEqual([202, 5]);
    });

    test('fails one sync, also in a process that starts later', async () => {
      const { listener, start } = await setUp();
      await listener.setProblem({ failsNextSync: true });
      expect((await start("await sync('a'); await sync('a')").node).stdout).toBe('EIO\na');
      await eventually('the failure is known', () => listener.hasFailedSync);
      await listener.update();
      expect((await start("await sync('a')").node).stdout).toBe('a');
      await listener.update();
      expect([listener.hasFailedSync, listener.affectedCalls]).toEqual([false, 1]);
    });

    test.each([
      ['goes on', "await sync('a'); await sync('a')", 1, true],
      [
        'leaves the rest to another one',
        "await sync('a'); require('child_process').execSync('/bin/sync a')",
        1,
        false,
      ],
      ['has the file open twice', "fs.openSync('a', 'w'); await sync('a')", 0, false],
    ])(
      'knows whether a process that %s answers for dropped pages',
      async (_, script, drops, isAnswerable) => {
        const { listener, start } = await setUp();
        listener.dropPages = vi.fn();
        await listener.setProblem({ failsNextSync: true });
        expect((await start(script).node).stdout).toMatch(/^EIO/);
        await listener.update();
        expect(listener.dropPages).toHaveBeenCalledTimes(drops);
        expect(listener.isAnswerable).toBe(isAnswerable);
      },
    );

    test.each([
      ['mkstemp', 'state.', 6, `${LETTERS}${LETTERS.toUpperCase()}0123456789`, 'sync:state.#'],
      ['Python', 'tmp', 8, `${LETTERS}0123456789_`, 'sync:#'],
    ])(
      'gives the random names of %s one point, also after a restart',
      async (_, prefix, length, alphabet, point) => {
        const { listener, start } = await setUp();
        const draw = (i: number) =>
          Array.from(
            { length },
            (_, j) => alphabet[hashOf(hashOf(1, i), j) % alphabet.length],
          ).join('');
        const syncAll = async (names: readonly string[], last: string) => {
          const { node } = start(
            `for (const name of ${JSON.stringify([...names, last])}) await sync(name); process.stdin.resume();`,
          );
          await eventually('the last call is counted', () => listener.calls.has(`sync:${last}`));
          node.stdin.end();
          await node;
        };
        await syncAll(
          Array.from({ length: 300 }, (_, i) => prefix + draw(i)),
          'state.tmp',
        );
        expect(listener.calls.get(point)).toBeGreaterThan(295);
        const plain = prefix + 'x'.repeat(length);
        listener.calls.clear();
        await syncAll([plain], 'checkpoints');
        expect([...listener.calls.keys()]).toEqual([point, 'sync:checkpoints']);
        // A fixed name may look like one of them.
        await listener.setTrap({
          points: [`sync:${plain}`],
          isExcept: false,
          skips: 0,
          hold: 'disk',
        });
        start(`await sync('${plain}')`);
        await eventually('a scenario can still name it', () => listener.held === `sync:${plain}`);
      },
    );

    test.each(['setuid', 'msync'])('fails only a sync of the data: %s', async (how) => {
      const { listener, data, launch } = await setUp();
      for (const folder of [path, data]) chmodSync(folder, 0o777);
      await listener.setProblem({ failsNextSync: true });
      const { stdout } = await launch(diskCalls, how, `../outside-${how}`, 'no/name', 'a').node;
      expect(stdout).toMatch(/^synced\n(?!Input).*\nInput\/output error$/);
    });

    test('lets no signal fail a call that it has not received yet', async () => {
      const { listener, launch } = await setUp();
      let output: PromiseLike<{ stdout: string }> | undefined;
      await listener.restDuring(async () => {
        const { node, lines } = launch(diskCalls, 'signals', 'a');
        output = node;
        await eventually('signals have come', () => lines().length > 1);
      });
      expect((await output)?.stdout).toContain('synced');
    });

    test('names WSL if another listener exists', async () => {
      const { listener, launch } = await setUp();
      await launch(join(programs, 'listen'), 'true').node;
      await listener.update();
      expect(listener.obstacle).toMatch(/resource busy.*networkingMode=nat/);
    });

    test('delays calls', async () => {
      const { listener, start } = await setUp();
      await listener.setProblem({ latencyMs: 300 });
      const script = "const from = Date.now(); await sync('a'); console.log(Date.now() - from)";
      expect(Number((await start(script).node).stdout.split('\n')[1])).toBeGreaterThanOrEqual(298);
    });

    test('has no call while it rests, so that the node can be frozen', async () => {
      const { listener, start } = await setUp();
      await listener.setProblem({ isStalled: true });
      const { node, lines } = start("await sync('a'); await sync('b')");
      await eventually('the call waits', () => listener.calls.has('sync:a'));
      await listener.restDuring(async () => {
        await eventually('it was answered', () => lines().length === 1);
        await sleep(200);
        expect(listener.calls.has('sync:b')).toBe(false);
      });
      await listener.setProblem({});
      expect((await node).stdout).toBe('a\nb');
    });

    test('is reported if it dies, and no call fails because of that', async () => {
      const { listener, onFailure, start } = await setUp();
      const { node, lines } = start(`
      process.kill(2, 'SIGKILL');
      await sync('a');`);
      await eventually('the loss is reported', () => onFailure.mock.calls.length > 0);
      await expect(listener.update()).rejects.toThrow(
        /listener .* of n1 has ended.* no fault of the store/,
      );
      expect([lines(), readFileSync(`/proc/${node.pid}/comm`, 'utf8')]).toEqual([[], 'unshare\n']);
    });
  },
);
