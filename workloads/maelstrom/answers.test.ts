import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import type { Workload } from '../workload.ts';
import { echo } from './echo.ts';
import { HistoryBuilder } from './testing/history.ts';
import { uniqueIds } from './unique-ids.ts';

function check({ guarantee }: Workload, history: HistoryBuilder) {
  return guarantee?.check(history.events, (node) => `n${node}`) ?? [];
}

describe('unique-ids', () => {
  const generate = (ids: readonly unknown[]) => {
    const history = new HistoryBuilder();
    const calls = ids.map((id, i) => history.do((i % 3) + 1, 'generate', null, 'ok', id as never));
    return { history, calls };
  };
  const distinct = fc.uniqueArray(fc.jsonValue(), {
    minLength: 1,
    selector: (value) => JSON.stringify(value),
  });

  test('accepts ids of any type, as long as they differ', () => {
    const ids = [1, '1', [1], { a: 1 }, null, true, 'true'];
    expect(check(uniqueIds, generate(ids).history)).toEqual([]);
  });

  test('finds an id that was generated twice', () => {
    fc.assert(
      fc.property(distinct, fc.nat(), fc.nat(), (ids, from, to) => {
        const first = from % ids.length;
        const second = (from % ids.length) + 1 + (to % ids.length);
        const repeated = ids.toSpliced(second, 0, ids[first] as never);
        const { history, calls } = generate(repeated);
        const place = Math.min(second, ids.length);
        expect(check(uniqueIds, history)).toMatchObject([
          { kind: 'repeated id', operation: calls[place], contradicts: [calls[first]] },
        ]);
      }),
    );
  });

  test('explains the first of each node', () => {
    const { history } = generate(['a', 'b', 'b', 'a', 'a']);
    history.do(1, 'generate', null, 'info');
    history.do(2, 'generate', null, 'info');
    expect(check(uniqueIds, history).map(({ explanation }) => explanation)).toEqual([
      'n3 generated "b" at 5.000 s, as n2 had at 3.000 s',
      'n1 generated "a" at 7.000 s, as n1 had at 1.000 s',
      'n2 generated "a" at 9.000 s, as n1 had at 1.000 s',
    ]);
  });
});

test('echo finds texts that came back changed', () => {
  const history = new HistoryBuilder();
  history.do(1, 'echo', 'text 1');
  history.do(1, 'echo', 'text 2', 'info');
  expect(check(echo, history)).toEqual([]);
  history.do(2, 'echo', 'text 3', 'ok', 'text 1');
  history.do(2, 'echo', 'text 4', 'ok', { echo: 'text 4' });
  expect(check(echo, history)).toEqual([
    {
      kind: 'wrong echo',
      explanation:
        'n2 answered "text 3" with "text 1" at 5.000 s. 1 more answer is wrong in the same way',
      operation: 4,
      contradicts: [],
    },
  ]);
});
