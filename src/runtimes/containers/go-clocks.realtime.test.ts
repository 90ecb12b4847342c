import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { execa } from 'execa';
import { afterAll, beforeAll, beforeEach, describe, expect, test } from 'vitest';
import type { Skew } from '../../base/clock.ts';
import { explainUnusedClocks, skewVariables, speedVariables } from './clocks.ts';
import { buildClocks, buildGoProgram, canRun, compileC } from './testing/build-clocks.ts';

const hasCompilers = (await canRun('gcc')) && (await canRun('go', 'version'));
const hasMusl = await canRun('musl-gcc');

const SPAWN = 'import os, sys; os.posix_spawnp(sys.argv[1], sys.argv[1:], os.environ); os.wait()';

describe.skipIf(!hasCompilers)('the clocks of Go programs', { tags: 'nightly' }, () => {
  const folder = mkdtempSync(join(tmpdir(), 'test-folder-'));
  const launcher = join(folder, 'launch');
  const go = join(folder, 'go-clock');
  const env = { LD_PRELOAD: join(folder, 'clock.so'), PATH: `${folder}:${process.env.PATH}` };
  const launch = (...words: readonly string[]) => execa(launcher, words, { env, reject: false });
  const setClocks = (skew: Skew) => execa('/bin/true', { env: { ...env, ...skewVariables(skew) } });
  const explain = () => explainUnusedClocks(readFileSync(join(folder, 'obstacles'), 'utf8'));
  const nextLine = ({ stdout }: ReturnType<typeof launch>) =>
    new Promise((resolve) => stdout.once('data', resolve));

  beforeAll(async () => {
    await Promise.all([buildClocks(folder), buildGoProgram(go)]);
  });

  beforeEach(async () => {
    writeFileSync(join(folder, 'clock'), Buffer.alloc(4096));
    writeFileSync(join(folder, 'obstacles'), '');
    await setClocks({ offsetMs: -7_200_000 });
  });

  afterAll(() => rmSync(folder, { recursive: true }));

  test.each([
    ['directly', []],
    ['as the child of a shell', ['sh', '-c', '"$@"; true', 'sh']],
    ['after a search in PATH', ['env']],
    ['from posix_spawnp', ['python3', '-c', SPAWN]],
    ['in place of another Go program', ['go-clock', 'exec']],
    ['as the child of another Go program', ['go-clock', 'run']],
    ['behind Go and a shell', ['go-clock', 'exec', '/bin/sh', '-c', 'exec "$@"', 'sh']],
  ])('the offset holds from the start for a program that runs %s', async (_, prefix) => {
    const program = prefix.at(-1) === 'exec' ? go : 'go-clock';
    expect((await launch(...prefix, program, 'hours')).stdout).toBe('-2');
  });

  test('other programs are not traced, and keep their process and their exit code', async () => {
    const script = 'grep TracerPid /proc/$$/status; echo $$; exit 7';
    for (const prefix of [[], [go, 'exec']]) {
      const shell = launch(...prefix, '/bin/sh', '-c', script);
      expect(await shell).toMatchObject({ stdout: `TracerPid:\t0\n${shell.pid}`, exitCode: 7 });
    }
  });

  test('a Go program gets its signals', async () => {
    const sleeper = launch(go, 'sleep', '1h');
    await nextLine(sleeper);
    for (const signal of ['SIGSTOP', 'SIGCONT', 'SIGTERM'] as const) sleeper.kill(signal);
    expect((await sleeper).signal).toBe('SIGTERM');
  });

  test('an idle program wakes when its clock becomes fast', async () => {
    // At the true rate, it would outlast the test.
    const sleeper = launch(go, 'sleep', '1h');
    await nextLine(sleeper);
    await setClocks({ rate: 10_000 });
    expect((await sleeper).exitCode).toBe(0);
  });

  test('its timers follow the speed of all services', async () => {
    await execa('/bin/true', { env: { ...env, ...speedVariables(10_000, Date.now()) } });
    expect((await launch(go, 'sleep', '1h')).exitCode).toBe(0);
  });

  test('on a slow clock, it sleeps longer', async () => {
    await setClocks({ rate: 0.1 });
    expect((await launch(go, 'sleep', '50ms')).durationMs).toBeGreaterThan(499);
  });

  test('no thread sees the monotonic clock step back', async () => {
    const hurried = launch(go, 'hurry');
    await nextLine(hurried);
    for (let i = 0; i < 10; i++) {
      for (const rate of [100, 0.01]) await setClocks({ rate });
    }
    await setClocks({ rate: 1 });
    hurried.stdin.end();
    expect((await hurried).stdout).toBe('ready\n0');
  });

  test('what a program reads counts as an effect only if it listens on a port', async () => {
    await launch(go, 'hours');
    expect(readFileSync(join(folder, 'clock')).readBigInt64LE(24)).toBe(0n);
  });

  test.for(['gcc', 'musl-gcc'])(
    'C code in a program that %s linked waits by the same clock',
    async (compiler, { skip }) => {
      skip(compiler === 'musl-gcc' && !hasMusl);
      const mixed = join(folder, `go-${compiler}`);
      await buildGoProgram(mixed, compiler);
      expect((await launch(mixed, 'hours')).stdout).toBe('-2');
      for (const offsetMs of [-7_200_000, 7_200_000]) {
        await setClocks({ offsetMs });
        expect(Number((await launch(mixed, 'wait-in-c')).stdout)).toBeGreaterThan(199);
      }
    },
  );

  test('a static C program runs, and is named as the obstacle', async () => {
    const program = await compileC('no-ptrace', folder, ['-static']);
    await launch('sh', '-c', program);
    expect(explain()).toContain(`Link ${program} dynamically`);
  });

  test('where ptrace is forbidden, a program runs on the true time, and the reason is noted', async () => {
    const program = await compileC('no-ptrace', folder);
    expect((await launch(program, go, 'hours')).stdout).toBe('0');
    expect(explain()).toMatch(/forbids ptrace for \S+go-clock \(Operation not permitted\)/);
  });
});
