import type { Subject } from '../../engines/engine.ts';
import type { ValueOperations } from '../../engines/set/group-by-value.ts';
import type { GrowthConflict } from '../../engines/set/order-growing.ts';
import type { ValueConflict } from '../../engines/set/order-one-value.ts';
import type { IncomparableReads } from '../../engines/set/reads.ts';
import type { Json } from '../../history/event.ts';
import { isList, jsonKey } from '../../history/json.ts';
import type { Operation } from '../../history/operation.ts';
import { type Wording, wordingOf } from '../wording.ts';

const WHAT = 'the set';
/** How many values of a set are shown. */
const SHOWN = 4;

/** Explains why the operations on one value have no linearization. */
export function explainValueConflict(
  subject: Subject,
  { culprits }: ValueConflict,
  { add, remove }: ValueOperations,
): string {
  const say = wordingOf(subject, WHAT, culprits);
  const [first] = culprits;
  const value = say.value((add ?? first)?.input);
  if (culprits.length === 1 && first !== undefined) {
    return `${describe(first, say)}, but ${value} was never added.`;
  }
  const all = culprits.toSorted((a, b) => a.callAt - b.callAt).map((one) => describe(one, say));
  const once = remove === null ? 'added once and never removed' : 'added and removed once';
  return `${value} was ${once}, and no order explains these operations: ${all.join('; ')}.`;
}

/** Explains a read that returned a value more than once. */
export function explainDuplicate(subject: Subject, read: Operation, value: Json): string {
  const say = wordingOf(subject, WHAT, [read]);
  const what = `process ${read.process}'s read of ${say.where} ${say.when(read)}`;
  return `${what} returned ${say.value(value)} twice, but a set holds a value only once.`;
}

/** Explains two reads that each lack a value which the other saw. */
export function explainIncomparable(subject: Subject, reads: IncomparableReads): string {
  const { one, other, onlyInOne, onlyInOther } = reads;
  const say = wordingOf(subject, WHAT, [one, other]);
  const about = [onlyInOne, onlyInOther];
  return `${describe(one, say, about)}, and ${describe(other, say, about)}: each lacks a value that the other has, but nothing was ever removed.`;
}

/** Explains why no order of the adds fits what was read. */
export function explainGrowthConflict(subject: Subject, conflict: GrowthConflict): string {
  if (conflict.kind === 'never added') {
    const say = wordingOf(subject, WHAT, [conflict.seenBy]);
    const { input = null, output } = conflict.seenBy;
    const seen = isList(output) ? output : [input];
    const value = seen.find((one) => jsonKey(one) === conflict.value);
    return `${describe(conflict.seenBy, say)}, but ${say.value(value)} was never added.`;
  }
  const { first, second, firstAdd, secondAdd, between } = conflict;
  const say = wordingOf(subject, WHAT, [first, second, ...(between === null ? [] : [between])]);
  const [value, otherValue] = [firstAdd, secondAdd].map(({ input }) => say.value(input));
  const why =
    between === null
      ? `${value} was added only once and never removed`
      : `${describe(between, say)}, with ${value} and without ${otherValue}, so ${value} was added first`;
  const [before, after] = [second, first].map((one) =>
    describe(one, say, [firstAdd.input ?? null]),
  );
  return `${before}, and after that ${after}, but ${why}.`;
}

/** @param about the values that matter in a read that is too long to be shown */
function describe(operation: Operation, say: Wording, about: readonly Json[] = []): string {
  const { process, f, input, output } = operation;
  const when = say.when(operation);
  const value = say.value(input);
  switch (f) {
    case 'add':
      return `process ${process} added ${value} to ${say.where} ${when}`;
    case 'remove':
      return `process ${process} removed ${value} from ${say.where} ${when}`;
    case 'contains':
      return `process ${process} ${output === true ? 'found' : 'did not find'} ${value} in ${say.where} ${when}`;
    default: {
      const isLong = isList(output) && output.length > SHOWN;
      const text = isLong ? shorten(output, say, about) : say.value(output);
      return `process ${process} read ${text} from ${say.where} ${when}`;
    }
  }
}

function shorten(values: readonly Json[], say: Wording, about: readonly Json[]): string {
  const known = new Set(values.map(jsonKey));
  const parts = about.map(
    (one) => `${known.has(jsonKey(one)) ? 'with' : 'without'} ${say.value(one)}`,
  );
  return [`${values.length} values`, parts.join(' and ')].filter((part) => part !== '').join(' ');
}
