import { expect, test } from 'vitest';
import { searchRegisters, tryRegisters } from '../../testing/trials/register-trials.ts';

const SEED = 20_260_801;

test(`the search agrees with brute force on 1,500 histories of several registers (from seed ${SEED})`, () => {
  const { search } = tryRegisters({ search: searchRegisters }, { seed: SEED, runs: 1_500 });
  expect(search.valid).toBeGreaterThan(300);
  expect(search.violation).toBeGreaterThan(300);
});
