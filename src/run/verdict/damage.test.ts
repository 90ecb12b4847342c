import { expect, test } from 'vitest';
import type { FaultRecord } from '../../nemesis/fault-record.ts';
import { adviseOnDamage, explainDamage } from './damage.ts';

const damage = { isDataLost: true };
const FLIP = { nodes: [2], startNs: 5, inForceNs: 5, hadEffect: false, evidence: 'byte 7', damage };
const faults = [FLIP as unknown as FaultRecord];

test.each([
  [
    { exit: 'bad crc', hasServed: false },
    true,
    'n2 refused to run with the damaged files: bad crc',
  ],
  [
    { exit: null, hasServed: false },
    true,
    'n2 started with the damaged files, but did not catch up',
  ],
  [
    { exit: null, hasServed: true, isOwnCopy: true },
    false,
    'n2 repaired the damage, or does not need those bytes',
  ],
  [
    { exit: null, hasServed: true },
    false,
    'n2 started with the damaged files, and served; it is unknown whether its local data is correct, because it may have forwarded the reads',
  ],
])(
  'a flip outside of values had an effect only if the victim shows it: %j',
  (victim, hadEffect, outcome) => {
    expect(explainDamage(faults, victim, true, undefined)).toMatchObject({
      outcome,
      faults: [{ hadEffect, evidence: `byte 7; ${outcome}` }],
    });
  },
);

test('only a wrong answer of the victim after its damage points at its files', () => {
  expect(adviseOnDamage(faults, { node: 2, time: 6 })?.look).toMatch(/^n2 gave this answer after/);
  expect(adviseOnDamage(faults, { node: 2, time: 4 })).toBeNull();
  expect(adviseOnDamage(faults, { node: 1, time: 6 })).toBeNull();
  expect(adviseOnDamage(faults, undefined)).toBeNull();
});
