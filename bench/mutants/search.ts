import type { PlannedRun } from '../../src/run/plan/plan.ts';
import type { Verdict, VerdictFile } from '../../src/run/records/results.ts';
import { simulate } from '../../src/run/simulate/simulate.ts';
import type { ServerRules } from '../../src/store/server/rules.ts';
import { flawedStore } from '../../src/systems/raft-kv/raft-kv.ts';
import { evidenceIn } from './evidence.ts';

/** The result of runs with one seed after another. */
export interface SearchResult {
  /** Null if no run ended in a violation. */
  readonly found: {
    readonly seed: number;
    readonly evidence: readonly string[];
    readonly sentence: string;
  } | null;
  readonly seeds: number;
  readonly cpuSeconds: number;
  /** How many runs ended in each verdict. */
  readonly verdicts: Readonly<Partial<Record<Verdict, number>>>;
  /** The sentences of runs that were inconclusive or errors, each once. */
  readonly doubts: readonly string[];
}

/** Runs one seed after another until one ends in a violation or the CPU time is spent. */
export async function search(
  rules: () => ServerRules,
  plan: (seed: number) => PlannedRun,
  budgetSeconds: number,
  firstSeed = 1,
): Promise<SearchResult> {
  const start = process.cpuUsage();
  const verdicts: Partial<Record<Verdict, number>> = {};
  const doubts = new Set<string>();
  for (let seed = firstSeed; ; seed++) {
    const result = await runWith(plan(seed), rules());
    const { verdict, sentence } = result;
    verdicts[verdict] = (verdicts[verdict] ?? 0) + 1;
    const isFound = verdict === 'violation';
    if (!isFound && verdict !== 'valid') doubts.add(sentence);
    const { user, system } = process.cpuUsage(start);
    const cpuSeconds = (user + system) / 1e6;
    if (!isFound && cpuSeconds < budgetSeconds) continue;
    const found = isFound ? { seed, evidence: evidenceIn(result), sentence } : null;
    return { found, seeds: seed - firstSeed + 1, cpuSeconds, verdicts, doubts: [...doubts] };
  }
}

/** The verdict of a run in the simulator whose servers follow these rules. */
export async function runWith(plan: PlannedRun, rules: ServerRules): Promise<VerdictFile> {
  return await simulate({ ...plan, system: flawedStore({ rules }) });
}
