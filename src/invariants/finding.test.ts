import { expect, test } from 'vitest';
import type { TraceLine } from './events.ts';
import { InvariantFindings } from './finding.ts';

test('of one kind, the earliest five findings are kept, and the others are counted', () => {
  const findings = new InvariantFindings();
  for (const time of [7, 3, 1, 4, 6, 2, 5]) {
    const line: TraceLine = { time, node: 1, incarnation: 1, term: 1, ev: 'commit', index: time };
    findings.add('log matching', `finding ${time}`, line);
  }
  findings.add('leader append-only', 'another one');
  const [other, ...same] = findings.inOrder();
  expect(other).toEqual({ invariant: 'leader append-only', message: 'another one', events: [] });
  expect(same.map(({ message }) => message)).toEqual([1, 2, 3, 4, 5].map((n) => `finding ${n}`));
  expect(same.map(({ more }) => more)).toEqual([undefined, undefined, undefined, undefined, 2]);
});
