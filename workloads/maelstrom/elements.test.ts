import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import type { Json } from '../../checker/core/history/event.ts';
import { Random } from '../../src/base/random.ts';
import { broadcast, gSet } from './elements.ts';
import { HistoryBuilder } from './testing/history.ts';

const NODES = [1, 2, 3];

function check(history: HistoryBuilder, workload = gSet) {
  return workload.guarantee?.check(history.events, (node) => `n${node}`) ?? [];
}

/**
 * What happens at a node: `lost` and `late` end with an unknown outcome, and only `late` takes
 * effect.
 */
const step = fc.record({
  what: fc.constantFrom('add', 'lost', 'late', 'refused', 'read', 'send'),
  node: fc.constantFrom(...NODES),
  to: fc.constantFrom(...NODES),
});

/** Nodes that add elements and exchange them now and then, and once more at the end. */
function simulate(steps: readonly (typeof step extends fc.Arbitrary<infer T> ? T : never)[]) {
  const history = new HistoryBuilder();
  const sets = new Map(NODES.map((node) => [node, new Set<number>()]));
  const of = (node: number) => sets.get(node) as Set<number>;
  const acknowledged: number[] = [];
  const refused: number[] = [];
  for (const [element, { what, node, to }] of steps.entries()) {
    if (what === 'add' || what === 'late') of(node).add(element);
    if (what === 'add') acknowledged.push(element);
    if (what === 'refused') refused.push(element);
    if (what === 'send') for (const element of of(node)) of(to).add(element);
    else if (what === 'read') history.do(node, 'read', null, 'ok', [...of(node)]);
    else history.do(node, 'add', element, endOf(what));
  }
  const all = [...new Set(NODES.flatMap((node) => [...of(node)]))];
  history.settle();
  return { history, all, acknowledged, refused };
}

function endOf(what: string) {
  return what === 'add' ? 'ok' : what === 'refused' ? 'fail' : 'info';
}

describe('g-set', () => {
  test('accepts nodes that agree in the end', () => {
    fc.assert(
      fc.property(fc.array(step), (steps) => {
        const { history, all } = simulate(steps);
        for (const node of NODES) history.do(node, 'read', null, 'ok', all.toReversed());
        expect(check(history)).toEqual([]);
      }),
    );
  });

  test('finds each acknowledged element that one node lacks at the end', () => {
    fc.assert(
      fc.property(fc.array(step), fc.nat(), fc.constantFrom(...NODES), (steps, which, victim) => {
        const { history, all, acknowledged } = simulate(steps);
        fc.pre(acknowledged.length > 0);
        const lost = acknowledged[which % acknowledged.length] ?? 0;
        const calls = NODES.map((node) => {
          const returned = node === victim ? all.filter((element) => element !== lost) : all;
          return history.do(node, 'read', null, 'ok', returned);
        });
        const [found, ...others] = check(history);
        expect(others).toEqual([]);
        expect(found).toMatchObject({ kind: 'lost element', operation: calls[victim - 1] });
        expect(found?.explanation).toContain(
          `at the end, n${victim} did not return ${lost}, which`,
        );
      }),
    );
  });

  test('finds each element that no node can have', () => {
    fc.assert(
      fc.property(
        fc.array(step),
        fc.constantFrom(...NODES),
        fc.boolean(),
        (steps, node, isFinal) => {
          const { history, all, refused } = simulate(steps);
          if (!isFinal) history.events.pop();
          const [impossible = 1000] = refused;
          const call = history.do(node, 'read', null, 'ok', [...all, impossible]);
          expect(check(history)).toMatchObject([{ kind: 'made-up element', operation: call }]);
        },
      ),
    );
  });

  test('explains what it found', () => {
    const history = new HistoryBuilder();
    history.do(1, 'add', 0);
    const added = history.do(1, 'add', 1);
    const unclear = history.do(2, 'add', 2, 'info');
    const read = history.do(2, 'read', null, 'ok', [2]);
    const refused = history.do(3, 'add', 3, 'fail');
    history.settle();
    const finals = [[0, 1], [0, 2], [0, 1, 2, 3], [2]].map((elements, i) =>
      history.do(i + 1, 'read', null, 'ok', elements),
    );
    expect(check(history)).toEqual([
      {
        kind: 'made-up element',
        explanation:
          "n3 returned 3 at 16.000 s, although its add had failed with 'no luck', which means that it had no effect",
        operation: finals[2],
        contradicts: [refused],
      },
      {
        kind: 'lost element',
        explanation: 'at the end, n1 did not return 2, which n2 had returned at 7.000 s',
        operation: finals[0],
        contradicts: [unclear, read],
      },
      {
        kind: 'lost element',
        explanation: 'at the end, n2 did not return 1, which had been added at 3.000 s',
        operation: finals[1],
        contradicts: [added],
      },
      {
        kind: 'lost element',
        explanation:
          'at the end, n4 did not return 0, which had been added at 1.000 s. It is missing 1 more',
        operation: finals[3],
        contradicts: [0],
      },
    ]);
  });

  test('allows an element in a read before its add has ended, but not before it began', () => {
    const event = (
      index: number,
      process: number,
      type: 'invoke' | 'ok',
      f: string,
      value: Json,
    ) => ({
      index,
      time: index * 1e9,
      process,
      type,
      f,
      value,
    });
    const during = new HistoryBuilder();
    during.events.push(
      event(0, 1, 'invoke', 'add', 7),
      event(1, 2, 'invoke', 'read', null),
      event(2, 2, 'ok', 'read', [7]),
    );
    expect(check(during)).toEqual([]);
    during.events.push(event(3, 1, 'ok', 'add', 7));
    expect(check(during)).toEqual([]);

    const before = new HistoryBuilder();
    before.do(1, 'read', null, 'ok', [7]);
    before.do(2, 'add', 7);
    expect(check(before)[0]?.explanation).toBe('n1 returned 7 at 1.000 s, which nobody had added');
  });

  test('reads less often while the set grows, but never stops', () => {
    const generator = gSet.generator(new Random(1), { keys: 1 });
    const draw = () => Array.from({ length: 10_000 }, () => generator.next(0));
    const [early, late] = [draw(), draw()].map(
      (some) => some.filter(({ f }) => f === 'read').length,
    );
    expect(early).toBeGreaterThan(2 * (late ?? 0));
    expect(late).toBeGreaterThan(100);
    expect(generator.next(0, 'writes').f).toBe('add');
  });
});

test('broadcast calls them messages', () => {
  const history = new HistoryBuilder();
  history.do(1, 'broadcast', 0);
  history.settle();
  history.do(2, 'read', null, 'ok', []);
  expect(check(history, broadcast)).toMatchObject([
    {
      kind: 'lost message',
      explanation: 'at the end, n2 did not return 0, which had been broadcast at 1.000 s',
    },
  ]);
});
