/**
 * Infers the probable cause of wrong answers. This needs only the history, so it works for every
 * store. Each cause cites its supporting answers. If they fit several causes, there is no advice.
 */
import type { Json } from '../../../../checker/core/history/event.ts';
import { isList, sameJson } from '../../../../checker/core/history/json.ts';
import { operationName, valueText } from '../../../../checker/core/history/text.ts';
import type { HistoryEvent } from '../../../../checker/index.ts';
import { type NodeNames, nodeName } from '../../../base/network.ts';
import { formatSeconds } from '../../../base/time.ts';
import type { Advice, CitedEvent } from '../../../contract/trace-check.ts';
import type { Symptom } from '../symptom.ts';
import {
  expectedBy,
  isMismatch,
  type KeyProblems,
  listLaterSightings,
  type Miss,
  writtenBy,
} from './misses.ts';

export const READ_RULE =
  'An answer includes every write that was acknowledged before the request was sent.';
export const ONCE_RULE = 'Every command takes effect at one moment, and only once.';
const DEFINITE_ERROR_RULE =
  'A definite error promises that the operation has not taken effect, and never will.';

export const FAILED_WRITE = 'failed write';

/** How advice names moments and nodes. */
interface Wording {
  /** Default: seconds. */
  readonly momentOf?: (ns: number) => string;
  readonly nodeNames?: NodeNames;
}

/** Advice that rests on these events. */
export function cite(
  cause: string,
  rule: string,
  look: string,
  ...events: readonly (HistoryEvent | CitedEvent)[]
): Advice {
  const cited = events.map((event) => ('index' in event ? { operation: event.index } : event));
  return { rule, look, cause, cited };
}

/** Marks advice as the explanation of one answer, whichever events it cites. */
export function aboutAnswer(advice: Advice, { index }: HistoryEvent): Advice {
  return { ...advice, subject: { operation: index } };
}

/**
 * Advice for a violation that would disappear if a failed operation had taken effect. Almost any
 * refused write could explain a failed comparison, so an answer must show the operation's value.
 *
 * @param errors the answers to such failed operations
 * @param answers the answers that contradict each other
 */
export function adviseOnError(
  errors: readonly HistoryEvent[],
  answers: readonly HistoryEvent[],
): Advice | null {
  const seen = answers.map((answer) =>
    answer.f === 'cas' ? { ...answer, value: expectedBy(answer) } : answer,
  );
  const failed = errors.find((error) => {
    const value = writtenBy(error);
    return value !== null && seen.some((event) => hasValue(event, value));
  });
  if (failed === undefined) return null;
  const { process, f, error } = failed;
  const fact = `Process ${process} was told that its ${f} had failed, but a client saw its value ${valueText(writtenBy(failed))}.`;
  const guess =
    error === 'mismatch'
      ? 'So it probably ran twice and the client got the second result, or it wrote although its comparison failed.'
      : 'So it probably took effect. A request that may be in a log or still in flight has an unknown outcome, and must not get a definite error.';
  return cite(FAILED_WRITE, DEFINITE_ERROR_RULE, `${fact} ${guess}`, failed);
}

/** For two answers that contradict the order of the log. The second one is wrong. */
export function adviseOnOrder(
  [earlier, wrong]: readonly HistoryEvent[],
  reads: readonly string[],
  nodeNames?: NodeNames,
): Advice | null {
  if (earlier?.term === undefined || wrong?.term === undefined || wrong.term >= earlier.term)
    return null;
  const describe = ({ node, logIndex, term }: HistoryEvent) =>
    `${node === undefined ? 'a node' : nodeName(node, nodeNames)} answered with entry ${logIndex} in term ${term}`;
  const isRead = isReading(wrong, reads);
  const look = `After ${describe(earlier)}, ${describe(wrong)}. So a leader that was replaced probably still ${isRead ? 'serves reads' : 'acknowledges writes'}.`;
  return cite('answer of an old term', isRead ? READ_RULE : ONCE_RULE, look, earlier);
}

/**
 * Advice for an answer that lacks a write, or has an element twice.
 *
 * @param problems the problems of the answer's key
 * @param anomaly the name for all wrong answers of the history together
 */
export function adviseOnAnswer(
  wrong: HistoryEvent,
  problems: KeyProblems,
  anomaly: Symptom,
  wording: Wording = {},
): Advice | null {
  const twice = problems.duplicates.find(({ sighting }) => sighting.answer.index === wrong.index);
  if (twice !== undefined) {
    const look = `The list has ${valueText(twice.write.value)} twice, but one client appended it once. So that request was probably executed twice.`;
    return cite('executed twice', ONCE_RULE, look, twice.write.answer ?? twice.write.call);
  }
  const miss = problems.misses.find(({ sighting }) => sighting.answer.index === wrong.index);
  if (miss === undefined) return null;
  if (anomaly.kind === 'stale read') return adviseOnOldCopy(miss, wording);
  return anomaly.kind === 'lost write' ? adviseOnLoss(miss, problems.misses, wording) : null;
}

function adviseOnOldCopy(miss: Miss, wording: Wording): Advice | null {
  const { nodeNames, momentOf = (ns) => formatSeconds(ns) } = wording;
  const [later] = listLaterSightings(miss);
  if (later === undefined) return null;
  const { write, answer } = later;
  const from = answer.node === undefined ? '' : ` from ${nodeName(answer.node, nodeNames)}`;
  const when = answer.time === undefined ? '' : ` at ${momentOf(answer.time)}`;
  const again = `process ${answer.process} got it${from}${when}`;
  const wasSeen = write.sightings.some(
    (sighting) => sighting.answer.index < miss.sighting.call.index,
  );
  const others = wasSeen ? 'an earlier and a later answer have' : 'a later answer has';
  const look = `The answer is missing ${nameWritten(write.value)}, which ${others}: ${again}. So it probably came from an old copy.`;
  return aboutAnswer(cite('old copy', READ_RULE, look, answer), miss.sighting.answer);
}

/**
 * Reports a loss only if the node that acknowledged the write lacks it too, because a node that
 * lags, or believes that it still leads, can give any number of old answers.
 */
function adviseOnLoss(miss: Miss, all: readonly Miss[], { nodeNames }: Wording): Advice | null {
  // A store that treats 0, "" or false as no value would give the same answer without a loss.
  if (miss.missed.some(({ value }) => value !== null && !value)) return null;
  for (const write of miss.missed) {
    const { node, type } = write.answer ?? {};
    const lacking = all.filter(({ missed }) => missed.includes(write));
    const own = lacking.find(({ sighting }) => sighting.answer.node === node)?.sighting.answer;
    if (node === undefined || type !== 'ok' || own === undefined || lacking.length < 2) continue;
    const look = `${lacking.length} answers lack ${nameWritten(write.value)}, even one of ${nodeName(node, nodeNames)}, which had acknowledged it. So that ${operationName('write', write.value)} was probably lost.`;
    return cite('lost write', READ_RULE, look, write.answer ?? write.call, own);
  }
  return null;
}

function nameWritten(value: Json): string {
  return value === null ? 'the delete' : valueText(value);
}

/** If the last of these answers comes from a read, returns the last earlier write that it lacks. */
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

/** Whether a read has a value, or has it in its list. */
function hasValue({ type, value = null }: HistoryEvent, written: Json): boolean {
  if (type !== 'ok') return false;
  return (
    sameJson(value, written) ||
    (isList(value) && value.some((element) => sameJson(element, written)))
  );
}
