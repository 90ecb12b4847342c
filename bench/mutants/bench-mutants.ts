import { plural } from '../../checker/plural.ts';
import { notOneOf } from '../../src/cli/usage/one-of.ts';
import { Publisher } from '../page.ts';
import { MUTANTS, RARE } from './catalogue/index.ts';
import type { Mutant } from './mutant.ts';
import { planNightly } from './nightly-plan.ts';
import { refuse, toDeadlineMs } from './options.ts';
import { countHits, formatBody, matrixOf, summaryOf } from './page.ts';
import { countReach } from './reach.ts';
import type { SearchResult } from './search.ts';
import { searchAll } from './search-all.ts';

const BUDGET_SECONDS = 30;
/** The seeds of the runs that show why some bugs are not found. */
const REACH_SEEDS = [1, 2, 3, 4, 5, 6, 7, 8, 9, 10];
const IDS = Object.values(MUTANTS).flatMap((group) => group.map(({ id }) => id));

/** The flags of `bench mutants`. */
export interface MutantOptions {
  /** Ids, separated by commas, or `rare`. Default: all. */
  readonly only?: string | undefined;
  /** CPU seconds for each search. */
  readonly budget?: string | undefined;
  /** No search begins later than this. Default: all bugs are searched for. */
  readonly minutes?: string | undefined;
  readonly json?: boolean | undefined;
}

/**
 * `npm run bench -- mutants`: measures which realistic bugs `nightly` finds with default options,
 * how fast, and how. Writes the page to `results/benchmarks/` if it searched for all of them.
 */
export async function benchMutants(root: string, options: MutantOptions): Promise<void> {
  const { only, budget, minutes, json = false } = options;
  const budgetSeconds = Number(budget ?? BUDGET_SECONDS);
  if (!(budgetSeconds > 0)) return refuse(`--budget: '${budget}' is not a number of CPU seconds.`);
  const ids = only === 'rare' ? RARE : (only?.split(',') ?? IDS);
  const unknown = ids.find((id) => !IDS.includes(id));
  if (unknown !== undefined) return refuse(notOneOf('--only', unknown, IDS));
  const untilMs = toDeadlineMs(minutes);
  if (Number.isNaN(untilMs)) return refuse(`--minutes: '${minutes}' is not a number.`);
  const publisher = only === undefined ? await Publisher.begin(root) : null;
  const results = await searchAll(ids, { budgetSeconds, untilMs }, (id, result) => {
    if (!json) process.stdout.write(`${lineOf(id, result)}\n`);
  });
  const escaped = Object.values(MUTANTS)
    .flat()
    .filter(({ id }) => results.has(id) && countHits(results.get(id) ?? []) === 0);
  const matrix = matrixOf(results, { runs: REACH_SEEDS.length, reached: await reachOf(escaped) });
  process.stdout.write(json ? `${JSON.stringify(matrix, null, 2)}\n` : `${summaryOf(matrix)}\n`);
  if (publisher === null) return;
  const page = await publisher.writePage({
    name: 'mutants',
    title: 'Which bugs does a night find?',
    command: `npm run bench -- mutants${budget === undefined ? '' : ` --budget ${budget}`}${minutes === undefined ? '' : ` --minutes ${minutes}`}`,
    other: 'the bundled store',
    intro: `Each bug is one broken rule
in the bundled store. \`splitbrain nightly\` looks for it in the simulator with default options, one seed after
another, for at most ${budgetSeconds} CPU seconds. The ids are those of a catalogue of bugs in real Raft stores.
Safe changes of the algorithm have [a page of their own](false-alarms.md).`,
    body: formatBody(matrix),
    data: { budgetSeconds, ...matrix },
  });
  if (!json) process.stdout.write(`${page}\n`);
}

async function reachOf(mutants: readonly Mutant[]): Promise<Readonly<Record<string, number>>> {
  if (mutants.length === 0) return {};
  return Object.fromEntries(
    await countReach(
      mutants,
      REACH_SEEDS.map((seed) => planNightly(seed)),
    ),
  );
}

function lineOf(id: string, { found, seeds, cpuSeconds }: SearchResult): string {
  const cost = `${plural(seeds, 'seed')}, ${cpuSeconds.toFixed(1)} CPU s`;
  if (found === null) return `${id.padEnd(4)} no violation (${cost})`;
  return `${id.padEnd(4)} ${found.evidence.join(', ')} (${cost})\n     ${found.sentence}`;
}
