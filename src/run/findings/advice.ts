import type { Json } from '../../../checker/history/event.ts';
import { isList, type JsonKey, jsonKey, sameJson } from '../../../checker/history/json.ts';
import { valueText } from '../../../checker/history/text.ts';
import type { HistoryEvent } from '../../../checker/index.ts';
import { nodeName } from '../../base/network.ts';
import { formatSeconds } from '../../base/time.ts';
import type { Advice } from '../../contract/trace-check.ts';

const READ_RULE = 'An answer includes every write that was acknowledged before the question.';
const OLD_COPY =
  'How does a node make sure that it still leads, and has applied everything, before it answers?';
const COMPARED =
  'A cas that fails is a read, and this one missed the value that it expected. So it was probably compared with an old copy.';
export const DEFINITE_ERROR_RULE =
  'A definite error promises that the operation has not taken effect, and never will.';
const LOST_WRITE =
  'Did a majority have it on disk when it was acknowledged? Can a node without it become the leader?';
/** For a command that contradicts other commands. */
export const ONCE_RULE = 'Every command takes effect at one moment, and only once.';

/** For a write that was acknowledged by a node that reached no majority. */
export const ACKNOWLEDGED_ALONE: Advice = {
  rule: 'A write is acknowledged only when a majority has it on disk.',
  look: 'A node acknowledged a write while a partition cut it off from a majority. What does it wait for before it answers?',
};

/**
 * For a violation that would be none if a failed operation took effect. Almost any refused write
 * could explain a failed comparison, so this needs an answer that shows the operation's value.
 *
 * @param errors the answers to such operations
 * @param answers those that contradict each other
 * @param isCalm whether nothing had happened that makes a node repeat a request
 */
export function adviseOnError(
  errors: readonly HistoryEvent[],
  answers: readonly HistoryEvent[],
  isCalm = false,
): Advice | null {
  const seen = answers.map((one) =>
    one.f === 'cas' && isList(one.value) ? { ...one, value: one.value[0] ?? null } : one,
  );
  const failed = errors.find((error) => {
    const value = writtenBy(error);
    return value !== null && seen.some((one) => hasValue(one, value));
  });
  if (failed === undefined) return null;
  const { process, f, error } = failed;
  const fact = `Process ${process} was told that its ${f} had failed, but a client saw its value ${valueText(writtenBy(failed))}.`;
  const afterMismatch = isCalm
    ? 'No fault had begun, and no change of leader was seen. So the state machine probably writes although the comparison fails, or reports the wrong result.'
    : 'So it probably ran twice, and the client got the second result. Who repeats or forwards a request, and how is a duplicate recognised?';
  const guess =
    error === 'mismatch'
      ? afterMismatch
      : 'So it probably took effect. Does a node or its client refuse requests that are already in a log or on their way, for example after a timeout or a change of leader? Their outcome is unknown: give no answer, or an error that says so (code 0 or 13 in Maelstrom’s protocol).';
  return {
    rule: DEFINITE_ERROR_RULE,
    look: `${fact} ${guess}`,
  };
}

/**
 * For two answers that contradict the order of the log, although their values may be right. The
 * second one is wrong.
 */
export function adviceOnOrder(
  [earlier, wrong]: readonly HistoryEvent[],
  reads: readonly string[],
  nodeNames?: readonly string[],
): Advice | null {
  if (earlier === undefined || wrong === undefined) return null;
  if (!isReading(wrong, reads))
    return { rule: ONCE_RULE, look: guessWhyMisplaced(earlier, wrong, nodeNames) };
  return { rule: READ_RULE, look: guessWhyOutdated(earlier, wrong, nodeNames) };
}

/** Compares a write with an earlier answer whose entry of the log is not before its own. */
function guessWhyMisplaced(
  earlier: HistoryEvent,
  write: HistoryEvent,
  nodeNames: readonly string[] | undefined,
): string {
  const describe = ({ node, logIndex, term }: HistoryEvent) =>
    `${node === undefined ? 'A node' : nodeName(node, nodeNames)} answered with entry ${logIndex}${term === undefined ? '' : ` in term ${term}`}.`;
  const reason = `${describe(earlier)} Then ${describe(write).replace(/^A node/, 'a node')}`;
  if (earlier.term === undefined || write.term === undefined || write.term === earlier.term)
    return `${reason} So the two probably came from different logs, or an answer names the wrong entry.`;
  return write.term > earlier.term
    ? `${reason} So the new leader probably lacked an acknowledged entry. ${LOST_WRITE}`
    : `${reason} So a leader that was replaced probably still acknowledges writes.`;
}

/** Compares the nodes and terms of an outdated read and of the answer that it missed. */
function guessWhyOutdated(
  earlier: HistoryEvent,
  read: HistoryEvent,
  nodeNames: readonly string[] | undefined,
): string {
  if (earlier.node === undefined || read.node === undefined) return OLD_COPY;
  const [reader, other] = [read.node, earlier.node].map((node) => nodeName(node, nodeNames));
  const inTerm = ({ term }: HistoryEvent) => (term === undefined ? '' : ` in term ${term}`);
  const reason = `${reader} read at entry ${read.logIndex}${inTerm(read)}, after ${reader === other ? 'it' : other} had answered with entry ${earlier.logIndex}${inTerm(earlier)}.`;
  const hasTerms = read.term !== undefined && earlier.term !== undefined;
  if (hasTerms && read.term < earlier.term) {
    return `${reason} So a leader that was replaced probably still serves reads. Does a majority confirm it after each read arrives, or does its lease last too long?`;
  }
  if (hasTerms && read.term > earlier.term) {
    return `${reason} So a new leader probably serves reads before it has committed an entry of its own term, or it lacks that entry.`;
  }
  if (reader === other) {
    return `${reason} So its read index is probably lower than its commit index, or it answers after a restart before it has caught up.`;
  }
  return hasTerms
    ? `${reason} Both had the same leader. So ${reader} probably reads at its own commit index, or at a read index from before the call.`
    : `${reason} So ${reader} probably answered from an old copy. ${OLD_COPY}`;
}

/**
 * What wrong answers to clients point at: an old copy, a lost write, or something that happened
 * twice. It needs only the history, so it works for every store. A history shows answers, not what
 * nodes hold: so every cause is worded as a guess.
 *
 * @param answers those that contradict each other. The last one is wrong
 * @param reads the operations that change nothing
 */
export function adviceFor(
  history: readonly HistoryEvent[],
  answers: readonly HistoryEvent[],
  reads: readonly string[],
  wording: Wording = {},
): Advice | null {
  const wrong = answers.at(-1);
  if (wrong === undefined) return null;
  const twice = adviseOnDuplicate(history, wrong, reads);
  if (twice !== null) return twice;
  const missing = findMissedWrite(answers, reads);
  if (missing === undefined) {
    if (reads.includes(wrong.f)) return null;
    const wasSeen = isMismatch(wrong) && answers.some((one) => hasValue(one, expectedBy(wrong)));
    return wasSeen
      ? { rule: READ_RULE, look: `${COMPARED} ${OLD_COPY}` }
      : adviseOnCommand(answers, wording);
  }
  return {
    rule: READ_RULE,
    look: isMismatch(wrong)
      ? `${COMPARED} ${OLD_COPY} If the write is missing on all nodes: ${LOST_WRITE}`
      : whereIs(missing, { history, wrong, reads, ...wording }),
  };
}

/** For a read of a list that has an element twice, although one answer says that it was appended. */
function adviseOnDuplicate(
  history: readonly HistoryEvent[],
  { f, key, type, value }: HistoryEvent,
  reads: readonly string[],
): Advice | null {
  if (!reads.includes(f) || type !== 'ok' || !isList(value)) return null;
  const known = new Set<JsonKey>();
  const repeated = value.find((one) => known.size === known.add(jsonKey(one)).size);
  if (repeated === undefined) return null;
  const appends = history.filter(
    (one) =>
      one.key === key &&
      one.f === 'append' &&
      (one.type === 'ok' || one.type === 'info') &&
      sameJson(one.value ?? null, repeated),
  );
  if (appends.length !== 1) return null;
  const look = `The list has ${valueText(repeated)} twice, but one client appended it once. So that request was probably executed twice. Who repeats or forwards a request, and how is a duplicate recognised?`;
  return { rule: ONCE_RULE, look };
}

/** For a cas or a dequeue that found a value which another command had already taken away. */
function adviseOnCommand(answers: readonly HistoryEvent[], { nodeNames }: Wording): Advice | null {
  const wrong = answers.at(-1);
  if (wrong?.type !== 'ok' || (wrong.f !== 'cas' && wrong.f !== 'dequeue')) return null;
  const findTaken = (one: HistoryEvent) =>
    one.f === 'cas' ? expectedBy(one) : (one.value ?? null);
  const taken = findTaken(wrong);
  const others = answers.slice(0, -1).filter(({ type }) => type === 'ok');
  const twin = others.findLast((one) => one.f === wrong.f && sameJson(findTaken(one), taken));
  const replacing = others.findLast(
    (one) => ['write', 'put', 'delete', 'cas'].includes(one.f) && !sameJson(writtenBy(one), taken),
  );
  const earlier = twin ?? replacing;
  if (earlier === undefined || (wrong.f === 'dequeue' && taken === null)) return null;
  const what = valueText(taken);
  const fact =
    twin === undefined
      ? `The cas found ${what}, but not the ${earlier.f} by process ${earlier.process}.`
      : `Two clients ${wrong.f === 'cas' ? 'replaced' : 'dequeued'} the same value ${what}.`;
  const [first, second] = [earlier, wrong].map(({ node }) =>
    node === undefined ? undefined : nodeName(node, nodeNames),
  );
  const guess =
    first === undefined || second === undefined || first === second
      ? `So the earlier change may be lost, or the ${wrong.f} may have run on an old copy.`
      : `${first} and ${second} answered them. So each may have used its own copy, or the earlier change may be lost.`;
  return {
    rule: ONCE_RULE,
    look: `${fact} ${guess} Is a command executed only after a majority has it?`,
  };
}

/** If the last of these answers is that of a read: the last write before it that it lacks. */
export function findMissedWrite(
  answers: readonly HistoryEvent[],
  reads: readonly string[],
): HistoryEvent | undefined {
  const wrong = answers.at(-1);
  if (wrong === undefined || !isReading(wrong, reads)) return undefined;
  const isMissed = (value: Json) =>
    isMismatch(wrong) ? sameJson(value, expectedBy(wrong)) : !hasValue(wrong, value);
  return answers
    .slice(0, -1)
    .findLast((answer) => !isReading(answer, reads) && isMissed(writtenBy(answer)));
}

/** A cas whose comparison failed has only read. */
function isReading(answer: HistoryEvent, reads: readonly string[]): boolean {
  return reads.includes(answer.f) || isMismatch(answer);
}

export function isMismatch({ f, type, error }: HistoryEvent): boolean {
  return f === 'cas' && type === 'fail' && error === 'mismatch';
}

/** The value that a cas compares with. */
export function expectedBy({ value = null }: HistoryEvent): Json {
  return isList(value) ? (value[0] ?? null) : null;
}

/** How advice names moments and nodes. */
interface Wording {
  /** Default: seconds. */
  readonly momentOf?: (ns: number) => string;
  readonly nodeNames?: readonly string[] | undefined;
}

/** The wrong answer whose cause is looked for, and the history around it. */
interface Search extends Wording {
  readonly history: readonly HistoryEvent[];
  readonly wrong: HistoryEvent;
  readonly reads: readonly string[];
}

/** What later answers show of a write that a read lacked, and who gave them. */
function whereIs(write: HistoryEvent, search: Search): string {
  const { history, wrong, reads, nodeNames, momentOf = (ns) => formatSeconds(ns) } = search;
  const value = writtenBy(write);
  const what = valueText(value);
  const isRead = ({ f }: HistoryEvent) => reads.includes(f);
  const later = history.filter(
    ({ type, key, time = 0 }) => type !== 'invoke' && key === wrong.key && time > (wrong.time ?? 0),
  );
  const again = later.find((answer) => isRead(answer) && hasValue(answer, value));
  if (again !== undefined && !isWrittenAgain(write, search)) {
    const from = again.node === undefined ? '' : ` from ${nodeName(again.node, nodeNames)}`;
    return `Process ${again.process} read ${what}${from} later, at ${momentOf(again.time ?? 0)}. So the wrong answer probably came from an old copy. ${OLD_COPY}`;
  }
  const lacking = untilReplaced(later, reads).filter(
    // A read of yet another value may have seen a write that replaced this one.
    (one) =>
      isRead(one) && one.type === 'ok' && (isList(one.value) || hasValue(one, wrong.value ?? null)),
  );
  if (again !== undefined || lacking.length === 0) {
    return `Later answers do not show whether this write survived. So ${what} may be lost, or the wrong answer may have come from an old copy. ${OLD_COPY} ${askAboutLoss(write)}`;
  }
  const next = lacking.length === 1 ? 'A later read' : `${lacking.length} later reads`;
  return `${next} lacked ${what}, too. ${guessFromNodes(write, [wrong, ...lacking], nodeNames)}`;
}

/**
 * One node that lags behind, or believes that it still leads, can give any number of old answers.
 */
function guessFromNodes(
  write: HistoryEvent,
  lacking: readonly HistoryEvent[],
  nodeNames: readonly string[] | undefined,
): string {
  const what = valueText(writtenBy(write));
  const either = `may be lost, or these answers may have come from old copies. ${askAboutLoss(write)} ${OLD_COPY}`;
  const nodes = [...new Set(lacking.flatMap(({ node }) => node ?? []))];
  if (lacking.some(({ node }) => node === undefined)) {
    return `The history does not say which nodes answered. So ${what} ${either}`;
  }
  const names = nodes.map((node) => nodeName(node, nodeNames)).join(', ');
  if (write.type === 'ok' && write.node !== undefined && nodes.includes(write.node)) {
    const writer = nodeName(write.node, nodeNames);
    return `The answers without it came from ${names}, and ${writer} itself had acknowledged it. So ${what} was probably lost. ${LOST_WRITE}`;
  }
  if (nodes.length > 1) return `The answers without it came from ${names}. So ${what} ${either}`;
  const writer =
    write.type !== 'ok' || write.node === undefined
      ? ''
      : `, and ${nodeName(write.node, nodeNames)} had acknowledged it`;
  return `All answers without it came from ${names}${writer}. So ${names} may only have had an old copy. ${OLD_COPY} If ${names} was the leader by then: ${askAboutLoss(write)}`;
}

/** A write with an unknown outcome was promised only by the read that showed it. */
function askAboutLoss({ type }: HistoryEvent): string {
  return type === 'ok' ? LOST_WRITE : 'Did a node apply this write before it was committed?';
}

/**
 * Whether another operation wrote the same value, so that a read of it shows nothing about this
 * write.
 */
function isWrittenAgain(write: HistoryEvent, { history, reads }: Search): boolean {
  return history.some(
    (one) =>
      (one.type === 'ok' || one.type === 'info') &&
      one.key === write.key &&
      one.index !== write.index &&
      !reads.includes(one.f) &&
      sameJson(writtenBy(one), writtenBy(write)),
  );
}

/** The answers before the next one to an operation that may have replaced the value. */
function untilReplaced(
  answers: readonly HistoryEvent[],
  reads: readonly string[],
): readonly HistoryEvent[] {
  const keeps = [...reads, 'append', 'add'];
  const end = answers.findIndex(({ type, f }) => type !== 'fail' && !keeps.includes(f));
  return end < 0 ? answers : answers.slice(0, end);
}

/** The value that an operation writes, appends or adds. */
export function writtenBy({ f, value = null }: HistoryEvent): Json {
  if (f === 'delete') return null;
  return f === 'cas' && isList(value) ? (value[1] ?? null) : value;
}

/** Whether a read has a value, or has it in its list. */
function hasValue({ type, value = null }: HistoryEvent, written: Json): boolean {
  if (type !== 'ok') return false;
  return sameJson(value, written) || (isList(value) && value.some((one) => sameJson(one, written)));
}
