import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { execa } from 'execa';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import type { Skew } from '../../base/clock.ts';
import { packageFolder } from '../../base/package-folder.ts';
import { FAST_CLOCK_NOTICE_MS } from '../../contract/fast-clock.ts';
import { skewVariables, speedVariables } from './clocks.ts';
import { buildClocks, canRun, compileC } from './testing/build-clocks.ts';

const hasCompiler = await canRun('gcc');
/** In the Debian package musl-tools. */
const hasMusl = await canRun('musl-gcc');
/** In the Debian package gcc-aarch64-linux-gnu. */
const hasArm = await canRun('aarch64-linux-gnu-gcc');

/** Both programs wait for a minute in several ways, and print how many ms passed on each clock. */
const NODE = `
const clocks = () => [Date.now(), performance.now(), Number(process.hrtime.bigint()) / 1e6];
const report = (name, began) => console.log(name, ...clocks().map((now, i) => now - began[i]));
const began = clocks();
setTimeout(() => {
  report('setTimeout', began);
  const again = clocks();
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 60_000);
  report('Atomics.wait', again);
}, 60_100);
`;
const PYTHON = `
import asyncio, threading, time
clocks = lambda: (time.time(), time.monotonic(), time.perf_counter())
def measure(name, wait):
    began = clocks()
    wait()
    print(name, *((now - then) * 1000 for now, then in zip(clocks(), began)), flush=True)
measure('sleep', lambda: time.sleep(60))
measure('Event.wait', lambda: threading.Event().wait(60))
measure('asyncio.sleep', lambda: asyncio.run(asyncio.sleep(60)))
`;

/**
 * Reads its clock all the time until its input ends. Then it prints by how many ms the clock ever
 * stepped back.
 */
const HURRIED = `
let last = process.hrtime.bigint(), worst = 0n;
const look = () => {
  for (let i = 0; i < 10_000; i++) {
    const now = process.hrtime.bigint();
    if (last - now > worst) worst = last - now;
    last = now;
  }
  setImmediate(look);
};
look();
process.stdin.on('end', () => { console.log(Number(worst) / 1e6); process.exit(); }).resume();
console.log('ready');
`;

describe.skipIf(!hasCompiler)('clock.so', () => {
  const folder = mkdtempSync(join(tmpdir(), 'test-folder-'));
  const library = join(folder, 'clock.so');

  beforeAll(async () => {
    await buildClocks(folder);
  });

  afterAll(() => rmSync(folder, { recursive: true }));

  async function setClocks(skew: Skew): Promise<void> {
    await run('/bin/true', [], skewVariables(skew));
  }

  async function run(program: string, args: readonly string[] = [], env = {}): Promise<string> {
    return (await execa(program, args, { env: { LD_PRELOAD: library, ...env } })).stdout;
  }

  test('threads wake each other also on old versions of glibc', async () => {
    await run(await compileC('wait', folder, ['-rdynamic', '-ldl']));
  });

  test.skipIf(!hasArm)('on arm64, it needs nothing but the C library', async () => {
    const compiler = 'aarch64-linux-gnu-gcc';
    await buildClocks(join(folder, 'arm'), compiler);
    const source = join(packageFolder(), 'docker/clock/clock.c');
    const flags = ['-O2', '-shared', '-fPIC', '-nostdlib', '-Wl,--no-undefined'];
    await execa(compiler, [...flags, '-o', join(folder, 'arm.so'), source, '-lc']);
  });

  test('a program with its own clock_gettime gets the offset too', async () => {
    await setClocks({ offsetMs: 86_400_000 });
    const seconds = Number(await run(await compileC('own-clock', folder, ['-rdynamic'])));
    expect(Math.round((seconds - Date.now() / 1000) / 3600)).toBe(24);
  });

  /** Runs `waits.c`, and checks that none of its waits of 200 ms ended early. */
  async function checkWaits(program: string, fromMs: number): Promise<void> {
    const lines = (await run(program)).split('\n');
    expect(lines).toHaveLength(26);
    for (const line of lines) {
      const [trueMs = 0, ...shownMs] = line.split(' ').slice(1).map(Number);
      expect(trueMs, line).toBeGreaterThan(fromMs - 1);
      expect(Math.min(...shownMs), line).toBeGreaterThan(199);
    }
  }

  // A wait that ignores the slow rate or the negative offset ends early. One that ignores the
  // positive offset takes a day.
  test.each([
    { rate: 4, offsetMs: 86_400_000, fromMs: 50 },
    { rate: 0.8, offsetMs: -3000, fromMs: 250 },
  ])(
    'at $rate times the speed and $offsetMs ms off, whatever a program waits for follows its clocks',
    async ({ rate, offsetMs, fromMs }) => {
      await setClocks({ rate, offsetMs });
      await checkWaits(await compileC('waits', folder), fromMs);
    },
  );

  test.skipIf(!hasMusl)('this also works with musl', async () => {
    await setClocks({ rate: 0.8 });
    await checkWaits(await compileC('waits', folder, [], 'musl-gcc'), 250);
  });

  test.each([
    { program: 'node', args: ['-e', NODE], waits: 2 },
    { program: 'python3', args: ['-c', PYTHON], waits: 3 },
  ])('timers of $program follow its clocks', async ({ program, args, waits }) => {
    // At the true rate, the waits would outlast the test.
    await setClocks({ rate: 200 });
    const beganMs = performance.now();
    const lines = (await run(program, args)).split('\n');
    expect(performance.now() - beganMs).toBeGreaterThan(waits * 300 - 1);
    expect(lines).toHaveLength(waits);
    for (const line of lines) {
      const shownMs = line.split(' ').slice(1).map(Number);
      expect(Math.min(...shownMs), line).toBeGreaterThan(59_900);
    }
  });

  async function setSpeed(speed: number, originMs: number): Promise<void> {
    const reset = () => writeFileSync(join(folder, 'clock'), Buffer.alloc(4096));
    reset();
    onTestFinished(reset);
    await run('/bin/true', [], speedVariables(speed, originMs));
  }

  // A deadline that ignores the speed is days away.
  test('on a fast clock, waits follow the product of the speed and the rate', async () => {
    await setSpeed(5, Date.now() - 86_400_000);
    const program = await compileC('waits', folder);
    await checkWaits(program, 40);
    await setClocks({ rate: 0.5, offsetMs: -3000 });
    await checkWaits(program, 80);
  });

  test('each program finds the fast clock counted from its origin, also after a skew', async () => {
    const originMs = Date.now() - 3_600_000;
    await setSpeed(5, originMs);
    const readSharedMs = () => originMs + 5 * (Date.now() - originMs);
    for (const offsetMs of [0, -7_200_000, 0]) {
      const beforeMs = readSharedMs();
      await setClocks({ rate: 100 });
      await setClocks({ rate: 1, offsetMs });
      const shownMs = Number(await run('date', ['+%s%3N'])) - offsetMs;
      expect(shownMs).toBeGreaterThanOrEqual(beforeMs);
      expect(shownMs).toBeLessThanOrEqual(readSharedMs() + 5);
    }
  });

  test('a fast clock keeps its lead after its end, and a wait across the end is not cut short', async () => {
    const originMs = Date.now() - 3_600_000;
    await setSpeed(5, originMs);
    const endAfter = (ms: number) => run('/bin/true', [], { SPLITBRAIN_CLOCK_FAST_MS: String(ms) });
    await expect(endAfter(1000)).rejects.toThrow('exit code 1');
    const fastMs = Date.now() - originMs + FAST_CLOCK_NOTICE_MS;
    await endAfter(fastMs);
    const script = 'date +%s%3N; sleep 26; date +%s%3N';
    const [fromMs = 0, toMs = 0] = (await run('sh', ['-c', script])).split('\n').map(Number);
    expect(toMs - fromMs).toBeGreaterThanOrEqual(26_000);
    const beforeMs = Date.now();
    const shownMs = Number(await run('date', ['+%s%3N'])) - 4 * fastMs;
    expect(shownMs).toBeGreaterThanOrEqual(beforeMs);
    expect(shownMs).toBeLessThanOrEqual(Date.now());
  });

  test('a repeating timer that was set on a fast clock is noted, because it stays fast', async () => {
    await setSpeed(5, Date.now());
    const setTimer = async (intervalS: number) => {
      await run('python3', ['-c', `import signal; signal.setitimer(0, 600, ${intervalS})`]);
      // `has_ticker` is the seventh number of the file.
      return readFileSync(join(folder, 'clock')).readBigInt64LE(6 * 8);
    };
    expect(await setTimer(0)).toBe(0n);
    expect(await setTimer(600)).toBe(1n);
  });

  test('the monotonic clock never steps back when the rate changes', async () => {
    await setClocks({ rate: 1 });
    const hurried = execa('node', ['-e', HURRIED], { env: { LD_PRELOAD: library } });
    await new Promise((resolve) => hurried.stdout.once('data', resolve));
    for (let i = 0; i < 25; i++) {
      for (const rate of [100, 0.01, 1]) await setClocks({ rate });
    }
    hurried.stdin.end();
    expect((await hurried).stdout).toBe('ready\n0');
  });

  test('a writer that dies halfway leaves clocks that can be read and changed', async () => {
    await setClocks({ rate: 1, offsetMs: 0 });
    expect(await run(await compileC('dying-writer', folder))).toMatch(/^0[01]+1$/);
  });

  test('an offset is relative to the true time, and leaves the monotonic clock alone', async () => {
    const trueClocks = () => [Date.now(), Number(process.hrtime.bigint()) / 1e6] as const;
    /** The least and the most by which each clock of a program can be ahead, in ms. */
    const measureOffsets = async () => {
      const before = trueClocks();
      const script = 'console.log(Date.now(), Number(process.hrtime.bigint()) / 1e6)';
      const shown = (await run('node', ['-e', script])).split(' ').map(Number);
      const after = trueClocks();
      const range = (i: 0 | 1) => ({
        min: Number(shown[i]) - after[i],
        max: Number(shown[i]) - before[i],
      });
      return { wall: range(0), monotonic: range(1) };
    };
    await setClocks({ rate: 100, offsetMs: 0 });
    await sleep(200);
    await setClocks({ rate: 1 });
    const gained = await measureOffsets();
    expect(gained.wall.max).toBeGreaterThan(15_000);
    for (const offsetMs of [-3_600_000, 0]) {
      await setClocks({ offsetMs });
      const { wall, monotonic } = await measureOffsets();
      expect(wall.min).toBeLessThanOrEqual(offsetMs);
      expect(wall.max).toBeGreaterThanOrEqual(offsetMs);
      expect(monotonic.min).toBeLessThanOrEqual(gained.monotonic.max);
      expect(monotonic.max).toBeGreaterThanOrEqual(gained.monotonic.min);
    }
  });
});
