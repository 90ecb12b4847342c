import { expect, test } from 'vitest';
import type { HistoryEvent } from '../../../checker/index.ts';
import { describeWorkload } from '../../../workloads/own/own.ts';
import { adviseOnError } from '../findings/answers/advice.ts';
import type { RunRecords } from '../records/records.ts';
import { type Happening, makeRecordedRun } from '../testing/recorded-run.ts';
import { checkHistory } from './check-history.ts';
import {
  addNamedAnswers,
  explainCutOffRead,
  findDoubtedErrors,
  markWrongClue,
  withAnswers,
  wrongAnswersOf,
} from './story.ts';

type Answer = Pick<HistoryEvent, 'type' | 'f' | 'value' | 'error'>;

/** Each operation has its own process, and ends before the next one begins. */
function tell(...answers: readonly Answer[]) {
  const history = answers
    .flatMap((answer, process) => [
      { process, type: 'invoke', f: answer.f, value: answer.f === 'read' ? null : answer.value },
      { process, node: 1, ...answer },
    ])
    .map((event, index) => ({ ...event, key: 'x', index, time: index * 1e6 }) as HistoryEvent);
  const records = { history, run: { model: 'cas-register', config: { system: {} } } };
  const { check } = checkHistory(
    records as unknown as RunRecords,
    describeWorkload('register'),
    {},
  );
  const errors = findDoubtedErrors(history, check);
  const wrong = wrongAnswersOf(history, check, []);
  return {
    headline: check?.counterexamples[0]?.explanation,
    story: withAnswers([], addNamedAnswers(history, check, wrong)).map(({ text }) => text),
    advice: adviseOnError(errors, wrong)?.look,
  };
}

const WRITE: Answer = { type: 'ok', f: 'write', value: 1 };
const REFUSED: Answer = { type: 'fail', f: 'write', value: 2, error: 'no leader' };
const MISMATCH: Answer = { type: 'fail', f: 'cas', value: [1, 3], error: 'mismatch' };
const read = (value: number): Answer => ({ type: 'ok', f: 'read', value });

test('a refused write that took effect is in the story, and the advice is about the refusal', () => {
  const { headline, story, advice } = tell(REFUSED, read(2));
  expect(headline).toMatch(/unless write\(2\) by process 0 took effect, .*\("no leader"\)\.$/);
  expect(story).toEqual([
    'answers process 0: write 2 on x failed ("no leader")',
    'answers process 1: read 2 on x',
  ]);
  expect(advice).toContain('must not get a definite error');
  expect(tell(REFUSED, { type: 'ok', f: 'cas', value: [2, 3] }).advice).toBe(advice);
});

test('a cas that took effect despite a mismatch has probably run twice', () => {
  expect(tell(WRITE, MISMATCH).story.at(-1)).toMatch(/process 1: cas .* failed \("mismatch"\)/);
  const unclear: Answer = { type: 'info', f: 'write', value: 4 };
  expect(tell(WRITE, unclear, MISMATCH, read(3)).advice).toContain('ran twice');
});

test('a refusal is not blamed if nobody saw its value', () => {
  const { story, advice } = tell(WRITE, REFUSED, MISMATCH);
  expect(story).toHaveLength(3);
  expect(advice).toBeUndefined();
});

test('the headline and the story leave out a read that the contradiction does not need', () => {
  const { headline, story } = tell(WRITE, read(1), read(1), MISMATCH);
  expect(headline).toContain('write(1) by process 0');
  expect(story).not.toContain('answers process 2: read 1 on x');
});

test('an operation with an unknown outcome is in the story', () => {
  const unclear: Answer = { type: 'info', f: 'write', value: 2, error: 'timeout' };
  expect(tell(unclear, read(2), WRITE, read(2)).story[0]).toBe(
    'leaves process 0 in doubt about write 2 on x ("timeout")',
  );
});

test('the story marks the event that the clues blame, and not a harmless later one', () => {
  const leads = { node: 1, atNs: 1, text: 'leads term 2' };
  const votes = { node: 2, atNs: 2, text: 'votes for n3 in term 2' };
  const marked = [
    { ...leads, isWrong: true },
    { ...votes, isPremise: true },
  ];
  const clues = [{ ...leads, isWrong: true }];
  expect(
    markWrongClue(
      [
        { ...leads, isPremise: true },
        { ...votes, isWrong: true },
      ],
      clues,
    ),
  ).toEqual(marked);
  expect(markWrongClue([{ ...votes, isWrong: true }], clues)).toEqual(marked);
});

test('a delete has no value in the story, but a read of null has', () => {
  const answer = { index: 0, process: 0, type: 'ok', node: 1, value: null } as const;
  const story = withAnswers(
    [],
    [
      { ...answer, f: 'delete' },
      { ...answer, f: 'get' },
    ],
  );
  expect(story.map(({ text }) => text)).toEqual([
    'answers process 0: delete',
    'answers process 0: get null',
  ]);
});

test('a pause explains a stale read only if it was the last stop of a leader that slept through the write', () => {
  const explain = (reader: number, ...happenings: readonly Happening[]) => {
    const answers = [
      { ...WRITE, process: 0, index: 0, node: 3, time: 12e9 },
      { ...read(0), process: 1, index: 1, node: reader, time: 20e9 },
    ] as HistoryEvent[];
    const { verdict } = makeRecordedRun(...happenings);
    return explainCutOffRead(answers, answers, {
      ...verdict,
      reads: ['read'],
      nodeNames: undefined,
    })?.look;
  };
  const stop = (kind: 'pause' | 'crash', node: number, fromS: number): Happening => [
    { kind, target: { node } },
    [node],
    fromS,
    fromS + 4,
  ];
  expect(explain(1, stop('pause', 1, 10))).toMatch(
    /^n1 was paused as the leader. n3 accepted the write/,
  );
  expect(explain(2, stop('pause', 2, 10))).toBeUndefined();
  expect(explain(1, stop('pause', 1, 13))).toBeUndefined();
  expect(explain(1, stop('pause', 1, 10), stop('crash', 1, 15))).toBeUndefined();
});
