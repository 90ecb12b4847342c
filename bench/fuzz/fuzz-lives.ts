import { liveOnce } from '../../src/nightly/testing/lives.ts';

type Say = (text: string) => void;

/**
 * Plays one life after the other, also after a mistake, and lists the seeds that broke each rule.
 * False if any did.
 */
export async function fuzzLives(first: number, forMs: number, say: Say): Promise<boolean> {
  const endMs = performance.now() + forMs;
  const seedsByRule = new Map<string, Set<number>>();
  let seed = first;
  for (; performance.now() < endMs; seed++) {
    const { mistakes } = await liveOnce(seed);
    say(`seed ${seed}: ${mistakes.length === 0 ? 'right' : 'MISMATCH'}\n`);
    for (const { rule, detail } of mistakes) {
      say(`    ${rule}: ${detail}\n`);
      seedsByRule.set(rule, (seedsByRule.get(rule) ?? new Set<number>()).add(seed));
    }
  }
  for (const [rule, seeds] of seedsByRule) say(`${rule}: seeds ${[...seeds].join(', ')}\n`);
  const isRight = seedsByRule.size === 0;
  const result = isRight ? ', no mismatch' : '. To read one, run: npm run fuzz -- life --seed N';
  say(`${seed - first} lives${result}\n`);
  return isRight;
}

/** Prints the story of one life. False if it has a mistake. */
export async function printLife(seed: number, say: Say): Promise<boolean> {
  const { story, mistakes } = await liveOnce(seed);
  say(`${story.join('\n')}\n`);
  return mistakes.length === 0;
}
