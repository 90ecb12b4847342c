import { expect, test } from 'vitest';
import { repetitions } from '../../../checker/testing/random-cases.ts';
import { liveOnce } from '../testing/lives.ts';

test.each(
  repetitions([
    [1, 'two kinds of fault trigger one loss'],
    [7, 'a new flaw has the symptom of a fixed bug'],
    [12, 'a panic and wrong answers must both be proved fixed'],
    [20, 'a bug has no scenario'],
    [22, 'a listed flaw is half repaired, and another one returns'],
    [24, 'the failures of a scenario are rebuilt from their folders'],
    [107, 'a search ends with other faults than its run had'],
    [250, 'a listed bug without a scenario returns beside a quiet relative'],
  ]),
)('nights and repeat tell the truth in the life of seed %i, in which %s', async (seed) => {
  const { story, mistakes } = await liveOnce(seed);
  expect(mistakes, story.join('\n')).toEqual([]);
});
