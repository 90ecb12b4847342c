import { beforeEach, expect, test } from 'vitest';
import { ERRNO } from '../../disk/errno.ts';
import { answerCall } from '../../disk/operations.ts';
import { FileTree } from '../../disk/volume.ts';
import { InputBuffer } from '../../thread/input-buffer.ts';
import { ProgramClock } from '../../thread/program-clock.ts';
import { type CallHost, ProgramMemory, type WasiCalls } from './host.ts';
import { wasiCalls } from './imports.ts';

const START = { nowNs: 0, monotonicNs: 0, rate: 1, wallMinusMonotonicMs: 1_000_000 };
const MS = 1e6;

/** Calls as a program makes them, without a thread. Time passes in `wait`. */
let calls: WasiCalls;
let memory: ProgramMemory;
let input: InputBuffer;
/** How long each wait took, and whether input could end it. */
let waits: { readonly ms: number; readonly wakesOnInput: boolean }[];
let onWait: () => void;

beforeEach(() => {
  memory = new ProgramMemory();
  memory.attach(new WebAssembly.Memory({ initial: 1 }));
  input = new InputBuffer();
  waits = [];
  onWait = () => {};
  const clock = new ProgramClock();
  clock.continueAt(START);
  const volume = new FileTree();
  const host: CallHost = {
    memory,
    clock,
    input,
    disk: { call: (call) => answerCall(volume, call, 0) },
    spend: (ns) => clock.spend(ns),
    wait: (deadlineNs, wakesOnInput) => {
      waits.push({ ms: Math.round((deadlineNs - clock.monotonicNs()) / MS), wakesOnInput });
      const nowNs = Number.isFinite(deadlineNs) ? deadlineNs : clock.nowNs;
      clock.continueAt({ ...START, nowNs, monotonicNs: nowNs });
      onWait();
    },
    write: () => {},
  };
  calls = wasiCalls(host, { args: ['node'], env: { A: '1' }, seed: 1 });
});

function call(name: string, ...args: (number | bigint)[]): number {
  return calls[name]?.(...args) ?? -1;
}

function writeText(at: number, text: string): [number, number] {
  memory.bytes.set(Buffer.from(text), at);
  return [at, text.length];
}

/** Subscribes to a clock (0), or to a file that can be read (1) or written (2). */
function subscribe(n: number, kind: 0 | 1 | 2, id: number, timeoutNs = 0): void {
  const at = 1000 + 48 * n;
  memory.view.setBigUint64(at, BigInt(70 + n), true);
  memory.view.setUint8(at + 8, kind);
  memory.view.setUint32(at + 16, id, true);
  memory.view.setBigUint64(at + 24, BigInt(timeoutNs), true);
}

/** Polls, and returns the number and the kind of each event. */
function poll(count: number): (readonly [number, number])[] {
  expect(call('poll_oneoff', 1000, 2000, count, 3000)).toBe(ERRNO.success);
  return Array.from({ length: memory.view.getUint32(3000, true) }, (_, n) => {
    const at = 2000 + 32 * n;
    return [Number(memory.view.getBigUint64(at, true)), memory.view.getUint8(at + 10)] as const;
  });
}

test('poll waits until a timeout, or until input arrives', () => {
  subscribe(0, 0, 1, 5 * MS);
  subscribe(1, 1, 0);
  expect(poll(2)).toEqual([[70, 0]]);
  onWait = () => input.add(Buffer.from('line\n'));
  expect(poll(2)).toEqual([
    [70, 0],
    [71, 1],
  ]);
  expect(poll(2)).toEqual([[71, 1]]);
  expect(waits).toEqual([
    { ms: 5, wakesOnInput: true },
    { ms: 5, wakesOnInput: true },
  ]);
});

test('poll with a timeout of zero does not wait, and output never has to', () => {
  subscribe(0, 0, 1);
  subscribe(1, 1, 0);
  subscribe(2, 2, 1);
  expect(poll(3)).toEqual([
    [70, 0],
    [72, 2],
  ]);
  expect(waits).toEqual([]);
});

test('poll reports a closed file', () => {
  subscribe(0, 1, 99);
  expect(poll(1)).toEqual([[70, 1]]);
  expect(memory.view.getUint16(2008, true)).toBe(ERRNO.badf);
});

test('a read of standard input waits, unless the program asked it not to', () => {
  memory.view.setUint32(0, 500, true);
  memory.view.setUint32(4, 3, true);
  onWait = () => input.add(Buffer.from('abcde'));
  expect(call('fd_read', 0, 0, 1, 8)).toBe(ERRNO.success);
  expect(memory.view.getUint32(8, true)).toBe(3);
  expect(Buffer.from(memory.read(500, 3)).toString()).toBe('abc');
  expect(call('fd_read', 0, 0, 1, 8)).toBe(ERRNO.success);
  expect(memory.view.getUint32(8, true)).toBe(2);
  expect(call('fd_fdstat_set_flags', 0, 4)).toBe(ERRNO.success);
  expect(call('fd_read', 0, 0, 1, 8)).toBe(ERRNO.again);
  expect(waits).toHaveLength(1);
});

test('a folder is listed in parts, of which the last entry may be cut', () => {
  for (const name of ['b', 'a', 'a-longer-name']) {
    expect(call('path_create_directory', 3, ...writeText(100, name))).toBe(ERRNO.success);
  }
  const names: string[] = [];
  for (let next = 0n; ; ) {
    expect(call('fd_readdir', 3, 200, 60, next, 8)).toBe(ERRNO.success);
    const length = memory.view.getUint32(8, true);
    for (let at = 200; at + 24 <= 200 + length; ) {
      const end = at + 24 + memory.view.getUint32(at + 16, true);
      if (end > 200 + length) break;
      names.push(Buffer.from(memory.read(at + 24, end - at - 24)).toString());
      next = memory.view.getBigUint64(at, true);
      at = end;
    }
    if (length < 60) break;
  }
  expect(names).toEqual(['.', '..', 'a', 'a-longer-name', 'b']);
});

test('a path cannot leave the disk', () => {
  expect(call('path_create_directory', 3, ...writeText(100, '../etc'))).toBe(ERRNO.notcapable);
});

test('a busy wait on the clock ends after a few thousand calls', () => {
  let looks = 0;
  for (let nowNs = 0n; nowNs < 2_000_000_000n; looks++) {
    call('clock_time_get', 1, 0n, 0);
    nowNs = memory.view.getBigUint64(0, true);
  }
  expect(looks).toBeLessThan(200_000);
  call('clock_time_get', 0, 0n, 0);
  const wallMs = Number(memory.view.getBigUint64(0, true) / 1_000_000n);
  expect(wallMs).toBe(START.wallMinusMonotonicMs + 2000);
});
