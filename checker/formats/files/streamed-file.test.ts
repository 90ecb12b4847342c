import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, afterEach, expect, test, vi } from 'vitest';
import type { HistoryEvent } from '../../index.ts';
import { historyOf } from '../../testing/histories/history-of.ts';
import { hasEarlierEvent, streamedFile } from './streamed-file.ts';

const folder = mkdtempSync(join(tmpdir(), 'splitbrain-stream-file-'));
afterAll(() => rmSync(folder, { recursive: true }));

test('a violation that depends on a later answer has a counterexample', async () => {
  // The cas could have written the 2. Only its answer, which comes later, rules that out.
  const history = historyOf('1 1 8 cas null 2 mismatch \n 2 2 3 read 2 \n 0 4 5 write 5');
  const file = join(folder, 'history.jsonl');
  writeFileSync(file, history.map((event) => `${JSON.stringify(event)}\n`).join(''));
  const limits = { timeLimitMs: 60_000, memoryLimitBytes: 2 ** 30 };
  // `keptOperations: 0` simulates a history so long that the checker has dropped its start.
  const options = { ...limits, allowTruncated: false, stream: true, keptOperations: 0 };
  const { result } = await streamedFile(file, options).check(60_000);
  expect(result).toMatchObject({
    verdict: 'violation',
    violation: { violatingOperation: 1, counterexample: { culprits: [1], minimal: true } },
  });
});

test.each([
  ['a violation is not trusted', '1 5 6 read 2 \n 1 7 8 read 2'],
  ['a history is refused', '1 5 6 read null'],
])('%s if later events have earlier times', async (_, earlier) => {
  const [read, write] = [earlier, '0 1 2 write 2'].map((text) => historyOf(text));
  const joined = [...(read ?? []), ...(write ?? [])].map(({ index: _, ...event }) => event);
  const file = join(folder, 'joined.jsonl');
  writeFileSync(file, joined.map((event) => `${JSON.stringify(event)}\n`).join(''));
  const limits = { timeLimitMs: 60_000, memoryLimitBytes: 2 ** 30 };
  const options = { ...limits, allowTruncated: false, stream: true };
  await expect(streamedFile(file, { ...options, model: 'register' }).check(60_000)).rejects.toThrow(
    'leave out --stream',
  );
});

afterEach(() => void vi.useRealTimers());

const next = historyOf('1 5 6 read 2 \n 1 7 8 read 2');
const last = next[0] as HistoryEvent;
const EARLIER = historyOf('0 1 2 write 2');

/** Simulates live input: yields the events, then blocks until `end` is called. */
function live(events: typeof next) {
  let end = () => {};
  const isOver = new Promise<void>((resolve) => {
    end = resolve;
  });
  async function* rest() {
    yield events;
    await isOver;
  }
  return { next, rest: rest(), end };
}

test('events after a violation may have happened before it', async () => {
  expect(await hasEarlierEvent(last, live(EARLIER))).toBe(true);
});

test('a history that is still being recorded is not read to its end', async () => {
  vi.useFakeTimers();
  const isFound = hasEarlierEvent(last, live(next));
  await vi.advanceTimersByTimeAsync(1_000);
  expect(await isFound).toBe(false);
});

test('joined files are read on, as long as their events come faster than they happened', async () => {
  vi.useFakeTimers();
  async function* rest() {
    yield historyOf('1 20000 30000 read 2');
    await new Promise((resolve) => setTimeout(resolve, 1_500));
    yield EARLIER;
  }
  const end = vi.fn();
  const isFound = hasEarlierEvent(last, { next, rest: rest(), end });
  await vi.advanceTimersByTimeAsync(1_500);
  expect(await isFound).toBe(true);
  expect(end).not.toHaveBeenCalled();
});
