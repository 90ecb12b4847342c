import type { Json, RecordedEvent } from '../../history/event.ts';
import { isList } from '../../history/json.ts';
import type { Operation } from '../../history/operation.ts';
import { paired, toOperations } from '../../history/operations.ts';
import type { Step } from '../../history/steps.ts';
import { Chance } from '../../testing/histories/chance.ts';
import { checkTransactions } from '../check-transactions.ts';
import { CONSISTENCIES } from '../consistency.ts';
import { hasExecution } from './brute-force.ts';
import { type Plan, toyHistory } from './toy-database.ts';

const KINDS_OF_KEY: readonly Plan['isRegister'][] = [() => false, () => true, (key) => key === 0];

/**
 * Compares the checker with brute force on one small history, at every consistency level. Each
 * counterexample must remain a violation when all other transactions are marked as crashed.
 *
 * @returns for each level, the name of the anomaly, or the verdict if there is no anomaly
 * @throws Error if the checker and brute force disagree
 */
export function tryTransactions(seed: number): readonly string[] {
  const chance = new Chance(seed);
  const isRegister = chance.pick(KINDS_OF_KEY);
  const events = randomHistory(chance, isRegister);
  const { operations } = toOperations(events);
  const history = paired(events);
  const isAnswered = operations.some(({ outcome }) => outcome === 'ok');
  return CONSISTENCIES.map((consistency) => {
    const { verdict, anomaly, counterexample } = checkTransactions(history, { consistency });
    const fail = (problem: string) => {
      const lines = events.map((event) => JSON.stringify(event)).join('\n');
      throw new Error(
        `seed ${seed}, ${consistency}: ${problem}\n${counterexample?.explanation}\n${lines}`,
      );
    };
    const expected = hasExecution(operations, consistency, isRegister) ? 'valid' : 'violation';
    if (verdict !== (isAnswered ? expected : 'inconclusive')) fail(`${verdict} is wrong`);
    if (anomaly === null || counterexample === null) return verdict;
    const { cycle, name } = anomaly;
    if (cycle.some(({ from, to }, at) => from === to || from !== cycle.at(at - 1)?.to))
      fail('no cycle');
    const alone = operations.map((one) =>
      counterexample.culprits.includes(one.id) ? one : unknown(one),
    );
    if (hasExecution(alone, consistency, isRegister)) fail('the culprits are no violation');
    return name;
  });
}

function unknown(operation: Operation): Operation {
  return { ...operation, outcome: 'info', returnAt: Number.POSITIVE_INFINITY };
}

function randomHistory(chance: Chance, isRegister: Plan['isRegister']): RecordedEvent[] {
  const plan: Plan = {
    transactions: 2 + chance.int(5),
    clients: 1 + chance.int(4),
    keys: 1 + chance.int(4),
    writesPerKey: 100,
    isRegister,
    lag: chance.int(5),
    unknownPercent: chance.pick([0, 10]),
    lagging: chance.pick(['readers', 'checked', 'checked', 'unchecked', 'steps']),
  };
  const wrongPercent = chance.pick([0, 0, 10, 30]);
  const spoil = ([f, key, value]: Step): Step => [
    ...([f, key] as const),
    f === 'r' && chance.percent(wrongPercent) ? wrongRead(chance, value) : value,
  ];
  // Sometimes simulate several recorders with a coarse clock, which produces equal times.
  const isCoarse = chance.percent(20);
  return [...toyHistory(chance, plan)].map((event, index) => ({
    ...event,
    ...(isCoarse && { time: index >> 1, recorder: event.process }),
    ...(event.type === 'ok' && { value: (event.value as readonly Step[]).map(spoil) }),
  }));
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
