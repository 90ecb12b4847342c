import { type ChildProcess, spawn } from 'node:child_process';
import { existsSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { buildSync } from 'esbuild';
import { execa } from 'execa';
import { afterAll, expect, test } from 'vitest';
import { packageFolder } from '../../../base/package-folder.ts';
import { skipsWithoutLinux } from '../../../base/testing/skip.ts';
import { describeExit } from '../machine.ts';
import { ProcessGuard } from './process-guard.ts';
import { ProcessMachine } from './process-machine.ts';
import { RealTime } from './real-time.ts';

const guardFile = join(packageFolder(), 'src/user-stores/programs/processes/process-guard.ts');
const folder = mkdtempSync(join(tmpdir(), 'splitbrain-machine-'));
const guard = new ProcessGuard(folder, false);
afterAll(() => {
  guard.close();
  rmSync(folder, { recursive: true });
});

function machineFor(command: string, graceMs = 600_000) {
  const seen = { lines: [] as string[], log: '', ended: [] as string[] };
  const machine = new ProcessMachine({
    command,
    folder,
    guard,
    graceMs,
    environment: {},
    clock: new RealTime(),
    dataFolder: join(folder, 'data'),
    events: {
      line: (line) => seen.lines.push(line),
      log: (bytes) => {
        seen.log += Buffer.from(bytes);
      },
      ended: (exit) => seen.ended.push(describeExit(exit)),
    },
  });
  return { machine, seen };
}

async function until(isTrue: () => boolean | Promise<boolean>): Promise<void> {
  while (!(await isTrue())) await sleep(5);
}

/** A zombie has ended, although it still has its id. */
async function hasEnded(pid: string): Promise<boolean> {
  const answer = await execa('ps', ['-o', 'stat=', '-p', pid], { reject: false });
  if (answer.exitCode === undefined) throw answer;
  return /^\s*(Z|$)/.test(answer.stdout);
}

test('a killed process takes its children along, and is not reported', async () => {
  const { machine, seen } = machineFor('sleep 1000 & echo $!; echo $$; cat');
  machine.start();
  machine.write('hello');
  await until(() => seen.lines.length === 3);
  const [child = '', shell = '', answer] = seen.lines;
  expect(answer).toBe('hello');
  await machine.kill();
  for (const pid of [child, shell]) await until(() => hasEnded(pid));
  expect([machine.isUp, seen.ended]).toEqual([false, []]);
});

test('a program that is asked to stop can say goodbye, also after its shell has ended', async () => {
  const program = 'trap "sleep 0.2; echo bye; exit" TERM; echo up; while :; do sleep 0.05; done';
  const { machine, seen } = machineFor(`sh -c '${program}'; echo never`);
  machine.start();
  await until(() => seen.lines.length === 1);
  expect(await machine.shutDown()).toBe('exited');
  expect([machine.isUp, seen.lines, seen.ended]).toEqual([false, ['up', 'bye'], []]);
});

test('a program that ignores its stop signal is killed after the grace period', async () => {
  const { machine, seen } = machineFor('trap "" TERM; echo up; cat', 50);
  machine.start();
  await until(() => seen.lines.length === 1);
  expect(await machine.shutDown()).toBe('killed');
  expect([machine.isUp, seen.ended]).toEqual([false, []]);
});

test('a process that ends by itself is reported after its last words', async () => {
  const { machine, seen } = machineFor('echo last; echo why >&2; exit 3');
  machine.start();
  await until(() => seen.ended.length === 1);
  expect(seen).toEqual({ lines: ['last'], log: 'why\n', ended: ['exited with code 3'] });
});

test('a process that ends by itself leaves no children behind', async () => {
  const { machine, seen } = machineFor('sleep 1000 & echo $!; exit 3');
  machine.start();
  await until(() => seen.ended.length === 1);
  expect(seen.ended).toEqual(['exited with code 3']);
  await until(() => hasEnded(seen.lines[0] ?? ''));
});

const lacksProc = skipsWithoutLinux('killing a child in a session of its own');
const OWN_SESSION = "setsid sh -c 'echo $$; exec sleep 1000' & cat";

test.skipIf(lacksProc)('a killed process takes along a child in a session of its own', async () => {
  const { machine, seen } = machineFor(OWN_SESSION);
  machine.start();
  await until(() => seen.lines.length === 1);
  await machine.kill();
  expect(machine.isUp).toBe(false);
  await until(() => hasEnded(seen.lines[0] ?? ''));
});

test('no process or temporary folder stays if this one is killed, even a paused process', async () => {
  const left = mkdtempSync(join(folder, 'left-'));
  const guardBundle = buildSync({
    ...({ entryPoints: [guardFile], bundle: true, write: false } as const),
    ...({ format: 'esm', platform: 'node' } as const),
  });
  const script = `
    ${guardBundle.outputFiles[0]?.text}
    const guard = new ProcessGuard(${JSON.stringify(left)}, true);
    const start = (env) => spawn('sleep', ['1000'], { detached: true, stdio: 'ignore', env }).pid;
    const [ended, paused] = [start(), start()];
    const child = start({ SPLITBRAIN_DATA: ${JSON.stringify(join(left, 'n1'))} });
    guard.started(ended);
    guard.started(paused);
    guard.ended(ended);
    process.kill(paused, 'SIGSTOP');
    console.log([ended, paused, child].join(' '));
    setInterval(() => {}, 1000);`;
  const harness: ChildProcess = spawn(process.execPath, ['--input-type=module', '--eval', script], {
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  let printed = '';
  harness.stdout?.on('data', (text) => {
    printed += text;
  });
  await until(() => printed.includes('\n'));
  const [ended = '', paused = '', child = ''] = printed.trim().split(' ');
  harness.kill('SIGKILL');
  if (lacksProc) process.kill(Number(child), 'SIGKILL');
  for (const pid of [paused, child]) await until(() => hasEnded(pid));
  await until(() => !existsSync(left));
  // The guard was told that somebody else ended this one.
  expect(await hasEnded(ended)).toBe(false);
  process.kill(Number(ended), 'SIGKILL');
});
