import { Writable } from 'node:stream';
import { stripVTControlCharacters } from 'node:util';
import { expect, it, onTestFinished, vi } from 'vitest';
import { beginWait } from '../../base/waits.ts';
import type { RunProgress } from '../../run/orders.ts';
import { progressView, seriesProgress, showLiveLines } from './progress.ts';

const PROGRESS: RunProgress = {
  phase: 'faults',
  elapsedMs: 36_000,
  totalMs: 60_000,
  ok: 3824,
  fail: 155,
  info: 3,
  leader: 1,
  faults: ['ran the clocks of n3 (leader) at 1.22x speed', 'removed n1 n5', 'paused n4'],
};

/** What the view writes to a terminal of this width for one state of a run. */
function shownAt(columns: number): string {
  let written = '';
  const write = (chunk: Buffer, _: unknown, done: () => void) => {
    written += chunk;
    done();
  };
  const terminal = Object.assign(new Writable({ write }), { isTTY: true, columns });
  const view = progressView(false, terminal as unknown as NodeJS.WriteStream);
  view.show(PROGRESS);
  const text = written;
  view.end();
  return stripVTControlCharacters(text.slice(text.lastIndexOf('\u001b[1G')));
}

it('the progress of a run fits into one line of the terminal', () => {
  expect(shownAt(80)).toBe(
    '██████░░░░ 36/60 s faults | ok 3824 fail 155 info 3 | leader n1 | ran the cloc…',
  );
  expect(shownAt(200)).toMatch(/ran the clocks .* \+ removed n1 n5 \+ paused n4$/);
});

it('a series shows each count on a terminal, and one now and then in a log', () => {
  const now = vi.spyOn(performance, 'now').mockReturnValue(0);
  const [terminal, log] = [true, false].map((isTTY) => ({ isTTY, columns: 80, write: vi.fn() }));
  const views = [terminal, log].map((output) => seriesProgress('mine', 9, output as never));
  for (const ended of [1, 2, 3]) {
    now.mockReturnValue(ended * 3000);
    for (const view of views) view.show(ended);
  }
  now.mockRestore();
  expect(terminal?.write).toHaveBeenNthCalledWith(3, '\r\u001B[K3/9 runs of mine done');
  expect(log?.write.mock.calls).toEqual([['2/9 runs of mine done\n']]);
});

it('a long wait gets a line now and then, also before the clients begin', () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const log = { isTTY: false, write: vi.fn() };
  const view = progressView(false, log as never);
  using wait = beginWait('a write', { nowMs: () => Date.now() }, 60_000);
  wait.note('no\nleader');
  vi.advanceTimersByTime(15_000);
  view.end();
  vi.advanceTimersByTime(15_000);
  expect(log.write.mock.calls).toEqual([
    ['waiting for a write, 10 of at most 60 s; most often: no\\nleader\n'],
  ]);
});

it('live lines fit the terminal, and leave the cursor at their beginning', () => {
  const terminal = { isTTY: true, columns: 6, rows: 3, write: vi.fn() };
  showLiveLines(['first line', 'b', 'c'], terminal as never);
  expect(terminal.write).toHaveBeenCalledWith('\r\u001B[Jfirs…\nb\u001B[1A\r');
});
