import fc from 'fast-check';
import { expect, test } from 'vitest';
import { randomCases } from '../../../../checker/testing/random-cases.ts';
import { Random } from '../../../base/random.ts';
import type { MessageBody } from '../../common/maelstrom-messages.ts';
import { Services } from './services.ts';

interface Call {
  readonly src: number;
  readonly body: MessageBody;
}

interface Answered {
  readonly body: MessageBody;
  readonly reply: MessageBody;
}

const key = fc.constantFrom('x', 'y');
const value = fc.integer({ min: 0, max: 2 });
const body: fc.Arbitrary<MessageBody> = fc.oneof(
  fc.record({ type: fc.constant('read'), key }),
  fc.record({ type: fc.constant('write'), key, value }),
  fc.record({ type: fc.constant('cas'), key, from: value, to: value }),
);
const calls = fc.array(fc.record({ src: fc.nat({ max: 2 }), body }), { maxLength: 14 });

test('one order explains what all nodes saw, so the store is sequentially consistent', () => {
  fc.assert(
    fc.property(calls, fc.nat(), (all, seed) => {
      expect(hasOrder(answersTo(all, seed))).toBe(true);
    }),
    randomCases(1000, 1),
  );
});

test('the search for an order refuses a store that goes back in time', () => {
  const read = (value: number) => ({
    body: { type: 'read', key: 'x' },
    reply: { type: 'read_ok', value },
  });
  const write = (value: number) => ({
    body: { type: 'write', key: 'x', value },
    reply: { type: 'write_ok' },
  });
  expect(hasOrder([[write(1), write(2)], [read(1), read(2)], []])).toBe(true);
  expect(hasOrder([[write(1), write(2)], [read(2), read(1)], []])).toBe(false);
});

/** The answers that each of three nodes got, in its order. */
function answersTo(all: readonly Call[], seed: number): readonly (readonly Answered[])[] {
  const services = new Services(new Random(seed));
  const lanes: Answered[][] = [[], [], []];
  for (const { src, body } of all) {
    lanes[src]?.push({ body, reply: services.reply('seq-kv', `n${src}`, body) });
  }
  return lanes;
}

/**
 * Whether one store with these values, used by one node at a time, answers like this; its next
 * values.
 */
function next({ body, reply }: Answered, values: string): string | null {
  const state = JSON.parse(values);
  const current = state[body.key as string];
  const write = (to: unknown) => JSON.stringify({ ...state, [body.key as string]: to });
  if (body.type === 'write') return write(body.value);
  if (current === undefined) return reply.code === 20 ? values : null;
  if (body.type === 'read') return reply.value === current ? values : null;
  if (current !== body.from) return reply.code === 22 ? values : null;
  return reply.type === 'cas_ok' ? write(body.to) : null;
}

/** Tries every order that keeps the order of each node. */
function hasOrder(lanes: readonly (readonly Answered[])[]): boolean {
  const hopeless = new Set<string>();
  const search = (at: readonly number[], values: string): boolean => {
    if (lanes.every((lane, i) => at[i] === lane.length)) return true;
    const place = `${at}${values}`;
    if (hopeless.has(place)) return false;
    hopeless.add(place);
    return lanes.some((lane, i) => {
      const answered = lane[at[i] ?? 0];
      const after = answered === undefined ? null : next(answered, values);
      return after !== null && search(at.with(i, (at[i] ?? 0) + 1), after);
    });
  };
  return search([0, 0, 0], JSON.stringify({ x: undefined, y: undefined }));
}
