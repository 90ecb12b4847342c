import {
  DEFAULT_CONSISTENCY,
  isForSingleOperations,
} from '../../../checker/other-criteria/transactions/consistency.ts';
import { describeWorkload, type WorkloadTraits } from '../../../workloads/own/own.ts';
import { listNodesWithClients } from '../../base/roles.ts';
import { NS_PER_MS } from '../../base/time.ts';
import { getTraits } from '../../contract/runtime.ts';
import type { Situations } from '../../contract/situations.ts';
import { brokenAtNs, type StallActivity } from '../../contract/trace-check.ts';
import type { FaultRecord } from '../../nemesis/fault-record.ts';
import { latestRecords, type RoundRecord } from '../../nemesis/nemesis.ts';
import { wrongAnswers } from '../findings/answers/wrong-answers.ts';
import type { CheckSummary } from '../findings/check-summary.ts';
import { findLongestPause } from '../findings/failure-sites.ts';
import { type Span, UNCAUGHT, UNEXPECTED_EXIT } from '../findings/finding.ts';
import type { RunConfig } from '../plan/config.ts';
import { needsReads, phasesOf } from '../plan/phases.ts';
import { findLast, ofType, type RunObservation, type RunRecords } from '../records/records.ts';
import type {
  InvariantsRecord,
  PhaseRecord,
  RestartRecord,
  RunEnding,
} from '../records/results.ts';
import { findBypass } from './bypass.ts';
import { checkHistory, type HistoryCheckOptions } from './check-history.ts';
import { explainDamage, findDamage } from './damage.ts';
import { readCircumstances } from './doubts.ts';
import {
  type CheckedAnswers,
  type Contradiction,
  findContradiction,
  type RunExplanation,
} from './explain.ts';
import { compareWithHistory } from './fault-evidence.ts';
import type { RunFacts } from './judge.ts';
import { logOrderProblems } from './log-order.ts';
import { explainFailedRestarts, findOtherRestarts, toDeadNode } from './restarts.ts';
import { findCalmEndNs } from './rule-watch.ts';
import { type ScannedLogs, scanLogs } from './scan-logs.ts';
import { describeStuckMajority, findOutages } from './service/outages.ts';
import { findCommonestError } from './service/service.ts';
import { findStandstillDoubt } from './service/standstills.ts';
import { countRounds } from './statistics.ts';
import { addStatusRules } from './status-rules.ts';
import { findStall } from './symptom/outage-symptom.ts';
import { findTimeouts } from './timeouts.ts';
import { qualifyPowerCuts } from './uncut-files.ts';
import { measureUpgrade } from './upgrade.ts';
import { checkRunWatches } from './watches.ts';

/** What the checks have found in the records of a run. */
export interface GatheredFacts {
  /** All that the verdict depends on. */
  readonly facts: RunFacts;
  readonly workload: WorkloadTraits;
  readonly contradiction: Contradiction;
  readonly traces: ReadTraces;
  readonly logged: ScannedLogs;
  /** The restarts of nodes that no fault caused. */
  readonly restarts: readonly RestartRecord[];
  /** What became of the node whose files were damaged; null if there was none. */
  readonly victim: string | null;
  /** Whether the user's own code is to blame for `facts.failure`. */
  readonly isMistake: boolean;
}

/** Runs every check on the records of a run: of its history, its traces and its service. */
export function gatherFacts(records: RunRecords, options: HistoryCheckOptions): GatheredFacts {
  const { run, history, observations } = records;
  const { config } = run;
  const workload = describeWorkload(config.workload, run.operations);
  const { reads } = workload;
  const ending = endingOf(records);
  const hasReads = needsReads(reads, config);
  const phases = phasesOf(history, reads, hasReads, ending.atNs);
  const end = findLast(observations, 'end');
  const convergence = findLast(observations, 'convergence') ?? null;

  const { faults: injected, disproved, failedRestarts } = measureFaults(records, reads);
  const checked = checkHistory(omitCutReads(records, workload, ending), workload, options);
  const { check } = checked;
  const answers = checkAnswers(records, workload, check);
  const contradiction = findContradiction(records, answers, injected);
  const service = { config, history, observations, phases, reads };
  const serviceProblems = findOutages(service);
  const traced = readTraces(records, injected, ending, contradiction, serviceProblems[0]?.span);
  const traces = addStatusRules(traced, records, injected);
  const { faults, outcome: victim } = explainDamage(
    injected,
    findLast(observations, 'victim'),
    check?.verdict === 'valid' && !convergence?.diverged && !traces.invariants?.findings.length,
    config.system.nodeNames,
  );
  const restarts = findOtherRestarts(
    ofType(observations, 'restart').map(({ type, ...restart }) => restart),
    faults,
  );
  const logged = scanLogs(records, ending);

  const facts: RunFacts = {
    ...readConfigFacts(config),
    ...gatherAnswerFacts(records, workload, contradiction),
    ...gatherServiceFacts(records, phases, traces.invariants),
    ...gatherNodeFacts(records, logged, restarts),
    ...gatherFaultFacts(records, faults),
    serviceProblems,
    standstill: findStandstillDoubt(service),
    circumstances: readCircumstances(records, faults, restarts),
    machine: findLast(observations, 'machine'),
    settledNs: workload.guarantee?.settleMs
      ? phases.find(({ name }) => name === 'final')?.startNs
      : undefined,
    ending,
    failure: end?.failure ?? checked.refusal ?? null,
    phases,
    hasReads,
    // The check during the run cannot be compared with a different check that the user chose.
    stream: options.checked === undefined ? (end?.stream ?? null) : null,
    invariants: traces.invariants,
    convergence,
    failedRestarts,
    disproved,
  };
  const isMistake = end?.isMistake === true || checked.isMistake === true;
  return { facts, workload, contradiction, traces, logged, restarts, victim, isMistake };
}

/** Corrects the recorded effects of faults, using the history, the disks and failed restarts. */
function measureFaults(
  { run, history, observations }: RunRecords,
  reads: readonly string[],
): Pick<RunFacts, 'faults' | 'failedRestarts'> & Required<Pick<RunFacts, 'disproved'>> {
  const { system, nodes, concurrency } = run.config;
  const { faults, disproved } = compareWithHistory(
    latestRecords(ofType(observations, 'fault').map(({ fault }) => fault)),
    {
      history,
      reads,
      hasOwnOperations: run.operations !== undefined,
      concurrency,
      nodesWithClients: listNodesWithClients(system, nodes),
    },
  );
  const uncut = findLast(observations, 'uncut files')?.nodes ?? [];
  const qualified = qualifyPowerCuts(faults, uncut, system.nodeNames);
  return { ...explainFailedRestarts(ofType(observations, 'failed restart'), qualified), disproved };
}

function readConfigFacts({
  system,
  speed,
}: RunConfig): Pick<
  RunFacts,
  'evidence' | 'nodeNames' | 'speed' | 'weakOption' | 'canSetElectionTimeout'
> {
  return {
    evidence: system.evidence,
    nodeNames: system.nodeNames,
    speed,
    weakOption: system.settingsNotes?.expectedViolation?.option,
    canSetElectionTimeout: !system.evidence.includes('traces'),
  };
}

/** Whether the clients got right answers, and got them over the run's links. */
function gatherAnswerFacts(
  records: RunRecords,
  workload: WorkloadTraits,
  { check, misordered }: CheckedAnswers,
): Pick<RunFacts, 'check' | 'watches' | 'ignoresDeletes' | 'wrongAnswers' | 'bypass' | 'timeouts'> {
  const { run, history, observations } = records;
  const { system } = run.config;
  const impossibleErrors = { ...system.impossibleErrors, ...workload.impossibleErrors };
  const traffic = findLast(observations, 'client traffic');
  const cachedReads = run.operations || workload.guarantee ? null : workload.reads;
  return {
    check,
    watches: checkRunWatches(records, check),
    ignoresDeletes: findLast(observations, 'usage')?.ignoresDeletes,
    wrongAnswers: [...wrongAnswers(history, impossibleErrors), ...misordered],
    bypass: findBypass(history, traffic, cachedReads),
    timeouts: system.canSetTimeouts ? findTimeouts(history) : null,
  };
}

type ServiceFacts = Pick<
  RunFacts,
  'warmUpError' | 'stuckMajorities' | 'recoveries' | 'endlessCatchUp' | 'unreadKeys' | 'lateReads'
>;

/** What was recorded of the store's service, from the warm-up to the final reads. */
function gatherServiceFacts(
  { run, history, observations }: RunRecords,
  phases: readonly PhaseRecord[],
  invariants: InvariantsRecord | null,
): ServiceFacts {
  return {
    warmUpError: findCommonestError(history, 0, phases[0]?.endNs),
    stuckMajorities: ofType(observations, 'majority')
      .filter(({ hasServed }) => hasServed === false && !invariants?.hasUnknownVoters)
      .map((majority) => describeStuckMajority(majority, run.config.system.nodeNames)),
    recoveries: ofType(observations, 'recovery'),
    endlessCatchUp: ofType(observations, 'catch-up').find(({ isPastLimit }) => isPastLimit),
    unreadKeys: countUnreadKeys(observations),
    lateReads: findLast(observations, 'final reads')?.late,
  };
}

/** What happened to the nodes that no fault was meant to cause. */
function gatherNodeFacts(
  { observations }: RunRecords,
  logged: ScannedLogs,
  restarts: readonly RestartRecord[],
): Pick<
  RunFacts,
  | 'uncaught'
  | 'doubtedExits'
  | 'loggedLines'
  | 'otherRestarts'
  | 'disturbedNodes'
  | 'areNodesSilent'
> {
  const exits = [...ofType(observations, UNCAUGHT), ...ofType(observations, UNEXPECTED_EXIT)];
  return {
    uncaught: exits.map((exit) => toDeadNode(exit.type, exit)),
    doubtedExits: ofType(observations, 'doubted exit')
      .filter(({ doubt }, at, all) => at === all.findIndex((exit) => exit.doubt === doubt))
      .map((exit) => ({
        kind: exit.doubt,
        speed: undefined,
        finding: toDeadNode(exit.kind, exit),
      })),
    loggedLines: logged.lines,
    otherRestarts: restarts.length,
    areNodesSilent: findLast(observations, 'no messages') !== undefined,
    disturbedNodes: findLast(observations, 'disturbed nodes')?.nodes ?? [],
  };
}

/** Which faults the run had to play, and how far it got with them. */
function gatherFaultFacts(
  { run: { config }, observations }: RunRecords,
  faults: readonly FaultRecord[],
): Pick<
  RunFacts,
  'faults' | 'rounds' | 'unfinished' | 'upgrade' | 'kinds' | 'areKindsDrawn' | 'lateActivity'
> {
  const areKindsDrawn = config.drawn?.includes('faults') === true;
  const rounds = ofType(observations, 'round').filter(({ isOfTour }) => !isOfTour);
  const needed = omitVariations(faults, rounds);
  const played = config.faults.filter((kind) => needed.some((fault) => fault.kind === kind));
  // Chains may draw from more kinds than their run has time for.
  const hasDrawnChains =
    (areKindsDrawn || rounds.length > 0) && findLast(observations, 'learned') !== undefined;
  return {
    faults,
    rounds: countRounds(rounds),
    unfinished: findLast(observations, 'unfinished')?.faults ?? [],
    upgrade: measureUpgrade(config, faults),
    kinds: hasDrawnChains && played.length > 0 ? played : config.faults,
    areKindsDrawn,
    lateActivity: findLast(observations, 'late activity')?.activity ?? config.system.lateActivity,
  };
}

/**
 * A classic is played as written until one round succeeds. Later rounds vary it with other kinds of
 * fault, and if such a fault has no effect, only its own round is spoiled.
 */
function omitVariations(
  faults: readonly FaultRecord[],
  rounds: readonly RoundRecord[],
): readonly FaultRecord[] {
  const varied = rounds.find((_, at) => rounds[at - 1]?.problem === null);
  const variedNs = varied?.steps?.[0]?.startNs;
  if (variedNs === undefined) return faults;
  return faults.filter(({ startNs }) => startNs !== null && startNs < variedNs);
}

/** Also checks the log indices in answers, if the store promises that they follow real time. */
function checkAnswers(
  { run, history }: RunRecords,
  { guarantee, reads }: WorkloadTraits,
  check: CheckSummary | null,
): CheckedAnswers {
  const promised = run.config.consistency;
  const checked = check === null ? promised : check.consistency;
  // A user can have the history checked for less than the run has promised.
  const isWeaker = checked !== undefined && checked !== promised && checked !== DEFAULT_CONSISTENCY;
  // Nodes that exchange their data later may acknowledge alone, and answer from an old copy.
  const isLinearizable =
    (guarantee ?? check?.guarantee) === undefined && !isForSingleOperations(checked) && !isWeaker;
  // Only the user's model knows what their operations read and write.
  const knowsWrites = isLinearizable && run.operations === undefined;
  const misordered = knowsWrites ? logOrderProblems(history, reads) : [];
  return { check, misordered, reads, knowsWrites };
}

function countUnreadKeys(observations: readonly RunObservation[]): number {
  return findLast(observations, 'final reads')?.unreadKeys ?? 0;
}

/** A run without an `end` record was killed. Its last record says how far it got. */
function endingOf({ run, history, observations }: RunRecords): RunEnding {
  const ofNs = run.config.durationMs * NS_PER_MS;
  const end = findLast(observations, 'end');
  if (end === undefined) {
    const times = observations.map((observation) => ('atNs' in observation ? observation.atNs : 0));
    return { how: 'killed', atNs: Math.max(history.at(-1)?.time ?? 0, times.at(-1) ?? 0), ofNs };
  }
  const how = end.failure !== null ? 'failed' : end.isComplete ? 'complete' : 'interrupted';
  return { how, atNs: end.atNs, ofNs };
}

/** What the nodes' traces show: broken rules, situations, and the story of a failure. */
interface ReadTraces extends RunExplanation {
  readonly invariants: InvariantsRecord | null;
  readonly situations?: Situations | undefined;
  readonly stall?: StallActivity | undefined;
}

/** Checks the store's invariants. `invariants` is null if the traces have no events. */
function readTraces(
  { run, history, observations, checkTraces }: RunRecords,
  faults: readonly FaultRecord[],
  { how }: RunEnding,
  { violatedNs, staleRead: read, reads }: Contradiction,
  outage: Span | undefined,
): ReadTraces {
  const { nodes } = run.config;
  const { hasVirtualTime } = getTraits(run.config);
  const { traceNs, testsReading } = findLast(observations, 'start') ?? {};
  const hasMoment = violatedNs !== undefined && traceNs !== undefined;
  const isSkewed = !hasVirtualTime && faults.some(({ kind }) => kind === 'skew');
  const damage = findDamage(faults);
  const { fromNs, toNs } = findStall(findLongestPause(history, reads, outage));
  const traced = checkTraces({
    ...(traceNs !== undefined && { stall: { fromNs: fromNs + traceNs, toNs: toNs + traceNs } }),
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
  const { story = [], clues = [], advice = null, situations, stall, ...rest } = traced;
  const onRunClock = <T extends { readonly time: number }>({ time, ...event }: T) => ({
    ...event,
    atNs: time - (traceNs ?? 0),
  });
  const told = {
    story: story.map(onRunClock),
    clues: clues.map(onRunClock),
    advice,
  };
  return { invariants: { ...rest, findings }, situations, stall, ...told };
}

/**
 * The final reads of a store that may lag are repeated until its nodes have caught up. If the run
 * ended early, those reads are dropped, because their last answers do not prove a loss.
 */
function omitCutReads(
  records: RunRecords,
  { guarantee, needs }: WorkloadTraits,
  { how }: RunEnding,
): RunRecords {
  if (how === 'complete' || guarantee === undefined || needs !== 'write') return records;
  const at = records.history.findIndex(
    ({ process, f, value }) => process === 'nemesis' && f === 'phase' && value === 'final',
  );
  return at < 0 ? records : { ...records, history: records.history.slice(0, at) };
}
