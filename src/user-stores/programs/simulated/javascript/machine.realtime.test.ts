import { existsSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { Random } from '../../../../base/random.ts';
import { readRefusalLine } from '../../machine.ts';
import { type TestMachine, testMachine } from '../wasi/testing/test-machine.ts';
import { readScript } from './read-script.ts';
import { loadSources, runScript, startScript, withSources } from './testing/script-machine.ts';

const listTexts = ({ lines }: TestMachine) => lines.map(([line]) => line);

async function restart({ machine, virtualTime }: TestMachine, how: 'kill' | 'powerCut' = 'kill') {
  await machine[how]();
  machine.start();
  await virtualTime.sleep(100);
}

describe('time and chance', () => {
  test('the seed decides all that a program can see, whatever its thread ran before', async () => {
    const program = await loadSources(`
      import { randomBytes, randomInt } from 'node:crypto';
      import { writeFile, stat } from 'node:fs/promises';
      await writeFile('a', '');
      const seen = [Math.random(), randomBytes(4), randomInt(1e9), crypto.randomUUID(), process.pid];
      const times = [new Date(), performance.now(), process.hrtime(), (await stat('a')).mtimeMs];
      console.log(JSON.stringify([seen, times, new Intl.DateTimeFormat('en').format()]));`);
    const outputs = [];
    for (const seed of [1, 2, 1]) {
      const test = await testMachine(program, { random: new Random(seed) });
      await restart(test);
      await test.machine.close();
      outputs.push(JSON.parse(listTexts(test).join()));
    }
    const [first, other, again] = outputs;
    expect(again).toEqual(first);
    for (const [n, value] of first[0].entries()) expect(other[0][n]).not.toEqual(value);
    expect(first[1][0]).toBe('2026-01-01T00:00:00.000Z');
    expect(first[2]).toMatch(/^(1\/1\/2026|12\/31\/2025)$/);
  });

  test('timers follow the speed of the clock, and only Date follows its offset', async () => {
    const test = await startScript(`
      const start = Date.now();
      setInterval(() => console.log(Date.now() - start, Math.floor(performance.now())), 1000);`);
    await test.virtualTime.sleep(1500);
    test.machine.skew({ offsetMs: 50_000, rate: 2 });
    await test.virtualTime.sleep(500);
    expect(test.lines).toEqual([
      ['1000 1000', 1000],
      ['52000 2000', 1750],
    ]);
  });

  test('after a pause, a timer fires once, before the input that has arrived', async () => {
    const test = await startScript(`
      setInterval(() => console.log('timer'), 100);
      process.stdin.pipe(process.stdout);`);
    await test.virtualTime.sleep(50);
    test.machine.pause();
    test.machine.write('input');
    await test.virtualTime.sleep(1000);
    test.machine.resume();
    await test.virtualTime.sleep(50);
    expect(test.lines).toEqual([
      ['timer', 1050],
      ['input', 1050],
    ]);
  });

  test('busy waits end', async () => {
    const { lines } = await runScript(`
      const start = Date.now();
      while (Date.now() < start + 500);
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 500);
      while (Date.now() < start + 1100) await new Promise(setImmediate);
      console.log(Date.now() - start);`);
    expect(lines).toEqual(['1100']);
  });
});

describe('the disk', () => {
  const APPEND = `
    import fs from 'node:fs';
    import { open } from 'node:fs/promises';
    const file = await open('log', 'a+');
    console.log(await file.readFile('utf8'));
    const commands = {
      write: () => file.write('w'),
      sync: () => file.sync(),
      block: async () => fs.fsyncSync(file.fd),
      ping: async () => {},
    };
    process.stdin.on('data', (data) => {
      const name = String(data).trim();
      commands[name]().then(() => console.log(name), ({ code }) => console.log(code));
    });`;

  async function send({ machine, virtualTime }: TestMachine, ...commands: string[]) {
    for (const command of commands) {
      machine.write(command);
      await virtualTime.sleep(100);
    }
  }

  test('a crash keeps what was written, and a power cut may lose what was not synced', async () => {
    const test = await startScript(APPEND);
    const kept = new Set<number>();
    for (let round = 0, size = 0; round < 20; round++) {
      await send(test, 'write', 'sync', 'write');
      await restart(test);
      expect(listTexts(test).at(-1)).toHaveLength(size + 2);
      await restart(test, 'powerCut');
      const after = listTexts(test).at(-1)?.length ?? 0;
      kept.add(after - size);
      size = after;
    }
    expect([...kept].sort()).toEqual([1, 2]);
  });

  test('a stalled disk blocks the whole program only in a synchronous call', async () => {
    const test = await startScript(APPEND);
    await test.virtualTime.sleep(100);
    test.machine.setDiskProblem({ isStalled: true });
    await send(test, 'write', 'ping', 'block', 'ping');
    expect(listTexts(test)).toEqual(['', 'ping']);
    test.machine.setDiskProblem({});
    await test.virtualTime.sleep(100);
    expect(listTexts(test).slice(2).sort()).toEqual(['block', 'ping', 'write']);
  });

  test('a full disk and a failed sync are errors with the codes of Node', async () => {
    const test = await startScript(APPEND);
    await test.virtualTime.sleep(100);
    test.machine.setDiskProblem({ isFull: true, failsNextSync: true });
    await send(test, 'write', 'sync', 'sync');
    expect(listTexts(test)).toEqual(['', 'ENOSPC', 'EIO', 'sync']);
  });

  test('files outside the data folder cannot be reached', async () => {
    const { log } = await runScript("import fs from 'fs'; fs.writeFileSync('../a', '');");
    expect(log).toMatch(/EACCES: only the data folder is simulated.*SPLITBRAIN_DATA/);
  });
});

describe('the end of a program', () => {
  test.each([
    ['a timer', 'setTimeout(fail)', 'Uncaught exception'],
    ['a tick', 'process.nextTick(fail)', 'Uncaught exception'],
    ['a promise', 'Promise.resolve().then(fail)', 'Unhandled rejection'],
  ])("an error in %s ends the node, and shows the user's line", async (_, call, title) => {
    const { log, ends } = await runScript({
      'main.ts': `import { fail } from './lib/fail.js';\n${call};`,
      'lib/fail.ts':
        "type T = string;\n\nexport function fail(): T {\n  throw new Error(import.meta.main ? '' : 'no');\n}",
    });
    expect(log).toContain(`${title}: Error: no\n    at fail (lib/fail.ts:4:9)`);
    expect(ends).toEqual(['exited with code 1']);
  });

  test('nothing survives a crash in globals, prototypes or modules', async () => {
    const test = await startScript({
      'main.cjs': `
        const places = [globalThis, Array.prototype, JSON, require('events').prototype, process.env];
        console.log(places.map((place) => place.kept = (place.kept ?? 0) + 1).join());
        process.stdin.on('data', () => Object.freeze(JSON));`,
    });
    await restart(test);
    await restart(test);
    test.machine.write('freeze');
    await test.virtualTime.sleep(100);
    await restart(test);
    expect(listTexts(test)).toEqual(Array(3).fill('1,1,1,1,1'));
  });

  test('nothing survives a crash in the function that wraps the program', async () => {
    const test = await startScript({
      'main.mjs':
        "import './sloppy.cjs'; const { callee } = eval('arguments'); console.log(callee.kept = (callee.kept ?? 0) + 1);",
      'sloppy.cjs': 'module.exports = 1;',
    });
    await restart(test);
    await restart(test);
    expect(listTexts(test)).toEqual(['1', '1']);
  });

  test('a program cannot outlive its end by catching it', async () => {
    const test = await startScript("for (;;) try { console.log('up'); process.exit(3); } catch {}");
    await test.virtualTime.sleep(100);
    await restart(test);
    expect(listTexts(test)).toEqual(['up', 'up']);
    expect(test.ends).toEqual(Array(2).fill('exited with code 3'));
    await test.machine.close();
  });

  test('an endless loop of promises that reads the clock is shown with its line', async () => {
    const { log, ends } = await runScript('for (;;) {\n  await Date.now();\n}');
    expect(ends.join()).toMatch(/without returning to the event loop: probably an endless loop$/);
    expect(log).toContain('at main.mjs:2:');
  });

  // Elsewhere it takes a minute.
  test.skipIf(!existsSync('/proc/thread-self'))('an endless loop of promises ends', async () => {
    const program = await withSources('for (;;) await null;', (main, folder) =>
      readScript(main, folder, 0.2),
    );
    const test = await testMachine(program);
    await restart(test);
    expect(test.ends.join()).toMatch(/^worked for 0.2 s of CPU time .*: probably an endless loop$/);
  });

  test.each([
    ['worker_threads.Worker', "import { Worker } from 'worker_threads'; new Worker('a')"],
    ['the native addon a.node', "import './build/a.node'"],
    ['fetch', "process.on('unhandledRejection', () => {}); fetch('a')"],
    [
      'process.binding',
      "process.on('uncaughtException', () => {}); try { process.binding('a') } catch (cause) { throw new Error('b', { cause }) }",
    ],
  ])('%s is refused with the way out', async (what, source) => {
    expect((await runScript(source)).ends).toEqual([
      `used ${what}, which cannot be simulated: do without it, or run it as processes with --node 'node main.mjs'`,
    ]);
  });

  test('a socket is refused with the adapter, because no fault would touch it as a process', async () => {
    const { ends } = await runScript("import net from 'net'; net.createServer()");
    expect(ends.join()).toMatch(/^used net\.createServer, .*#a-store-with-its-own-transport/);
  });

  test('a program may catch a refusal, and its log shows the first one of each kind', async () => {
    const { lines, log, ends } = await runScript(`
      for (const _ of [1, 2]) try { process.binding('util'); } catch {}
      await fetch('a').catch(({ message }) => console.log(message));`);
    expect([lines, ends]).toEqual([['fetch cannot be simulated'], ['exited with code 0']]);
    expect(log.split('\n').flatMap((line) => readRefusalLine(line) ?? [])).toEqual([
      'process.binding',
      'fetch',
    ]);
    expect(log).toContain('simulated\n    at main.mjs:2:');
  });
});
