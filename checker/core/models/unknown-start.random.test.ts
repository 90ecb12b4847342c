import { expect, test } from 'vitest';
import { check, NOTHING_ANSWERED } from '../../check.ts';
import { tryOrders } from '../../testing/brute-force/try-orders.ts';
import { Chance } from '../../testing/histories/chance.ts';
import { testOf } from '../../testing/histories/model-tests.ts';
import { randomRun, smallPlan } from '../../testing/histories/random-run.ts';
import { refuse } from '../../testing/histories/spec.ts';
import { randomCases } from '../../testing/random-cases.ts';
import type { HistoryEvent, Json } from '../history/event.ts';
import type { Operation } from '../history/operation.ts';
import { toOperations } from '../history/operations.ts';
import { modelByName, namedModels, withInitialValues } from './index.ts';
import { interpret } from './interpret.ts';
import { operation } from './state-operations.ts';

const CASES = randomCases(300, 7_100_000, 100);

/**
 * Lists more initial values than can matter: every value in the history, its prefixes, and others.
 */
function valuesToTry(name: string, operations: readonly Operation[]): Json[] {
  const seen = operations
    .flatMap(({ input = null, output = null }) => [input, output])
    .flatMap(listParts);
  if (name === 'counter') {
    return seen.flatMap((sum) => Array.from({ length: 61 }, (_, step) => Number(sum) + step - 30));
  }
  const all = [...seen, 'other', ['other']];
  return name === 'porcupine-kv' ? all.filter((value) => typeof value === 'string') : all;
}

function listParts(value: Json): Json[] {
  if (typeof value !== 'string' && !Array.isArray(value)) return [value];
  const beginnings = Array.from({ length: value.length + 1 }, (_, end) => value.slice(0, end));
  return typeof value === 'string' ? beginnings : [...beginnings, ...value.flatMap(listParts)];
}

/** Runs brute force once per initial value, which an extra first operation writes. */
function hasOrderFromSomeValue(name: string, events: readonly HistoryEvent[]): boolean {
  const operations = toOperations(events).operations.map((recorded) =>
    interpret(modelByName(name), recorded),
  );
  const f = name === 'counter' ? 'add' : 'put';
  const values = new Map(
    valuesToTry(name, operations).map((value) => [JSON.stringify(value), value]),
  );
  // The Knossos register treats null as 0.
  const { spec } = testOf(name === 'knossos-cas-register' ? 'cas-register' : name);
  // Brute force lets null stand for an empty list, but these models distinguish the two.
  const strict: typeof spec = (state, request) =>
    state === '[]' && request.output === null ? refuse(state) : spec(state, request);
  return [...values.values()].some((value) =>
    tryOrders([operation(f, value), ...operations], strict),
  );
}

/** A history whose first operations were not recorded. */
function withoutBeginning(events: readonly HistoryEvent[], count: number): HistoryEvent[] {
  const begun = new Set<unknown>();
  return events.slice(count).filter(({ type, process }) => {
    if (type === 'invoke') begun.add(process);
    return begun.has(process);
  });
}

const names = namedModels.filter((model) => model.possibleInitialValues).map(({ name }) => name);

test.each(names)(`%s from any value agrees with brute force (${CASES.title})`, (name) => {
  const model = withInitialValues(name, 'any');
  const counts = { valid: 0, violation: 0, inconclusive: 0, onlyWithAny: 0 };
  for (let seed = CASES.seed; seed < CASES.seed + CASES.runs; seed++) {
    const chance = new Chance(seed);
    const small = smallPlan(name, chance, 12);
    const style = { ...small.style, answers: seed >= CASES.seed + CASES.runs / 2 };
    const plan = { ...small, style, wrongAnswers: 25 };
    const events = withoutBeginning(randomRun(plan, chance), chance.int(6));
    const { verdict, exhausted } = check(events, model);
    counts[verdict] += 1;
    if (exhausted === NOTHING_ANSWERED) continue;
    expect(exhausted, `seed ${seed}`).toBeNull();
    expect(verdict === 'valid', `seed ${seed}`).toBe(hasOrderFromSomeValue(name, events));
    expect(check(events, model, { engines: [] }).verdict, `seed ${seed}`).toBe(verdict);
    if (check(events, name).verdict !== verdict) counts.onlyWithAny += 1;
  }
  expect(Math.min(counts.valid, counts.violation, counts.onlyWithAny)).toBeGreaterThan(
    CASES.runs / 60,
  );
});
