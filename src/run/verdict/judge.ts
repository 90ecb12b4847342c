import { plural } from '../../base/plural.ts';
import { FAILED_RESTART, OUTAGE } from '../../base/recovery-problem.ts';
import { formatSeconds } from '../../base/time.ts';
import type { Evidence } from '../../contract/system.ts';
import { type DiskFailure, findingName } from '../../contract/trace-check.ts';
import { type CheckSummary, promiseOf } from '../../explain/check-summary.ts';
import type { FaultKind, FaultRecord } from '../../nemesis/fault-record.ts';
import { typeOf } from '../../nemesis/faults/list.ts';
import type {
  Ending,
  InvariantsRecord,
  PhaseRecord,
  StreamRecord,
  Verdict,
  VerdictFile,
} from '../records/results.ts';
import type { Convergence } from './convergence.ts';
import { takesDown } from './failed-restarts.ts';
import { disagreementsOf } from './stream-agreement.ts';

/** A phase with fewer ok reads or ok writes proves nothing. */
const MIN_OK = 5;

/** Everything that the verdict depends on. */
export interface RunFacts {
  /** What the system can report, so what a valid run must have. */
  readonly evidence: readonly Evidence[];
  /** Null if the history could not be checked. */
  readonly check: CheckSummary | null;
  /** The check during the run; null if there was none. */
  readonly stream: StreamRecord | null;
  /** The check of the nodes' traces; null if there are none. */
  readonly invariants: InvariantsRecord | null;
  readonly convergence: Convergence | null;
  /** Answers that clients cannot get from a correct store, each with its kind: `outdated state: …`. */
  readonly wrongAnswers: readonly string[];
  /** How the store failed to serve after the faults, in a sentence each. */
  readonly serviceProblems: readonly string[];
  /** What each node did that could not start again after a fault, with the last lines of its log. */
  readonly failedRestarts: readonly string[];
  /** The error with which the harness or the cluster failed; null if none. */
  readonly failure: string | null;
  readonly ending: Ending;
  readonly phases: readonly PhaseRecord[];
  /** Whether the workload has reads. */
  readonly hasReads: boolean;
  /** The rounds of the scenario. */
  readonly rounds: VerdictFile['rounds'];
  readonly faults: readonly FaultRecord[];
  readonly kinds: readonly FaultKind[];
  /** Whether the seed chose them. Otherwise they were requested, and each must have an effect. */
  readonly areKindsDrawn: boolean;
  /** Keys in use at the end whose final read never succeeded. */
  readonly unreadKeys: number;
}

export type Effects = VerdictFile['effects'];

export interface Judgement {
  readonly verdict: Verdict;
  readonly sentence: string;
  readonly reasons: readonly string[];
  readonly effects: Effects;
}

/** Finds the verdict: violation > error > inconclusive > valid. */
export function judge(facts: RunFacts): Judgement {
  const effects = effectsOf(facts);
  const because = (verdict: Verdict, reasons: readonly string[]): Judgement => {
    return { verdict, sentence: `${verdict}: ${reasons[0]}`, reasons, effects };
  };
  const violations = violationsOf(facts);
  if (violations.length > 0) {
    return because('violation', [...violations, ...disagreementsOf(facts)]);
  }
  const failures = failuresOf(facts);
  if (failures.length > 0) return because('error', failures);
  const doubts = doubtsOf(facts, effects);
  if (doubts.length > 0) return because('inconclusive', doubts);
  return { verdict: 'valid', sentence: validSentence(facts), reasons: [], effects };
}

/**
 * Violations that clients saw come first, because they need no knowledge of the store's internals.
 * Both these and broken invariants are listed earliest first. Failed restarts and outages come last, so the first reason
 * tells whether there is anything worse.
 */
function violationsOf(facts: RunFacts): string[] {
  const { check, invariants, convergence, wrongAnswers } = facts;
  const found = (check?.counterexamples ?? []).map(
    ({ kind = 'not linearizable', explanation }) => `${kind}: ${explanation}`,
  );
  const failedRestarts = [...facts.failedRestarts];
  for (const { invariant, message, atNs, isAtStart } of invariants?.findings ?? []) {
    const when = atNs === null ? '' : ` (${formatSeconds(atNs)} into the run)`;
    (isAtStart ? failedRestarts : found).push(`${findingName(invariant)}: ${message}${when}`);
  }
  if (convergence?.diverged) found.push(convergence.detail);
  found.push(...wrongAnswers);
  found.push(...failedRestarts.map((problem) => `${FAILED_RESTART}: ${problem}`));
  return [...found, ...outagesOf(facts)];
}

/** A store must serve again after all faults have healed, unless the harness or a node's disk failed. */
function outagesOf(facts: RunFacts): readonly string[] {
  const { serviceProblems, ending } = facts;
  if (ending.how !== 'complete' || brokenDisksIn(facts).length > 0) return [];
  return serviceProblems.map((problem) => `${OUTAGE}: ${problem}`);
}

/** Nodes that stopped because of their disks, although no fault affected these. */
function brokenDisksIn({ invariants, faults }: RunFacts): readonly DiskFailure[] {
  const broken = faults.filter(({ kind }) => typeOf({ kind }).failsDisks === true);
  const victims = new Set(broken.flatMap(({ nodes }) => nodes));
  return (invariants?.diskFailures ?? []).filter(({ node }) => !victims.has(node));
}

/** Errors of the harness, and nodes that stopped although no fault took them down. */
function failuresOf(facts: RunFacts): string[] {
  const { failure, invariants, faults, ending } = facts;
  const failures = failure === null ? [] : [failure];
  failures.push(...disagreementsOf(facts));
  const { starts = {} } = invariants ?? {};
  const diskFailures = brokenDisksIn(facts);
  for (const { node, message } of diskFailures) {
    failures.push(`node ${node} stopped because its disk was full or failed: ${message}`);
  }
  if (ending.how !== 'complete') return failures;
  for (const [id, count] of Object.entries(starts)) {
    const node = Number(id);
    const hits = faults.filter((fault) => takesDown(fault) && fault.nodes.includes(node));
    if (hits.some(({ kind }) => typeOf({ kind }).restartsNodes === 'often')) continue;
    const downs = hits.length;
    if (count <= 1 + downs || diskFailures.some((each) => each.node === node)) continue;
    failures.push(
      `node ${node} stopped although no fault took it down: it started ${plural(count, 'time')}, but ` +
        `faults stopped it only ${plural(downs, 'time')}; see the end of nodes/${node}.log`,
    );
  }
  return failures;
}

function doubtsOf(facts: RunFacts, effects: Effects): string[] {
  const { check, phases, hasReads, ending } = facts;
  // For a run that ended early, one reason is enough. Everything else is missing because of that.
  if (ending.how !== 'complete') return [cutShort(ending, check)];
  const doubts: string[] = [];
  if (check === null || check.operations === 0) doubts.push('no operation was recorded');
  else if (check.verdict === 'inconclusive')
    doubts.push(`the check was inconclusive: ${check.exhausted}`);
  for (const { name, okReads, okWrites } of phases) {
    if (name === 'final') continue;
    if ((hasReads && okReads < MIN_OK) || okWrites < MIN_OK) {
      const counts = `${plural(okReads, 'read')} and ${plural(okWrites, 'write')}`;
      doubts.push(`only ${counts} succeeded in phase '${name}'; a verdict needs ${MIN_OK} of each`);
    }
  }
  return [
    ...doubts,
    ...scenarioDoubts(facts),
    ...traceDoubts(facts),
    ...agreementDoubts(facts),
    ...missingEffects(facts, effects),
  ];
}

/** A scenario that never happened proves nothing. */
function scenarioDoubts({ rounds: { total, happened, problem } }: RunFacts): string[] {
  if (total === 0 || happened > 0) return [];
  return [`the scenario did not happen in ${plural(total, 'round')}: ${problem}`];
}

/** If a system writes traces, all of them must be there. */
function traceDoubts({ evidence, invariants }: RunFacts): string[] {
  if (!evidence.includes('traces')) return [];
  if (invariants === null) return ['the nodes left no traces to check'];
  return invariants.unread.map((problem) => `incomplete traces: ${problem}`);
}

/** After the faults, clients must be able to read every key, and the nodes must agree. */
function agreementDoubts({ check, evidence, unreadKeys, convergence }: RunFacts): string[] {
  const doubts =
    unreadKeys === 0 ? [] : [`${plural(unreadKeys, 'key')} could not be read after the faults`];
  if (convergence?.reached === true) return doubts;
  const detail = convergence?.detail ?? 'convergence was not checked';
  if (check?.guarantee !== undefined) return [...doubts, `not every node answered: ${detail}`];
  const what = evidence.includes('state')
    ? 'the nodes did not reach the same state'
    : 'not all keys were read through every node';
  return [...doubts, `${what}: ${detail}`];
}

/** Says where the run ended, and the result for the part that was recorded. */
function cutShort({ how, atNs, ofNs }: Ending, check: CheckSummary | null): string {
  const cut = `the run was ${how} after ${formatSeconds(atNs, 1)} of ${ofNs / 1e9} s`;
  if (check === null || check.operations === 0) return `${cut}; no operation was recorded`;
  if (check.verdict !== 'valid') return `${cut}; the check ended early: ${check.exhausted}`;
  if (check.guarantee !== undefined) return `${cut}; until then, no answer was wrong`;
  const verb = check.operations === 1 ? 'is' : 'are';
  return `${cut}; the ${plural(check.operations, 'recorded operation')} ${verb} ${promiseOf(check)}`;
}

function effectsOf({ kinds, faults }: RunFacts): Effects {
  const effects: { [kind in FaultKind]?: { injected: number; effective: number } } = {};
  for (const kind of new Set([...kinds, ...faults.map((fault) => fault.kind)])) {
    const injected = faults.filter((fault) => fault.kind === kind && fault.state === 'done');
    const effective = injected.filter((fault) => fault.hadEffect);
    effects[kind] = { injected: injected.length, effective: effective.length };
  }
  return effects;
}

function missingEffects({ areKindsDrawn, faults }: RunFacts, effects: Effects): string[] {
  const hadAnyEffect = Object.values(effects).some(({ effective }) => effective > 0);
  if (areKindsDrawn && hadAnyEffect) return [];
  return Object.entries(effects).flatMap(([kind, { injected, effective }]) => {
    if (effective > 0) return [];
    if (injected === 0) return [`no '${kind}' fault was injected`];
    const done = faults.filter((fault) => fault.kind === kind && fault.state === 'done');
    const without = done.find(({ hadEffect }) => hadEffect === false);
    // The nodes that could have measured it may have been down because of another fault.
    if (without === undefined && hadAnyEffect) return [];
    const { evidence } = without ?? done[0] ?? {};
    return [`no '${kind}' fault had a measurable effect (${injected} injected): ${evidence}`];
  });
}

function validSentence({ check, faults }: RunFacts): string {
  const effective = faults.filter((fault) => fault.hadEffect).length;
  const under =
    faults.length === 0
      ? 'without any fault'
      : `while ${plural(effective, 'fault')} hit the cluster`;
  const { operations, partitions, guarantee } = check ?? { operations: 0, partitions: 0 };
  if (guarantee !== undefined) {
    return `valid: ${guarantee}, after ${plural(operations, 'operation')} ${under}`;
  }
  const verb = operations === 1 ? 'is' : 'are';
  const noun = check?.consistency === undefined ? 'operation' : 'transaction';
  const what = `${plural(operations, noun)} on ${plural(partitions, 'key')} ${verb} ${promiseOf(check)}`;
  return `valid: ${what}, ${under}`;
}
