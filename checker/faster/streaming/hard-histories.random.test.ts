import { expect, test } from 'vitest';
import { modelByName } from '../../core/models/index.ts';
import { HARD_MODEL, mutateHardHistory } from '../../testing/histories/hard-histories.ts';
import { randomCases } from '../../testing/random-cases.ts';
import { checkTrial } from '../../testing/trials/check-trial.ts';
import { streamTrial } from '../../testing/trials/stream-trial.ts';
import { tryTogether } from '../../testing/trials/try-many.ts';

const CASES = randomCases(10_000, 1, 10);

test(`streams and check agree with brute force near hard histories (${CASES.title})`, () => {
  const trials = {
    check: checkTrial(modelByName(HARD_MODEL)),
    stream: streamTrial({ keptOperations: 0, cutEvery: 1 }),
  };
  const { stream } = tryTogether(HARD_MODEL, trials, { ...CASES, draw: mutateHardHistory });
  expect(Math.min(stream.valid, stream.violation)).toBeGreaterThan(CASES.runs / 10);
});
