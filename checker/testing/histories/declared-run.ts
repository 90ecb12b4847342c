/** Random histories for one operation of a model's table, and ways to record them differently. */
import type { HistoryEvent, Json, RecordedEvent } from '../../core/history/event.ts';
import { isList } from '../../core/history/json.ts';
import { KNOWN_OPERATIONS } from '../../core/models/known-operations.ts';
import type { DeclaredOperations, OperationSpec } from '../../core/models/operation-table.ts';
import { Recorder } from '../../in-your-tests/recorder/recorder.ts';
import type { Chance } from './chance.ts';
import { type ModelTest, testOf } from './model-tests.ts';
import { randomRun, smallPlan } from './random-run.ts';
import { exchange } from './spec.ts';

/** An operation of a built-in model. */
export interface Declared {
  readonly model: string;
  readonly operations: DeclaredOperations;
  readonly f: string;
  readonly spec: OperationSpec;
}

/** Draws a small history in which the operation occurs, under its own name. */
export function drawHistory(
  declared: Declared,
  isCorrect: boolean,
  chance: Chance,
): RecordedEvent[] {
  const { model, f } = declared;
  const test = adaptTest(declared);
  for (let attempt = 0; attempt < 1_000; attempt++) {
    const small = smallPlan(model, chance, 10);
    const plan = {
      ...small,
      test,
      keys: 1 + chance.int(2),
      timed: false,
      merged: false,
      // A drain must be answered.
      crashes: f === 'drain' ? 0 : small.crashes,
      wrongAnswers: isCorrect ? 0 : 40,
      style: { ...small.style, answers: true },
    };
    const events = randomRun(plan, chance).map((event) => respell(event, declared));
    if (events.some((event) => event.f === f && event.type === 'ok')) return events;
  }
  throw new Error(`the testing.ts of ${model} never draws ${f}`);
}

/** Draws the operation instead of its other forms, and lets every change say whether it was one. */
function adaptTest({ model, operations, f, spec }: Declared): ModelTest {
  const test = testOf(model);
  const basic = f === 'drain' ? 'dequeue' : (spec.formOf ?? f);
  return {
    ...test,
    spec: (state, request) =>
      request.f === 'drain' ? exchange([], JSON.parse(state) ?? []) : test.spec(state, request),
    draw: (context) => {
      const drawn = test.draw(context);
      const name = (operations.get(drawn.f)?.formOf ?? drawn.f) === basic ? f : drawn.f;
      return { ...drawn, f: name, counts: operations.get(name)?.answer === 'changed' };
    },
  };
}

/** Records an operation under its alias, and an acquire as a try. */
function respell({ index: _, ...event }: HistoryEvent, { f, spec }: Declared): RecordedEvent {
  if (event.f === spec.aliasOf) return { ...event, f };
  if (event.f !== 'acquire' || (spec.aliasOf ?? f) !== 'try-acquire') return event;
  const { error: __, ...call } = event;
  if (event.type === 'fail') return { ...call, f, type: 'ok', value: false };
  return event.type === 'ok' ? { value: true, ...event, f } : { ...event, f };
}

/**
 * Replaces the numbers that stand for stored values. Answers that say yes or no stay as they are.
 */
export function renameValues(
  events: readonly RecordedEvent[],
  operations: DeclaredOperations,
  names: readonly Json[],
): RecordedEvent[] {
  const hasVersions = operations.get('put')?.arguments === 2;
  const rename = (value: Json): Json => {
    if (isList(value)) return value.map(rename);
    return typeof value === 'number' ? (names[value] ?? `v${value}`) : value;
  };
  return events.map((event) => {
    const { f, type, value } = event;
    if (value === undefined || (type === 'ok' && operations.get(f)?.answer === 'changed'))
      return event;
    if (!hasVersions) return { ...event, value: rename(value) };
    return isList(value) ? { ...event, value: value.with(0, rename(value[0] ?? null)) } : event;
  });
}

type Client = Record<string, (...args: unknown[]) => Promise<unknown>>;

/** Lets wrapped clients make the calls of a history, and get its answers. */
export async function replayOnRecorder(events: readonly RecordedEvent[]): Promise<Recorder> {
  let nowMs = 0;
  const recorder = new Recorder({ nowMs: () => nowMs++ });
  const clients = new Map<unknown, Client>();
  const pending = new Map<unknown, (event: RecordedEvent) => Promise<unknown>>();
  for (const event of events) {
    const { process, type, f, key, value } = event;
    if (type !== 'invoke') {
      await pending.get(process)?.(event);
      continue;
    }
    const client: Client = clients.get(process) ?? recorder.wrap({});
    clients.set(process, client);
    let complete: (completion: RecordedEvent) => void;
    const completed = new Promise<RecordedEvent>((resolve) => {
      complete = resolve;
    });
    const name = f.replaceAll(/-(.)/g, (_, letter: string) => letter.toUpperCase());
    client[name] = () => completed.then(toResult);
    const [first, second] =
      KNOWN_OPERATIONS.get(f)?.arguments === 2 && isList(value) ? value : [value];
    const returned = client[name](key, first, second).catch(() => {});
    pending.set(process, (completion) => {
      complete(completion);
      return returned;
    });
  }
  return recorder;
}

function toResult({ f, type, value, error }: RecordedEvent): unknown {
  if (type !== 'ok') throw Object.assign(new Error(error), { definite: type === 'fail' });
  return KNOWN_OPERATIONS.get(f)?.answer === 'swapped' && isList(value) ? true : value;
}
