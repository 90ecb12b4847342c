import { expect, test } from 'vitest';
import { checkTransactions } from '../../../index.ts';
import { Chance } from '../../../testing/histories/chance.ts';
import { Graph, WR } from '../graph/graph.ts';
import { parseTransactions } from '../testing/history.ts';
import { untimedHistory } from '../testing/untimed-history.ts';
import { indexPaths } from './reachability.ts';

const plan = { sessions: 20, transactionsPerSession: 40, keys: 2000, steps: 10 };
const history = [...untimedHistory(new Chance(1), plan)];

/** The clock counts how often it is asked, so the limit does not depend on the machine. */
function checkWithFewSteps(events: typeof history) {
  let ticks = 0;
  const options = { timeLimitMs: 20_000, nowMs: () => ticks++ };
  return checkTransactions(events, { consistency: 'snapshot-isolation', ...options });
}

test('sessions without times are decided', () => {
  expect(checkWithFewSteps(history).verdict).toBe('valid');
});

test('a violation among them that needs an order of blind writes is found, with few culprits', () => {
  const longFork = ['x=1 y=1', 'x=2', 'y=2', 'x?2 y?1', 'x?1 y?2'].map((text) => `@a ${text}`);
  const { anomaly, counterexample } = checkWithFewSteps([
    ...history,
    ...parseTransactions(...longFork),
  ]);
  expect(anomaly).not.toBeNull();
  expect(counterexample?.culprits).toEqual([1600, 1602, 1604, 1606, 1608]);
});

test('vector clocks find every path, and slices every short one (seed 1)', () => {
  const chance = new Chance(1);
  const count = 2500;
  const graph = new Graph(count, false, 0);
  const sessions: number[][] = Array.from({ length: 60 }, () => []);
  const ancestors: bigint[] = [];
  for (let node = 0; node < count; node++) {
    const session = chance.pick(sessions);
    const sources = [session.at(-1) ?? -1, chance.percent(20) ? node - 1 - chance.int(1200) : -1];
    let bits = 1n << BigInt(node);
    for (const source of sources.filter((from) => from >= 0)) {
      graph.add(source, node, WR);
      bits |= ancestors[source] as bigint;
    }
    ancestors.push(bits);
    session.push(node);
  }
  const order = Int32Array.from(ancestors.keys());
  const [byClocks, bySlices] = [sessions, null].map((groups) =>
    indexPaths(graph, order, order, groups),
  );
  const wrong = Array.from({ length: 30_000 }, () => [chance.int(count), chance.int(count)]).filter(
    ([from = 0, to = 0]) => {
      const hasPath = ((ancestors[to] as bigint) >> BigInt(from)) % 2n === 1n;
      const mayMiss = hasPath && to - from > 992;
      return byClocks?.(from, to) !== hasPath || (bySlices?.(from, to) !== hasPath && !mayMiss);
    },
  );
  expect(wrong).toEqual([]);
});
