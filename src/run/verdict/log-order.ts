import {
  keyText,
  momentText,
  operationName,
  tiesText,
} from '../../../checker/core/history/text.ts';
import { aside, asProof, phrase } from '../../../checker/core/models/phrase.ts';
import type { HistoryEvent } from '../../../checker/index.ts';
import { pairEvents } from '../../../workloads/pair-events.ts';
import type { WrongAnswerFinding } from '../findings/finding.ts';

/** An answer with its index in the replicated log. */
type Indexed = HistoryEvent & { readonly logIndex: number };

/**
 * Finds answers whose log indices contradict each other. An operation that began after another one
 * was answered must come later in the log, even if their keys differ. So this finds old reads and
 * lost writes that the values alone do not reveal. Returns the first of each kind.
 *
 * @param reads the operations that may share an index with others
 */
export function logOrderProblems(
  history: readonly HistoryEvent[],
  reads: readonly string[],
): readonly WrongAnswerFinding[] {
  /** The answers that had a higher log index than all earlier ones. */
  const highest: Indexed[] = [];
  const writes = new Map<number, Indexed>();
  let reversed: WrongAnswerFinding | null = null;
  let shared: WrongAnswerFinding | null = null;
  for (const { call, answer: event } of pairEvents(history)) {
    if (event === null || !isIndexed(event)) continue;
    const isRead = reads.includes(event.f);
    const before = highest.findLast(({ index }) => index < call.index);
    if (before !== undefined && event.logIndex < before.logIndex + (isRead ? 0 : 1)) {
      const verb = isRead ? 'saw the log only up to' : 'became log';
      const at = createTimeText([before, call, event]);
      const when = `called at ${at(call)}, answered at ${at(event)}`;
      const tie = at(before) === at(call) ? `. ${tiesText([[before.process, call.process]])}` : '';
      reversed ??= {
        kind: isRead ? 'outdated state' : 'answers out of order',
        detail: phrase`${operationText(event)} ${aside(`(${when})`)} ${verb} entry ${event.logIndex}${asProof(', ', `but ${earlierText(before, at(before), reads)}${tie}`)}`,
        answers: [before, event],
      };
    }
    const other = isRead ? undefined : writes.get(event.logIndex);
    if (other !== undefined) {
      const at = createTimeText([other, event]);
      const [first = [], two = []] = [other, event].map(
        (each) => phrase`${operationText(each)} ${aside(`(answered at ${at(each)})`)}`,
      );
      shared ??= {
        kind: 'answers out of order',
        detail: phrase`${first} and ${two} both became log entry ${event.logIndex}`,
        answers: [other, event],
      };
    }
    if (!isRead) writes.set(event.logIndex, event);
    if (event.logIndex > (highest.at(-1)?.logIndex ?? -Infinity)) highest.push(event);
  }
  return [reversed, shared].filter((problem) => problem !== null);
}

function earlierText(event: Indexed, when: string, reads: readonly string[]): string {
  const what = operationText(event);
  return reads.includes(event.f)
    ? `${what}, answered at ${when}, had seen entry ${event.logIndex}`
    : `entry ${event.logIndex}, ${what}, had been answered at ${when}`;
}

/** A cas that found another value is also in the log. */
function isIndexed(event: HistoryEvent): event is Indexed {
  const isDone = event.type === 'ok' || (event.type === 'fail' && event.error === 'mismatch');
  return isDone && event.logIndex !== undefined;
}

function operationText({ process, f, key = '', value }: HistoryEvent): string {
  return `process ${process}'s ${operationName(f, value)} of ${keyText(key)}`;
}

function createTimeText(events: readonly HistoryEvent[]): (event: HistoryEvent) => string {
  const at = momentText(
    'time',
    events.map(({ time = 0 }) => time),
  );
  return ({ time = 0 }) => at(time);
}
