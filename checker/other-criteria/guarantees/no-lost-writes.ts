import { type JsonKey, jsonKey } from '../../core/history/json.ts';
import type { Operation } from '../../core/history/operation.ts';
import { valueText } from '../../core/history/text.ts';
import {
  rejectDifferentAnswer,
  rejectMissingAnswer,
  rejectMissingArgument,
  rejectReadArgument,
} from '../../core/models/objections.ts';
import { plural } from '../../plural.ts';
import {
  type Context,
  describeFailedWrite,
  ensureEntry,
  type GuaranteeModel,
  isFinal,
  sumOf,
} from './guarantee-model.ts';

/** Whether a final read began after the last acknowledged write of a key: 1 or 0. */
interface KeyFacts {
  readonly checked: number;
}

/**
 * A register whose reads may be stale. In the end, it has a value that no acknowledged write has
 * replaced.
 */
export const noLostWrites: GuaranteeModel<KeyFacts> = {
  name: 'no-lost-writes',
  describe: 'no acknowledged write is lost',
  operationNames: ['write', 'read'],
  judge: (operations, context) => {
    for (const operation of operations) validate(operation, context);
    const writes = operations.filter(({ f }) => f === 'write');
    const byValue = new Map<JsonKey, Operation[]>();
    for (const write of writes)
      ensureEntry(byValue, jsonKey(write.input ?? null), () => []).push(write);
    const listSources = ({ output = null }: Operation) => byValue.get(jsonKey(output)) ?? [];
    const acknowledged = writes.filter(({ outcome }) => outcome === 'ok');
    const reads = operations.filter(({ f, outcome }) => f === 'read' && outcome === 'ok');
    for (const read of reads) findMadeUp(read, listSources(read), context);
    const finalReads = listFinalReads(reads, context);
    for (const read of finalReads) findLost(read, listSources(read), acknowledged, context);
    const isVacuous = acknowledged.length === 0;
    const isRead = ({ callAt }: Operation) =>
      acknowledged.every((operation) => operation.returnAt < callAt);
    const isChecked = !isVacuous && finalReads.some(isRead);
    const doubt =
      'no final read began after the last acknowledged write, so a loss would go unnoticed';
    return {
      facts: { checked: Number(isChecked) },
      doubt: isChecked ? null : doubt,
      isVacuous,
    };
  },
  describeBasis: (facts, isValid) =>
    isValid ? [`the final reads covered ${plural(sumOf(facts, 'checked'), 'written key')}`] : [],
};

function validate(operation: Operation, { refuse }: Context): void {
  const problem =
    operation.f === 'write'
      ? (rejectMissingArgument(operation) ?? rejectDifferentAnswer(operation))
      : (rejectMissingAnswer(operation) ?? rejectReadArgument(operation));
  if (problem !== null) refuse(operation, problem);
}

/**
 * In a file, the marked reads and the last. In a run, the last answer of each node, which may have
 * caught up since its first.
 */
function listFinalReads(reads: readonly Operation[], context: Context): readonly Operation[] {
  const final = reads.filter((read) => isFinal(read, context));
  if (context.settledAt === undefined) return [...new Set([...final, ...reads.slice(-1)])];
  const byNode = new Map(final.map((read) => [context.nodeOf?.(read.id), read]));
  // A driver does not say which node has answered.
  if (byNode.size > 1) byNode.delete(undefined);
  return [...byNode.values()];
}

function mayExplain(write: Operation, read: Operation): boolean {
  return write.outcome !== 'fail' && write.callAt <= read.returnAt;
}

function findMadeUp(read: Operation, sources: readonly Operation[], context: Context): void {
  const { output = null, returnAt } = read;
  if (output === null || sources.some((write) => mayExplain(write, read))) return;
  const failed = sources.find(({ callAt }) => callAt <= returnAt);
  context.report('made-up value', read, failed ? [failed] : [], () => {
    const why = failed ? describeFailedWrite(failed) : 'which nobody had written';
    return `${context.who(read)} returned ${valueText(output)} at ${context.when(returnAt)}, ${why}`;
  });
}

function findLost(
  read: Operation,
  sources: readonly Operation[],
  acknowledged: readonly Operation[],
  { who, when, report }: Context,
): void {
  const last = acknowledged.findLast(({ returnAt }) => returnAt < read.callAt);
  const possible = sources.filter((write) => mayExplain(write, read));
  if (last === undefined || possible.some(({ returnAt }) => returnAt >= last.callAt)) return;
  report('lost write', read, [...possible.slice(-1), last], () => {
    const answer = `${who(read)} returned ${valueText(read.output ?? null)}`;
    return `at the end, ${answer}, although the write of ${valueText(last.input ?? null)} had been acknowledged at ${when(last.returnAt)}`;
  });
}
