import { planRun } from '../../src/run/plan/plan.ts';
import type { VerdictFile } from '../../src/run/records/results.ts';
import { simulate } from '../../src/run/simulate/simulate.ts';
import type { ServerRules } from '../../src/store/server/rules.ts';
import { LEGAL, MUTANTS } from './catalogue/index.ts';
import type { Mutant } from './mutant.ts';
import { chooseNightlyOptions, planNightly } from './nightly-plan.ts';
import { loadPlanted } from './programs/plant.ts';
import { runWith, type SearchResult, search } from './search.ts';
import { planWithSource } from './sources/sources.ts';

/** What all work for a benchmark's thread has in common. */
interface TimedTask {
  /** No task begins later than this, in ms since 1970. Its result is then null. */
  readonly untilEpochMs: number;
}

/** The task to search for one seeded bug. */
export interface SearchTask extends TimedTask {
  readonly id: string;
  readonly firstSeed: number;
  /** One of `SOURCES`. Default: the faults of a night */
  readonly source?: string | undefined;
  readonly budgetSeconds: number;
}

/** The task to run one seed on a correct store. */
export interface SeedTask extends TimedTask {
  /** Of the legal variations that the store has. */
  readonly ids: readonly string[];
  readonly seed: number;
}

/** The task to see which causes are named for the failures of one mutant. */
export interface CauseTask {
  readonly id: string;
  /** The program that has the mistake. Undefined for the bundled store. */
  readonly file?: string | undefined;
  /** It ends after so many failures, or so many CPU seconds. */
  readonly failures: number;
  readonly seconds: number;
}

/** What the verdict of a failed run names. */
export interface NamedCause {
  readonly seed: number;
  readonly cause: string | null;
}

export type SeedResult = Pick<VerdictFile, 'verdict' | 'sentence'>;

const WARM_UP_SECONDS = 6;

/** The first runs of a process take several times longer than all others. */
const warmUp = search(() => ({}), planNightly, WARM_UP_SECONDS);

/** Runs seeds until one shows the task's bug, or its budget is used up. */
export default async function searchFor(task: SearchTask): Promise<SearchResult | null> {
  if (isLate(task)) return null;
  await warmUp;
  const plan = (seed: number) =>
    planWithSource(task.source, chooseNightlyOptions(seed, findMutant(task.id) ?? {}));
  return await search(rulesOf(task.id), plan, task.budgetSeconds, task.firstSeed);
}

/** Runs one seed on a store with legal variations, which must not fail. */
export async function runSeed(task: SeedTask): Promise<SeedResult | null> {
  if (isLate(task)) return null;
  await warmUp;
  const rules = task.ids.map((id) => rulesOf(id)()).reduce(bothOf, {});
  const { verdict, sentence } = await runWith(planNightly(task.seed), rules);
  return { verdict, sentence };
}

/** Runs seeds of one mutant, and returns the cause of each failure. */
export async function collectCauses(task: CauseTask): Promise<readonly NamedCause[]> {
  await warmUp;
  const system = task.file === undefined ? null : await loadPlanted(task.file);
  const run = (seed: number) =>
    system === null
      ? runWith(planNightly(seed, findMutant(task.id)), rulesOf(task.id)())
      : simulate(planRun({ seed, system }));
  const start = process.cpuUsage();
  const causes: NamedCause[] = [];
  for (let seed = 1; causes.length < task.failures; seed++) {
    const { verdict, advice } = await run(seed);
    if (verdict === 'violation') causes.push({ seed, cause: advice?.cause ?? null });
    const used = process.cpuUsage(start);
    if ((used.user + used.system) / 1e6 > task.seconds) break;
  }
  return causes;
}

function findMutant(id: string): Mutant | undefined {
  return Object.values(MUTANTS)
    .flat()
    .find((mutant) => mutant.id === id);
}

function bothOf(mutated: ServerRules, other: ServerRules): ServerRules {
  return {
    raft: { ...mutated.raft, ...other.raft },
    node: { ...mutated.node, ...other.node },
    kv: { ...mutated.kv, ...other.kv },
  };
}

function isLate({ untilEpochMs }: TimedTask): boolean {
  return performance.timeOrigin + performance.now() >= untilEpochMs;
}

function rulesOf(id: string): () => ServerRules {
  const all = [...Object.values(MUTANTS).flat(), ...LEGAL];
  const { rules } = all.find((each) => each.id === id) ?? {};
  if (rules === undefined) throw new RangeError(`there is no mutant ${id}`);
  return rules;
}
