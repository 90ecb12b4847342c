/** Says what went wrong and after which fault. A title names no node, key, value or process. */
import type { InvariantName } from '../../invariants/finding.ts';
import type { CheckSummary } from '../../run/findings/check-summary.ts';
import type { Failure } from '../../run/findings/failure.ts';
import { UNCAUGHT } from '../../run/findings/finding.ts';
import { describePromise } from '../../run/findings/promise.ts';
import type { VerdictFile } from '../../run/records/results.ts';
import { isRead } from '../data/is-read.ts';
import type { Band } from '../data/page-data.ts';
import type { Scene } from '../explorer/scene.ts';
import { findTurningPoints } from '../explorer/turning-points.ts';
import { capitalize, count, duration, shorten } from '../format.ts';

const MAX_NAME_LENGTH = 30;
const NUMBERS = ['', '', 'Two', 'Three', 'Four', 'Five', 'Six', 'Seven', 'Eight', 'Nine'];
const LOCKS = ['lock', 'knossos-mutex', 'reentrant-lock'];

const RULES: Readonly<Record<InvariantName, string>> = {
  'terms never decrease': 'A node went back to an older term',
  'one vote per term': 'A node did not keep its vote',
  'election safety': 'An election went wrong',
  'election restriction': 'A node voted for a candidate whose log was behind',
  'log matching': 'Logs that should match were different',
  'acknowledged entries stay': 'A node lost log entries that it had acknowledged',
  'committed on a majority': 'An entry was committed without a majority',
  'leader commits own term': 'A leader committed an entry of an older term',
  'leader completeness': 'A new leader lacked a committed entry',
  'committed entries never change': 'A committed entry changed',
  'state machine safety': 'Nodes applied the log differently',
  'leader append-only': 'A leader removed entries from its own log',
  'monotonic progress': 'An index of a node went back',
  'durable entries survive': 'A node lost log entries that it had synced',
  'new incarnation after a restart': 'A node restarted with its old incarnation number',
  'disk not ahead of memory': 'A node reported more as synced than it had',
  'disjoint leases': 'An old leader used its lease after a new leader was elected',
  'configuration follows the log': 'A node used other members than its log names',
  'one change at a time': 'A membership change began before the last one had ended',
  'overlapping majorities': 'A membership change allowed two separate majorities',
  'snapshot label equals state': 'A snapshot did not hold the state that its label names',
  'commands applied once': 'A command was applied twice',
  'acknowledged entries are on disk': 'A node acknowledged log entries before it had synced them',
  'no vote during a lease': 'A node voted while a lease lasted',
  'failed assertion': 'A node stopped on a failed assertion',
  'internal error': 'A node stopped on an internal error',
  'corrupted log': 'A node found its log corrupted',
};

/** By the kind of a finding, of a wrong event, or of a wrong answer to a guarantee. */
const KINDS: Readonly<Record<string, string>> = {
  'missing event': 'A watch skipped a write',
  'repeated event': 'A watch got an event that it already had',
  'misplaced event': 'A watch got an event out of order',
  'made-up event': 'A watch got an event that no write explains',
  'contradicted event': 'A watch got an event that a read contradicts',
  'silent watch': 'A watch fell silent without an error',
  'failed watch': 'No new watch could be opened',
  'diverged state': 'Nodes ended with different data',
  'outdated state': 'A node answered with older data than an earlier answer had',
  'answers out of order': 'Answers contradicted the order of the log',
  'wrong answer': 'A client got an answer that no correct store gives',
  'log finding': 'A node logged a line that counts as a failure',
  'lost write': 'An acknowledged write disappeared',
  'lost element': 'An element disappeared from a set',
  'lost value': 'An acknowledged value never came out of the queue',
  'lost message': 'An acknowledged message disappeared',
  'wrong total': 'The accounts did not add up to their total',
  'wrong sum': 'A counter showed a sum that its additions do not explain',
  'repeated id': 'The same id was handed out twice',
};

/**
 * By the name of what the answers of a whole history amount to. `…` stands for the wrong operation.
 */
const ANOMALIES: Readonly<Record<string, string>> = {
  'stale read': '… saw an outdated value',
  'missed write': '… missed an earlier write',
  'lost write that clients had seen': 'A write that clients had seen disappeared',
  'lost write that nobody saw': 'An acknowledged write disappeared',
  'lost write of a cas': 'The write of a successful cas disappeared',
  'lost write': 'A write disappeared',
  'value never written': 'A client saw a value that nobody wrote',
  'deleted value came back': 'A deleted value came back',
  'failed write took effect': 'A write took effect although its client was told that it had failed',
  'write executed twice': 'A write seems to have taken effect twice',
};

/** What went wrong in a run. */
export function nameFailure(verdict: VerdictFile, failure: Failure, scene: Scene): string {
  const { check, invariants, findings } = verdict;
  switch (failure.kind) {
    case 'answer':
      return check === null
        ? (KINDS['wrong answer'] ?? '')
        : nameWrongAnswer(check, failure.name ?? '', scene);
    case 'exit': {
      const { failedNodes = [] } = scene.data.focus ?? {};
      const isAll = failedNodes.length > 1 && failedNodes.length === scene.nodes.length;
      if (failure.isAtStart)
        return isAll ? 'No node could start again' : 'A node could not start again';
      return `A node ${failure.name === UNCAUGHT ? 'ended with an uncaught exception' : 'exited unexpectedly'}`;
    }
    case 'outage': {
      const [fromNs = 0, toNs = 0] = scene.data.focus?.outageNs ?? [];
      if (failure.of === 'convergence') return 'The nodes did not catch up with each other';
      const length = toNs > fromNs ? ` for ${duration(toNs - fromNs)}` : '';
      return failure.of === 'reads'
        ? 'The store did not answer reads'
        : `The store took no write${length}`;
    }
    default: {
      const rule = findings?.[0]?.kind === 'trace finding' && invariants?.findings[0]?.invariant;
      const known = rule ? RULES[rule as InvariantName] : KINDS[failure.name ?? ''];
      return known ?? 'The store broke a promise';
    }
  }
}

/** What is wrong with the event of a watch. */
export function nameWrongEvent(kind: string): string {
  return KINDS[kind] ?? 'A watch got a wrong event';
}

/**
 * What is wrong with the first counterexample of a check.
 *
 * @param badge what all wrong answers of the history amount to
 */
export function nameWrongAnswer(check: CheckSummary, badge: string, scene: Scene): string {
  const { anomaly, kind } = check.counterexamples[0] ?? {};
  const { name, unit, isOrder } = describePromise(check);
  const length = anomaly?.cycle.length ?? 0;
  if (length === 2) return `Two ${unit}s must each come before the other`;
  if (length > 0)
    return `${NUMBERS[length] ?? count(length)} ${unit}s depend on each other in a cycle`;
  if (anomaly) return `${withArticle(unit)} saw what no ${name} store shows`;
  const wrong = scene.data.focus?.steps.at(-1);
  const operation = wrong && 'operation' in wrong ? wrong.operation : undefined;
  const f = scene.data.functions[scene.data.operations.f[operation ?? -1] ?? -1] ?? 'operation';
  const subject = withArticle(shorten(isRead(f) ? 'read' : f, MAX_NAME_LENGTH));
  if (!isOrder) return KINDS[kind ?? ''] ?? `${subject} broke the promise that ${name}`;
  const isGranted = operation !== undefined && scene.getOutcome(operation) === 'ok';
  if (LOCKS.includes(check.model) && isGranted && /lock$|acquire/.test(f) && f !== 'unlock')
    return 'A lock was granted although it was held';
  const known = ANOMALIES[badge];
  const isOld =
    known?.startsWith('…') && operation !== undefined && isOfOldLeader(scene, operation);
  if (isOld) return `An old leader answered ${subject.toLowerCase()} with an outdated value`;
  if (known !== undefined) return known.replace('…', subject);
  if (operation !== undefined && scene.getOutcome(operation) === 'fail')
    return `${subject} was refused although the earlier operations allow it`;
  return `${subject} ${isRead(f) ? 'returned a value' : 'got an answer'} that the earlier operations rule out`;
}

/** Whether the node that answered still led, while another node already led a later term. */
function isOfOldLeader(scene: Scene, operation: number): boolean {
  const node = scene.findStepNode({ operation });
  const [fromNs, toNs] = scene.getStepTimes({ operation });
  const findTerm = (id: number) =>
    scene
      .listRoles(id)
      .find((span) => span.role === 'leader' && span.fromNs <= fromNs && toNs <= span.toNs)?.term;
  const own = node === null ? undefined : findTerm(node);
  return typeof own === 'number' && scene.nodes.some((other) => (findTerm(other) ?? 0) > own);
}

function withArticle(noun: string): string {
  return `${/^[aeiou]/i.test(noun) ? 'An' : 'A'} ${noun}`;
}

/**
 * Adds the faults to what went wrong: `…, after a power cut and during a partition`.
 *
 * @param isExpected whether a setting explains the failure. A fault for which little speaks is then
 *   left out
 */
export function addFaults(what: string, scene: Scene, isExpected: boolean): string {
  const { bands } = scene.data;
  const { during, after, lastStepNs, isVague, inForce = [] } = findTurningPoints(scene) ?? {};
  const [earlier, lasting] = [after, during].map((at) => bands[at ?? -1]);
  const phrases = [
    ...(earlier ? [`after ${nameFault(earlier, scene)}`] : []),
    // Nodes that are down do nothing, so the failure of one comes after its crash.
    ...(lasting
      ? [`${lasting.leavesNodes === 'down' ? 'after' : 'during'} ${nameFault(lasting, scene)}`]
      : []),
  ];
  const isCalm =
    scene.nodes.length > 0 && lastStepNs && bands.every(({ startNs }) => startNs > lastStepNs[1]);
  if (isCalm) return `${capitalize(what)}, without any fault`;
  if (phrases.length === 0 || (isVague && isExpected)) return capitalize(what);
  if (isVague && lasting && inForce.length > 1)
    return `${capitalize(what)}, while ${count(inForce.length)} faults were in force`;
  return `${capitalize(what)}, ${phrases.join(' and ')}`;
}

/** Such as `a power cut 300 ms after the rename of snap/#.db`. */
function nameFault({ noun, point, afterMs, leavesNodes, nodes }: Band, scene: Scene): string {
  const isAll = leavesNodes === 'down' && nodes.length > 1 && nodes.length === scene.nodes.length;
  const name = isAll ? `${noun} of all nodes` : noun;
  if (point === undefined) return name;
  const [call = '', ...path] = point.split(':');
  const moment = afterMs === undefined ? 'at' : `${afterMs === 0 ? 'just' : `${afterMs} ms`} after`;
  const file = shorten(path.join(':'), MAX_NAME_LENGTH);
  return `${name} ${moment} the ${call === 'remove' ? 'removal' : call} of ${file}`;
}
