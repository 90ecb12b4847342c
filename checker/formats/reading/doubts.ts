import type { CheckVerdict } from '../../result.ts';
import { withFile } from '../bytes/standard-input.ts';
import { extendError, FileFormatError } from '../file-format-error.ts';
import { addFields } from './reading.ts';

/** Another reading that the contents of a file suggest. */
export interface Doubt {
  /** The field that it is about. Doubts about different fields can be true together. */
  readonly role: string;
  /** What would be true: `id is the key`. */
  readonly claim: string;
  /** What to add to `--fields` if it is true. */
  readonly fields: string;
  /** What to add if it is not. Without this, the file keeps its verdict, and the other one is only mentioned. */
  readonly otherwise?: string | undefined;
  /** The verdict that it can change, if it cannot change both. */
  readonly only?: CheckVerdict;
}

/** A history that has a verdict, and can be read in other ways. */
export interface Doubted {
  readonly file: string;
  readonly verdict: CheckVerdict;
  readonly operations: number;
  /** Those that it was read with. */
  readonly fields: string | undefined;
  readonly doubts: readonly Doubt[];
  /** Its verdict with other fields; null if it cannot be read or checked again. It may throw a FileFormatError. */
  readonly recheck: ((fields: string) => Promise<CheckVerdict>) | null;
}

/** Each combination of doubts costs another check. Together, these may have so many operations, but a few are always made. */
const [MAX_OPERATIONS, MIN_COMBINATIONS, MAX_COMBINATIONS] = [100_000, 4, 200];

/**
 * Checks the other readings of a history. One with which the file is malformed is wrong.
 *
 * @returns remarks about those that have another verdict, or that could not be decided
 * @throws FileFormatError if the verdict depends on a field that is not used
 */
export async function settleDoubts(doubted: Doubted): Promise<string[]> {
  const { file, verdict, fields, doubts, recheck } = doubted;
  // The files of one history have the same doubts.
  const distinct = [...new Map(doubts.map((doubt) => [doubt.fields, doubt])).values()];
  const open = distinct.filter(({ only = verdict }) => only === verdict);
  const flag = (more: string) => withFile('--fields', addFields(fields, more));
  const remarks: string[] = [];
  const differing: (readonly [Doubt, CheckVerdict])[] = [];
  for (const doubt of [...open, ...combine(distinct, doubted.operations)]) {
    const isAlone = open.includes(doubt);
    if (!isAlone && (differing.length > 0 || verdict === 'inconclusive')) break;
    const other = await recheck?.(addFields(fields, doubt.fields)).catch((error: unknown) => {
      if (error instanceof FileFormatError) return verdict;
      throw error;
    });
    if (other === verdict) continue;
    if (other === undefined || other === 'inconclusive') {
      if (isAlone)
        remarks.push(`if ${doubt.claim}, the verdict may differ: pass ${flag(doubt.fields)}`);
    } else if (doubt.otherwise === undefined || verdict === 'inconclusive') {
      remarks.push(`if ${doubt.claim}, the verdict is ${other}: pass ${flag(doubt.fields)}`);
    } else if ((doubt.only ?? verdict) === verdict) differing.push([doubt, other]);
  }
  const [first] = differing;
  if (first === undefined) return remarks;
  const [{ claim, fields: ifSo }, other] = first;
  const ifNot = joinDistinct(differing.map(([{ otherwise }]) => otherwise));
  const problem = `the verdict depends on whether ${claim}: ${other} if so, ${verdict} if not`;
  const fix = `pass ${flag(ifSo)} if so, or ${flag(ifNot)} if not`;
  throw new FileFormatError(file, null, `${problem}; ${fix}`, { facts: { kind: 'ambiguous' } });
}

/** Doubts that are true together, as when both the key and the time have other names. */
function combine(doubts: readonly Doubt[], operations: number): Doubt[] {
  const limit = Math.max(MIN_COMBINATIONS, Math.min(MAX_COMBINATIONS, MAX_OPERATIONS / operations));
  const all: Doubt[][] = [[]];
  for (const doubt of doubts.filter(({ otherwise }) => otherwise !== undefined)) {
    const fitting = all.filter((some) => some.every(({ role }) => role !== doubt.role));
    if (all.length < doubts.length + limit) for (const some of fitting) all.push([...some, doubt]);
  }
  const several = all.filter(({ length }) => length > 1).slice(0, limit);
  return several.map((some) => ({
    ...(some.find(({ only }) => only !== undefined) ?? { role: '' }),
    claim: some.map(({ claim }) => claim).join(' and '),
    fields: some.map(({ fields }) => fields).join(','),
    otherwise: joinDistinct(some.map(({ otherwise }) => otherwise)),
  }));
}

function joinDistinct(fields: readonly (string | undefined)[]): string {
  return [...new Set(fields)].join(',');
}

/** Names the unused fields in the error of a history that does not fit its model. What the model misses may be there. */
export function withUnused(
  error: FileFormatError,
  unused: readonly string[],
  doubts: readonly Doubt[],
): FileFormatError {
  const values = doubts.filter(({ role }) => role === 'input' || role === 'output');
  const hints = values.map(({ claim, fields }) => `; if ${claim}, add ${fields} to --fields`);
  if (unused.length === 0) return error;
  return extendError(error, ` (not used: ${unused.join(', ')})${hints.slice(0, 2).join('')}`);
}
