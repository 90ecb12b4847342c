import type { Json, RecordedEvent } from '../../../core/history/event.ts';
import { isList } from '../../../core/history/json.ts';
import type { Operation } from '../../../core/history/operation.ts';
import { paired, toOperations } from '../../../core/history/operations.ts';
import type { TransactionStep } from '../../../core/history/steps.ts';
import { Chance } from '../../../testing/histories/chance.ts';
import { checkTransactions } from '../check-transactions.ts';
import { CONSISTENCIES, type Consistency } from '../consistency.ts';
import { hasExecution } from './brute-force.ts';
import { type Plan, toyHistory } from './toy-database.ts';

const KINDS_OF_KEY: readonly Plan['isRegister'][] = [() => false, () => true, (key) => key === 0];

/**
 * Compares the checker with brute force on one small history, at each level, and for some seeds
 * also with `all`. Each counterexample must remain a violation when all other transactions are
 * marked as info. Only a history with repeated values may stay undecided, and not as `sequential`.
 *
 * @returns for each level, the name of the anomaly, or the verdict if there is no anomaly
 * @throws Error if the checker and brute force disagree
 */
export function tryTransactions(
  seed: number,
  levels: readonly Consistency[] = CONSISTENCIES,
): readonly string[] {
  const chance = new Chance(seed);
  const isSingle = chance.percent(25);
  const isRegister = isSingle ? () => true : chance.pick(KINDS_OF_KEY);
  const hasRepeats = isSingle && chance.percent(40);
  const transactions = randomHistory(chance, isRegister, isSingle);
  const events = isSingle ? toSingleOperations(chance, transactions, hasRepeats) : transactions;
  const { operations } = toOperations(events);
  const history = paired(events);
  const isAnswered = operations.some(({ outcome }) => outcome === 'ok');
  const all = seed % 4 === 0 ? checkTransactions(history, { consistency: 'all' }).verdicts : null;
  return levels.map((consistency) => {
    const { verdict, anomaly, counterexample } = checkTransactions(history, { consistency });
    const fail = (problem: string) => {
      const lines = events.map((event) => JSON.stringify(event)).join('\n');
      throw new Error(
        `seed ${seed}, ${consistency}: ${problem}\n${counterexample?.explanation}\n${lines}`,
      );
    };
    const expected = hasExecution(operations, consistency, isRegister) ? 'valid' : 'violation';
    const isRight = (verdict: string | undefined) =>
      verdict === 'inconclusive'
        ? (hasRepeats && consistency !== 'sequential') || !isAnswered
        : isAnswered && verdict === expected;
    if (!isRight(verdict)) fail(`${verdict} is wrong`);
    if (all && !isRight(all[consistency])) fail(`${all[consistency]} is wrong, with all`);
    if (anomaly === null || counterexample === null) return verdict;
    const { cycle, name } = anomaly;
    if (cycle.some(({ from, to }, at) => from === to || from !== cycle.at(at - 1)?.to))
      fail('no cycle');
    if (cycle.some(({ steps }) => steps?.from.length === 0 || steps?.to.length === 0))
      fail('a dependency has no steps');
    const isCulprit = ({ id }: Operation) => counterexample.culprits.includes(id);
    // A late write could explain a mismatch or a repeated value, but a write that has returned
    // cannot be late.
    const needsTimes =
      hasRepeats || operations.some((it) => isCulprit(it) && it.outcome === 'mismatch');
    const alone = operations.flatMap((operation) =>
      isCulprit(operation) ? operation : unknown(operation, needsTimes),
    );
    if (hasExecution(alone, consistency, isRegister)) fail('the culprits are no violation');
    return name;
  });
}

/**
 * Compares the checker with brute force on a small history of transactions whose values repeat. It
 * must decide strict serializability, and each weaker level if that holds. A counterexample must
 * remain a violation without the reads of all other transactions.
 *
 * @returns the name of the anomaly, or the verdict if there is no anomaly
 * @throws Error if the checker and brute force disagree
 */
export function tryRepeatedValues(seed: number): string {
  const chance = new Chance(seed);
  const isRegister = chance.pick([...KINDS_OF_KEY, () => true]);
  const fold = (value: Json): Json =>
    isList(value) ? value.map(fold) : value === null ? null : Number(value) % 2;
  const events = randomHistory(chance, isRegister, false).map((event) => {
    const steps = event.value as readonly TransactionStep[];
    return { ...event, value: steps.map(([f, key, value]) => [f, key, fold(value)]) };
  });
  const { operations } = toOperations(events);
  const { verdict, anomaly, counterexample } = checkTransactions(events);
  if (!operations.some(({ outcome }) => outcome === 'ok')) return verdict;
  const fail = (problem: string) => {
    const lines = events.map((event) => JSON.stringify(event)).join('\n');
    throw new Error(`seed ${seed}: ${problem}\n${counterexample?.explanation}\n${lines}`);
  };
  const judge = (some: readonly Operation[], level: Consistency) =>
    hasExecution(some, level, isRegister) ? 'valid' : 'violation';
  if (verdict !== judge(operations, 'strict-serializable')) fail(`${verdict} is wrong`);
  // Brute force for these two levels relies on unique values.
  const level = chance.pick(
    CONSISTENCIES.filter(
      (consistency) => consistency !== 'causal' && consistency !== 'read-uncommitted',
    ),
  );
  const weaker = checkTransactions(events, { consistency: level }).verdict;
  const isRight =
    weaker === 'inconclusive' ? verdict !== 'valid' : weaker === judge(operations, level);
  if (!isRight) fail(`${weaker} is wrong for ${level}`);
  if (anomaly?.name !== 'impossible read' || counterexample === null)
    return anomaly?.name ?? verdict;
  if (!counterexample.culprits.includes(counterexample.violatingOperation))
    fail('no culprit is blamed');
  const alone = operations.map((operation) => {
    const writes = (operation.input as readonly TransactionStep[]).filter(([f]) => f !== 'r');
    return counterexample.culprits.includes(operation.id)
      ? operation
      : { ...operation, input: writes, output: undefined };
  });
  if (judge(alone, 'strict-serializable') === 'valid') fail('the culprits are no violation');
  return anomaly.name;
}

function unknown(operation: Operation, keepsTimes: boolean): Operation[] {
  // The culprits of the checker of registers may rely on single operations that failed.
  if (operation.f !== 'txn' && ['mismatch', 'fail'].includes(operation.outcome)) return [];
  const returnAt = keepsTimes ? operation.returnAt : Number.POSITIVE_INFINITY;
  return [{ ...operation, outcome: 'info', returnAt }];
}

function randomHistory(
  chance: Chance,
  isRegister: Plan['isRegister'],
  isSingle: boolean,
): RecordedEvent[] {
  const plan: Plan = {
    transactions: isSingle ? 4 + chance.int(4) : 2 + chance.int(5),
    clients: 1 + chance.int(isSingle ? 3 : 4),
    keys: 1 + chance.int(isSingle ? 2 : 4),
    writesPerKey: 100,
    isRegister,
    lag: chance.int(5),
    unknownPercent: chance.pick([0, 10]),
    lagging: chance.pick(['readers', 'checked', 'checked', 'unchecked', 'steps', 'gaps', 'gaps']),
    maxSteps: isSingle ? 1 : 4,
  };
  // Only a few transactions on few keys, with very old reads, tell the weak levels apart.
  const isCrowded = chance.percent(40);
  const crowded: Plan = {
    ...plan,
    transactions: isSingle ? 7 : 5,
    clients: 2 + chance.int(3),
    keys: isSingle ? plan.keys : 2,
    lag: 6,
    lagging: chance.pick(['gaps', 'gaps', 'checked', 'steps']),
  };
  const wrongPercent = isCrowded ? 0 : chance.pick([0, 0, 10, 30]);
  const spoil = ([f, key, value]: TransactionStep): TransactionStep => [
    ...([f, key] as const),
    f === 'r' && chance.percent(wrongPercent) ? wrongRead(chance, value) : value,
  ];
  // Sometimes simulate several recorders with a coarse clock, which produces equal times.
  const isCoarse = !isSingle && chance.percent(20);
  const events = [...toyHistory(chance, isCrowded ? crowded : plan)];
  // Sometimes keep only the order within each process, so that the order of time misleads.
  if (chance.percent(20)) events.sort((a, b) => Number(a.process) - Number(b.process));
  return events.map((event, index) => ({
    ...event,
    index,
    ...(isCoarse && { time: index >> 1, recorder: event.process }),
    ...(event.type === 'ok' && { value: (event.value as readonly TransactionStep[]).map(spoil) }),
  }));
}

/** Turns transactions of one step into reads and writes, and some writes into cas. */
function toSingleOperations(
  chance: Chance,
  events: readonly RecordedEvent[],
  hasRepeats: boolean,
): RecordedEvent[] {
  const casPercent = chance.pick([0, 40]);
  const fold = (value: Json) => (hasRepeats && value !== null ? Number(value) % 2 : value);
  const expected = new Map<number | string, Json | undefined>();
  return events.map((event) => {
    const { process, type } = event;
    const [[kind, name, value]] = event.value as [TransactionStep];
    const single = { ...event, key: `k${name}`, value: fold(value) };
    if (kind === 'r') return { ...single, f: 'read' };
    if (type === 'invoke') {
      const before = Number(value) - chance.pick([1, 1, 1, 2]);
      expected.set(
        process,
        chance.percent(casPercent) ? fold(before > 0 ? before : null) : undefined,
      );
    }
    const from = expected.get(process);
    if (from === undefined) return { ...single, f: 'write' };
    const mismatch = type === 'fail' && ({ error: 'mismatch' } as const);
    return { ...single, f: 'cas', value: [from, single.value], ...mismatch };
  });
}

function wrongRead(chance: Chance, value: Json): Json {
  if (!isList(value)) return chance.pick([null, 1, 1, 2, 3]);
  const at = chance.int(value.length + 1);
  return chance.pick([
    value.slice(0, at),
    value.toReversed(),
    value.toSpliced(at, 1),
    value.toSpliced(at, 0, 1 + chance.int(3)),
    [...value, value.length + 1],
  ]);
}
