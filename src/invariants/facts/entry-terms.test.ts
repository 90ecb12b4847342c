import fc from 'fast-check';
import { expect, test } from 'vitest';
import { EntryTerms } from './entry-terms.ts';

/**
 * The logs of some leaders, as the terms of their entries. Each continues a part of an earlier one.
 */
const leaderLogs = fc
  .array(fc.tuple(fc.nat(), fc.nat(), fc.integer({ min: 1, max: 3 })), {
    minLength: 1,
    maxLength: 8,
  })
  .map((steps) => {
    const logs: number[][] = [];
    for (const [parent, length, count] of steps) {
      const earlier = logs[parent % logs.length] ?? [];
      const base = earlier.slice(0, length % (earlier.length + 1));
      logs.push([...base, ...Array<number>(count).fill(logs.length + 1)]);
    }
    return logs;
  });

const toEnd = (log: readonly number[]) => ({ index: log.length, term: log.at(-1) ?? 0 });

test('the elections alone give the term of each entry, and what two logs share', () => {
  const property = fc.property(leaderLogs, fc.nat(), fc.nat(), (logs, a, b) => {
    const lineage = new EntryTerms(
      logs.map((log, i) => {
        const { index: lastIndex, term: lastTerm } = toEnd(log.filter((term) => term <= i));
        return {
          ev: 'role',
          role: 'leader',
          term: i + 1,
          lastIndex,
          lastTerm,
          node: 1,
          time: i,
          incarnation: 1,
        };
      }),
    );
    const firstLog = logs[a % logs.length] ?? [];
    const other = logs[b % logs.length] ?? [];
    expect(firstLog.map((_, i) => lineage.termAt(toEnd(firstLog).term, i + 1))).toEqual(firstLog);
    const shared = firstLog.filter((term, i) => other[i] === term);
    expect(lineage.findShared(toEnd(firstLog), toEnd(other))).toEqual(
      shared.length > 0 ? toEnd(shared) : null,
    );
    expect(lineage.has(toEnd(other), toEnd(firstLog)) ?? true).toBe(
      shared.length === firstLog.length,
    );
  });
  fc.assert(property, { seed: 1, numRuns: 500 });
});
