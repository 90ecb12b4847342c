import { execFileSync } from 'node:child_process';
import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, afterEach, beforeAll, describe, expect, test } from 'vitest';
import { Random } from '../../../../base/random.ts';
import type { SimMachineOptions } from '../thread/sim-machine.ts';
import type { ThreadPool } from '../thread/thread-pool.ts';
import { readProgram } from './read-program.ts';
import { buildGo, skipsGo, temporaryFolder } from './testing/go-programs.ts';
import { type TestMachine, testMachine } from './testing/test-machine.ts';

describe.skipIf(skipsGo('Go programs as simulated nodes'))(
  'a Go program',
  { tags: 'nightly' },
  () => {
    const { folder, remove } = temporaryFolder();
    let node: ThreadPool;
    let opened: TestMachine[] = [];

    beforeAll(async () => {
      node = await readProgram(buildGo('node', folder));
    });
    afterEach(async () => {
      await Promise.all(opened.map(({ machine }) => machine.close()));
      opened = [];
    });
    afterAll(remove);

    async function start(options: Partial<SimMachineOptions> = {}): Promise<TestMachine> {
      const started = await testMachine(node, options);
      opened.push(started);
      started.machine.start();
      return started;
    }

    /** Gives a command, and returns what the program answers within a second. */
    async function ask(
      { machine, virtualTime, lines }: TestMachine,
      command: string,
    ): Promise<string[]> {
      const before = lines.length;
      machine.write(command);
      await virtualTime.sleep(1000);
      return lines.slice(before).map(([line]) => line);
    }

    test('does the same for the same seed, and something else for another one', async () => {
      const outcomes: unknown[] = [];
      for (const seed of [1, 1, 2]) {
        const node = await start({ random: new Random(seed) });
        for (const command of ['random', 'save state 1', 'random', 'read state', 'uptime']) {
          await ask(node, command);
        }
        await node.machine.powerCut();
        node.machine.start();
        await ask(node, 'random');
        outcomes.push(node.lines);
      }
      expect(outcomes[1]).toEqual(outcomes[0]);
      expect(outcomes[2]).not.toEqual(outcomes[0]);
    });

    test('sees both clocks of its machine', async () => {
      const node = await start();
      await node.virtualTime.sleep(10_000);
      expect(await ask(node, 'time')).toEqual(['time: 00:00:10.000']);
      node.machine.skew({ offsetMs: 3_600_000, rate: 2 });
      expect(await ask(node, 'time')).toEqual(['time: 01:00:11.000']);
      expect(await ask(node, 'uptime')).toEqual(['uptime: 13s']);
    });

    test('finds its disk at /data, and keeps its files when it is killed', async () => {
      const node = await start();
      expect(await ask(node, 'append log a')).toEqual(['append: done']);
      expect(await ask(node, 'append /data/log b')).toEqual(['append: done']);
      expect(node.machine.files).not.toEqual([]);
      await node.machine.kill();
      node.machine.start();
      expect(await ask(node, 'read log')).toEqual(['read: ab']);
    });

    test('loses only what it has not synced when the power fails', async () => {
      const found = new Set<string>();
      for (let seed = 0; seed < 20; seed++) {
        const node = await start({ random: new Random(seed) });
        await ask(node, 'save log a');
        await ask(node, 'append log b');
        await node.machine.powerCut();
        node.machine.start();
        found.add((await ask(node, 'read log')).join());
        await node.machine.close();
      }
      expect(found).toEqual(new Set(['read: a', 'read: ab']));
    });

    test('notices what is wrong with its disk', async () => {
      const node = await start();
      const { machine } = node;
      machine.setDiskProblem({ isFull: true });
      expect(await ask(node, 'append log abc')).toEqual(['append: No space left on device']);
      machine.setDiskProblem({ failsNextSync: true });
      expect(await ask(node, 'save other abc')).toEqual(['save: I/O error']);
      expect(await ask(node, 'save other def')).toEqual(['save: done']);
      expect(machine.affectedDiskCalls).toBe(2);
      machine.setDiskProblem({ latencyMs: 400 });
      expect(await ask(node, 'append other ghi')).toEqual(['append: done']);
      // One call to write, one to sync.
      machine.setDiskProblem({ latencyMs: 700 });
      expect(await ask(node, 'save other jkl')).toEqual([]);
      expect(await ask(node, 'uptime')).toEqual(['save: done', 'uptime: 5.4s']);
      machine.setDiskProblem({ isStalled: true });
      expect(await ask(node, 'append other mno')).toEqual([]);
      machine.setDiskProblem({});
      expect(await ask(node, 'uptime')).toEqual(['append: done', 'uptime: 7s']);
      expect(machine.affectedDiskCalls).toBe(6);
      expect(await ask(node, 'read other')).toEqual(['read: abcdefghijklmno']);
      await machine.powerCut();
      machine.start();
      expect(await ask(node, 'read other')).toEqual([expect.stringContaining('\0\0\0defghijkl')]);
    });

    test('sees files as on a real disk', async () => {
      const real = join(folder, 'real');
      mkdirSync(real);
      const expected = execFileSync(buildGo('files', folder, {}), {
        env: { DIR: real },
        encoding: 'utf8',
      });
      const program = await readProgram(buildGo('files', folder));
      const node = await start({ program, env: { DIR: '/data' } });
      await node.virtualTime.sleep(60_000);
      expect(node.ends).toEqual(['exited with code 0']);
      // Only the texts of errors differ, in their first letter.
      const output = `${node.lines.map(([line]) => line).join('\n')}\n`;
      expect(output.toLowerCase()).toBe(expected.toLowerCase());
    });

    test.each([
      ['panic help', 'exited with code 2', 'panic: help'],
      ['exit', 'exited with code 3', ''],
      [
        'allocate',
        expect.stringMatching(/^exited with code 2: .* limit of 1 GiB/),
        'out of memory',
      ],
      ['recurse', expect.stringContaining('stack overflow'), ''],
      [
        'loop',
        expect.stringMatching(/^worked for 10 s of CPU time at 1.0 s of simulated time/),
        '',
      ],
    ])('that does "%s" ends, and can start again', async (command, how, log) => {
      const node = await start();
      await ask(node, 'save log kept');
      expect(await ask(node, command)).toEqual([]);
      expect(node.ends).toEqual([how]);
      expect(node.logs()).toContain(log);
      node.machine.start();
      expect(await ask(node, 'read log')).toEqual(['read: kept']);
    });

    test('that waits busily, or writes 10 MB of logs a second, goes on', async () => {
      const node = await start();
      expect(await ask(node, 'wait-busily')).toEqual([]);
      await node.virtualTime.sleep(1500);
      expect(await ask(node, 'log')).toEqual(['log: done']);
      expect(await ask(node, 'uptime')).toEqual(['uptime: 3.5s']);
      expect(node.logs().length).toBeGreaterThan(5e6);
    });
  },
);
