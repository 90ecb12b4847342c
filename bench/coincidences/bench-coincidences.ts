import { Random } from '../../src/base/random.ts';
import type { NightOutcome } from '../../src/nightly/pages/live-page.ts';
import { VirtualStore } from '../../src/testing/virtual/virtual-store.ts';
import { Publisher, table } from '../page.ts';
import { type Flaw, generateFlaw, isReached } from './flaws.ts';
import { type Happening, recordHappenings } from './happenings.ts';

const FLAWS = 300;
const NIGHTS = 6;
/** Those of `--quick` are for development. The page has other flaws and other nights. */
const SEEDS = { quick: 1, page: 500_000 };
const FAULTS =
  'partition slow hold crash restart power-cut ambush pause slow-disk stalled-disk disk-error skew transfer compact'.split(
    ' ',
  );

/** The happenings of each of its runs. */
type Night = readonly (readonly Happening[])[];

/**
 * Measures which share of generated flaws a default night reaches. With `isQuick`, it writes no
 * page.
 */
export async function benchCoincidences(root: string, isQuick: boolean): Promise<void> {
  // These nights run in virtual time, so no share depends on how busy the machine is.
  const publisher = isQuick ? null : await Publisher.begin(root, null);
  const seed = SEEDS[isQuick ? 'quick' : 'page'];
  const nights = await recordNights(seed);
  const shares = [2, 3].flatMap((size) => {
    const random = new Random(seed).fork(`flaws of size ${size}`);
    const flaws = Array.from({ length: FLAWS }, () => generateFlaw(random, size));
    return [measureShare(flaws, nights), measureShare(flaws, [nights.flat()])];
  });
  const head = ['two things', 'three things'].flatMap((size) => [
    `${size}, in a night`,
    `in ${NIGHTS} nights`,
  ]);
  process.stdout.write(`${table(head, [shares])}\n`);
  if (publisher === null) return;
  const page = {
    name: 'coincidences',
    title: 'Flaws that need a coincidence',
    command: 'npm run bench -- coincidences',
    other: 'the virtual store of our tests',
    intro: `A generated flaw needs an activity of a node, such as catching up, and a certain fault within 30 ms to 1 s.
Some also need a second fault within 1 to 10 s. There are ${FLAWS} of each size, and some of them cannot happen at all.

${NIGHTS} default nights run in a row on a correct store. A flaw counts as found if a run has met its condition, as for a failed assertion. A flaw that loses data must also be read in time.
We wrote the generator, and developed the chains with other flaws from it.`,
    body: table(head, [shares]),
    data: { shares },
  };
  await publisher.writePage(page);
}

async function recordNights(seed: number): Promise<readonly Night[]> {
  const nights: (readonly Happening[])[][] = [];
  const store = new VirtualStore(
    {
      keys: { faults: FAULTS },
      offers: ['leads', 'lead', 'faults'],
      onCluster: (cluster) => nights.at(-1)?.push(recordHappenings(cluster)),
    },
    true,
  );
  try {
    while (nights.push([]) <= NIGHTS) {
      const first = String(seed + 1000 * nights.length);
      const { page } = await store.ask<NightOutcome>('nightly', '--seed', first);
      process.stdout.write(`${page.sentence}\n`);
    }
  } finally {
    store.remove();
  }
  return nights.slice(0, NIGHTS);
}

function measureShare(flaws: readonly Flaw[], nights: readonly Night[]): string {
  const finds = nights.flatMap((runs) =>
    flaws.filter((flaw) => runs.some((all) => isReached(flaw, all))),
  );
  return `${Math.round((100 * finds.length) / flaws.length / nights.length)} %`;
}
