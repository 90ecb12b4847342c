import { keyText, operationName, valueText } from '../../../checker/core/history/text.ts';
import { partOf, visible } from '../../../checker/core/history/visible.ts';
import type { HistoryEvent } from '../../../checker/index.ts';
import { findAnswer, pairEvents } from '../../../workloads/pair-events.ts';
import { wasInForce } from '../../base/fault-times.ts';
import { nodeName } from '../../base/network.ts';
import type { Advice, TracedWrongRead } from '../../contract/trace-check.ts';
import type { FaultRecord } from '../../nemesis/fault-record.ts';
import { isStop } from '../../nemesis/faults/list.ts';
import { aboutAnswer, cite, findMissedWrite, READ_RULE } from '../findings/answers/advice.ts';
import type { CheckSummary } from '../findings/check-summary.ts';
import type { WrongAnswerFinding } from '../findings/finding.ts';
import type { ClueLine, LeaderRecord, StoryLine } from '../records/results.ts';

/**
 * Finds a write that was called and acknowledged while its node was cut off from a majority. No
 * store can guarantee such a write, so this is often where a violation began.
 *
 * @param untilNs when clients saw the violation. If omitted, no write is found
 * @param shown the answers that prove the violation. A write among them is preferred to the first
 */
export function acknowledgedAlone(
  history: readonly HistoryEvent[],
  faults: readonly FaultRecord[],
  reads: readonly string[],
  untilNs = 0,
  shown: readonly HistoryEvent[] = [],
): HistoryEvent | null {
  const pairs = pairEvents(history.filter(({ time = 0 }) => time <= untilNs));
  const all = pairs.flatMap(({ call, answer }) => {
    if (answer?.type !== 'ok' || answer.node === undefined || reads.includes(answer.f)) return [];
    return findCut(faults, answer.node, call.time ?? 0, answer.time ?? 0) ? answer : [];
  });
  const isShown = ({ index }: HistoryEvent) => shown.some((answer) => answer.index === index);
  return all.findLast(isShown) ?? all[0] ?? null;
}

/** The fault that kept a node from reaching a majority for all of this time. */
function findCut(
  faults: readonly FaultRecord[],
  node: number,
  fromNs: number,
  toNs: number,
): FaultRecord | undefined {
  return faults.find(
    (fault) => fault.withoutMajority?.includes(node) && wasInForce(fault, fromNs, toNs),
  );
}

/**
 * Returns advice if the node of a stale read had been cut off ever since the others accepted the
 * write that it missed, or was a paused leader at that time. That explains the answer, so nothing
 * suggests that the write is lost. Null otherwise.
 *
 * @param answers the answers that contradict each other. The last one is wrong
 */
export function explainCutOffRead(
  history: readonly HistoryEvent[],
  answers: readonly HistoryEvent[],
  { faults, leaders = [], reads, nodeNames }: CutOffContext,
): Advice | null {
  const wrong = answers.at(-1);
  const write = findMissedWrite(answers, reads);
  if (wrong?.node === undefined || write?.node === undefined || write.node === wrong.node)
    return null;
  const call = history.findLast(
    ({ process, index }) => process === write.process && index < write.index,
  );
  const cut = findCut(faults, wrong.node, call?.time ?? 0, wrong.time ?? 0);
  const fault = cut ?? findLeaderPause(faults, leaders, wrong, write);
  if (fault === undefined) return null;
  const [reader, writer] = [wrong.node, write.node].map((node) => nodeName(node, nodeNames));
  const fact = cut
    ? `${reader} was cut off from a majority from before ${writer} accepted the write until it answered the read.`
    : `${reader} was paused as the leader. ${writer} accepted the write meanwhile, and ${reader} answered the read after it had woken up.`;
  const look = `${fact} So ${reader} probably answered from an old copy.`;
  return aboutAnswer(cite('cut-off node reads', READ_RULE, look, { fault: fault.id }), wrong);
}

/**
 * The last fault that stopped the reading node, if it was a pause during which that node was
 * replaced as leader and missed the write.
 */
function findLeaderPause(
  faults: readonly FaultRecord[],
  leaders: readonly LeaderRecord[],
  { node = 0, time: readNs = 0 }: HistoryEvent,
  { time: writtenNs = 0 }: HistoryEvent,
): FaultRecord | undefined {
  const hasHit = (hit: Pick<FaultRecord, 'nodes' | 'startNs'>) =>
    hit.nodes.includes(node) && (hit.startNs ?? Infinity) < readNs;
  const last = faults.findLast(
    (fault) => isStop(fault) && fault.kind !== 'ambush' && hasHit(fault),
  );
  if (last?.kind !== 'pause' || !wasInForce(last, writtenNs, writtenNs)) return undefined;
  const isStruckLater = faults.some(({ strikes = [] }) =>
    strikes.some((strike) => hasHit(strike) && strike.startNs > writtenNs),
  );
  const hasLed = leaders.findLast(({ atNs }) => atNs <= (last.startNs ?? 0))?.node === node;
  return hasLed && !isStruckLater ? last : undefined;
}

/** What is needed to tell whether a node was cut off when it answered. */
interface CutOffContext {
  /** Without the leaders, a pause is never given as the explanation of a read. */
  readonly leaders?: readonly LeaderRecord[];
  readonly faults: readonly FaultRecord[];
  readonly reads: readonly string[];
  readonly nodeNames: readonly string[] | undefined;
}

/**
 * How many answers are shown besides the wrong one. More would bury the latest, which matter most.
 */
const MAX_ANSWERS = 7;
const MAX_CLUE_ANSWERS = 3;
/** The maximum length of a value in an answer, because the answer must fit on one line. */
const MAX_VALUE_LENGTH = 24;

/**
 * The answers to clients that contradict each other, if there are some. The last one in the list is
 * wrong.
 */
export function wrongAnswersOf(
  history: readonly HistoryEvent[],
  check: CheckSummary | null,
  [misordered]: readonly WrongAnswerFinding[],
): readonly HistoryEvent[] {
  const [first] = check?.counterexamples ?? [];
  if (first === undefined) return misordered?.answers ?? [];
  const { violatingOperation, conflictingOperations = [] } = first;
  const others = conflictingOperations.filter((call) => call !== violatingOperation);
  return findAnswers(history, [...others.slice(-MAX_ANSWERS), violatingOperation]);
}

/** The errors of operations that would explain the first violation if they took effect. */
export function findDoubtedErrors(
  history: readonly HistoryEvent[],
  check: CheckSummary | null,
): readonly HistoryEvent[] {
  return findAnswers(history, check?.counterexamples[0]?.failedOperations ?? []);
}

/** Adds the answers that the explanation of the first violation names. The wrong one stays last. */
export function addNamedAnswers(
  history: readonly HistoryEvent[],
  check: CheckSummary | null,
  answers: readonly HistoryEvent[],
): readonly HistoryEvent[] {
  const { namedOperations = [], failedOperations = [] } = check?.counterexamples[0] ?? {};
  const named = findAnswers(history, [...namedOperations, ...failedOperations]);
  const others = named.filter(({ index }) => answers.every((answer) => answer.index !== index));
  return answers.length === 0 ? [] : [...others, ...answers];
}

function findAnswers(history: readonly HistoryEvent[], calls: readonly number[]): HistoryEvent[] {
  return calls.flatMap((call) => {
    const value = history[call]?.value;
    const answer = findAnswer(history, call);
    // The answer to a write may not repeat its value.
    return answer === undefined ? [] : { ...(value !== undefined && { value }), ...answer };
  });
}

/**
 * Adds the answers that clients got to the nodes' trace of the first violation. For a store without
 * traces, the story still has these answers.
 */
export function withAnswers(
  traced: readonly StoryLine[],
  answers: readonly HistoryEvent[],
  alone: HistoryEvent | null = null,
  wordAnswer: (answer: HistoryEvent) => string | undefined = () => undefined,
): readonly StoryLine[] {
  // If a node did something wrong before any client could see it, that is the story.
  if (traced.some(({ isWrong }) => isWrong === true)) return traced;
  const others = answers.filter(({ index }) => index !== alone?.index);
  const told = [...(alone === null ? [] : [alone]), ...others].flatMap((answer): StoryLine[] => {
    const { node, time: atNs = 0 } = answer;
    if (node === undefined) return [];
    const isWrong = answer === alone || answer === answers.at(-1);
    const text = `${answerText(answer, wordAnswer(answer))}${answer === alone ? ', although it is cut off from a majority' : ''}`;
    return [{ node, atNs, text, ...(isWrong ? { isWrong } : { isPremise: true }) }];
  });
  // What a node did after the last answer cannot have caused it.
  const causes = traced.filter(
    ({ atNs }) => told.length === 0 || told.some((line) => atNs <= line.atNs),
  );
  return [...causes, ...told].sort((a, b) => a.atNs - b.atNs);
}

/** Returns the wrong one of these answers if it comes from a read that missed a write. */
export function findStaleRead(
  history: readonly HistoryEvent[],
  answers: readonly HistoryEvent[],
  reads: readonly string[],
): TracedWrongRead | null {
  const wrong = answers.at(-1);
  if (wrong?.node === undefined || !reads.includes(wrong.f)) return null;
  // Another read may have seen a write whose own answer never came.
  const hasEarlierRead = answers.slice(0, -1).some(({ f }) => reads.includes(f));
  const { node, process, logIndex: index, time: answeredNs = 0 } = wrong;
  const isBehind = index !== undefined && answers.some(({ logIndex = 0 }) => logIndex > index);
  if (!hasEarlierRead && !isBehind && findMissedWrite(answers, reads) === undefined) return null;
  const call = history.findLast(
    ({ type, process: caller, time = 0 }) =>
      type === 'invoke' && caller === process && time < answeredNs,
  );
  if (call?.time === undefined) return null;
  return { node, calledNs: call.time, answeredNs, ...(index !== undefined && { index }) };
}

/** Adds the answers around a stale read to what the traces show of it. */
export function withRead(
  traced: readonly ClueLine[],
  answers: readonly HistoryEvent[],
  read: TracedWrongRead | null,
): readonly ClueLine[] {
  if (read === null || traced.length === 0 || traced.some(({ isWrong }) => isWrong)) return traced;
  const text = `is asked by process ${answers.at(-1)?.process}`;
  // Answers from the part of the log that the read saw explain nothing, and neither do later ones.
  const telling = answers.filter(
    ({ logIndex = Infinity, time = 0 }, at) =>
      (logIndex > (read.index ?? 0) && time <= read.answeredNs) || at === answers.length - 1,
  );
  const told = withAnswers([], telling.slice(-MAX_CLUE_ANSWERS)).map(
    ({ isPremise, ...line }) => line,
  );
  const call = { node: read.node, atNs: read.calledNs, text };
  return [...traced, call, ...told].sort((a, b) => a.atNs - b.atNs);
}

function answerText(answer: HistoryEvent, words?: string): string {
  const { type, process, f, key, value, logIndex, error } = answer;
  const on = key === undefined ? '' : ` on ${keyText(String(key))}`;
  const entry = logIndex === undefined ? '' : ` (log entry ${logIndex})`;
  // Null is a real result for a successful read, but means no value for a delete or a failed read.
  const name = operationName(f, value);
  const hasValue = value !== undefined && (value !== null || (type === 'ok' && name !== 'delete'));
  const what = words ?? (hasValue ? `${name} ${shorten(valueText(value))}` : name);
  const why = error === undefined ? '' : ` (${valueText(error)})`;
  if (type === 'info') return `leaves process ${process} in doubt about ${what}${on}${why}`;
  return `answers process ${process}: ${what}${on}${type === 'fail' ? ` failed${why}` : ''}${entry}`;
}

function shorten(text: string): string {
  return visible(text.length > MAX_VALUE_LENGTH ? `${partOf(text, 0, MAX_VALUE_LENGTH)}…` : text);
}

/**
 * Marks the event that the clues blame as the wrong one, because the last event of a broken rule
 * may be harmless.
 */
export function markWrongClue(
  story: readonly StoryLine[],
  clues: readonly ClueLine[],
): readonly StoryLine[] {
  const wrong = clues.find(({ isWrong }) => isWrong);
  if (wrong === undefined) return story;
  const { node, atNs, text } = wrong;
  const known = story.find(
    (line) => line.node === node && line.atNs === atNs && line.text === text,
  );
  const all = known ? story : [...story, { node, atNs, text }].sort((a, b) => a.atNs - b.atNs);
  return all.map(({ isWrong, isPremise, ...line }: StoryLine) => {
    if (line.node === node && line.atNs === atNs && line.text === text)
      return { ...line, isWrong: true };
    return isWrong || isPremise ? { ...line, isPremise: true } : line;
  });
}

/** How many leader changes the story shows. */
const MAX_LEADERS = 4;

/** What became of a leader. Silence does not show that it has stepped down. */
const FORMER = {
  leads: 'still claims to be the leader',
  follows: 'reports that it is no longer the leader',
  unknown: 'is unreachable, and may still believe that it is the leader',
  unrecorded: 'either reports that it is no longer the leader, or is unreachable',
} as const;

/** Who was seen to lead before a violation, for stores whose traces do not show it. */
export function leadersBefore(
  leaders: readonly LeaderRecord[],
  untilNs = -1,
): readonly StoryLine[] {
  const changes = leaders
    .filter(({ node, atNs }, at) => atNs <= untilNs && node !== leaders[at - 1]?.node)
    .slice(-MAX_LEADERS);
  return changes.flatMap(({ node, atNs, former }, at) => {
    const old = changes[at - 1]?.node ?? null;
    return [
      ...(old === null
        ? []
        : [{ node: old, atNs, text: FORMER[former ?? 'unrecorded'], leads: former === 'leads' }]),
      ...(node === null ? [] : [{ node, atNs, text: 'claims to be the leader', leads: true }]),
    ];
  });
}
