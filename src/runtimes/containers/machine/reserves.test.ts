import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { Reserves } from './reserves.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

const MIB = 1024 * 1024;
const disk = (mib: number) => `disk ${mib * 256} 4096 999999999`;
const memory = (mib: number) => `/proc/meminfo:MemAvailable:   ${mib * 1024} kB`;
const cgroup = (folder: string, mibs: Record<string, number>) =>
  Object.entries(mibs)
    .map(([name, mib]) => `/sys/fs/cgroup${folder}/memory.${name}${mib * MIB}`)
    .join('\n');

/** Watches an engine for a minute, and returns what was reported. */
async function watch(print: (seconds: number) => string) {
  const startMs = performance.now();
  const run = vi.fn(async () => print((performance.now() - startMs) / 1000));
  const messages: string[] = [];
  const reserves = new Reserves({ run }, [], ({ message }) => messages.push(message));
  await reserves.measure();
  await vi.advanceTimersByTimeAsync(60_000);
  reserves.close();
  expect(vi.getTimerCount()).toBe(0);
  return { messages, measurements: run.mock.calls.length };
}

test.each([
  ['a huge disk with 1 GiB left, and little memory', `${disk(1024)}\n${memory(400)}`],
  ['a file system without a size', 'disk 0 4096 0'],
  [
    'a cgroup full of cache',
    cgroup('', { 'max:': 2000, 'current:': 2000, 'stat:inactive_file ': 900 }),
  ],
  [
    'a cgroup of version 1 whose children have the cache',
    cgroup('/memory', {
      'limit_in_bytes:': 2000,
      'usage_in_bytes:': 2000,
      'stat:total_active_file ': 900,
    }),
  ],
  ['an engine that shows nothing', ''],
])('a run goes on with %s', async (_, output) => {
  expect((await watch(() => output)).messages).toEqual([]);
});

test.each([
  [`${disk(9000)}\n${disk(500)}`, /out of disk space: 500 MiB were left\. .* 512 MiB .* Free some/],
  [
    `${disk(900)}\n/sys/fs/ext4/loop3/delayed_allocation_blocks:${600 * 256}`,
    /disk space: 300 MiB/,
  ],
  [`${disk(9000)}\n${memory(200)}`, /out of memory: 200 MiB were left\. .* Give the engine more/],
  [
    [
      cgroup('/a/b', { 'max:': 9000, 'current:': 100 }),
      cgroup('/a', { 'max:': 2000, 'current:': 1950, 'stat:active_file ': 50 }),
    ].join('\n'),
    /its cgroup allows: 100 MiB were left\. .* Raise the memory limit/,
  ],
])(
  'a shortage is reported once, with what is left and what to do (%#)',
  async (output, message) => {
    expect((await watch(() => output)).messages).toEqual([expect.stringMatching(message)]);
  },
);

test('a node that writes 2 GiB a second is reported in time to kill it', async () => {
  const { messages } = await watch((seconds) => disk(Math.round(50_000 - 2048 * seconds)));
  expect(messages).toEqual([
    expect.stringMatching(/2\d{3} MiB were left, and 204\d MiB went each/),
  ]);
});

test('one large file is not taken for a fast writer', async () => {
  expect((await watch((seconds) => disk(seconds < 9 ? 3000 : 1000))).messages).toEqual([]);
});

test('an engine with much to spare is measured rarely', async () => {
  const { measurements } = await watch(() => `${disk(50_000)}\n${memory(30_000)}`);
  expect(measurements).toBeLessThan(15);
});
