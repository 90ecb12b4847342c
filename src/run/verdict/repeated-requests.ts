/** Finds the requests that the network delivered again, and that may explain a wrong answer. */
import type { Json } from '../../../checker/core/history/event.ts';
import { sameJson } from '../../../checker/core/history/json.ts';
import type { HistoryEvent } from '../../../checker/index.ts';
import { pairEvents } from '../../../workloads/pair-events.ts';
import type { RepeatedRequest } from '../../contract/system.ts';
import { findMissedWrite } from '../findings/answers/advice.ts';
import { listWrittenTexts } from '../findings/answers/anomaly.ts';
import { expectedBy, isMismatch, writtenBy } from '../findings/answers/misses.ts';
import { ofType, type RunRecords } from '../records/records.ts';

type Records = Pick<RunRecords, 'history' | 'observations'>;

/** An operation that may have changed the key of a wrong answer. */
interface Write {
  readonly call: HistoryEvent;
  readonly value: Json;
  readonly isCertain: boolean;
}

/**
 * Finds a duplicated request that would explain a wrong answer if the store executed it twice.
 * Undefined if there is none, or if the answering node was merely lagging.
 *
 * @param answers the answers that contradict each other. The last one is wrong
 */
export function findExplainingRepeat(
  records: Records,
  answers: readonly HistoryEvent[],
  reads: readonly string[],
): RepeatedRequest | undefined {
  const wrong = answers.at(-1);
  if (wrong === undefined) return undefined;
  const writes = listWrites(records.history, wrong, reads);
  const answer = findMissedWrite(answers, reads);
  const missed = writes
    .filter(({ call }) => call.index < wrong.index)
    .findLast(({ call, value }) =>
      isMismatch(wrong)
        ? sameJson(value, expectedBy(wrong))
        : call.process === answer?.process && call.index < answer.index,
    );
  const isOnlyBehind =
    (reads.includes(wrong.f) && (wrong.logIndex ?? Infinity) < (answer?.logIndex ?? 0)) ||
    (missed !== undefined && isReadLater(records.history, wrong, missed, writes, reads));
  if (isOnlyBehind) return undefined;
  const [fromNs, toNs] = [missed?.call.time ?? 0, wrong.time ?? 0];
  return listSuspectRepeats(records, answers, reads).findLast(
    ({ key, atNs }) => isKeyOf(wrong, key) && fromNs <= atNs && atNs <= toNs,
  );
}

/** The requests that the network delivered again, except those that cannot explain the answer. */
export function listSuspectRepeats(
  { history, observations }: Records,
  answers: readonly HistoryEvent[],
  reads: readonly string[],
): readonly RepeatedRequest[] {
  const repeats = ofType(observations, 'repeated').flatMap(({ requests }) => requests);
  const wrong = answers.at(-1);
  const seen = wrong && findSeenValue(wrong, reads);
  if (wrong === undefined || seen === undefined) return repeats;
  // A program has no request that removes a key, so no duplicate can explain a missing value.
  if (seen === null) return [];
  if (typeof seen === 'object') return repeats;
  // A cas with an unknown outcome may have turned the repeated value into the one that was seen.
  const sources = listWrites(history, wrong, reads)
    .filter(({ call, value, isCertain }) => call.f === 'cas' && !isCertain && value === seen)
    .map(({ call }) => expectedBy(call));
  const texts = [seen, ...sources].map((value) => JSON.stringify(value));
  return repeats.filter(({ text }) =>
    listWrittenTexts(text).some((written) => texts.includes(written)),
  );
}

/** The value that the key had according to an answer. Undefined if the answer does not say. */
function findSeenValue(answer: HistoryEvent, reads: readonly string[]): Json | undefined {
  if (answer.type !== 'ok') return undefined;
  if (reads.includes(answer.f)) return answer.value ?? null;
  return answer.f === 'cas' ? expectedBy(answer) : undefined;
}

function listWrites(
  history: readonly HistoryEvent[],
  { key }: HistoryEvent,
  reads: readonly string[],
): readonly Write[] {
  return pairEvents(history.filter((event) => event.key === key && !reads.includes(event.f)))
    .filter(({ answer }) => answer?.type !== 'fail')
    .map(({ call, answer }) => ({
      call,
      value: writtenBy(call),
      isCertain: answer?.type === 'ok',
    }));
}

/** Whether the node of the wrong answer later showed the value that only the missed write wrote. */
function isReadLater(
  history: readonly HistoryEvent[],
  wrong: HistoryEvent,
  missed: Write,
  writes: readonly Write[],
  reads: readonly string[],
): boolean {
  // A comparison can fail although the node has the value.
  if (isMismatch(wrong)) return false;
  if (writes.some((write) => write !== missed && sameJson(write.value, missed.value))) return false;
  return history.some((event) => {
    const isLater =
      event.index > wrong.index && event.key === wrong.key && event.node === wrong.node;
    const seen = isLater ? findSeenValue(event, reads) : undefined;
    return seen !== undefined && sameJson(seen, missed.value);
  });
}

function isKeyOf({ key }: HistoryEvent, sent: string): boolean {
  return sent === key || sent === String(key).replace(/^[a-z]+/, '');
}
