import { Writable } from 'node:stream';
import { stripVTControlCharacters } from 'node:util';
import { expect, it } from 'vitest';
import type { RunProgress } from '../../run/phase-runner.ts';
import { progressView } from './progress.ts';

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
