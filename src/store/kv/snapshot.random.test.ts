import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { randomCases } from '../../../checker/testing/random-cases.ts';
import type { Value } from './command.ts';
import type { Capture } from './snapshot.ts';
import { KvStore, type SessionCommand } from './store.ts';

const SEED = 20_260_104;

const key = fc.constantFrom('', 'a', 'b', 'c', '__proto__');
const value = fc.jsonValue({ maxDepth: 2 }).map((drawn) => drawn as Value);
const command = fc.oneof(
  fc.record({ op: fc.constant('open' as const) }),
  fc.record({ op: fc.constant('put' as const), key, value }),
  fc.record({ op: fc.constant('cas' as const), key, from: value, to: value }),
  fc.record({ op: fc.constant('delete' as const), key }),
  fc.record({ op: fc.constant('append' as const), key, value }),
);
const request = fc.oneof(
  command.map((each): SessionCommand => ({ command: each })),
  fc.record({
    command,
    session: fc.integer({ min: 1, max: 6 }),
    seq: fc.integer({ min: 1, max: 5 }),
  }),
);
const requests = fc.array(request, { maxLength: 30 });

function readOut(capture: Capture): string[] {
  const lines: string[] = [];
  for (let slice = capture.next(2); slice !== null; slice = capture.next(2)) lines.push(...slice);
  return lines;
}

describe('§7 a snapshot of the store', () => {
  it('contains the state at the time of the capture, whatever is applied while it is read', () => {
    const property = fc.property(requests, requests, requests, (before, meanwhile, after) => {
      const store = new KvStore();
      const twin = new KvStore();
      let index = 0;
      const apply = (each: SessionCommand, ...stores: KvStore[]) => {
        index += 1;
        const results = stores.map((target) => target.apply(index, each));
        expect(results.at(-1)).toEqual(results[0]);
      };
      for (const each of before) apply(each, store, twin);
      const { stateHash } = store;
      const capturedAt = index;
      const capture = store.capture();
      const lines: string[] = [];
      for (const each of meanwhile) {
        lines.push(...(capture.next(1) ?? []));
        apply(each, store, twin);
      }
      lines.push(...readOut(capture));
      const restored = KvStore.restore(lines);
      expect(restored.stateHash).toBe(stateHash);
      // The restored store now gets the same commands, and has the same results and state.
      index = capturedAt;
      for (const each of meanwhile) apply(each, restored);
      for (const each of after) apply(each, store, twin, restored);
      expect(store.stateHash).toBe(twin.stateHash);
      expect(restored.stateHash).toBe(twin.stateHash);
    });
    fc.assert(property, randomCases(300, SEED));
  });
});
