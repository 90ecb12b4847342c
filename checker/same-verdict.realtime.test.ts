// Nothing here waits. It is a real-time test only because a streamed file sets a timer after a
// violation.
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import { check } from './check.ts';
import type { Json, RecordedEvent } from './core/history/event.ts';
import { HistoryError } from './core/history/history-error.ts';
import { parseYesNo } from './core/models/answer-meanings.ts';
import { namedModels } from './core/models/index.ts';
import { Checker } from './faster/streaming/checker.ts';
import { checkFile } from './formats/files/check-file.ts';
import { Chance } from './testing/histories/chance.ts';
import {
  type Declared,
  drawHistory,
  renameValues,
  replayOnRecorder,
} from './testing/histories/declared-run.ts';
import { randomCases, repetitions } from './testing/random-cases.ts';

const { seed, runs, title } = randomCases(120, 69_000_000);
const HARMLESS_OPERATIONS = 5_000;
const AWKWARD_VALUES: readonly Json[] = [0, 1, false, '', true];
/** In these models, a number is no name that could be replaced by another. */
const COMPUTING = ['counter', 'fenced-lock', 'knossos-cas-register'];
const OPTIONS = { nowMs: () => 0, minimizingMs: 0 };

const ALL: readonly Declared[] = namedModels.flatMap(({ name, operations = new Map() }) =>
  [...operations].map(([f, spec]) => ({ model: name, operations, f, spec })),
);

const folder = mkdtempSync(join(tmpdir(), 'splitbrain-same-verdict-'));
afterAll(() => rmSync(folder, { recursive: true }));

/** A history, and the verdict that it must get. */
interface Case {
  readonly change: string;
  readonly events: readonly RecordedEvent[];
  readonly verdict: string;
  /** Whether only the answers show that a write returns old values. A stream may then refuse. */
  readonly hidesForm?: boolean;
}

function* listCases(declared: Declared): Generator<Case> {
  const { model, operations } = declared;
  const hidesForm = declared.spec.answer === 'before' && declared.spec.formOf !== undefined;
  // Many models have the same operation.
  const alike = ALL.filter(
    ({ f, spec }) => f === declared.f && spec.answer === declared.spec.answer,
  );
  let needsLongCase = repetitions(alike).includes(declared);
  for (let run = 0; run < runs; run++) {
    const chance = new Chance(seed + run);
    const isCorrect = run % 3 === 0;
    const named = endWithNo(drawHistory(declared, isCorrect, chance), declared);
    const verdict = judge(() => check(named, model, OPTIONS));
    if (isCorrect) expect(['valid', 'inconclusive'], JSON.stringify(named)).toContain(verdict);
    yield { change: 'none', events: named, verdict };
    yield {
      change: 'field',
      events: named.map((event) => ({ ...event, cached: chance.percent(50) })),
      verdict,
    };
    if (!COMPUTING.includes(model)) {
      const start = chance.int(AWKWARD_VALUES.length);
      const names = [...AWKWARD_VALUES.slice(start), ...AWKWARD_VALUES.slice(0, start)];
      const events = renameValues(named, operations, names);
      // A wrong found value can be a right yes or no, and that has no other name.
      if (isCorrect || ![named, events].some(hasOnlyYesAndNo))
        yield { change: 'values', events, verdict };
    }
    const plain = named.map((event) => leaveMeaningOpen(event, declared, run % 2 === 0));
    const plainVerdict = judge(() => check(plain, model, OPTIONS));
    // Answers that fit no meaning, such as values that nobody wrote, have no verdict to compare.
    if (plainVerdict === 'refused') continue;
    if (declared.spec.formOf === undefined)
      expect(plainVerdict, JSON.stringify(plain)).toBe(verdict);
    yield { change: 'none', events: plain, verdict: plainVerdict, hidesForm };
    // Long histories take most of the time. A lost answer shows in a wrong one.
    if (!needsLongCase || plainVerdict !== 'violation') continue;
    needsLongCase = false;
    yield {
      change: 'prefix',
      events: [...listHarmless(declared), ...plain],
      verdict: plainVerdict,
      hidesForm,
    };
  }
}

function hasOnlyYesAndNo(events: readonly RecordedEvent[]): boolean {
  const answers = events.filter(({ f, type }) => f === 'put-if-absent' && type === 'ok');
  return answers.length > 0 && answers.every(({ value }) => parseYesNo(value) !== undefined);
}

/** A file then asks before it accuses. */
function isAmbiguous(events: readonly RecordedEvent[]): boolean {
  return hasAmbiguousBit(events) || [0, -1].some((number) => mayStandForNull(number, events));
}

/** Reads return this number, which nobody wrote, and never null. */
function mayStandForNull(number: number, events: readonly RecordedEvent[]): boolean {
  const answers = events.filter(({ type, f }) => type === 'ok' && ['read', 'get'].includes(f));
  const isRead = (wanted: Json) => answers.some(({ value }) => value === wanted);
  const isWritten = events.some(
    ({ type, value }) => type === 'invoke' && [value].flat().at(-1) === number,
  );
  return isRead(number) && !isRead(null) && !isWritten;
}

/** Where 0 or 1 was stored, such an answer may be a value or a yes or no. */
function hasAmbiguousBit(events: readonly RecordedEvent[]): boolean {
  const bits = events.filter(({ value }) =>
    [value].flat().some((part) => part === 0 || part === 1),
  );
  return (
    bits.some(({ type }) => type === 'invoke') &&
    bits.some(({ type, f }) => type === 'ok' && ['delete', 'put-if-absent'].includes(f))
  );
}

/** Shows only in the last line that changes answer yes or no: `add(1)` → 1 alone is an echo. */
function endWithNo(events: RecordedEvent[], { operations }: Declared): RecordedEvent[] {
  const [f, spec] = [...operations].findLast(([, { answer }]) => answer === 'changed') ?? [];
  const hasAnswers = events.some((event) => operations.get(event.f)?.answer === 'changed');
  if (f === undefined || !hasAnswers) return events;
  const call = { process: 900, f, key: 'empty' };
  const invoke: RecordedEvent = { ...call, type: 'invoke' };
  return [
    ...events,
    spec?.arguments === 1 ? { ...invoke, value: 99 } : invoke,
    { ...call, type: 'ok', value: 0 },
  ];
}

/** Records `get-and-put` as `put`, and a yes or no as a boolean or a number. */
function leaveMeaningOpen(
  event: RecordedEvent,
  { f, spec, operations }: Declared,
  isBoolean: boolean,
): RecordedEvent {
  // A set's add and remove answer in the same way.
  const isSibling = spec.answer === 'changed' && operations.get(event.f)?.answer === 'changed';
  if (event.f !== f && !isSibling) return event;
  const { error, ...rest } = event;
  const answer = (isYes: boolean): RecordedEvent => ({
    ...rest,
    type: 'ok',
    value: isBoolean ? isYes : Number(isYes),
  });
  if (spec.answer === 'changed' && event.type === 'ok') return answer(event.value === 1);
  if (spec.answer === 'swapped' && (event.type === 'ok' || error === 'mismatch'))
    return answer(event.type === 'ok');
  return { ...event, f: spec.formOf ?? event.f };
}

/** Reads of an untouched key, or turns at an unused lock. */
function listHarmless({ model, operations }: Declared): RecordedEvent[] {
  const read = ['get', 'read', 'dequeue'].find((f) => operations.has(f));
  const initial = namedModels.find(({ name }) => name === model)?.init() ?? null;
  return Array.from({ length: HARMLESS_OPERATIONS }, (_, turn): RecordedEvent[] => {
    const f = read ?? (turn % 2 === 0 ? 'acquire' : 'release');
    const call = { process: 901, f, key: 'harmless' };
    const isToken = f === 'acquire' && operations.get(f)?.answer === 'value';
    const value = operations.get(f)?.isReadOnly ? initial : isToken ? turn + 1 : null;
    return [
      { ...call, type: 'invoke' },
      { ...call, type: 'ok', value },
    ];
  }).flat();
}

function judge(run: () => { readonly verdict: string }): string {
  try {
    return run().verdict;
  } catch (error) {
    if (error instanceof HistoryError) return 'refused';
    throw error;
  }
}

function checkStream(events: Iterable<RecordedEvent>, model: string): { verdict: string } {
  const checker = new Checker(model, { ...OPTIONS, cutEvery: 2, keptOperations: 5 });
  for (const event of events) checker.push(event);
  return checker.verdict();
}

function describeCase({ change, events }: Case): string {
  const lines = events
    .filter(({ key }) => key !== 'harmless')
    .map((event) => JSON.stringify(event));
  return `change: ${change}\n${lines.join('\n')}\n`;
}

describe.each(ALL)(`$f of $model (${title})`, (declared) => {
  const { model } = declared;

  test('check, a stream and a Recorder agree', async () => {
    for (const testCase of listCases(declared)) {
      const { events, verdict } = testCase;
      const recorder = await replayOnRecorder(events);
      const recorded = check(recorder, model, OPTIONS);
      // A recorder takes old values that nobody wrote for revisions, and says so.
      const isExcused =
        verdict === 'violation' && recorded.uncheckedAnswers?.includes(declared.spec.formOf ?? '');
      const streamed = judge(() => checkStream(events, model));
      const verdicts = {
        check: judge(() => check(events, model, OPTIONS)),
        stream: testCase.hidesForm && streamed === 'refused' ? verdict : streamed,
        recorder: isExcused ? verdict : recorded.verdict,
      };
      expect(verdicts, describeCase(testCase)).toEqual({
        check: verdict,
        stream: verdict,
        recorder: verdict,
      });
    }
  });

  test('a file agrees, also as a stream', async () => {
    const file = join(folder, 'history.jsonl');
    for (const testCase of listCases(declared)) {
      writeFileSync(file, testCase.events.map((event) => `${JSON.stringify(event)}\n`).join(''));
      for (const stream of [false, true]) {
        const result = await checkFile(file, { model, stream });
        const text = JSON.stringify(result);
        const isOffered =
          (testCase.change !== 'none' ||
            (testCase.verdict === 'violation' && isAmbiguous(testCase.events))) &&
          result.verdict === 'refused' &&
          new RegExp(`\\b${testCase.verdict}\\b`).test(text);
        if (!isOffered)
          expect(result.verdict, `stream: ${stream}, ${describeCase(testCase)}${text}`).toBe(
            testCase.verdict,
          );
      }
    }
  });
});

test('a correct stream stays valid if its first no comes after thousands of other answers', () => {
  const checker = new Checker('kv', { ...OPTIONS, keptOperations: 0 });
  const push = (f: string, input: Json, output: Json) => {
    checker.push({ process: 0, f, type: 'invoke', value: input });
    checker.push({ process: 0, f, type: 'ok', value: output });
  };
  for (let value = 0; value < HARMLESS_OPERATIONS; value++) {
    push('put', value, value);
    push('delete', null, true);
  }
  expect(checker.held.operations).toBeLessThan(500);
  push('delete', null, false);
  expect(checker.verdict().verdict).toBe('valid');
});
