import { afterEach, expect, test } from 'vitest';
import {
  assemble,
  type Code,
  call,
  forever,
  int,
  LONG_ZERO,
  load,
  RECURSE,
  readTo,
  sleep,
  UNREACHABLE,
  writeFrom,
} from './testing/assemble.ts';
import { type TestMachine, testMachine } from './testing/test-machine.ts';

const ECHO: Code = forever(readTo(1000, 5000), writeFrom(1, 1000, load(8)));
const SECOND_NS = 1e9;

const opened: TestMachine[] = [];

async function start(main: Code, texts: Record<number, string> = {}): Promise<TestMachine> {
  const started = await testMachine(assemble(main, texts));
  opened.push(started);
  started.machine.start();
  return started;
}

afterEach(async () => {
  await Promise.all(opened.splice(0).map(({ machine }) => machine.close()));
});

test('a program reads and writes lines in virtual time', async () => {
  const { machine, virtualTime, lines } = await start(ECHO);
  machine.write('first');
  await virtualTime.sleep(100);
  machine.write('second');
  machine.write('third, with ümläuts');
  await virtualTime.sleep(100);
  expect(lines).toEqual([
    ['first', 0],
    ['second', 100],
    ['third, with ümläuts', 100],
  ]);
});

test('a paused program reads what has arrived when it continues', async () => {
  const { machine, virtualTime, lines } = await start(ECHO);
  await virtualTime.sleep(100);
  machine.pause();
  machine.write('late');
  await virtualTime.sleep(100);
  expect(lines).toEqual([]);
  expect(machine.isUp).toBe(true);
  machine.resume();
  await virtualTime.sleep(100);
  expect(lines).toEqual([['late', 200]]);
});

test('a program that was killed reads nothing, and a new one does not see its input', async () => {
  const { machine, virtualTime, lines, ends } = await start(ECHO);
  await virtualTime.sleep(100);
  machine.write('lost');
  await machine.kill();
  machine.write('lost, too');
  expect(machine.isUp).toBe(false);
  await virtualTime.sleep(100);
  machine.start();
  machine.write('read');
  await virtualTime.sleep(100);
  expect(lines).toEqual([['read', 200]]);
  expect(ends).toEqual([]);
});

test('a program sleeps on its own clock, also if its speed changes meanwhile', async () => {
  const tick = forever(sleep(SECOND_NS), writeFrom(1, 1000, int(5)));
  const { machine, virtualTime, lines } = await start(tick, { 1000: 'tick\n' });
  await virtualTime.sleep(1500);
  machine.skew({ rate: 2 });
  await virtualTime.sleep(1500);
  // The second sleep has half a second left, which takes a quarter of a second. Further ones take
  // half a second.
  expect(lines.map(([, atMs]) => atMs)).toEqual([1000, 1750, 2250, 2750]);
  expect(machine.clock.monotonicMs).toBeCloseTo(1500 + 2 * 1500);
});

test('the wall clock has an offset', async () => {
  const { machine, virtualTime } = await start(ECHO);
  await virtualTime.sleep(1000);
  machine.skew({ offsetMs: -5000 });
  expect(machine.clock.wallMs).toBe(Date.UTC(2026, 0, 1) + 1000 - 5000);
  expect(machine.clock.monotonicMs).toBe(1000);
});

test('a program ends by itself: how is reported, and its last text counts as a line', async () => {
  const last = { 1000: 'bye' };
  const exit = await start([writeFrom(1, 1000, int(3)), call('proc_exit', int(3))], last);
  const crash = await start([writeFrom(2, 1000, int(3)), UNREACHABLE], last);
  const recursion = await start(RECURSE);
  const returning = await start([]);
  for (const { virtualTime } of opened) await virtualTime.sleep(10);
  expect(exit.lines).toEqual([['bye', 0]]);
  expect(exit.ends).toEqual(['exited with code 3']);
  expect(exit.machine.isUp).toBe(false);
  expect(crash.logs()).toBe('bye');
  expect(crash.ends).toEqual([expect.stringMatching(/^crashed: .* panic/)]);
  expect(recursion.ends).toEqual([expect.stringContaining('stack overflow')]);
  expect(returning.ends).toEqual(['exited with code 0']);
});

test('a program that writes without a line end is stopped', async () => {
  const { virtualTime, ends } = await start(forever(writeFrom(1, 0, int(65_536))));
  await virtualTime.sleep(1000);
  expect(ends).toEqual(['wrote a line of more than 64 MiB to standard output, which is the limit']);
});

test('a program that never waits reads in its log why it may see no input', async () => {
  const { virtualTime, logs } = await start(
    forever(call('clock_time_get', int(1), LONG_ZERO, int(0))),
  );
  await virtualTime.sleep(9_900);
  expect(logs()).toBe('');
  await virtualTime.sleep(1_100);
  expect(logs()).toMatch(/^splitbrain: .* without waiting for anything/);
});

test('a program that asks for a socket reads in its log that there are none', async () => {
  const { virtualTime, logs } = await start(call('sock_accept', int(3), int(0), int(0)));
  await virtualTime.sleep(10);
  expect(logs()).toContain('uses sockets');
});

test('a machine can be closed in any state', async () => {
  const states: ((machine: TestMachine['machine']) => void)[] = [
    () => {},
    (machine) => machine.pause(),
    (machine) => machine.kill(),
    (machine) => machine.powerCut(),
    (machine) => machine.close(),
  ];
  for (const enter of states) {
    const isNew = await start(ECHO);
    const works = await start(ECHO);
    await works.virtualTime.sleep(10);
    for (const { machine } of [isNew, works]) {
      enter(machine);
      await machine.close();
      machine.start();
      expect(machine.isUp).toBe(false);
    }
  }
});
