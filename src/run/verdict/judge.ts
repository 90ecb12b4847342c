import { phrase } from '../../../checker/core/models/phrase.ts';
import { plural } from '../../../checker/plural.ts';
import type { BlameCircumstances, Doubt } from '../../base/blame.ts';
import type { NodeFacts } from '../../base/diagnosis.ts';
import { nodeName } from '../../base/network.ts';
import { NS_PER_MS } from '../../base/time.ts';
import { listNeededFaults, type NodeActivity } from '../../contract/node-activity.ts';
import type { UnfinishedFault } from '../../contract/own-faults.ts';
import type { EvidenceKind } from '../../contract/system.ts';
import type { DiskStop } from '../../contract/trace-check.ts';
import type { CatchUpRecord } from '../../nemesis/catch-ups.ts';
import type { FaultKind, FaultRecord } from '../../nemesis/fault-record.ts';
import { findInterruption } from '../../nemesis/fault-record.ts';
import { getFaultType, toKind } from '../../nemesis/faults/list.ts';
import { faultKinds } from '../../nemesis/kinds.ts';
import type { RecoveryRecord } from '../../nemesis/recovery.ts';
import type { CheckSummary } from '../findings/check-summary.ts';
import {
  type DeadNode,
  type DisprovedFault,
  type DoubtedFinding,
  type Finding,
  LOG_FINDING,
  type LoggedLine,
  OUTAGE,
  type Outage,
  type TimeoutsFinding,
  type WrongAnswerFinding,
} from '../findings/finding.ts';
import { describeFinding, makeFindingKey, toFailure } from '../findings/kinds/index.ts';
import { describePromise } from '../findings/promise.ts';
import { describeOtherRestarts, joinSentence } from '../findings/wording.ts';
import type { MachineRecord } from '../machine-watch.ts';
import { hasEnoughOperations, MIN_OK } from '../plan/phases.ts';
import type {
  InvariantsRecord,
  PhaseRecord,
  RunEnding,
  StreamRecord,
  Verdict,
  VerdictFile,
} from '../records/results.ts';
import type { JudgementPart } from '../records/verdict-parts/judgement.ts';
import type { Convergence, FinalReads } from './convergence.ts';
import { weighFindings } from './doubts.ts';
import { takesDown } from './restarts.ts';
import type { UpgradeProgress } from './upgrade.ts';
import type { WatchFacts } from './watches.ts';

/** Everything that the verdict depends on. */
export interface RunFacts {
  /** What the system can report. A valid run must have all of this evidence. */
  readonly evidence: readonly EvidenceKind[];
  /** Null if the history could not be checked. */
  readonly check: CheckSummary | null;
  readonly watches?: WatchFacts | undefined;
  /** The check during the run; null if there was none. */
  readonly stream: StreamRecord | null;
  /** The check of the nodes' traces; null if there are none. */
  readonly invariants: InvariantsRecord | null;
  readonly convergence: Convergence | null;
  readonly nodeNames?: readonly string[] | undefined;
  readonly wrongAnswers: readonly WrongAnswerFinding[];
  /** How the store failed to serve while no fault was in force. */
  readonly serviceProblems: readonly Outage[];
  /** Set if a healthy majority accepted no write during a fault, which is only a doubt. */
  readonly standstill?: DoubtedFinding | undefined;
  /** Default: none was measured */
  readonly recoveries?: readonly RecoveryRecord[];
  /** Set if a node was still catching up when the wait for it could not be extended any further. */
  readonly endlessCatchUp?: CatchUpRecord | undefined;
  /** How bare majorities failed to serve. Default: none did */
  readonly stuckMajorities?: readonly Outage[];
  /** The nodes that could not restart after a fault: what each did, and its last log lines. */
  readonly failedRestarts: readonly DeadNode[];
  /** The client's faults that may never have ended. Default: none */
  readonly unfinished?: readonly UnfinishedFault[];
  /** The distinct lines of the logs that are errors or findings. Default: none */
  readonly loggedLines?: readonly LoggedLine[];
  /** The exceptions, panics and other unexpected exits that ended nodes. Default: none */
  readonly uncaught?: readonly DeadNode[];
  /** How often something else restarted a node. Default: never */
  readonly otherRestarts?: number;
  /** The nodes that Kubernetes has restarted by itself, or keeps down. Default: none */
  readonly disturbedNodes?: readonly NodeFacts[];
  /** The error with which the harness or the cluster failed; null if none. */
  readonly failure: string | null;
  /** How many times as fast the nodes' clocks ran. Default: 1 */
  readonly speed?: number | undefined;
  /** What could explain a stall. Default: nothing */
  readonly circumstances?: BlameCircumstances<Doubt>;
  /** Missing in the simulator. */
  readonly machine?: MachineRecord | undefined;
  /** If the workload lets nodes lag: when their final period for catching up began. */
  readonly settledNs?: number | undefined;
  /** The first exit of each kind that a fault may or may not explain. Default: none */
  readonly doubtedExits?: readonly DoubtedFinding[];
  readonly ending: RunEnding;
  readonly phases: readonly PhaseRecord[];
  /** Whether the workload has reads. */
  readonly hasReads: boolean;
  /** The option of the run that allows violations, such as `--reads stale`. Default: none does */
  readonly weakOption?: string | undefined;
  /** The most frequent error of the operations in the warm-up. */
  readonly warmUpError?: string | undefined;
  /** The rounds of the scenario. */
  readonly rounds: VerdictFile['rounds'];
  readonly faults: readonly FaultRecord[];
  readonly upgrade?: UpgradeProgress | undefined;
  /** The faults across whose cuts operations still succeeded. Default: none */
  readonly disproved?: readonly DisprovedFault[];
  /** Whether the store has a `splitbrain.yaml` that says how long its elections take. */
  readonly canSetElectionTimeout?: boolean;
  readonly kinds: readonly FaultKind[];
  /** Whether the seed chose `kinds`. If the user requested them, each must have an effect. */
  readonly areKindsDrawn: boolean;
  /** Whether a delete succeeded before the run, but left its value. */
  readonly ignoresDeletes?: true | undefined;
  /** What the nodes did only after the trial that precedes the first run. Default: nothing */
  readonly lateActivity?: NodeActivity | undefined;
  /** Keys whose final read never succeeded. */
  readonly unreadKeys: number;
  readonly lateReads?: FinalReads['late'];
  /** Set only if the user can raise the timeouts. */
  readonly timeouts?: TimeoutsFinding | null;
  /** Set if the operations did not pass through the links to the nodes. */
  readonly bypass?: Finding | null;
  /** Whether the nodes are known to have sent each other nothing. Default: false */
  readonly areNodesSilent?: boolean;
}

const IDLE_LINKS =
  'the nodes sent each other no messages, so the faults of their links tested nothing';

type Effects = VerdictFile['effects'];

type RunCheck = (facts: RunFacts) => readonly Finding[];

/**
 * Failed restarts and outages come last, so a more serious finding is always listed before them.
 */
const VIOLATION_CHECKS: readonly RunCheck[] = [
  findBrokenSafety,
  findDivergence,
  findWrongAnswers,
  findWrongEvent,
  findDeadNodes,
  findListedLines,
  findOutages,
  findStalledWatch,
];
const ERROR_CHECKS: readonly RunCheck[] = [
  findHarnessFailure,
  compareChecks,
  findDiskFailures,
  findUnexplainedStops,
];
/** The checks for gaps that keep a complete run from proving anything. */
const GAP_CHECKS: readonly RunCheck[] = [
  findEndlessCatchUp,
  findDoubtfulRule,
  findIncompleteUpgrade,
  findBypass,
  findDisprovedFaults,
  findStandstill,
  findLateReads,
  findUndecidedCheck,
  findWeakPhases,
  findMissedScenario,
  findMissingTraces,
  findMissingAgreement,
  findUntestedWatches,
  findIgnoredDelete,
  findMissingEffects,
  findAbandonedFaults,
  findUntestedActivity,
];

/** Finds the verdict: violation > error > inconclusive > valid. */
export function judge(facts: RunFacts): JudgementPart {
  const effects = countEffects(facts);
  const because = (verdict: Verdict, found: readonly Finding[]): JudgementPart => {
    const reasons = found.map(describeFinding);
    const findings = found.map((finding) => ({ kind: finding.kind, key: makeFindingKey(finding) }));
    const [summary = ''] = reasons;
    const later = [...found.entries()]
      .filter(([at, { kind }]) => at > 0 && kind !== 'counterexample' && kind !== 'trace finding')
      .flatMap(([at, finding]) => (verdict === 'violation' ? [[at, toFailure(finding)]] : []));
    return {
      verdict,
      sentence: joinSentence(verdict, summary),
      summary,
      reasons,
      findings,
      ...(found[0] && { failure: toFailure(found[0]) }),
      ...(later.length > 0 && { laterFailures: Object.fromEntries(later) }),
      effects,
    };
  };
  const run = (checks: readonly RunCheck[]) => checks.flatMap((check) => check(facts));
  const { violations, doubts } = blameStore(facts);
  if (violations.length > 0)
    return because('violation', [...violations, ...doubts, ...compareChecks(facts)]);
  const errors = run(ERROR_CHECKS);
  if (errors.length > 0) return because('error', [...errors, ...doubts]);
  const open = [...doubts, ...findUnfinishedFaults(facts)];
  if (open.length > 0) return because('inconclusive', open);
  const { how, atNs, ofNs: plannedNs } = facts.ending;
  // One finding is enough for a run that ended early: everything else is missing because of that.
  if (how !== 'complete')
    return because('inconclusive', [
      { kind: 'ended early', how, atNs, plannedNs, check: facts.check },
    ]);
  const gaps = run(GAP_CHECKS);
  if (gaps.length > 0) return because('inconclusive', [...explainGaps(facts), ...gaps]);
  const summary = describeValidRun(facts);
  return {
    verdict: 'valid',
    sentence: joinSentence('valid', summary),
    summary,
    reasons: [],
    effects,
  };
}

/**
 * Lists all that went wrong in the store during a run, the most serious first. The findings are
 * split into violations and doubts, by whether the store is to blame.
 */
export function blameStore(facts: RunFacts): ReturnType<typeof weighFindings> {
  const found = VIOLATION_CHECKS.flatMap((check) => check(facts));
  const { circumstances = {}, speed, machine, doubtedExits = [] } = facts;
  const { violations, doubts } = weighFindings(found, circumstances, speed, machine);
  // An outage says more than the standstill with which it began.
  const hasOutage = [...violations, ...doubts.map(({ finding }) => finding)].some(
    ({ kind }) => kind === OUTAGE,
  );
  const standstills = facts.standstill && !hasOutage ? [facts.standstill] : [];
  return { violations, doubts: [...doubts, ...doubtedExits, ...standstills] };
}

/**
 * Violations that clients saw come first, because they need no knowledge of the store's internals.
 * But for a Raft that was observed, a broken rule comes before them, as their likely cause.
 * Broken invariants are listed earliest first, and counterexamples in the order of the check.
 */
function findBrokenSafety(facts: RunFacts): Finding[] {
  const { check, invariants } = facts;
  const all = check?.counterexamples ?? [];
  const isAtDeadline = all.every(({ atNs }) => atNs >= (facts.settledNs ?? Infinity));
  const counterexamples = all.map(
    ({ kind: name = 'not linearizable', explanation: detail, statement }) =>
      ({ kind: 'counterexample', name, detail, statement, isAtDeadline }) as const,
  );
  const broken = listTraceFindings(facts).filter(({ isAtStart }) => !isAtStart);
  const leading = invariants?.rules === undefined ? 0 : 1;
  return [...broken.slice(0, leading), ...counterexamples, ...broken.slice(leading)];
}

function listTraceFindings({ invariants }: RunFacts) {
  return (invariants?.findings ?? []).map(
    ({ invariant, isAtStart = false, atNs, message: detail, statement }) =>
      ({ kind: 'trace finding', invariant, isAtStart, atNs, detail, statement }) as const,
  );
}

function findWrongAnswers({ wrongAnswers }: RunFacts): readonly Finding[] {
  return wrongAnswers;
}

function findWrongEvent({ watches }: RunFacts): Finding[] {
  return watches?.result.wrong ? [{ kind: 'wrong event', wrong: watches.result.wrong }] : [];
}

function findStalledWatch({ watches }: RunFacts): Finding[] {
  return watches?.stall ? [watches.stall] : [];
}

function findUntestedWatches({ watches }: RunFacts): Finding[] {
  return watches?.result.events === 0 ? [{ kind: 'no events' }] : [];
}

/** The store may be wrong, or the client's `delete` may have another purpose. */
function findIgnoredDelete({ ignoresDeletes }: RunFacts): Finding[] {
  return ignoresDeletes ? [{ kind: 'ignored delete' }] : [];
}

function findDeadNodes(facts: RunFacts): Finding[] {
  return [
    ...(facts.uncaught ?? []),
    ...facts.failedRestarts,
    ...listTraceFindings(facts).filter(({ isAtStart }) => isAtStart),
  ];
}

function findListedLines({ loggedLines = [], nodeNames }: RunFacts): Finding[] {
  return loggedLines
    .filter(({ pattern }) => pattern !== undefined)
    .map((line) => ({ kind: LOG_FINDING, name: nodeName(line.node, nodeNames), ...line }));
}

function findDivergence({ convergence, nodeNames, endlessCatchUp }: RunFacts): Finding[] {
  if (!convergence?.diverged) return [];
  const { nodes = [1, 2], detail, disagreement } = convergence;
  if (disagreement)
    return endlessCatchUp ? [] : [{ kind: 'disagreement', ...disagreement, nodeNames }];
  return [
    { kind: 'divergence', nodeNames: nodes.map((node) => nodeName(node, nodeNames)), detail },
  ];
}

/**
 * A store must serve while no fault is in force, unless the harness or a disk failed, or it
 * is still catching up.
 */
function findOutages(facts: RunFacts): Finding[] {
  const { serviceProblems, stuckMajorities = [], ending, endlessCatchUp } = facts;
  if (ending.how !== 'complete' || endlessCatchUp || findBrokenDisks(facts).length > 0) return [];
  // These times must not be taken for the length of the other outage.
  const stuck = stuckMajorities.map((majority) =>
    serviceProblems.length > 0
      ? { ...majority, detail: phrase`during a fault, ${majority.detail}` }
      : majority,
  );
  return [...serviceProblems, ...stuck].map((outage) => ({ kind: OUTAGE, ...outage }));
}

/** The nodes that stopped on a disk failure, although no fault affected their disks. */
function findBrokenDisks({ invariants, faults }: RunFacts): readonly DiskStop[] {
  const broken = faults.filter(({ kind }) => getFaultType({ kind }).failsDisks === true);
  const victims = new Set(broken.flatMap(({ nodes }) => nodes));
  return (invariants?.diskFailures ?? []).filter(({ node }) => !victims.has(node));
}

function findHarnessFailure({ failure }: RunFacts): Finding[] {
  return failure === null ? [] : [{ kind: 'harness failure', message: failure }];
}

function findDiskFailures(facts: RunFacts): Finding[] {
  return findBrokenDisks(facts).map(({ node, message: detail }) => ({
    kind: 'disk failure',
    node,
    name: nodeName(node, facts.nodeNames),
    detail,
  }));
}

function findUnexplainedStops(facts: RunFacts): Finding[] {
  const { invariants, faults, ending } = facts;
  if (ending.how !== 'complete') return [];
  const diskFailures = findBrokenDisks(facts);
  const errors: Finding[] = [];
  for (const [id, starts] of Object.entries(invariants?.starts ?? {})) {
    const node = Number(id);
    const hits = faults.filter((fault) => takesDown(fault) && fault.nodes.includes(node));
    if (hits.some(({ kind }) => getFaultType({ kind }).restartsNodes === 'often')) continue;
    if (starts <= 1 + hits.length || diskFailures.some((each) => each.node === node)) continue;
    const name = nodeName(node, facts.nodeNames);
    errors.push({ kind: 'unexplained stop', node, name, starts, stopsByFaults: hits.length });
  }
  return errors;
}

/**
 * Compares the check during the run with the check of the recorded history. If they contradict each
 * other, one of them is wrong, and the verdict must say so.
 */
function compareChecks({ check, stream }: RunFacts): Finding[] {
  if (stream === null) return [];
  if (stream.failure !== null) return [{ kind: 'live check failed', detail: stream.failure }];
  // A missing check of the history is reported elsewhere.
  if (check === null) return [];
  const { verdict: finalVerdict, exhausted } = check;
  if (finalVerdict === 'violation') {
    return stream.verdict === 'valid' ? [{ kind: 'live check missed' }] : [];
  }
  if (stream.violation === null) return [];
  const { key, violatingOperation: event } = stream.violation;
  return [{ kind: 'live check unconfirmed', key, event, finalVerdict, exhausted }];
}

/**
 * Restarts and timeouts are not gaps themselves, but they are the likely cause of any gaps in a
 * complete run.
 */
function explainGaps({ disturbedNodes: nodes = [], timeouts }: RunFacts): Finding[] {
  if (nodes.length > 0) return [{ kind: 'disturbed nodes', nodes }];
  return timeouts ? [timeouts] : [];
}

function findUnfinishedFaults({ unfinished = [], faults, nodeNames }: RunFacts): Finding[] {
  const own = unfinished.map(
    ({ name, node, reason: detail }): Finding => ({
      kind: 'unfinished fault',
      fault: toKind(name),
      name: nodeName(node, nodeNames),
      detail,
    }),
  );
  const open = faults.find(({ isUnfinished }) => isUnfinished);
  if (open === undefined) return own;
  const name = nodeName(open.nodes[0] ?? 0, nodeNames);
  return [...own, { kind: 'unfinished replacement', name, detail: open.evidence }];
}

function findIncompleteUpgrade({ upgrade, faults }: RunFacts): Finding[] {
  if (upgrade === undefined || upgrade.moves >= upgrade.needed) return [];
  const detail =
    faults.findLast(({ kind }) => kind === 'upgrade-node')?.evidence ?? 'no move was tried';
  return [{ kind: 'incomplete upgrade', moves: upgrade.moves, needed: upgrade.needed, detail }];
}

function findEndlessCatchUp({ endlessCatchUp, nodeNames }: RunFacts): Finding[] {
  if (endlessCatchUp === undefined) return [];
  const { node, lastedNs } = endlessCatchUp;
  return [{ kind: 'endless catch-up', name: nodeName(node, nodeNames), lastedNs }];
}

function findDoubtfulRule({ invariants }: RunFacts): Finding[] {
  return invariants?.doubt ? [{ kind: 'rule in doubt', ...invariants.doubt }] : [];
}

function findBypass({ bypass }: RunFacts): Finding[] {
  return bypass ? [bypass] : [];
}

function findDisprovedFaults({ disproved = [] }: RunFacts): readonly Finding[] {
  return disproved;
}

function findAbandonedFaults({ recoveries = [] }: RunFacts): Finding[] {
  const last = recoveries.find(({ hasGivenUp }) => hasGivenUp);
  return last ? [{ kind: 'gave up', waitedNs: last.patienceMs * NS_PER_MS }] : [];
}

/** Applies only if the seed chose the faults, because none are added to the user's own choice. */
function findUntestedActivity({ lateActivity, areKindsDrawn, faults }: RunFacts): Finding[] {
  if (!lateActivity || !areKindsDrawn) return [];
  const played = faults.filter(({ state }) => state !== 'skipped').map(({ kind }) => kind);
  const kinds = listNeededFaults(lateActivity).filter((kind) => !played.includes(kind));
  return kinds.length === 0 ? [] : [{ kind: 'untested activity', activity: lateActivity, kinds }];
}

function findLateReads({ lateReads }: RunFacts): Finding[] {
  return lateReads ? [{ kind: 'late reads', ...lateReads }] : [];
}

function findUndecidedCheck({ check }: RunFacts): Finding[] {
  if (check === null || check.operations === 0) return [{ kind: 'no operations' }];
  if (check.verdict !== 'inconclusive') return [];
  return [{ kind: 'check inconclusive', exhausted: check.exhausted }];
}

function findWeakPhases({ phases, hasReads, warmUpError }: RunFacts): Finding[] {
  return phases.flatMap((record): Finding[] => {
    const { name: phase, okReads, okWrites, endNs } = record;
    if (phase === 'final' || hasEnoughOperations(record, hasReads)) return [];
    const wait = phase === 'warm-up' && { waitedNs: endNs, error: warmUpError };
    return [{ kind: 'weak phase', phase, okReads, okWrites, needed: MIN_OK, ...wait }];
  });
}

function findMissedScenario({ rounds }: RunFacts): Finding[] {
  if (rounds.total === 0 || rounds.happened > 0 || rounds.blind) return [];
  return [{ kind: 'scenario missed', rounds: rounds.total, detail: rounds.problem ?? '' }];
}

/** If a system writes traces, all of them must be there. */
function findMissingTraces({ evidence, invariants }: RunFacts): Finding[] {
  if (!evidence.includes('traces')) return [];
  if (invariants === null) return [{ kind: 'no traces' }];
  return invariants.unread.map((detail) => ({ kind: 'incomplete traces', detail }));
}

/** After the faults, clients must be able to read every key, and the nodes must agree. */
function findMissingAgreement({ check, evidence, unreadKeys, convergence }: RunFacts): Finding[] {
  const doubts: Finding[] = unreadKeys === 0 ? [] : [{ kind: 'unread keys', keys: unreadKeys }];
  if (convergence?.reached === true) return doubts;
  const detail = convergence?.detail ?? 'convergence was not checked';
  if (!describePromise(check).isOrder) return [...doubts, { kind: 'silent nodes', detail }];
  return [
    ...doubts,
    { kind: evidence.includes('state') ? 'no convergence' : 'unread nodes', detail },
  ];
}

function countEffects({ kinds, faults }: RunFacts): Effects {
  const effects: Record<string, { injected: number; effective: number }> = {};
  for (const kind of new Set([...kinds, ...faults.map((fault) => fault.kind)])) {
    const injected = faults.filter((fault) => fault.kind === kind && fault.state === 'done');
    const effective = injected.filter((fault) => fault.hadEffect);
    effects[kind] = { injected: injected.length, effective: effective.length };
  }
  return effects;
}

/**
 * A fault that caused a standstill had an effect, but did not test the store under a new leader.
 */
function hasCounted({ hadEffect, standstillNs }: FaultRecord): boolean {
  return hadEffect === true && standstillNs === undefined;
}

/** The network faults that could have no effect, because the nodes never use their links. */
export function listIdleFaults({ faults, areNodesSilent }: RunFacts): readonly FaultRecord[] {
  if (!areNodesSilent) return [];
  return faults.filter(
    ({ kind, state, hadEffect, cutClients }) =>
      getFaultType({ kind }).group === 'network' && state === 'done' && !hadEffect && !cutClients,
  );
}

/** The kinds of fault that the run needs, but for which no injected fault counts. */
function listUntestedKinds(facts: RunFacts): readonly FaultKind[] {
  const { kinds, areKindsDrawn, faults } = facts;
  const counted = faults.filter(hasCounted);
  if (areKindsDrawn && counted.length > 0) return [];
  // A request that an ambush has interrupted cannot show its effect, and was not meant to.
  const strikes = faults.flatMap(({ strikes = [] }) => strikes);
  const interrupted = faults.filter(
    (fault) => fault.hadEffect === null && findInterruption(fault, strikes),
  );
  const harmless = faults.filter(
    (fault) => counted.length > 0 && fault.state === 'done' && getFaultType(fault).mayFindNothing,
  );
  const settled = [...counted, ...interrupted, ...harmless, ...listIdleFaults(facts)];
  return kinds.filter((kind) => !settled.some((fault) => fault.kind === kind));
}

/** A standstill that raises no doubt may still leave a fault kind or the scenario untested. */
function findStandstill(facts: RunFacts): Finding[] {
  const { faults, canSetElectionTimeout = false } = facts;
  const kinds = findMissedScenario(facts).length > 0 ? facts.kinds : listUntestedKinds(facts);
  const [longest] = faults
    .flatMap(({ id, kind, what, standstillNs: lastedNs }) =>
      lastedNs !== undefined && kinds.includes(kind) ? { id, what, lastedNs } : [],
    )
    .sort((a, b) => b.lastedNs - a.lastedNs);
  return longest === undefined ? [] : [{ kind: 'standstill', ...longest, canSetElectionTimeout }];
}

function findMissingEffects(facts: RunFacts): Finding[] {
  const { faults, disproved = [] } = facts;
  const hadAnyEffect = faults.some(hasCounted);
  const isExplained = ({ id, standstillNs }: FaultRecord) =>
    standstillNs !== undefined || disproved.some((fault) => fault.id === id);
  return listUntestedKinds(facts).flatMap((kind): Finding[] => {
    const done = faults.filter((fault) => fault.kind === kind && fault.state === 'done');
    const injected = done.length;
    if (injected === 0) return [{ kind: 'fault not injected', fault: kind }];
    if (done.some(isExplained)) return [];
    const without = done.find(({ hadEffect }) => hadEffect === false);
    // The nodes that could have measured the effect may have been down because of another fault.
    // That excuses only built-in kinds: a client's fault that always throws may well do nothing.
    if (without === undefined && hadAnyEffect && faultKinds.includes(kind)) return [];
    const { evidence: detail = '' } = without ?? done[0] ?? {};
    return [{ kind: 'fault without effect', fault: kind, injected, detail }];
  });
}

function describeValidRun(facts: RunFacts): string {
  const { check, faults, otherRestarts = 0, disturbedNodes = [] } = facts;
  const effective = faults.filter((fault) => fault.hadEffect).length;
  const events = [
    ...(faults.length === 0 ? [] : [`${plural(effective, 'fault')} hit the cluster`]),
    ...(facts.upgrade ? [`all nodes moved from ${facts.upgrade.releases.join(' to ')}`] : []),
    ...[describeOtherRestarts(otherRestarts, disturbedNodes) ?? []].flat(),
  ];
  const under = events.length === 0 ? 'without any fault' : `while ${events.join(', and ')}`;
  const { operations = 0, partitions = 0 } = check ?? {};
  const { unit, isOrder, describeKept } = describePromise(check);
  const size = `${plural(operations, unit)} on ${plural(partitions, 'key')}`;
  const idle = listIdleFaults(facts).length > 0 ? `; ${IDLE_LINKS}` : '';
  return `${describeKept(operations, size)}${isOrder ? ',' : ''} ${under}${idle}${describeLuck(facts)}`;
}

/** A pass must not read like a guarantee if the run's own settings allow violations. */
function describeLuck({ weakOption, hasReads }: RunFacts): string {
  if (weakOption === undefined) return '';
  const why = hasReads ? 'this run did not hit one' : 'this workload has no reads';
  return `; ${weakOption} allows violations, but ${why}`;
}
