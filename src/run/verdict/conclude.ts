import type { RunRecords } from '../records/records.ts';
import type { VerdictFile } from '../records/results.ts';
import type { HistoryCheckOptions } from './check-history.ts';
import { summarizeChecks, summarizeStream } from './checks.ts';
import { summarizeClocks, summarizeSpeed } from './clocks.ts';
import { summarizeCrashPoints } from './crash-points.ts';
import { summarizeDamage } from './damage.ts';
import { explainVerdict } from './explain-verdict.ts';
import { type GatheredFacts, gatherFacts } from './gather-facts.ts';
import { summarizeHarnessError } from './harness-error.ts';
import { judge } from './judge.ts';
import { judgeChains } from './judge-chains.ts';
import { summarizeLeaders } from './leaders.ts';
import { measureCoverage } from './measure-coverage.ts';
import { summarizeNodeEvents } from './node-events.ts';
import { summarizeOutside } from './outside.ts';
import { summarizeRestarts } from './restarts.ts';
import { showRounds } from './round-steps.ts';
import { summarizeLogs } from './scan-logs.ts';
import { locateSites } from './sites.ts';
import { summarizeSituations } from './situations.ts';
import { summarizeOperations, summarizePerformance } from './statistics.ts';
import { type NamedSymptoms, nameSymptoms } from './symptom/name-symptoms.ts';
import { summarizeWatches } from './watches.ts';

/**
 * Turns the records of a run into its verdict. Every verdict is made here: for a run that ended,
 * for one that was killed, and for a later `report` of either.
 */
export function conclude(records: RunRecords, options: HistoryCheckOptions = {}): VerdictFile {
  const gathered = gatherFacts(records, options);
  const symptoms = nameSymptoms(records, gathered, judge(gathered.facts), options);
  const verdict = assembleVerdict(records, gathered, symptoms);
  // Each of the last three parts reads all parts before it.
  const withSites = { ...verdict, ...locateSites(records, verdict, symptoms.lastingSite) };
  const { reads } = gathered.workload;
  const withChains = { ...withSites, ...judgeChains(records, withSites, reads) };
  return { ...withChains, ...showRounds(records, withChains, reads) };
}

/** Lets each feature add its part. The order of the parts is the key order in `verdict.json`. */
function assembleVerdict(
  records: RunRecords,
  gathered: GatheredFacts,
  symptoms: NamedSymptoms,
): VerdictFile {
  const { facts } = gathered;
  const { judgement } = symptoms;
  const { ending, phases, rounds, faults } = facts;
  const coverage = measureCoverage(records, facts);
  return {
    format: records.run.format,
    runId: records.run.runId,
    ...judgement,
    ...summarizeHarnessError(records, judgement.verdict, gathered.isMistake),
    ...summarizeSpeed(records),
    ending,
    ...summarizeOperations(records, phases),
    ...summarizeOutside(records),
    phases,
    rounds,
    faults,
    ...summarizeCrashPoints(records, facts),
    ...summarizeNodeEvents(records),
    ...summarizeLogs(gathered.logged),
    ...summarizeRestarts(gathered.restarts, facts.disturbedNodes ?? [], judgement),
    ...summarizeDamage(gathered.victim),
    ...summarizeLeaders(records, phases),
    ...summarizeClocks(records),
    ...summarizeSituations(records, gathered),
    ...summarizeChecks(facts),
    coverage,
    ...summarizeWatches(facts.watches),
    ...explainVerdict(records, gathered, symptoms, coverage),
    ...summarizeStream(facts),
    ...summarizePerformance(records, phases, gathered.workload),
  };
}
