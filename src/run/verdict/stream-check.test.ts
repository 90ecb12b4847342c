import { expect, test } from 'vitest';
import { historyOf } from '../../../checker/testing/histories/history-of.ts';
import { StreamCheck } from './stream-check.ts';

/** The check during a run of a minute, and the times of the violations that it reported. */
function startCheck(model = 'cas-register') {
  const reported: number[] = [];
  const onViolation = (foundNs: number) => void reported.push(foundNs);
  return { reported, stream: new StreamCheck({ model, durationMs: 60_000, onViolation }) };
}

/**
 * A history with a read of an overwritten value, called at this second and answered 0.5 s later.
 */
function staleReadAt(second: number): string {
  const at = second * 1000;
  return `0 1000 2000 write 1 \n 0 3000 4000 write 2 \n 1 ${at} ${at + 500} read 1`;
}

test('reports the first violation once, and ignores all later events', () => {
  const events = historyOf(`${staleReadAt(5)} \n 1 7000 8000 read 2 \n 1 9000 10000 read 2`);
  const { stream, reported } = startCheck();
  for (const event of events) stream.push(event);
  // The read returned at 5.5 s. Events at that same time could still have explained it.
  expect(reported).toEqual([7e9]);
  stream.push({ index: 99, process: 1, type: 'ok', f: 'nonsense' });
  expect(stream.end()).toEqual({
    verdict: 'violation',
    keys: 1,
    violation: { foundNs: 7e9, key: 'x', violatingOperation: 4 },
    givenUp: null,
    failure: null,
    detail: 'found a violation of key x after 7.0 s of 60 s and stopped the run',
  });
});

test('does not claim to have stopped the run at its last event', () => {
  const events = historyOf(staleReadAt(5));
  const { stream, reported } = startCheck();
  for (const event of events) stream.push(event);
  const { violation, detail } = stream.end();
  expect(reported).toEqual([]);
  expect(violation).toEqual({ foundNs: 5.5e9, key: 'x', violatingOperation: 4 });
  expect(detail).toBe('found a violation of key x at the last event of the run');
});

test.each([
  ['final', 'at 61.0 s, in the final reads,'],
  ['faults', 'after 61.0 s'],
])("says when it found a violation after the planned end, in phase '%s'", (value, when) => {
  const { stream } = startCheck();
  stream.push({ index: 0, time: 0, process: 'nemesis', type: 'info', f: 'phase', value });
  for (const event of historyOf(`${staleReadAt(60)} \n 1 61000 62000 read 2`))
    stream.push({ ...event, index: event.index + 1 });
  expect(stream.end().detail).toBe(`found a violation of key x ${when} and stopped the run`);
});

test('counts the checked keys, and ignores fault events', () => {
  const { stream, reported } = startCheck();
  const note = { process: 'nemesis', type: 'info', f: 'phase', value: 'faults' } as const;
  const [first, ...rest] = historyOf('0 1 2 write 1 \n 1 3 4 read 1');
  stream.push({ ...note, index: 0, time: 0 });
  for (const event of [first, ...rest]) {
    if (event !== undefined) stream.push({ ...event, index: event.index + 1 });
  }
  const none = { verdict: 'valid', violation: null, givenUp: null, failure: null };
  expect(stream.end()).toEqual({
    ...none,
    keys: 1,
    detail: 'found no violation in 1 key',
  });
  expect(reported).toEqual([]);
  expect(startCheck().stream.end()).toEqual({
    ...none,
    keys: 0,
    verdict: 'inconclusive',
    detail: 'found nothing to check: no operation was answered, so the history proves nothing',
  });
});

test('gives up on a key with too many possible orders, and says so', () => {
  // These appends are concurrent, and each order of them gives a different string.
  const appends = Array.from({ length: 12 }, (_, at) => `${at} 1 ${10 + at} append "${at}"`);
  const events = historyOf(`${appends.join('\n')} \n 99 5000 6000 get "0"`);
  const { stream, reported } = startCheck('kv');
  for (const event of events) stream.push(event);
  const { verdict, givenUp, keys, detail, failure } = stream.end();
  expect({ verdict, keys, reported, failure }).toEqual({
    verdict: 'inconclusive',
    keys: 1,
    reported: [],
    failure: null,
  });
  expect(givenUp).toEqual({ keys: 1, sinceNs: expect.any(Number) });
  expect(givenUp?.sinceNs).toBeLessThan(events.at(-1)?.time ?? 0);
  expect(detail).toMatch(
    /^gave up on 1 of 1 key, first at [\d.]+ s \(the configurations .* used up .*\); found no violation in the rest$/,
  );
});

test('reports a malformed history as its own failure, and never throws', () => {
  const [, answer] = historyOf('0 1 2 write 1');
  const { stream } = startCheck();
  if (answer !== undefined) stream.push(answer);
  stream.push({ index: 5, time: 9, process: 0, type: 'invoke', f: 'read', key: 'x' });
  const { verdict, failure, detail } = stream.end();
  expect(verdict).toBe('inconclusive');
  expect(failure).toMatch(/process 0 completes write without a call/);
  expect(detail).toMatch(/^failed at 0\.0 s: .*without a call/);
});
