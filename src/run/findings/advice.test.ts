import { expect, test } from 'vitest';
import { historyOf } from '../../../checker/testing/histories/history-of.ts';
import { adviceFor, adviceOnOrder } from './advice.ts';

/**
 * The advice if the operations with these numbers contradict each other. `@2` after a line is the
 * node that answered.
 */
function adviceOn(text: string, ...calls: readonly number[]): string {
  const nodes = text.split('\n').map((line) => /@(\d)/.exec(line)?.[1]);
  const history = historyOf(text.replaceAll(/@\d/g, '')).map((event) => {
    const node = nodes[Number(event.process)];
    return node === undefined ? event : { ...event, node: Number(node) };
  });
  const invoked = history.filter(({ type }) => type === 'invoke');
  const answers = calls.map((call) => {
    const { process } = invoked[call] ?? {};
    const [, answer] = history.filter((event) => event.process === process);
    if (answer === undefined) throw new Error(`expected an answer to operation ${call}`);
    return answer;
  });
  return adviceFor(history, answers, ['read', 'get'])?.look ?? 'none';
}

const STALE = '0 1 2 write 1 \n 1 3 4 write 2 \n 2 5 6 read 1';

test('a value that is read again later points at an old copy', () => {
  expect(adviceOn(`${STALE} \n 3 7 8 read 2 @3`, 0, 1, 2)).toMatch(
    /^Process 3 read 2 from n3 later, at 0.008 s. So the wrong answer probably came from an old copy. How/,
  );
  expect(
    adviceOn('0 1 2 append 7 \n 1 3 4 get [] \n 2 5 6 append 8 \n 3 7 8 get [7,8]', 0, 1),
  ).toMatch(/^Process 3 read 7 later/);
});

/** n2 acknowledges 2. These nodes then answer two reads without it. */
const lackingOn = (first: number, second: number) =>
  adviceOn(
    `0 1 2 write 1 @1 \n 1 3 4 write 2 @2 \n 2 5 6 read 1 @${first} \n 3 7 8 read 1 @${second}`,
    0,
    1,
    2,
  );

test('two old answers of a deposed leader do not show that a write was lost', () => {
  expect(lackingOn(1, 1)).toMatch(
    /^A later read lacked 2, too. All answers without it came from n1, and n2 had acknowledged it. So n1 may only have had an old copy./,
  );
});

test('a write was probably lost only if the node that acknowledged it lacks it', () => {
  expect(lackingOn(1, 2)).toContain(
    'came from n1, n2, and n2 itself had acknowledged it. So 2 was probably lost.',
  );
  expect(lackingOn(1, 3)).toContain(
    'came from n1, n3. So 2 may be lost, or these answers may have',
  );
  expect(adviceOn(`${STALE} \n 3 7 8 read 1`, 0, 1, 2)).toContain(
    'does not say which nodes answered. So 2 may be lost, or',
  );
});

test.each([
  ['nothing follows', ''],
  ['it is overwritten first', '3 7 8 write 3 \n 4 9 10 read 3'],
  ['a read sees a write that is still running', '3 7 12 write 3 \n 4 9 10 read 3'],
  ['the same value is written again', '3 7 8 write 2 \n 4 9 10 read 2'],
])('later reads show nothing of a write if %s', (_, later) => {
  expect(adviceOn(`${STALE} \n ${later}`, 0, 1, 2)).toMatch(
    /^Later answers do not show whether this write survived. So 2 may be lost, or/,
  );
});

test('a command that succeeds although another one took its place is no sign of two leaders', () => {
  const text = '0 1 2 write 1 \n 1 3 4 cas 1 2 \n 2 5 6 cas 1 3';
  expect(adviceOn(text, 0, 1, 2)).toMatch(
    /^Two clients replaced the same value 1. So the earlier change may be lost/,
  );
});

test('without answers there is no advice', () => {
  expect(adviceFor([], [], ['read'])).toBeNull();
});

test.each([
  [
    { node: 2, term: 3 },
    'n2 read at entry 6 in term 3, after n1 had answered with entry 7 in term 4. So a leader that was replaced',
  ],
  [{ node: 2, term: 5 }, 'So a new leader probably serves reads before'],
  [{ node: 1, term: 4 }, 'after it had answered with entry 7 in term 4. So its read index'],
  [{ node: 2, term: 4 }, 'So n2 probably reads at its own commit index'],
  [
    { node: 2 },
    'n2 read at entry 6, after n1 had answered with entry 7 in term 4. So n2 probably answered from an old copy',
  ],
  [{}, 'How does a node make sure that it still leads'],
])('the hint for an outdated state follows from the nodes and terms: %o', (from, hint) => {
  const answer = { index: 0, process: 0, type: 'ok' } as const;
  const write = { ...answer, f: 'write', node: 1, term: 4, logIndex: 7 };
  const read = { ...answer, f: 'read', logIndex: 6, ...from };
  expect(adviceOnOrder([write, read], ['read'])?.look).toContain(hint);
});

test('a cas that missed the value which it expected gets the advice for a stale read', () => {
  const answer = { index: 0, process: 0, type: 'ok', f: 'write', value: 2 } as const;
  const cas = { ...answer, f: 'cas', value: [2, 3] };
  const mismatch = { ...cas, type: 'fail', error: 'mismatch' } as const;
  for (const earlier of [answer, { ...answer, f: 'read' }]) {
    expect(adviceFor([], [earlier, mismatch], ['read'])?.look).toContain('with an old copy');
  }
  expect(adviceFor([], [answer, cas], ['read'])?.look).toBeUndefined();
  const stale = { ...cas, value: [1, 3], node: 2 };
  expect(adviceFor([], [{ ...answer, node: 1 }, stale], ['read'])?.look).toMatch(
    /^The cas found 1, but not the write by process 0. n1 and n2 answered them/,
  );
});

test('a request is said to have run twice only if one append shows twice', () => {
  const append = { index: 0, process: 0, type: 'ok', f: 'append', value: 1 } as const;
  const read = { ...append, index: 2, f: 'read', value: [1, 1] };
  expect(adviceFor([append], [append, read], ['read'])?.look).toContain('executed twice');
  expect(adviceFor([append, { ...append, index: 1 }], [append, read], ['read'])).toBeNull();
});
