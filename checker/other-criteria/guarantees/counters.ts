import type { Operation } from '../../core/history/operation.ts';
import { valueText } from '../../core/history/text.ts';
import { describeWrongType } from '../../core/models/objections.ts';
import { plural } from '../../plural.ts';
import {
  type Context,
  type GuaranteeModel,
  isFinal,
  type ObjectJudgement,
  sumOf,
} from './guarantee-model.ts';

type CounterFacts = { readonly finalReads: number; readonly otherReads: number };
type Range = [least: bigint, most: bigint];

/** Large, different amounts can double the number of possible sums with each timeout. */
const MAX_RANGES = 1000;

/** Maelstrom's `pn-counter`: reads may be stale, but each final read returns the sum. */
export const pnCounter: GuaranteeModel<CounterFacts> = {
  name: 'pn-counter',
  describe: 'every node returned the sum of all acknowledged additions',
  operationNames: ['add', 'read'],
  judge,
  describeBasis: (facts, isValid) => {
    const final = sumOf(facts, 'finalReads');
    const other = sumOf(facts, 'otherReads');
    const unchecked = `not checked: ${plural(other, 'read')} before the ${plural(final, 'final read')}`;
    return isValid && other > 0 ? [`${unchecked}; to check all, pass --model counter`] : [];
  },
};

/** The same promise. Only its clients differ: they never subtract. */
export const gCounter: GuaranteeModel<CounterFacts> = { ...pnCounter, name: 'g-counter' };

function judge(operations: readonly Operation[], context: Context): ObjectJudgement<CounterFacts> {
  const reads = operations.filter(({ f, outcome }) => f === 'read' && outcome === 'ok');
  const finalReads = reads.filter((read) => isFinal(read, context));
  const facts = { finalReads: finalReads.length, otherReads: reads.length - finalReads.length };
  const unknown: bigint[] = [];
  let sum = 0n;
  for (const add of operations.filter(({ f, outcome }) => f === 'add' && outcome !== 'fail')) {
    if (!Number.isSafeInteger(add.input))
      context.refuse(add, describeWrongType('the value of an add', 'a whole number', add.input));
    if (add.output === false)
      context.refuse(
        add,
        'expected the ok of add to mean that it succeeded, got false; write fail if it did not',
      );
    const amount = BigInt(add.input as number);
    if (add.returnAt < (finalReads[0]?.callAt ?? Infinity)) sum += amount;
    else unknown.push(amount);
  }
  const { ranges, isExact } = listPossibleSums(sum, unknown);
  for (const read of finalReads) {
    const { output } = read;
    const seen = parseSum(read);
    if (seen !== null && ranges.some(([least, most]) => least <= seen && seen <= most)) continue;
    context.report('wrong sum', read, [], () => {
      const excuse = `, and ${plural(unknown.length, 'addition')} with an unknown outcome cannot explain the difference`;
      return `at the end, ${context.who(read)} returned ${valueText(output)}, but all acknowledged additions have the sum ${sum}${unknown.length === 0 ? '' : excuse}`;
    });
  }
  const isUnsure = !isExact && finalReads.some((read) => parseSum(read) !== sum);
  const doubt = isUnsure
    ? 'the additions with an unknown outcome have too many possible sums'
    : 'no final read was answered, so a lost addition would go unnoticed. In a file, such a read has :final? true';
  return { facts, doubt: isUnsure || finalReads.length === 0 ? doubt : null, isVacuous: false };
}

/**
 * Returns the sum that a read shows, or null if its answer is no whole number. A counter without a
 * value has the sum 0. The file readers keep a number beyond 2^53 as text, so that it stays exact.
 */
function parseSum({ output }: Operation): bigint | null {
  if (output === null || Number.isSafeInteger(output)) return BigInt(Number(output));
  const isLarge =
    typeof output === 'string' && /^-?\d+$/.test(output) && !Number.isSafeInteger(Number(output));
  return isLarge ? BigInt(output) : null;
}

/** The sums with any of the amounts added. Unless it is exact, the result has some more. */
function listPossibleSums(sum: bigint, amounts: readonly bigint[]) {
  let ranges: Range[] = [[sum, sum]];
  let isExact = true;
  // Small amounts first: they fill the gaps that large ones would leave.
  for (const amount of amounts.toSorted((a, b) => Math.abs(Number(a)) - Math.abs(Number(b)))) {
    const moved = ranges.map(([least, most]): Range => [least + amount, most + amount]);
    const all = [...ranges, ...moved].sort(([a], [b]) => Number(a - b));
    isExact &&= ranges.length <= MAX_RANGES;
    ranges = [];
    for (const range of all) {
      const last = ranges.at(-1);
      if (last === undefined || (isExact && last[1] + 1n < range[0])) ranges.push(range);
      else if (range[1] > last[1]) last[1] = range[1];
    }
  }
  return { ranges, isExact };
}
