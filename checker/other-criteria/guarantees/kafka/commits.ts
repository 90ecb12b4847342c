import type { Operation } from '../../../core/history/operation.ts';
import { valueText } from '../../../core/history/text.ts';
import { countLeading } from '../../../count-leading.ts';
import { type Context, ensureEntry } from '../guarantee-model.ts';
import type { KafkaLog } from './log.ts';
import { type Offsets, parseOffsets } from './steps.ts';

export const COMMIT = 'commit_offsets';
export const LIST_COMMITTED = 'list_committed_offsets';

/** A commit of a higher offset than all that were called before it. */
interface Advance {
  readonly offset: number;
  readonly commit: Operation;
}

/**
 * Reports committed offsets that are too high: a consumer that resumes there would skip a message
 * that nobody has committed. One that is too low only repeats messages, which is allowed.
 */
export function checkCommits(
  operations: readonly Operation[],
  logOf: (key: string) => KafkaLog,
  context: Context,
): void {
  const { who, when, report } = context;
  const advances = collectAdvances(operations, context);
  for (const list of operations) {
    if (list.f !== LIST_COMMITTED || list.outcome !== 'ok') continue;
    for (const [key, offset] of readOffsets(list, 'ok', context)) {
      const all = advances.get(key) ?? [];
      const begun = countLeading(
        all.length,
        (at) => (all[at]?.commit.callAt ?? 0) <= list.returnAt,
      );
      const highest = all[begun - 1];
      const log = logOf(key);
      const skipped = log.findBetween(highest?.offset ?? -Infinity, offset);
      if (skipped === undefined) continue;
      const contradicts = [...(highest === undefined ? [] : [highest.commit]), skipped.shownBy];
      report('uncommitted offset', list, contradicts, () => {
        const listed = `${who(list)} listed ${offset} as the committed offset of ${log.name} at ${when(list.returnAt)}`;
        const committed = highest === undefined ? 'any' : `more than ${highest.offset}`;
        return `${listed}, but nobody had committed ${committed}. A consumer would skip the message at offset ${skipped.offset}`;
      });
    }
  }
}

function collectAdvances(operations: readonly Operation[], context: Context) {
  const advances = new Map<string, Advance[]>();
  for (const commit of operations) {
    if (commit.f !== COMMIT) continue;
    for (const [key, offset] of readOffsets(commit, 'invoke', context)) {
      const all = ensureEntry(advances, key, () => []);
      const isHigher = offset > (all.at(-1)?.offset ?? -Infinity);
      if (isHigher && commit.outcome !== 'fail') all.push({ offset, commit });
    }
  }
  return advances;
}

function readOffsets(operation: Operation, event: 'invoke' | 'ok', { refuse }: Context): Offsets {
  const value = event === 'ok' ? operation.output : operation.input;
  const expected = `expected the ${event} of ${operation.f} to carry {key:offset,…}`;
  return parseOffsets(value) ?? refuse(operation, `${expected}, got ${valueText(value)}`);
}
