import { expect, test } from 'vitest';
import { liveOnce } from '../testing/lives.ts';

// In these lives, a panic is allowed, a second flaw has only another trigger, and one has only another symptom.
// Then a panic comes in the same moment as its trigger, and two flaws spoil the same key.
test.each([5, 6, 52, 106, 118])(
  'nights and repeat tell the truth in the life of seed %i',
  async (seed) => {
    const { story, mistake } = await liveOnce(seed);
    expect(mistake, story.join('\n')).toBeNull();
  },
);
