import { expect, test } from 'vitest';
import { zones } from './faster/engines/register/zones.ts';
import { randomCases } from './testing/random-cases.ts';
import {
  decideRegisters,
  searchRegisters,
  tryRegisters,
} from './testing/trials/register-trials.ts';

const CASES = randomCases(100_000, 20_260_802);

test(`the search and zones agree with brute force on several registers (${CASES.title})`, () => {
  const decisions = { valid: 0, violation: 0, nothing: 0 };
  const trials = { search: searchRegisters, zones: decideRegisters(zones, decisions) };
  const { search } = tryRegisters(trials, CASES);
  expect(search.valid).toBeGreaterThan(0.1 * CASES.runs);
  expect(search.violation).toBeGreaterThan(0.1 * CASES.runs);
  expect(decisions.valid).toBeGreaterThan(0.33 * CASES.runs);
  expect(decisions.violation).toBeGreaterThan(0.16 * CASES.runs);
  expect(decisions.nothing).toBeGreaterThan(0.05 * CASES.runs);
});
