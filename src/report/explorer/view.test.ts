import fc from 'fast-check';
import { expect, test } from 'vitest';
import { check } from '../../../checker/index.ts';
import { syntheticHistory } from '../../../checker/testing/histories/synthetic.ts';
import { renderReport } from '../history-report.ts';
import { violationRun } from '../testing/bad-runs.ts';
import { dataOf } from '../testing/html.ts';
import { renderStored } from '../testing/render.ts';
import { formatEventId } from './events.ts';
import { ACTIONS } from './explorer.ts';
import { Scene } from './scene.ts';
import { TimeScale } from './time-scale.ts';
import { View } from './view.ts';

const data = dataOf(renderStored(violationRun({ operations: 600 })));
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
  expect(names.filter((event) => event?.startsWith('call'))).toHaveLength(
    data.operations.index.length,
  );
  expect(names.filter((event) => event?.startsWith('message'))).toHaveLength(3);
  expect(forth.map((state) => state.atNs)).toEqual(
    forth.map((state) => state.atNs).sort((a, b) => a - b),
  );
  expect(walk(forth.at(-1) ?? view.initial, -1).map(name)).toEqual(names.slice(0, -1).reverse());
});

test('a search finds a dropped message by its words, in any case and order', () => {
  const found = view.events.list(
    view.initial,
    -1,
    { key: null, node: null, query: 'PING n2 dropped', isOnlyUnusual: false },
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

test.each([
  ['term 5', [0]],
  ['"term":5', [0]],
  ['"term": 5,"ok":true', [0]],
  ['ok false ping', [1]],
  ['term 9', []],
  ['msg_id 5', [2]],
  ['"type":"pong"', [2]],
  ['leader "n(1"', [2]],
  ['ping 51', [1]],
])('a search for %s finds a field only with that value', (query, expected) => {
  const messages = [
    '{"type":"ping","term":5,"ok":true,"done":false}',
    '{"type":"ping","term":51,"prevLogTerm":5,"ok":false}',
    '{"type":"pong","term":4,"index":9,"leader":"n(1","msg_id":5}',
  ].map((body) => ({ atNs, from: 1, to: 2, body, arrivalsNs: null }));
  const { events } = new View(new Scene({ ...data, records: { ...data.records, messages } }));
  const found = events.list(
    { atNs: -1, selected: null },
    1,
    { key: null, node: null, query, isOnlyUnusual: false },
    9,
  );
  expect(found.map(formatEventId)).toEqual(expected.map((at) => `message-${at}`));
});

test('entries are struck out only after the last message that may show them', () => {
  const logs = [
    { atNs: 10, node: 1, lastIndex: 9, commitIndex: 5 },
    { atNs: 30, node: 1, lastIndex: 9, commitIndex: null },
    { atNs: 40, node: 1, lastIndex: 7, commitIndex: null },
  ];
  const messages = [20, 40].map((atNs) => ({ atNs, from: 1, to: 2, body: '{}', arrivalsNs: [] }));
  const scene = new Scene({ ...data, records: { ...data.records, logs, messages } });
  expect([15, 20, 25, 35].map((ns) => scene.findLog(1, ns)?.keptIndex)).toEqual([9, 9, 7, 7]);
});

test('a link can reduce the list to the unusual entries and the faults, and a search reads their stacks', () => {
  const output = [
    { atNs: 1, node: 1, text: 'serving' },
    { atNs: 2, node: 2, text: 'ERROR gap', stack: ['at Log.add'], isUnusual: true as const },
  ];
  const own = new View(new Scene({ ...data, records: { ...data.records, output } }));
  const state = own.parseAddress(new URLSearchParams('at=0&only=unusual'));
  const list = (query: string) => own.events.list(state, 1, { ...state, query }, 99);
  expect(list('').map(({ kind }) => kind)).toEqual(['output', ...data.bands.map(() => 'fault')]);
  expect(list('log.add').map(({ text }) => text)).toEqual(['prints: ERROR gap']);
  expect(own.toAddress(state).get('only')).toBe('unusual');
  expect(own.toAddress(ACTIONS.unusual(own, state)).has('only')).toBe(false);
});
