import fc from 'fast-check';
import { expect, test } from 'vitest';
import { check } from '../../../checker/index.ts';
import { syntheticHistory } from '../../../checker/testing/histories/synthetic.ts';
import { renderReport } from '../history-report.ts';
import { renderRun } from '../report.ts';
import { violationRun } from '../testing/bad-runs.ts';
import { dataOf } from '../testing/html.ts';
import { formatEventId } from './events.ts';
import { ACTIONS } from './explorer.ts';
import { Scene } from './scene.ts';
import { TimeScale } from './time-scale.ts';
import { View } from './view.ts';

const data = dataOf(renderRun(violationRun({ operations: 600 })));
const atNs = data.operations.startNs[5] ?? 0;
const messages = [1, 2, 3].map((to) => ({
  atNs,
  from: 4,
  to,
  body: '{"type":"ping"}',
  arrivalsNs: [],
}));
const view = new View(new Scene({ ...data, records: { ...data.records, messages } }));

test('the arrow keys visit every event once, also those at the same time, and go back the same way', () => {
  const walk = (start: typeof view.initial, direction: 1 | -1) => {
    const states = [];
    for (
      let state = start, next = view.step(state, direction);
      next !== state;
      next = view.step(state, direction)
    ) {
      state = next;
      states.push(state);
    }
    return states;
  };
  const name = ({ selected }: typeof view.initial) => selected && formatEventId(selected);
  const forth = walk({ ...view.initial, key: null, atNs: -1, selected: null }, 1);
  const names = forth.map(name);
  expect(new Set(names).size).toBe(names.length);
  expect(names.filter((one) => one?.startsWith('call'))).toHaveLength(data.operations.index.length);
  expect(names.filter((one) => one?.startsWith('message'))).toHaveLength(3);
  expect(forth.map((one) => one.atNs)).toEqual(forth.map((one) => one.atNs).sort((a, b) => a - b));
  expect(walk(forth.at(-1) ?? view.initial, -1).map(name)).toEqual(names.slice(0, -1).reverse());
});

test('a search finds a dropped message by its words, in any case and order', () => {
  const found = view.events.list(
    view.initial,
    -1,
    { key: null, node: null, query: 'PING n2 dropped' },
    5,
  );
  expect(found.map(({ who }) => who)).toEqual(['n4 → n2']);
});

test('the address gives back each state that the buttons lead to', () => {
  const property = fc.property(
    fc.array(fc.constantFrom(...Object.values(ACTIONS))),
    fc.string(),
    (actions, query) => {
      const state = {
        ...actions.reduce((last, action) => action(view, last), view.initial),
        query,
      };
      const { fromNs, toNs, ...rest } = view.parseAddress(
        new URLSearchParams(`${view.toAddress(state)}`),
      );
      expect(state).toMatchObject(rest);
      expect(Math.abs(fromNs - state.fromNs) + Math.abs(toNs - state.toNs)).toBeLessThan(3);
    },
  );
  fc.assert(property, { seed: 1, numRuns: 100 });
});

test('a linearization point is within its operation, and the points rise', () => {
  const history = [
    ...syntheticHistory({ operations: 500, clients: 5, keys: 3, infoPerMille: 30, seed: 1 }),
  ];
  const scene = new Scene(dataOf(renderReport(history, check(history, 'cas-register'))));
  const orders = scene.data.keys.flatMap((_, key) => scene.findOrder(key) ?? []);
  expect(orders.length).toBeGreaterThan(1);
  for (const { operations, pointsNs } of orders) {
    expect(pointsNs).toEqual(pointsNs.toSorted((a, b) => a - b));
    const isOutside = (at: number, place: number) =>
      (pointsNs[place] ?? 0) < scene.getCallNs(at) ||
      (scene.getOutcome(at) !== 'info' && (pointsNs[place] ?? 0) > scene.getAnswerNs(at));
    expect(operations.filter(isOutside)).toEqual([]);
  }
});

test('a scale keeps the order of times, and leaves room for short operations that are far apart', () => {
  const time = fc.integer({ min: 0, max: 1e9 });
  const property = fc.property(fc.array(time), time, time, (moments, a, b) => {
    const scale = new TimeScale(moments);
    expect(Math.sign(scale.toPosition(a) - scale.toPosition(b))).toBe(Math.sign(a - b));
    expect(scale.toTime(scale.toPosition(a))).toBeCloseTo(a, 2);
  });
  fc.assert(property, { seed: 1, numRuns: 300 });
  const scale = new TimeScale([0, 5e6, 60e9, 60.005e9]);
  expect(scale.toPosition(5e6) / scale.toPosition(60.005e9)).toBeGreaterThan(0.1);
  expect(new TimeScale([0, 10, 25, 40]).knotsNs).toEqual([]);
});
