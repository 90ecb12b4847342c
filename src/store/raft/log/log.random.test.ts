import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { randomCases } from '../../../../checker/testing/random-cases.ts';
import { logOf } from '../testing/messages.ts';
import { RaftLog } from './log.ts';

const SEED = 20_260_101;

/** Terms in ascending order, as in a log. There are few of them, so that some runs are long. */
const terms = fc
  .array(fc.integer({ min: 1, max: 6 }), { maxLength: 30 })
  .map((drawn) => [...drawn].sort((a, b) => a - b));

const operation = fc.oneof(
  fc.record({ op: fc.constant('append' as const), raises: fc.integer({ min: 0, max: 2 }) }),
  fc.record({ op: fc.constant('truncate' as const), at: fc.nat() }),
);

describe('a log behaves like an array', () => {
  it('when it appends, truncates, slices and looks up terms', () => {
    const property = fc.property(fc.array(operation, { maxLength: 40 }), (operations) => {
      const log = new RaftLog();
      const model: { index: number; term: number; command: string }[] = [];
      for (const each of operations) {
        if (each.op === 'append') {
          const term = (model.at(-1)?.term ?? 1) + each.raises;
          const entry = { index: model.length + 1, term, command: `${model.length}` };
          log.append(entry);
          model.push(entry);
        } else if (model.length > 0) {
          const from = 1 + (each.at % model.length);
          log.truncateFrom(from);
          model.length = from - 1;
        }
        expect(log.lastIndex).toBe(model.length);
        expect(log.lastTerm).toBe(model.at(-1)?.term ?? 0);
      }
      for (let from = 1; from <= model.length + 1; from++) {
        expect(log.termAt(from)).toBe(model[from - 1]?.term);
        expect(log.slice(from, from + 3)).toEqual(model.slice(from - 1, from + 3));
      }
    });
    fc.assert(property, randomCases(300, SEED));
  });

  it('when it finds the last index of a term', () => {
    const property = fc.property(terms, fc.integer({ min: 0, max: 7 }), (drawn, term) => {
      const naive = term === 0 ? 0 : drawn.lastIndexOf(term) + 1;
      expect(new RaftLog(logOf(...drawn)).lastIndexOfTerm(term)).toBe(naive);
    });
    fc.assert(property, randomCases(500, SEED));
  });

  it('when it finds the first index of the term at an index', () => {
    const property = fc.property(terms, (drawn) => {
      const log = new RaftLog(logOf(...drawn));
      for (const [i, term] of drawn.entries()) {
        expect(log.firstIndexOfTermAt(i + 1)).toBe(drawn.indexOf(term) + 1);
      }
    });
    fc.assert(property, randomCases(300, SEED));
  });
});
