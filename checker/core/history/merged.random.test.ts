import fc from 'fast-check';
import { expect, test } from 'vitest';
import { check } from '../../check.ts';
import { randomHistory } from '../../testing/histories/random-run.ts';
import { randomCases } from '../../testing/random-cases.ts';
import type { HistoryEvent } from './event.ts';

/** The events of each client, one client after another, as `cat` joins their files. */
function byProcess(events: readonly HistoryEvent[]): HistoryEvent[][] {
  const processes = [...new Set(events.map(({ process }) => process))];
  return processes.map((client) => events.filter(({ process }) => process === client));
}

const withoutIndex = ({ index: _, ...event }: HistoryEvent) => event;

test('events in the order of their clients give the verdict of events in the order of their times', () => {
  fc.assert(
    fc.property(randomHistory(), fc.integer(), (events, order) => {
      fc.pre(events.some(({ time }) => time !== undefined));
      const recorded = events.map((event) => ({ ...event, recorder: 'a' }));
      const clients = byProcess(recorded);
      const rotated = clients.map((_, at) => clients.at((at + order) % clients.length) ?? []);
      const joined = rotated.flat().map(withoutIndex);
      const { verdict } = check(recorded, 'cas-register');
      expect(check(joined, 'cas-register').verdict).toBe(verdict);
    }),
    randomCases(200, 20_261_224),
  );
});
