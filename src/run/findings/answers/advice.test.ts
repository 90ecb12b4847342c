import { expect, test } from 'vitest';
import { historyOf } from '../../../../checker/testing/histories/history-of.ts';
import { pairEvents } from '../../../../workloads/pair-events.ts';
import { adviseOnAnswer, adviseOnOrder } from './advice.ts';
import { nameProblems, ONLY_ANSWERS } from './anomaly.ts';
import { findKeyProblems } from './misses.ts';

/**
 * The advice on the answer to a process. Line n is about process n, and `@2` after it is the node
 * that answered.
 */
function adviseOn(text: string, wrongProcess: number) {
  const nodes = text.split('\n').map((line) => /@(\d)/.exec(line)?.[1]);
  const history = historyOf(text.replaceAll(/@\d/g, '')).map((event) => {
    const node = nodes[Number(event.process)];
    return node === undefined ? event : { ...event, node: Number(node) };
  });
  const wrong = history.findLast(({ process }) => process === wrongProcess);
  if (wrong === undefined) throw new Error(`expected an answer to process ${wrongProcess}`);
  const problems = findKeyProblems(pairEvents(history), ['read', 'get']);
  const anomaly = nameProblems([problems], ONLY_ANSWERS);
  return adviseOnAnswer(wrong, problems, anomaly);
}

const STALE = '0 1 2 write 1 \n 1 3 4 write 2 \n 2 5 6 read 1';

test('a value that is read again later points at an old copy, and cites that read', () => {
  expect(adviseOn(`${STALE} \n 3 7 8 read 2 @3`, 2)).toMatchObject({
    look: 'The answer is missing 2, which a later answer has: process 3 got it from n3 at 0.008 s. So it probably came from an old copy.',
    cited: [{ operation: 7 }],
  });
  const list = '0 1 2 append 7 \n 1 3 4 get [] \n 2 5 6 append 8 \n 3 7 8 get [7,8]';
  expect(adviseOn(list, 1)?.look).toMatch(/^The answer is missing 7/);
});

test('a text lacks the piece that it lacks, also if another one was appended later', () => {
  const text = `0 1 20 append "c;" \n 1 2 3 append "a;" \n 2 4 5 append "b;" \n 3 6 7 get "a;b;c;"
    4 8 9 get "a;b;" \n 5 21 22 get "a;b;c;"`;
  expect(adviseOn(text, 4)?.look).toMatch(
    /^The answer is missing "c;", which an earlier and a later/,
  );
});

test('a write was probably lost only if the node that acknowledged it lacks it', () => {
  const lackingOn = (first: number, second: number) =>
    adviseOn(
      `0 1 2 write 1 @1 \n 1 3 4 write 2 @2 \n 2 5 6 read 1 @${first} \n 3 7 8 read 1 @${second}`,
      2,
    );
  expect(lackingOn(1, 2)?.cause).toBe('lost write');
  expect(lackingOn(1, 1)).toBeNull();
  expect(lackingOn(1, 3)).toBeNull();
  expect(adviseOn(`${STALE} \n 3 7 8 read 1`, 2)).toBeNull();
});

test('a missing 0 is no sign of a loss, because the store may take it for no value', () => {
  const findCause = (value: number) =>
    adviseOn(
      `0 1 2 write 5 @2 \n 1 3 4 write ${value} @2 \n 2 5 6 read null @2 \n 3 7 8 read null @2`,
      2,
    )?.cause;
  expect([findCause(7), findCause(0)]).toEqual(['lost write', undefined]);
});

test.each([
  ['nothing follows', ''],
  ['it is overwritten first', '3 7 8 write 3 \n 4 9 10 read 3'],
  ['a read sees a write that is still running', '3 7 12 write 3 \n 4 9 10 read 3'],
  ['the same value is written again', '3 7 8 write 2 \n 4 9 10 read 2'],
])('later reads show nothing of a write if %s', (_, later) => {
  expect(adviseOn(`${STALE} \n ${later}`, 2)).toBeNull();
});

test('an outdated state has a cause only if it is from an earlier term', () => {
  const answer = { index: 0, process: 0, type: 'ok' } as const;
  const write = { ...answer, f: 'write', node: 1, term: 4, logIndex: 7 };
  const advise = (from: object) =>
    adviseOnOrder([write, { ...answer, f: 'read', logIndex: 6, ...from }], ['read']);
  expect(advise({ node: 2, term: 3 })?.look).toContain('a leader that was replaced');
  for (const from of [{ node: 2, term: 5 }, { node: 1, term: 4 }, {}])
    expect(advise(from)).toBeNull();
});

test('a request is said to have run twice only if one append shows twice', () => {
  expect(adviseOn('0 1 2 append 1 \n 1 5 6 read [1,1]', 1)?.cause).toBe('executed twice');
  expect(adviseOn('0 1 2 append 1 \n 1 3 4 append 1 \n 2 5 6 read [1,1]', 2)).toBeNull();
});
