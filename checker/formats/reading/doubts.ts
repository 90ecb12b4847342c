import type { CheckVerdict } from '../../result.ts';
import { appendArgument } from '../bytes/standard-input.ts';
import { extendError, FileFormatError } from '../file-format-error.ts';
import { addFields } from './reading.ts';

/**
 * A way in which the reader may have misread a file. For example, it ignored the field `id`, but
 * `id` may be the key. `settleDoubts` tests whether this alternative would change the verdict.
 */
export interface Doubt {
  /** The event field that would be read differently, such as `key` or `time`. */
  readonly role: string;
  /** The alternative in words, for messages: `id is the key`. */
  readonly claim: string;
  /** The `--fields` entries that read the file in the alternative way: `key=id`. */
  readonly fields: string;
  /**
   * The `--fields` entries with which the user can reject the alternative: `ignore=id`.
   *
   * Suppose that the alternative turns `valid` into `violation`, or the reverse. If `otherwise` is
   * set, the file is refused, and the error suggests these entries. An unlikely alternative has no
   * `otherwise`, and the user only gets a note.
   */
  readonly otherwise?: string | undefined;
  /** If set, the alternative is ignored unless the first check gave this verdict. */
  readonly only?: CheckVerdict;
  /** Whether `otherwise` is the likelier reading. */
  readonly isUnlikely?: boolean;
  /**
   * Whether the alternative changes what operations answered. It then also matters if both verdicts
   * are `violation`, but the alternative explains the answer that was blamed.
   */
  readonly isAnswer?: boolean;
  /** The alternatives that this one combines. */
  readonly parts?: readonly Doubt[];
}

/** What the whole file has shown about a field. */
export interface Revision {
  /** The `--fields` entries with which the file must be read again, if any. */
  readonly fields?: string;
  /** Whether these only check more answers, so that the first reading was weak but not wrong. */
  readonly isStricter?: boolean;
  readonly doubts: readonly Doubt[];
}

/** A verdict, and the id of the operation with the first wrong answer. */
export interface Judgment {
  readonly verdict: CheckVerdict;
  readonly blamed?: number | undefined;
}

/** A verdict, and the ways in which the file may have been misread (`doubts`). */
interface DoubtfulVerdict extends Judgment {
  readonly file: string;
  readonly operations: number;
  /** The `--fields` value that the history was read with. */
  readonly fields: string | undefined;
  readonly doubts: readonly Doubt[];
  /** Reads and checks the history with another `--fields` value. Null if that is impossible. */
  readonly recheck: ((fields: string) => Promise<Judgment>) | null;
}

/** A history with fewer operations than this may be valid by chance, even if it was misread. */
export const MIN_CONVINCING_OPERATIONS = 20;

/**
 * Limits on how many combinations, such as `key=id` together with `time=at`, are tried. Each checks
 * the whole history again. So 1,000 operations allow 100 combinations, and 10,000 allow 10.
 */
const MAX_RECHECKED_OPERATIONS = 100_000;
const MIN_COMBINATIONS = 4;
const MAX_COMBINATIONS = 200;

/**
 * Tests whether the verdict depends on a guess. For example, if the unused field `id` may be the
 * key, this checks the history again with `key=id`. An alternative is skipped if the file cannot be
 * read that way.
 *
 * @returns notes for the user, such as `if id is the key, the verdict may differ`
 * @throws FileFormatError if a plausible alternative changes the verdict
 */
export async function settleDoubts(doubted: DoubtfulVerdict): Promise<string[]> {
  const { file, verdict, blamed = Number.POSITIVE_INFINITY, fields, doubts, recheck } = doubted;
  // Several files of one history often propose the same alternative, so remove duplicates.
  const distinct = [...new Map(doubts.map((doubt) => [doubt.fields, doubt])).values()];
  const open = distinct.filter(({ only = verdict }) => only === verdict);
  const flag = (more: string) => appendArgument('--fields', addFields(fields, more));
  const remarks: string[] = [];
  const differing: (readonly [Doubt, CheckVerdict])[] = [];
  let shifting: Doubt | undefined;
  for (const doubt of [...open, ...combine(distinct, doubted.operations)]) {
    const isAlone = open.includes(doubt);
    if (!isAlone && (differing.length > 0 || verdict === 'inconclusive')) break;
    const again = await recheck?.(addFields(fields, doubt.fields)).catch((error): Judgment => {
      if (error instanceof FileFormatError) return { verdict };
      throw error;
    });
    const other = again?.verdict;
    if (isAlone && doubt.isAnswer && (again?.blamed ?? -1) > blamed) shifting ??= doubt;
    if (other === verdict) continue;
    if (other === undefined || other === 'inconclusive') {
      if (isAlone)
        remarks.push(`if ${doubt.claim}, the verdict may differ: pass ${flag(doubt.fields)}`);
    } else if (doubt.otherwise === undefined || verdict === 'inconclusive') {
      remarks.push(`if ${doubt.claim}, the verdict is ${other}: pass ${flag(doubt.fields)}`);
    } else if ((doubt.only ?? verdict) === verdict) {
      // A wrong key mostly invents a violation, and the right one mostly removes some.
      const isWrongKey = doubt.role === 'key' && other === 'violation';
      differing.push([isWrongKey ? { ...doubt, isUnlikely: true } : doubt, other]);
    }
  }
  const [doubt = shifting, other] =
    differing.find(([one]) => !one.isUnlikely) ?? differing[0] ?? [];
  if (doubt === undefined) return remarks;
  const { claim, fields: ifSo, parts = [doubt] } = doubt;
  const ifNot = joinDistinct([doubt, ...differing.map(([one]) => one)].map((one) => one.otherwise));
  const problem =
    other === undefined
      ? `this is a violation, but which answer is wrong depends on whether ${claim}`
      : `the verdict depends on whether ${claim}: ${other} if so, ${verdict} if not`;
  const fix = `pass ${flag(ifSo)} if so, or ${flag(ifNot)} if not`;
  const likelier = joinDistinct(parts.map((one) => (one.isUnlikely ? one.otherwise : one.fields)));
  const assumed = parts.flatMap(({ isUnlikely, claim, otherwise = '' }) => {
    const ignored = /^ignore=([^,]+)$/.exec(otherwise)?.[1];
    return isUnlikely ? (ignored ? `${ignored} does not matter` : []) : claim;
  });
  const facts = { kind: 'ambiguous', likelier: addFields(fields, likelier), assumed } as const;
  throw new FileFormatError(file, null, `${problem}; ${fix}`, { facts });
}

/** The reading without a field whose meaning was guessed. The user gets a note if it matters. */
export function doubtGuess(path: string): Doubt {
  return { role: path, claim: `${path} means something else`, fields: `ignore=${path}` };
}

/** Builds combinations of two or more alternatives: "`id` is the key and `at` is the time". */
function combine(doubts: readonly Doubt[], operations: number): Doubt[] {
  const limit = Math.max(
    MIN_COMBINATIONS,
    Math.min(MAX_COMBINATIONS, MAX_RECHECKED_OPERATIONS / operations),
  );
  const all: Doubt[][] = [[]];
  for (const doubt of doubts.filter(({ otherwise }) => otherwise !== undefined)) {
    const fitting = all.filter((some) => some.every(({ role }) => role !== doubt.role));
    if (all.length < doubts.length + limit) for (const some of fitting) all.push([...some, doubt]);
  }
  const several = all.filter(({ length }) => length > 1).slice(0, limit);
  return several.map((some) => ({
    ...(some.find(({ only }) => only !== undefined) ?? { role: '' }),
    parts: some,
    isUnlikely: some.some(({ isUnlikely }) => isUnlikely),
    claim: some.map(({ claim }) => claim).join(' and '),
    fields: some.map(({ fields }) => fields).join(','),
    otherwise: joinDistinct(some.map(({ otherwise }) => otherwise)),
  }));
}

function joinDistinct(fields: readonly (string | undefined)[]): string {
  return [...new Set(fields)].join(',');
}

/**
 * Appends the file's unused fields to an error message: `(not used: arg)`. If the error says that a
 * value is missing, the user may find that value in one of these fields.
 */
export function mentionUnusedFields(
  error: FileFormatError,
  unused: readonly string[],
  doubts: readonly Doubt[],
): FileFormatError {
  const values = doubts.filter(({ role }) => role === 'input' || role === 'output');
  const hints = values.map(({ claim, fields }) => `; if ${claim}, add ${fields} to --fields`);
  if (unused.length === 0) return error;
  return extendError(error, ` (not used: ${unused.join(', ')})${hints.slice(0, 2).join('')}`);
}
