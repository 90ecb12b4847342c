import { expect, test } from 'vitest';
import { randomCases } from '../../testing/random-cases.ts';
import { searchRegisters, tryRegisters } from '../../testing/trials/register-trials.ts';

const CASES = randomCases(1_500, 20_260_801, 100);

test(`the search agrees with brute force on several registers (${CASES.title})`, () => {
  const { search } = tryRegisters({ search: searchRegisters }, CASES);
  expect(search.valid).toBeGreaterThan(0.2 * CASES.runs);
  expect(search.violation).toBeGreaterThan(0.2 * CASES.runs);
});
