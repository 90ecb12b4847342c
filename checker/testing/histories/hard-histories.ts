/**
 * Histories of a register that random clients hardly ever produce, and their mutations. A bug of
 * the checker often has siblings close by, so add the history of each new one here.
 */
import type { HistoryEvent } from '../../core/history/event.ts';
import type { Chance } from './chance.ts';
import { historyOf } from './history-of.ts';

export const HARD_MODEL = 'cas-register';

/** Each operation has the time of its call and of its return, and goes on as for `historyOf`. */
const CORPUS: readonly string[] = [
  // Two failed cas, of which only the second needs a slow write.
  '1 15 write 1; 2 5 write 2; 3 4 write 3; 6 7 cas 2 9 mismatch; 8 9 write 4; 14 16 cas 4 9 mismatch',
  // A failed cas comes before the write that would explain it.
  '1 2 write 1; 3 12 write 2; 4 5 cas 1 3 mismatch; 6 7 read 1',
  // A timed-out cas waits for a value that is written again.
  '1 2 write 1; 3 4 cas 1 5 info; 5 6 write 2; 7 8 write 1; 9 10 read 5',
  // A timed-out write is read long after it.
  '1 2 write 1 info; 3 4 write 2; 5 6 write 3; 7 8 read 1',
  // Only a chain of timed-out operations explains a failed cas and a read.
  '1 2 write 1; 3 4 cas 1 2 info; 3 4 cas 2 3 info; 5 6 cas 1 9 mismatch; 7 8 read 3',
  // A slow read spans several writes, and a slow cas competes with them.
  '1 14 read 2; 2 3 write 1; 2 13 cas 2 4; 4 5 write 2; 6 7 write 3; 8 9 write 2; 15 16 read 4',
];
const MAX_CHANGES = 5;
const LATEST = 20;
const VALUES = 8;

interface Sketch {
  readonly call: number;
  readonly end: number;
  readonly what: string;
}

type Mutation = (sketch: Sketch, chance: Chance) => readonly Sketch[];

/** Each turns one operation into none, one or two. */
const MUTATIONS: readonly Mutation[] = [
  () => [],
  (sketch, chance) => [{ ...sketch, call: sketch.call + chance.int(9) - 4 }],
  (sketch, chance) => [{ ...sketch, end: sketch.end + chance.int(9) - 4 }],
  (sketch, chance) => [{ ...sketch, what: drawOperation(chance) }],
  (sketch, chance) => [sketch, { ...drawTimes(chance), what: sketch.what }],
  (sketch, chance) => [sketch, { ...drawTimes(chance), what: drawOperation(chance) }],
  (sketch, chance) => [sketch, { ...drawTimes(chance), what: drawOperation(chance) }],
];

/** A history of the corpus, with a few changes. It may be linearizable or not. */
export function mutateHardHistory(chance: Chance): HistoryEvent[] {
  const sketches = chance
    .pick(CORPUS)
    .split('; ')
    .map((text): Sketch => {
      const [call, end, ...words] = text.split(' ');
      return { call: Number(call), end: Number(end), what: words.join(' ') };
    });
  for (let left = 1 + chance.int(MAX_CHANGES); left > 0 && sketches.length > 1; left--) {
    const at = chance.int(sketches.length);
    sketches.splice(at, 1, ...chance.pick(MUTATIONS)(sketches[at] as Sketch, chance));
  }
  const lines = sketches.map(({ call, end, what }, process) => {
    const from = Math.max(0, call);
    return `${process} ${from} ${Math.max(from + 1, end)} ${what}`;
  });
  return historyOf(lines.join('\n'));
}

function drawTimes(chance: Chance): Omit<Sketch, 'what'> {
  const call = chance.int(LATEST);
  return { call, end: call + 1 + chance.int(chance.pick([2, 2, LATEST])) };
}

function drawOperation(chance: Chance): string {
  const [a, b] = [1 + chance.int(VALUES), 1 + chance.int(VALUES)];
  const changes = [`write ${b}`, `write ${b}`, `cas ${a} ${b}`];
  const timeouts = changes.slice(1).map((change) => `${change} info`);
  return chance.pick([...changes, ...timeouts, `read ${a}`, `cas ${a} 9 mismatch`]);
}
