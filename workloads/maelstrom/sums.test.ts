import fc from 'fast-check';
import { expect, test } from 'vitest';
import { Random } from '../../src/base/random.ts';
import { gCounter, pnCounter } from './sums.ts';
import { HistoryBuilder } from './testing/history.ts';

function check(history: HistoryBuilder) {
  return pnCounter.guarantee?.check(history.events, (node) => `n${node}`) ?? [];
}

const add = fc.record({
  amount: fc.integer({ min: -5, max: 4 }),
  type: fc.constantFrom('ok', 'fail', 'info'),
});

/** Tries every choice among the amounts. */
function allSums([first, ...others]: readonly number[]): ReadonlySet<number> {
  if (first === undefined) return new Set([0]);
  const rest = [...allSums(others)];
  return new Set([...rest, ...rest.map((sum) => sum + first)]);
}

test('accepts exactly the sums that additions with an unknown outcome allow', () => {
  fc.assert(
    fc.property(fc.array(add, { maxLength: 10 }), (adds) => {
      const of = (type: string) =>
        adds.filter((entry) => entry.type === type).map((entry) => entry.amount);
      const acknowledged = of('ok').reduce((sum, amount) => sum + amount, 0);
      const possible = allSums(of('info'));
      const history = new HistoryBuilder();
      for (const { amount, type } of adds) history.do(1, 'add', amount, type);
      history.settle();
      const impossible: number[] = [];
      for (let sum = -55; sum <= 45; sum++) {
        // Each is the answer of another node.
        const call = history.do(sum + 60, 'read', null, 'ok', acknowledged + sum);
        if (!possible.has(sum)) impossible.push(call);
      }
      expect(check(history).map(({ operation }) => operation)).toEqual(impossible);
    }),
  );
});

test('asks every node at the end, and ignores earlier reads', () => {
  const history = new HistoryBuilder();
  history.do(1, 'add', 4);
  history.do(2, 'read', null, 'ok', 0);
  history.do(2, 'add', 3, 'info');
  history.settle();
  history.do(1, 'read', null, 'ok', 7);
  const call = history.do(2, 'read', null, 'ok', 5);
  history.do(2, 'read', null, 'ok', 5);
  history.do(3, 'read', null, 'fail');
  expect(check(history)).toEqual([
    {
      kind: 'wrong sum',
      explanation:
        'at the end, n2 returned 5, but all acknowledged additions have the sum 4, and 1 addition with an unknown outcome cannot explain the difference. 1 more answer is wrong in the same way',
      operation: call,
      contradicts: [],
    },
  ]);
});

test('only a pn-counter falls', () => {
  const amounts = [gCounter, pnCounter].map((workload) => {
    const generator = workload.generator(new Random(1), { keys: 1 });
    const values = Array.from({ length: 1000 }, () => Number(generator.next(0, 'writes').value));
    return [Math.min(...values), Math.max(...values)];
  });
  expect(amounts).toEqual([
    [0, 4],
    [-5, 4],
  ]);
});
