/** Decides what wrong answers are called: on a badge, in the symptom of a bug, and in advice. */

import { NS_PER_MS } from '../../../base/time.ts';
import type { RepeatedRequest } from '../../../contract/system.ts';
import { POLL_INTERVAL_MS } from '../../polling/node-poller.ts';
import type { LeaderRecord } from '../../records/results.ts';
import type { Symptom } from '../symptom.ts';
import { isMismatch, type KeyProblems, listLaterSightings, type Miss } from './misses.ts';

/** The models in which reads show the values that were written. */
export const VALUE_MODELS: readonly string[] = [
  'register',
  'cas-register',
  'kv',
  'list-append',
  'set',
  'porcupine-kv',
];

export const STALE_READ: Symptom = { kind: 'stale read' };
export const MISSED_WRITE: Symptom = { kind: 'missed write' };
export const LOST_WRITE: Symptom = { kind: 'lost write' };
export const UNWRITTEN_VALUE: Symptom = { kind: 'value never written' };
export const EXECUTED_TWICE: Symptom = { kind: 'write executed twice' };
export const FAILED_WRITE_TOOK_EFFECT = 'failed write took effect';
const RETURNED_VALUE: Symptom = { kind: 'deleted value came back' };
export const UNNAMED: Symptom = { kind: 'not linearizable' };

/** The names and values in the text of a message, which may be cut off. */
const PROPERTY = /"(\w+)":("[^"]*"|[^,{}[\]"]+)/g;
const NOT_WRITTEN = /id$|^(key|from|term|in_reply_to)$/i;

/** A time in which a node could not reach a majority. */
export interface Isolation {
  readonly node: number;
  readonly fromNs: number;
  readonly toNs: number;
}

/** What besides the answers of a run helps to name their anomaly. */
export interface AnomalyContext {
  /** When the final reads began. */
  readonly finalNs: number;
  readonly repeats: readonly RepeatedRequest[];
  /** Empty if the nodes cannot tell who leads. */
  readonly leaders: readonly LeaderRecord[];
  /** The nodes that have a copy of the data. Empty if the answers name none. */
  readonly replicas: readonly number[];
  readonly isolations: readonly Isolation[];
}

/** The context of a history about which nothing else is known. */
export const ONLY_ANSWERS: AnomalyContext = {
  finalNs: Infinity,
  repeats: [],
  leaders: [],
  replicas: [],
  isolations: [],
};

/**
 * Names the anomaly that explains most of what is wrong with the keys of a run. A write that reads
 * have missed is classified as late or lost only if the records prove which it is.
 */
export function nameProblems(problems: readonly KeyProblems[], context: AnomalyContext): Symptom {
  const { finalNs, repeats, leaders, replicas, isolations } = context;
  if (problems.some((key) => key.unwritten)) return UNWRITTEN_VALUE;
  const misses = problems.flatMap((key) => key.misses);
  // A node that is cut off can give any number of old answers.
  const connected = misses.filter((miss) => !isReadInIsolation(miss, isolations));
  const isRepeated = connected.length > 0 && areWrittenAgain(misses, repeats);
  if (isRepeated || problems.some((key) => key.hasDuplicateElement)) return EXECUTED_TWICE;
  if (misses.every(lacksDelete) && misses.some((miss) => isFinalRead(miss, finalNs)))
    return RETURNED_VALUE;
  const isSeen = misses.some(lacksSeenWrite);
  // A node that answers reads from an old copy still gets a cas and its last final read right.
  const isLasting = connected.some(
    (miss) => (isCas(miss) || isFinalRead(miss, finalNs)) && isConfirmed(miss, misses),
  );
  // Unless a read misses a write too, a cas may just have compared wrongly.
  const isRead = !misses.every(isCas);
  if (isRead && isSeen && isLasting) return { ...LOST_WRITE, detail: 'that clients had seen' };
  const failed = problems.flatMap((key) => key.failed);
  if (failed.length > 0) {
    const isCompared = failed.every(({ answer }) => answer !== null && isMismatch(answer));
    return { kind: FAILED_WRITE_TOOK_EFFECT, ...(isCompared && { detail: 'after a mismatch' }) };
  }
  if (!isRead) return UNNAMED;
  if (connected.length === 0 || misses.some((miss) => listLaterSightings(miss).length > 0))
    return nameStaleReads(misses, leaders);
  const isLost = isLasting || connected.some((miss) => isGone(miss, connected, replicas));
  if (!isLost || isSeen || misses.some(lacksSharedValue)) return MISSED_WRITE;
  const isOnlyCas = misses.every(({ missed }) => missed.every(({ call }) => call.f === 'cas'));
  return { ...LOST_WRITE, detail: isOnlyCas ? 'of a cas' : 'that nobody saw' };
}

function isCas({ sighting }: Miss): boolean {
  return sighting.call.f === 'cas';
}

function isReadInIsolation(miss: Miss, isolations: readonly Isolation[]): boolean {
  const { call, answer } = miss.sighting;
  const overlaps = ({ node, fromNs, toNs }: Isolation) =>
    node === answer.node && fromNs <= (answer.time ?? 0) && (call.time ?? 0) <= toNs;
  return !isCas(miss) && isolations.some(overlaps);
}

export function lacksSeenWrite({ missed }: Miss): boolean {
  return missed.some(({ sightings }) => sightings.length > 0);
}

/** If a missed write shares its value with another write, nobody can tell whether it reappeared. */
export function lacksSharedValue({ missed }: Miss): boolean {
  return missed.some(({ isShared }) => isShared);
}

/** A rare stale read leaves just one wrong answer, so a loss needs a cas or a second answer. */
export function isConfirmed(miss: Miss, misses: readonly Miss[]): boolean {
  const sharesWrite = (other: Miss) => other.missed.some((write) => miss.missed.includes(write));
  return isCas(miss) || misses.some((other) => other !== miss && sharesWrite(other));
}

/**
 * Whether every node has answered without one of the missed writes. If the nodes are unknown, the
 * last answer of the key must lack it.
 */
function isGone(miss: Miss, misses: readonly Miss[], replicas: readonly number[]): boolean {
  if (!isConfirmed(miss, misses)) return false;
  if (replicas.length === 0) return miss.sighting.isLast;
  return miss.missed.some((write) =>
    replicas.every((node) =>
      misses.some(
        ({ sighting, missed }) => sighting.answer.node === node && missed.includes(write),
      ),
    ),
  );
}

function lacksDelete({ missed, source }: Miss): boolean {
  return source !== undefined && missed.at(-1)?.value === null;
}

function isFinalRead({ sighting: { call, isLast } }: Miss, finalNs: number): boolean {
  return isLast && (call.time ?? 0) >= finalNs;
}

function nameStaleReads(misses: readonly Miss[], leaders: readonly LeaderRecord[]): Symptom {
  const isFromOther = ({ sighting: { answer } }: Miss) => {
    // The observer may notice a new leader only at its next poll.
    const untilNs = (answer.time ?? 0) + POLL_INTERVAL_MS * NS_PER_MS;
    const leader = leaders.findLast(({ atNs }) => atNs <= untilNs);
    return leader !== undefined && answer.node !== undefined && answer.node !== leader.node;
  };
  return misses.every(isFromOther)
    ? { ...STALE_READ, detail: 'from a node that does not lead' }
    : STALE_READ;
}

/** Whether requests that ran twice explain all of these answers. */
export function areWrittenAgain(
  misses: readonly Miss[],
  repeats: readonly RepeatedRequest[],
): boolean {
  return misses.every((miss) => isWrittenAgain(miss, repeats));
}

/**
 * Whether the old value's request was still open, or delivered again, after it had taken effect.
 */
function isWrittenAgain(miss: Miss, repeats: readonly RepeatedRequest[]): boolean {
  const { source, missed, sighting } = miss;
  if (source === undefined || listLaterSightings(miss).length > 0) return false;
  const overwrittenNs = Math.max(...missed.map(({ call }) => call.time ?? 0));
  const { type, time = 0 } = source.answer ?? { type: 'info' };
  if (type === 'info' || time > overwrittenNs) return true;
  return repeats.some(
    ({ atNs, text }) =>
      atNs <= (sighting.answer.time ?? 0) &&
      listWrittenTexts(text).includes(JSON.stringify(source.value)),
  );
}

/** The values that a request may write, as JSON, from the text of its message. */
export function listWrittenTexts(message: string): readonly string[] {
  return [...message.matchAll(PROPERTY)].flatMap(([, name = '', value = '']) =>
    NOT_WRITTEN.test(name) ? [] : value.trim(),
  );
}
