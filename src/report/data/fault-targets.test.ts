import { expect, test } from 'vitest';
import { validRun } from '../testing/runs.ts';
import { nameLeaders } from './fault-targets.ts';

const { verdict } = validRun();
const [fault] = verdict.faults;

test('the description of a fault that hit the leader by chance says so', () => {
  if (fault === undefined) throw new Error('expected a fault');
  const leaders = [
    { atNs: 0, node: 1, term: 1 },
    { atNs: 5e9, node: 2, term: 2 },
  ];
  const whatOf = (aimedAtLeader: boolean, startNs: number) =>
    nameLeaders({
      ...verdict,
      leaders,
      faults: [{ ...fault, what: 'crashed n2', nodes: [2], aimedAtLeader, startNs }],
    })[0]?.what;
  expect(whatOf(false, 6e9)).toBe('crashed n2, while n2 led');
  expect(whatOf(true, 6e9)).toBe('crashed n2');
  expect(whatOf(false, 4e9)).toBe('crashed n2');
});
