import type { HistoryEvent } from '../../../checker/index.ts';
import { nodeName } from '../../base/network.ts';
import { isVolatile } from '../../base/roles.ts';
import {
  addPointCounts,
  countSyncs,
  type PointCounts,
  type SyncCounts,
} from '../../contract/crash-points.ts';
import { describeSharing } from '../../contract/link-sharing.ts';
import { getTraits } from '../../contract/runtime.ts';
import type { Evidence } from '../../contract/system.ts';
import { FAST_CLOCK, listMissing } from '../findings/coverage.ts';
import { listLastStops, locateFailure } from '../findings/failure-sites.ts';
import { nameBadge, type Symptom } from '../findings/symptom.ts';
import { describeOtherRestarts } from '../findings/wording.ts';
import { findLast, ofType, type RunRecords } from '../records/records.ts';
import type { FailureSite, PhaseRecord, VerdictFile } from '../records/results.ts';
import { countTakeovers } from '../watch.ts';
import {
  describeInterruptions,
  describeLoadAtExit,
  describeShards,
  listAssumptions,
} from './assumptions.ts';
import type { HistoryCheckOptions } from './check-history.ts';
import { explain } from './explain.ts';
import { type GatheredFacts, gatherFacts } from './gather-facts.ts';
import { type Judgement, judge } from './judge.ts';
import { judgeChains } from './judge-chains.ts';
import { measureCoverage } from './measure-coverage.ts';
import { measurePropagation } from './propagation.ts';
import { listSuspectRepeats } from './repeated-requests.ts';
import { withdrawExcuses } from './restarts.ts';
import { findLeaderSituations } from './situations.ts';
import { rateShortfall, withoutServiceMs } from './statistics.ts';
import { nameAnomalies } from './symptom/anomaly-symptom.ts';
import { findSymptom, listAllowedExits, listDoubts, listSymptoms } from './symptom/find-symptom.ts';
import { findLastingAnomaly } from './symptom/lasting-symptom.ts';
import { listDiskAssumptions } from './uncut-files.ts';

/**
 * Turns the records of a run into its verdict. Every verdict is made here: for a run that ended,
 * for one that was killed, and for a later `report` of either.
 */
export function conclude(records: RunRecords, options: HistoryCheckOptions = {}): VerdictFile {
  const gathered = gatherFacts(records, options);
  const judgement = judge(gathered.facts);
  const { failure } = judgement;
  const hasWrongAnswer = judgement.findings?.some(({ kind }) => kind === 'counterexample');
  const anomalies = hasWrongAnswer ? nameAnomalies(records, gathered) : null;
  const anomaly = (failure?.kind === 'answer' && anomalies?.whole) || null;
  const symptom = findSymptom(records, gathered, judgement, anomaly);
  const [first] = gathered.facts.check?.counterexamples ?? [];
  const name = anomaly && (first?.anomaly?.name ?? first?.kind ?? nameBadge(anomaly));
  const lasting = hasWrongAnswer ? findLastingAnomaly(records, gathered, options) : null;
  const doubts = listDoubts(gathered.facts);
  const allowedExits = listAllowedExits(records, gathered.facts);
  const named = {
    ...(allowedExits.length > 0 && { allowedExits }),
    ...(doubts.length > 0 && { doubts }),
    ...(symptom && { symptom, symptoms: listSymptoms(gathered.facts, anomalies, lasting) }),
    ...(failure && name && { failure: { ...failure, name } }),
  };
  const verdict = addSites(
    assembleVerdict(records, gathered, { ...judgement, ...named }, anomaly),
    records,
    lasting?.site,
  );
  return { ...verdict, ...judgeChains(records, verdict, gathered.workload.reads) };
}

/** Adds where a run went wrong, unless its seed repeats it. */
function addSites(
  verdict: VerdictFile,
  records: RunRecords,
  lasting: FailureSite | null | undefined,
): VerdictFile {
  const { failure, doubts = [] } = verdict;
  const { config } = records.run;
  const hasFailed = verdict.verdict === 'violation' || doubts.length > 0;
  if (!hasFailed || getTraits(config).isRepeatable) return verdict;
  const { shownNs: _, ...site } = locateFailure(verdict, records.history, config);
  // A store may have been slow to start, and have been broken only by a later fault.
  const hasLaterFaults =
    failure?.kind === 'outage' && verdict.faults.some(({ startNs }) => (startNs ?? 0) > site.atNs);
  const second = lasting ?? (hasLaterFaults && { ...site, atNs: verdict.ending.atNs });
  return {
    ...verdict,
    sites: second ? [site, second] : [site],
    lastStops: listLastStops(verdict.faults, site),
  };
}

/** Adds to a judgement what explains it, and the figures that pages and nights show. */
function assembleVerdict(
  records: RunRecords,
  { facts, workload, contradiction, traces, logged, restarts, victim, isMistake }: GatheredFacts,
  judgement: Judgement & Pick<VerdictFile, 'symptom'>,
  anomaly: Symptom | null,
): VerdictFile {
  const { run, history, observations } = records;
  const { config } = run;
  const { ending, phases, rounds, faults, invariants, convergence, check, stream } = facts;
  const end = findLast(observations, 'end');
  const leaders = ofType(observations, 'leader').map(({ type, ...leader }) => leader);
  const otherAddresses = findLast(observations, 'client traffic')?.otherAddresses ?? [];
  const outside = findLast(observations, 'outside')?.connections;
  const refusals = ofType(observations, 'refusal').map(({ what }) => what);
  const { story, clues, advice } = explain(records, contradiction, traces, {
    ...judgement,
    faults,
    leaders,
    phases,
    anomaly,
  });
  const repeated = listSuspectRepeats(records, contradiction.answers, workload.reads);
  const sharing = findLast(observations, 'client traffic')?.linkSharing;
  const [shards] = ofType(observations, 'shard leaders');
  const copies = findLast(observations, 'copies')?.copies;
  const uncut = findLast(observations, 'uncut files')?.nodes ?? [];
  const assumptions = listAssumptions(facts, config, repeated).concat(
    sharing === undefined ? [] : describeSharing(sharing),
    shards === undefined ? [] : describeShards(shards.nodes, config),
    judgement.verdict === 'valid' ? [] : describeInterruptions(records),
    describeLoadAtExit(records),
    listDiskAssumptions(judgement.verdict === 'violation' ? [] : uncut, config.system.nodeNames),
  );
  const messages = findLast(observations, 'messages')?.count;
  const propagation = measurePropagation(history, workload, messages);
  const knowsLeaders = config.system.evidence.includes('leader');
  const { reads } = workload;
  const fewSyncs = findFewSyncs(records, phases);
  const crashPoints = countPoints(records, faults);
  const coverage = measureCoverage(records, facts);
  const { [FAST_CLOCK]: _, ...leftOut } = listMissing(coverage);
  const hasToldRestarts =
    judgement.verdict === 'valid' || judgement.findings?.[0]?.kind === 'disturbed nodes';
  const disturbance = hasToldRestarts
    ? null
    : describeOtherRestarts(restarts.length, facts.disturbedNodes ?? []);
  return {
    format: run.format,
    runId: run.runId,
    ...judgement,
    ...(judgement.verdict === 'error' && isMistake && { isMistake }),
    ...(end?.isShortage && end.failure !== null && { shortage: end.failure }),
    ...(config.speed && { speed: config.speed }),
    ...(findLast(observations, 'normal speed')?.cure === 'none' && { isAtNormalSpeedToo: true }),
    ...(config.speedObstacle && { speedObstacle: config.speedObstacle }),
    ending,
    operations: countsOf(history),
    rateShortfall: rateShortfall(history, phases, config),
    ...(otherAddresses.length === 0 ? {} : { otherAddresses }),
    ...(outside === undefined ? {} : { outside }),
    ...(copies === undefined ? {} : { copies }),
    ...(refusals.length === 0 ? {} : { refusals }),
    phases,
    rounds,
    faults,
    ...(fewSyncs && { fewSyncs }),
    ...(crashPoints && { crashPoints }),
    ...listNodeEvents(records),
    ...(logged.lines.length > 0 && { logged }),
    ...(restarts.length === 0 ? {} : { restarts }),
    ...(disturbance === null ? {} : { disturbance }),
    ...(victim === null ? {} : { victim }),
    leaderChanges: knowsLeaders ? countLeaderChanges(records, phases) : null,
    leaders: leadersSeen(leaders, config.system.evidence),
    clocks: ofType(observations, 'clock').map(({ type, ...clock }) => clock),
    situations: {
      ...(knowsLeaders && !shards && findLeaderSituations({ history, reads, faults, leaders })),
      'bare-majority-serves': hasEachServedInMajority(records),
      ...traces.situations,
      ...findLast(observations, 'situations')?.situations,
    },
    invariants,
    convergence: {
      reached: convergence?.reached ?? null,
      detail: convergence?.detail ?? 'the run ended before this was checked',
    },
    check,
    coverage,
    ...(facts.watches && { watches: facts.watches.result }),
    ...(story.length === 0 ? {} : { story }),
    ...(assumptions.length === 0 ? {} : { assumptions }),
    ...(Object.keys(leftOut).length > 0 && { leftOut }),
    ...(clues.length === 0 ? {} : { clues }),
    ...(advice === null ? {} : { advice }),
    ...(stream === null ? {} : { stream }),
    ...(propagation === null ? {} : { propagation }),
    withoutServiceMs: withoutServiceMs(history, findPausesNs(history, phases, workload)),
    wallDurationMs: end?.wallDurationMs ?? null,
  };
}

/** From when clients pause on purpose: before the final reads of a guarantee, or else between them. */
function findPausesNs(
  history: readonly HistoryEvent[],
  phases: readonly PhaseRecord[],
  { guarantee }: GatheredFacts['workload'],
): number {
  const finalNs = phases.find(({ name }) => name === 'final')?.startNs ?? Infinity;
  if (guarantee !== undefined) return finalNs;
  const first = history.find(({ type, time = 0 }) => type === 'ok' && time > finalNs);
  return (first?.time ?? Infinity) + 1;
}

/** When each node ran, and when it said that it leads. */
function listNodeEvents({
  run,
  observations,
}: RunRecords): Pick<VerdictFile, 'lives' | 'leadership'> {
  const { nodeNames, evidence } = run.config.system;
  const lives = withdrawExcuses(ofType(observations, 'life'), nodeNames ?? [])
    .map(({ type, ...event }) => ({ ...event, name: nodeName(event.node, nodeNames) }))
    .sort((a, b) => a.atNs - b.atNs);
  const leadership = ofType(observations, 'leadership').map(({ type, ...change }) => change);
  return {
    ...(lives.length > 0 && { lives }),
    ...(leadership.length > 0 && !evidence.includes('traces') && { leadership }),
  };
}

function countPoints(
  { observations }: RunRecords,
  faults: VerdictFile['faults'],
): PointCounts | undefined {
  const seen = findLast(observations, 'crash points')?.calls;
  const struck = faults.flatMap(({ strikes = [] }) => strikes);
  return (
    seen &&
    addPointCounts([
      ...seen.map(([point, calls]) => ({ [point]: { calls, strikes: 0 } })),
      ...struck.map(({ point }) => ({ [point]: { calls: 0, strikes: 1 } })),
    ])
  );
}

/** Each client waits for its answer, so one sync can cover at most one write of each. */
function findFewSyncs(
  { run: { config }, observations }: RunRecords,
  phases: readonly PhaseRecord[],
): SyncCounts | undefined {
  const calls = findLast(observations, 'crash points')?.calls;
  if (calls === undefined || isVolatile(config.system, config.nodes)) return undefined;
  const counts = {
    writes: phases.reduce((sum, { okWrites }) => sum + okWrites, 0),
    syncs: countSyncs(calls),
  };
  return counts.writes > counts.syncs * config.concurrency ? counts : undefined;
}

function countLeaderChanges(
  { observations }: RunRecords,
  phases: readonly PhaseRecord[],
): VerdictFile['leaderChanges'] {
  const faultPhase = phases.find(({ name }) => name === 'faults');
  const isDuringFaults = (atNs: number) =>
    faultPhase !== undefined && atNs >= faultPhase.startNs && atNs < faultPhase.endNs;
  return {
    total: countTakeovers(observations, () => true),
    duringFaults: countTakeovers(observations, isDuringFaults),
  };
}

/** Whether every node was part of a bare majority that served. */
function hasEachServedInMajority({ run, observations }: RunRecords): boolean {
  const served = ofType(observations, 'majority').filter(({ hasServed }) => hasServed);
  return run.config.nodes.every((node) => served.some(({ nodes }) => nodes.includes(node)));
}

function countsOf(history: readonly HistoryEvent[]): VerdictFile['operations'] {
  const counts = { ok: 0, fail: 0, info: 0 };
  for (const { process, type } of history) {
    if (process !== 'nemesis' && type !== 'invoke') counts[type] += 1;
  }
  return counts;
}

/**
 * Nothing if the nodes cannot tell who leads. Only traces have the terms that the store itself
 * uses.
 */
function leadersSeen(
  leaders: VerdictFile['leaders'],
  evidence: readonly Evidence[],
): VerdictFile['leaders'] {
  if (evidence.includes('traces')) return leaders;
  if (!evidence.includes('leader')) return [];
  return leaders.map((leader) => ({ ...leader, term: null }));
}
