/**
 * `node search-program.js FILE SECONDS`: runs a program with one seed after another and default
 * options. It is a process of its own, so that its CPU time includes the start and all threads.
 */
import { addCases, type CasesByRule } from '../../../src/contract/rule-cases.ts';
import { countSituations, type SituationCounts } from '../../../src/contract/situations.ts';
import { planRun } from '../../../src/run/plan/plan.ts';
import { simulate } from '../../../src/run/simulate/simulate.ts';
import { evidenceIn } from '../evidence.ts';
import { loadPlanted } from './plant.ts';

/** How the search for the mistake of one program ended. */
export interface ProgramSearch {
  readonly seeds: number;
  readonly validSeeds: number;
  readonly situations: SituationCounts;
  /** Of the valid seeds. */
  readonly rules: CasesByRule;
  readonly cpuSeconds: number;
  /** What showed the violation; empty if there was none within the time. */
  readonly evidence: readonly string[];
}

const [file = '', budgetSeconds] = process.argv.slice(2);
const system = await loadPlanted(file);
const reached = [];
let validSeeds = 0;
let rules: CasesByRule = {};
for (let seed = 1; ; seed++) {
  const verdict = await simulate(planRun({ seed, system }));
  if (verdict.verdict === 'valid') {
    validSeeds++;
    rules = addCases([rules, verdict.invariants?.cases?.messages]);
  }
  reached.push(verdict.situations);
  const { user, system: kernel } = process.cpuUsage();
  const cpuSeconds = (user + kernel) / 1e6;
  const isLate = cpuSeconds > Number(budgetSeconds);
  if (verdict.verdict !== 'violation' && !isLate) continue;
  const result: ProgramSearch = {
    seeds: seed,
    validSeeds,
    situations: countSituations(reached),
    rules,
    cpuSeconds,
    evidence: isLate ? [] : evidenceIn(verdict),
  };
  process.stdout.write(JSON.stringify(result));
  break;
}
