import { notOneOf } from '../../../src/cli/usage/one-of.ts';
import { SHAPE_NAMES } from '../../../src/nemesis/draw/shapes.ts';
import { Publisher, table } from '../../page.ts';
import type { MutantOptions } from '../bench-mutants.ts';
import { MUTANTS, RARE } from '../catalogue/index.ts';
import { refuse } from '../options.ts';
import type { SearchResult } from '../search.ts';
import { withPool } from '../search-all.ts';
import type { SearchTask } from '../worker.ts';
import { CHAINS, CLASSICS, PLAIN, SOURCES, TIMED } from './sources.ts';

const BUDGET_SECONDS = 10;
const IDS = Object.values(MUTANTS).flatMap((group) => group.map(({ id }) => id));
/** Chains are tuned on every second bug of the catalogue, so that the others can judge them. */
const HALVES: Readonly<Record<string, readonly string[]>> = {
  tuned: IDS.filter((_, at) => at % 2 === 0),
  unseen: IDS.filter((_, at) => at % 2 === 1),
};

/** One search for one bug with one source of faults. */
interface Search extends Pick<SearchResult, 'seeds' | 'cpuSeconds'> {
  readonly id: string;
  readonly source: string;
  readonly isFound: boolean;
}

/**
 * `npm run bench -- mutants --sources all`: measures which planted bugs each source of faults
 * finds, in the same CPU time. With the names of some sources, or with `--only`, it writes no page.
 */
export async function benchSources(
  root: string,
  names: string,
  { only, budget }: MutantOptions,
): Promise<void> {
  const sources = names === 'all' ? [TIMED, CHAINS, CLASSICS] : names.split(',');
  const ids = only === undefined ? IDS : (HALVES[only] ?? only.split(','));
  const unknown = sources.find((name) => !(name in SOURCES));
  if (unknown !== undefined) return refuse(notOneOf('--sources', unknown, Object.keys(SOURCES)));
  const unknownId = ids.find((id) => !IDS.includes(id));
  if (unknownId !== undefined) return refuse(notOneOf('--only', unknownId, IDS));
  const budgetSeconds = Number(budget ?? BUDGET_SECONDS);
  if (!(budgetSeconds > 0)) return refuse(`--budget: '${budget}' is not a number of CPU seconds.`);
  const publisher = names === 'all' && only === undefined ? await Publisher.begin(root) : null;
  const searches = await searchEach(sources, ids, budgetSeconds);
  process.stdout.write(`${formatSources(searches)}\n`);
  if (publisher === null) return;
  // A sequence can only add a bug that timed faults miss without any.
  const plain = await searchEach([PLAIN], RARE, budgetSeconds);
  const hard = plain.flatMap(({ id, isFound }) => (isFound ? [] : id));
  const singles = SHAPE_NAMES.map((name) => `only ${name}`);
  const bySequence = await searchEach(singles, hard, budgetSeconds);
  const body = [
    formatSources(searches),
    '## Sequences',
    describeSequences(hard),
    formatSequences(bySequence),
  ].join('\n\n');
  await publisher.writePage({
    name: 'fault-sources',
    title: 'What does each source of faults find?',
    command: `npm run bench -- mutants --sources all${budget === undefined ? '' : ` --budget ${budget}`}`,
    other: 'the bundled store in the simulator',
    intro: `Each source searches for each [planted bug](mutants.md) for at most ${budgetSeconds} CPU seconds, one seed after another.
The simulator uses *timed faults*, which a seed draws before its run. Containers use *classics* and *random chains*, which here play on simulated nodes. Their traps at crash points do not exist there.
We tuned timed faults on all these bugs, and chains on every second one. Each cell is a single search, so a bug that takes about that long may be found or missed by chance.`,
    body,
    data: { budgetSeconds, searches: [...searches, ...plain, ...bySequence] },
  });
}

function searchEach(
  sources: readonly string[],
  ids: readonly string[],
  budgetSeconds: number,
): Promise<readonly Search[]> {
  const limits = { firstSeed: 1, budgetSeconds, untilEpochMs: Number.MAX_VALUE };
  const tasks = ids.flatMap((id) => sources.map((source) => ({ id, source, ...limits })));
  return withPool((pool) =>
    Promise.all(
      tasks.map(async (task: SearchTask & { readonly source: string }) => {
        const { found, seeds, cpuSeconds, doubts }: SearchResult = await pool.run(task);
        const { id, source } = task;
        const outcome = `${found ? 'found' : 'missed'} in ${seeds} seeds, ${cpuSeconds.toFixed(1)} CPU s`;
        const errors = doubts.filter((doubt) => doubt.startsWith('error'));
        process.stdout.write(`${[`${id}, ${source}: ${outcome}`, ...errors].join('\n  ')}\n`);
        return { id, source, isFound: found !== null, seeds, cpuSeconds };
      }),
    ),
  );
}

function formatSources(searches: readonly Search[]): string {
  const rows = listSources(searches).map((source) => {
    const own = searches.filter((search) => search.source === source);
    const shares = Object.values(HALVES).map((ids) => {
      const half = own.filter(({ id }) => ids.includes(id));
      return `${half.filter(({ isFound }) => isFound).length} of ${half.length}`;
    });
    return [source, ...shares, listUnique(source, searches)];
  });
  return table(
    ['source', 'bugs that chains were tuned on', 'other bugs', 'found by no other source'],
    rows,
  );
}

function describeSequences(hard: readonly string[]): string {
  return `Timed faults include [sequences](../../src/nemesis/README.md#sequences). Without any, they miss ${hard.length} of the ${RARE.length} rare bugs. Each sequence then searches for those alone, as three quarters of a run's disruptions. "Diverging logs" is missing, because only programs get it.`;
}

function formatSequences(searches: readonly Search[]): string {
  const rows = listSources(searches).map((source) => [
    source.replace('only ', ''),
    listFinds(source, searches).join(', '),
    listUnique(source, searches),
  ]);
  return table(['sequence', 'finds', 'found by no other sequence'], rows);
}

function listSources(searches: readonly Search[]): readonly string[] {
  return [...new Set(searches.map(({ source }) => source))];
}

function listFinds(source: string, searches: readonly Search[]): readonly string[] {
  return searches.flatMap((search) =>
    search.source === source && search.isFound ? search.id : [],
  );
}

function listUnique(source: string, searches: readonly Search[]): string {
  const others = searches.filter((search) => search.isFound && search.source !== source);
  return listFinds(source, searches)
    .filter((id) => !others.some((other) => other.id === id))
    .join(', ');
}
