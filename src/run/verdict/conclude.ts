import type { HistoryEvent } from '../../../checker/index.ts';
import { isForSingleOperations } from '../../../checker/transactions/consistency.ts';
import { describeWorkload } from '../../../workloads/own/own.ts';
import { NS_PER_MS } from '../../base/time.ts';
import { getTraits } from '../../contract/runtime.ts';
import type { Situations } from '../../contract/situations.ts';
import type { Evidence } from '../../contract/system.ts';
import { brokenAtNs } from '../../contract/trace-check.ts';
import type { FaultRecord } from '../../nemesis/fault-record.ts';
import { latestRecords } from '../../nemesis/nemesis.ts';
import { wasIdleEnough } from '../machine-watch.ts';
import type { RunConfig } from '../plan/config.ts';
import { needsReads, phasesOf, planPhases } from '../plan/phases.ts';
import type { RunObservation, RunRecords } from '../records/records.ts';
import type { Ending, InvariantsRecord, RestartRecord, VerdictFile } from '../records/results.ts';
import { leaderChanges } from '../watch.ts';
import { listAssumptions } from './assumptions.ts';
import { findBypass } from './bypass.ts';
import { type CheckLimits, checkHistory } from './check-history.ts';
import { explainDamage, findDamage } from './damage.ts';
import { type Contradiction, type Explanation, explain, findContradiction } from './explain.ts';
import { judge } from './judge.ts';
import { logOrderProblems } from './log-order.ts';
import { measurePropagation } from './propagation.ts';
import { explainFailedRestarts, findOtherRestarts } from './restarts.ts';
import { findCalmEndNs } from './rule-watch.ts';
import {
  describeStuckMajority,
  endlessOutage,
  findCommonestError,
  serviceProblems,
} from './service.ts';
import { findLeaderSituations } from './situations.ts';
import { countRounds, rateShortfall, withoutServiceMs } from './statistics.ts';
import { findTimeouts } from './timeouts.ts';
import { wrongAnswers } from './wrong-answers.ts';

/**
 * Turns the records of a run into its verdict. Every verdict is made here: for a run that ended,
 * for one that was killed, and for a later `report` of either.
 */
export function conclude(records: RunRecords, limits: CheckLimits = {}): VerdictFile {
  const { run, history, observations, ownOperations: own } = records;
  const { config } = run;
  const ending = endingOf(records);
  const measured = latestRecords(ofType(observations, 'fault').map(({ fault }) => fault));
  const { faults: injected, failedRestarts } = explainFailedRestarts(
    ofType(observations, 'failed restart'),
    measured,
  );
  const rounds = countRounds(ofType(observations, 'round'));
  const workload = describeWorkload(config.workload, run.operations?.read);
  const { reads, impossibleErrors } = workload;
  const hasReads = needsReads(reads, config);
  const phases = phasesOf(history, reads, hasReads, ending.atNs);
  const leaders = ofType(observations, 'leader').map(({ type, ...leader }) => leader);
  const convergence = ofType(observations, 'convergence').at(-1) ?? null;
  const end = ofType(observations, 'end').at(-1);
  const { check, refusal = null, isMistake } = checkHistory(records, workload, limits);
  const unreadKeys = ofType(observations, 'final reads').at(-1)?.unreadKeys ?? 0;
  const roles = ofType(observations, 'roles').at(-1)?.roles ?? [];
  // Nodes that exchange their data later may acknowledge alone, and answer from an old copy.
  const isLinearizable =
    workload.guarantee === undefined && !isForSingleOperations(config.consistency);
  // Only the user's model knows what their operations read and write.
  const knowsWrites = isLinearizable && own === undefined;
  const misordered = knowsWrites ? logOrderProblems(history, reads) : [];
  const checked = { check, misordered, reads, knowsWrites };
  const contradiction = findContradiction(records, checked, injected);
  const traces = readTraces(records, injected, ending, contradiction);
  const { faults, outcome } = explainDamage(
    injected,
    ofType(observations, 'victim').at(-1),
    check?.verdict === 'valid' && !convergence?.diverged && !traces.invariants?.findings.length,
    config.system.nodeNames,
  );
  const restarts = findOtherRestarts(
    ofType(observations, 'restart').map(({ type, ...restart }) => restart),
    faults,
  );
  const traffic = ofType(observations, 'client traffic').at(-1);
  const majorities = ofType(observations, 'majority');
  const hasServed = (node: number) =>
    majorities.some((one) => one.hasServed && one.nodes.includes(node));
  const facts = {
    stuckMajorities: majorities
      .filter((one) => one.hasServed === false && !traces.invariants?.hasUnknownVoters)
      .map((one) => describeStuckMajority(one, config.system.nodeNames)),
    bypass: findBypass(history, traffic, own || workload.guarantee ? null : reads),
    wrongAnswers: [
      ...wrongAnswers(history, { ...config.system.impossibleErrors, ...impossibleErrors }),
      ...misordered,
    ],
    serviceProblems: isJudgedByService(records)
      ? serviceProblems({
          history,
          phases,
          reads,
          unreadKeys,
          convergence: config.system.evidence.includes('state') ? convergence : null,
          stuck: convergence?.stuck,
          roles,
          warmUpMs: planPhases(config.durationMs).warmUpMs,
          electionTimeoutMs: config.electionTimeoutMs,
          nodeNames: config.system.nodeNames,
        })
      : isHarmedByOthers(config, restarts)
        ? []
        : endlessOutage({ history, phases }, config.electionTimeoutMs),
    failedRestarts,
    uncaught: ofType(observations, 'uncaught exception').map(({ message }) => message),
    timeouts: config.system.canSetTimeouts ? findTimeouts(history) : null,
    otherRestarts: restarts.length,
    disturbedNodes: ofType(observations, 'disturbed nodes').at(-1)?.nodes ?? [],
    evidence: config.system.evidence,
    nodeNames: config.system.nodeNames,
    check,
    stream: end?.stream ?? null,
    invariants: traces.invariants,
    convergence,
    failure: end?.failure ?? refusal,
    ending,
    phases,
    hasReads,
    warmUpError: findCommonestError(history, 0, phases[0]?.endNs),
    rounds,
    faults,
    kinds: config.faults,
    areKindsDrawn: config.drawn?.includes('faults') === true,
    unreadKeys,
  };
  const messages = ofType(observations, 'messages').at(-1)?.count;
  const propagation = measurePropagation(history, workload, messages);
  const faultPhase = phases.find(({ name }) => name === 'faults');
  const isDuringFaults = (atNs: number) =>
    faultPhase !== undefined && atNs >= faultPhase.startNs && atNs < faultPhase.endNs;
  const refusals = ofType(observations, 'refusal').map(({ what }) => what);
  const judgement = judge(facts);
  const { story, clues, advice } = explain(records, contradiction, traces, { faults, leaders });
  const repeated = ofType(observations, 'repeated').flatMap(({ requests }) => requests);
  const assumptions = listAssumptions(facts, config, repeated);
  return {
    format: run.format,
    runId: run.runId,
    ...judgement,
    ...(judgement.verdict === 'error' && (end?.isMistake || isMistake) && { isMistake: true }),
    ending,
    operations: countsOf(history),
    rateShortfall: rateShortfall(history, phases, config),
    ...(traffic?.otherAddresses.length ? { otherAddresses: traffic.otherAddresses } : {}),
    ...(refusals.length === 0 ? {} : { refusals }),
    phases,
    rounds,
    faults,
    ...(restarts.length === 0 ? {} : { restarts }),
    ...(outcome === null ? {} : { victim: outcome }),
    leaderChanges: config.system.evidence.includes('leader')
      ? {
          total: leaderChanges(leaders, () => true),
          duringFaults: leaderChanges(leaders, isDuringFaults),
        }
      : null,
    leaders: leadersSeen(leaders, config.system.evidence),
    clocks: ofType(observations, 'clock').map(({ type, ...clock }) => clock),
    situations: {
      ...(config.system.evidence.includes('leader') &&
        findLeaderSituations({ history, reads, faults, leaders })),
      'bare-majority-serves': config.nodes.every(hasServed),
      ...traces.situations,
      ...ofType(observations, 'situations').at(-1)?.situations,
    },
    invariants: facts.invariants,
    convergence: {
      reached: convergence?.reached ?? null,
      detail: convergence?.detail ?? 'the run ended before this was checked',
    },
    check,
    ...(story.length === 0 ? {} : { story }),
    ...(assumptions.length === 0 ? {} : { assumptions }),
    ...(clues.length === 0 ? {} : { clues }),
    ...(advice === null ? {} : { advice }),
    ...(facts.stream === null ? {} : { stream: facts.stream }),
    ...(propagation === null ? {} : { propagation }),
    withoutServiceMs: withoutServiceMs(
      history,
      workload.guarantee && phases.find(({ name }) => name === 'final')?.startNs,
    ),
    wallDurationMs: end?.wallDurationMs ?? null,
  };
}

/**
 * Whether the store is to blame if it did not serve. In containers, the machine may have been too
 * slow, and nobody knows how soon a store of your own has to serve.
 */
function isJudgedByService({ run, observations }: RunRecords): boolean {
  if (getTraits(run.config).hasVirtualTime) return true;
  const { system } = run.config;
  const machine = ofType(observations, 'machine').at(-1);
  return system.evidence.includes('state') && machine !== undefined && wasIdleEnough(machine);
}

/** Whether faults that are not the run's own may still have been in force at its end. */
function isHarmedByOthers(config: RunConfig, restarts: readonly RestartRecord[]): boolean {
  return getTraits(config).isShared && (config.faults.length === 0 || restarts.length > 0);
}

type OfType<T extends RunObservation['type']> = Extract<RunObservation, { readonly type: T }>;

function ofType<T extends RunObservation['type']>(
  observations: readonly RunObservation[],
  type: T,
): OfType<T>[] {
  return observations.filter((one): one is OfType<T> => one.type === type);
}

/** A run without an `end` record was killed. Its last record says how far it got. */
function endingOf({ run, history, observations }: RunRecords): Ending {
  const ofNs = run.config.durationMs * NS_PER_MS;
  const end = ofType(observations, 'end').at(-1);
  if (end === undefined) {
    const times = observations.map((one) => ('atNs' in one ? one.atNs : 0));
    return { how: 'killed', atNs: Math.max(history.at(-1)?.time ?? 0, times.at(-1) ?? 0), ofNs };
  }
  const how = end.failure !== null ? 'failed' : end.isComplete ? 'complete' : 'interrupted';
  return { how, atNs: end.atNs, ofNs };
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

/** What the nodes' traces show: broken rules, situations, and the story of a failure. */
interface ReadTraces extends Explanation {
  readonly invariants: InvariantsRecord | null;
  readonly situations?: Situations | undefined;
}

/** Checks the store's invariants. They are null if the traces have no events. */
function readTraces(
  { run, observations, checkTraces }: RunRecords,
  faults: readonly FaultRecord[],
  { how }: Ending,
  { violatedNs, staleRead: read }: Contradiction,
): ReadTraces {
  const { nodes } = run.config;
  const { hasVirtualTime } = getTraits(run.config);
  const { traceNs, testsReading } = ofType(observations, 'start').at(-1) ?? {};
  const hasMoment = violatedNs !== undefined && traceNs !== undefined;
  const isSkewed = !hasVirtualTime && faults.some(({ kind }) => kind === 'skew');
  const damage = findDamage(faults);
  const traced = checkTraces({
    damage: damage && { ...damage, atNs: isSkewed ? -Infinity : damage.atNs + (traceNs ?? 0) },
    ...(hasMoment && { violatedNs: violatedNs + traceNs }),
    ...(hasMoment &&
      read && {
        wrongRead: {
          ...read,
          calledNs: read.calledNs + traceNs,
          answeredNs: read.answeredNs + traceNs,
        },
      }),
    ...(testsReading && { calmUntilNs: (traceNs ?? 0) + findCalmEndNs(faults) }),
    nodes,
    nodeNames: run.config.system.nodeNames,
    // In containers, trace times come from wall clocks, which may be skewed.
    hasTrueTime: hasVirtualTime,
    // If the harness was killed or failed, some traces may be shorter than others.
    isComplete: how === 'complete' || how === 'interrupted',
  });
  if (traced === null || traced.events === 0)
    return { invariants: null, story: [], clues: [], advice: null };
  const findings = traced.findings.map((finding) => {
    const atNs = traceNs === undefined || isSkewed ? null : brokenAtNs(finding) - traceNs;
    return { ...finding, atNs };
  });
  const { story = [], clues = [], advice = null, situations, ...rest } = traced;
  const onRunClock = <T extends { readonly time: number }>({ time, ...event }: T) => ({
    ...event,
    atNs: time - (traceNs ?? 0),
  });
  const told = { story: story.map(onRunClock), clues: clues.map(onRunClock), advice };
  return { invariants: { ...rest, findings }, situations, ...told };
}
