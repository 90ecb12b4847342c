/** Says what went wrong and after which fault. A title names no node, key, value or process. */
import { CATALOGUE, CYCLE_TITLE, findKind } from '../../run/findings/catalogue.ts';
import type { CheckSummary } from '../../run/findings/check-summary.ts';
import type { Failure } from '../../run/findings/failure.ts';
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

/** What went wrong in a run. */
export function nameFailure({ check }: VerdictFile, failure: Failure, scene: Scene): string {
  const { name } = failure;
  if (failure.kind === 'answer' && check !== null) return nameWrongAnswer(check, name, scene);
  const { failedNodes = [], outageNs: [fromNs, toNs] = [0, 0] } = scene.data.focus ?? {};
  if (failedNodes.length > 1 && failedNodes.length === scene.nodes.length)
    return 'No node could start again';
  if (failure.kind !== 'outage') return getTitle(name, scene);
  if (failure.of === 'convergence') return 'The nodes did not catch up with each other';
  if (failure.of === 'reads') return 'The store did not answer reads';
  return `${CATALOGUE.outage.title}${toNs > fromNs ? ` for ${duration(toNs - fromNs)}` : ''}`;
}

/**
 * The title in the catalogue.
 *
 * @param subject what stands for the wrong operations. Default: the kind of the last step
 */
export function getTitle(
  name: string | undefined,
  scene: Scene,
  subject = findWrongOperation(scene).subject,
): string {
  const kind = findKind(name);
  if (kind === undefined) return 'The store broke a promise';
  return CATALOGUE[kind].title.replace('…', () => subject);
}

/**
 * What is wrong with the first counterexample of a check.
 *
 * @param name what all wrong answers of the history amount to
 */
export function nameWrongAnswer(
  check: CheckSummary,
  name: string | undefined,
  scene: Scene,
): string {
  const { anomaly, kind } = check.counterexamples[0] ?? {};
  const { unit, isOrder } = describePromise(check);
  const length = anomaly?.cycle.length ?? 0;
  if (length === 2) return `Two ${unit}s must each come before the other`;
  if (length > 0) return CYCLE_TITLE.replace('…', `${NUMBERS[length] ?? count(length)} ${unit}s`);
  if (anomaly) return getTitle(anomaly.name, scene, withArticle(unit));
  if (!isOrder) return getTitle(kind, scene);
  const { operation, f, subject } = findWrongOperation(scene);
  const outcome = operation === undefined ? undefined : scene.getOutcome(operation);
  if (LOCKS.includes(check.model) && outcome === 'ok' && /lock$|acquire/.test(f) && f !== 'unlock')
    return 'A lock was granted although it was held';
  const known = findKind(name) ?? 'not linearizable';
  const isBehind = known === 'stale read' || known === 'missed write';
  if (isBehind && operation !== undefined && isOfOldLeader(scene, operation))
    return `An old leader answered ${subject.toLowerCase()} with a stale value`;
  if (known !== 'not linearizable') return getTitle(known, scene);
  if (outcome === 'fail') return `${subject} was refused although the earlier operations allow it`;
  if (isRead(f)) return `${subject} returned a value that the earlier operations rule out`;
  return getTitle(known, scene);
}

function findWrongOperation(scene: Scene) {
  const wrong = scene.data.focus?.steps.at(-1);
  const operation = wrong && 'operation' in wrong ? wrong.operation : undefined;
  const f = operation === undefined ? 'operation' : scene.getFunction(operation);
  return { operation, f, subject: withArticle(shorten(isRead(f) ? 'read' : f, MAX_NAME_LENGTH)) };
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
  const [earlier, lasting] = [after, during].map((at) =>
    at === undefined ? undefined : bands[at],
  );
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
