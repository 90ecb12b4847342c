import type { AnswerStats, FlagCounts, FlagStats } from './answer-stats.ts';
import { type Doubt, MIN_CONVINCING_OPERATIONS, type Revision } from './doubts.ts';
import { guessFlagRole, isAboutPresence } from './ending.ts';
import type { FlagRole, Reading } from './reading.ts';
import { LOCKS, READS, REMOVALS } from './vocabulary.ts';

/** A flag in the operations of one name. */
interface Use extends FlagCounts {
  readonly f: string;
  readonly count: number;
  /** The operations with an answer that is not null, 0 or "". */
  readonly filled: number;
}

/** A flag in the whole history. */
interface FlagFacts {
  readonly path: string;
  readonly uses: readonly Use[];
  /** Whether the recorder leaves the flag out where it is false. */
  readonly isOmitted: boolean;
  /** Whether the recorder writes the flag for every kind of operation, as Go does with `false`. */
  readonly isEverywhere: boolean;
  /** Whether the history has errors or timeouts that the flag is not needed for. */
  readonly hasOtherErrors: boolean;
  /** Whether a read may find a value although its answer is 0 or empty. */
  readonly isZeroWritten: boolean;
}

/** What a flag means for one kind of operation; null is nothing. `other` is tested too. */
interface Meaning {
  readonly role: FlagRole | null;
  readonly other?: FlagRole | null;
  readonly isOtherLikelier?: boolean;
}

/** An unused flag is taken for `acked` only if at most this share of the operations lacks it. */
const MAX_TIMEOUT_SHARE = 0.2;

/**
 * Finds out for which kinds of operation each flag speaks: for those in which it is ever true.
 * There, a flag that is never written as false is false where it is missing.
 *
 * @param checksRemovals whether the model checks that a delete found a value
 */
export function reviseFlags(
  stats: AnswerStats,
  reading: Reading,
  checksRemovals: boolean,
): Revision[] {
  return [...stats.flags].flatMap(([path, flag]) => {
    const uses = [...stats.kinds].map(([f, { count, filled }]) => {
      return { f, count, filled, yes: 0, no: 0, yesFilled: 0, ...flag.byKind.get(f) };
    });
    // `--fields` could not name these.
    if (path.includes(',') || uses.some(({ f }) => /[\s,=]/.test(f))) return [];
    const facts: FlagFacts = {
      path,
      uses,
      isOmitted: !flag.isEverFalse,
      isEverywhere: uses.length > 1 && uses.every(({ yes, no }) => yes + no > 0),
      hasOtherErrors: stats.troubled > 0,
      isZeroWritten: stats.isZeroWritten,
    };
    if (flag.kind === undefined) return suspectFlag(facts, checksRemovals);
    const revision = reviseFlag(facts, flag, checksRemovals);
    const isNamed = reading.paths.get('outcome') === path && revision.fields !== undefined;
    return isNamed ? { ...revision, fields: `outcome=,${revision.fields}` } : revision;
  });
}

/** Revises a flag that the reader has used for every operation, because it knows its name. */
function reviseFlag(facts: FlagFacts, { kind = 'flag' }: FlagStats, checksRemovals: boolean) {
  const { path, uses, isOmitted } = facts;
  const meanings = uses.map((use) => {
    const usual = guessFlagRole({ name: path, kind }, use.f);
    const meaning = findMeaning(facts, use, usual, kind === 'flag');
    const isUnchecked = REMOVALS.includes(use.f) && !checksRemovals;
    return { use, usual, ...(isUnchecked && meaning.role === 'answer' ? keep(usual) : meaning) };
  });
  const isChanged = meanings.some(({ use: { f, count, yes, no }, usual, role }) => {
    if (role === null) return no > 0;
    const countsRemovals = role === 'answer' && REMOVALS.includes(f) && checksRemovals;
    return role !== usual || countsRemovals || (isOmitted && yes < count);
  });
  const toFields = (changed?: Use) => {
    const entries = meanings.flatMap(({ use, role, other }) => {
      const chosen = use === changed ? other : role;
      return chosen ? `${use.f}.${chosen}=${path}` : [];
    });
    return entries.join(',') || `ignore=${path}`;
  };
  const doubts = meanings.flatMap(({ use, other, isOtherLikelier = false }): Doubt[] => {
    if (other === undefined) return [];
    const claim = describe(path, use.f, other);
    const fields = toFields(use);
    const alike = { role: path, otherwise: toFields(), only: 'violation', isAnswer: true } as const;
    return [{ ...alike, claim, fields, isUnlikely: !isOtherLikelier }];
  });
  return { ...(isChanged && { fields: toFields(), guess: path }), doubts } satisfies Revision;
}

function keep(role: FlagRole): Meaning {
  return { role };
}

/**
 * @param usual what the name of the flag suggests
 * @param isGeneral whether that name fits every operation, as `ok` does and `swapped` does not
 */
function findMeaning(facts: FlagFacts, use: Use, usual: FlagRole, isGeneral: boolean): Meaning {
  const { path, uses, isOmitted, isEverywhere, hasOtherErrors } = facts;
  const { f, count, filled, yes, no } = use;
  const isDenied = (one: Use) => one.no > 0 || (isOmitted && one.yes < one.count);
  const fits = (one: Use) => canSayNo(one.f) && fitsAnswers(one, facts);
  // `ok=false` may be the store's no, unless it also happens where it cannot be that.
  const marksTimeouts = uses.some((one) => !fits(one) && one.yes > 0 && isDenied(one));
  const mayBeAnswer = fits(use) && !marksTimeouts;
  if (yes > 0) {
    if (usual === 'acked' && mayBeAnswer && isDenied(use)) {
      const isOnlyHere = uses.every((one) => one === use || one.yes === 0);
      const isRare = count - yes <= MAX_TIMEOUT_SHARE * count;
      const isOtherLikelier = !hasOtherErrors && !isOnlyHere && isRare;
      return { role: 'answer', other: 'acked', isOtherLikelier };
    }
    if (!canSayNo(f) && !isGeneral && isAboutPresence(path)) return { role: null };
    // A flag that is always true in deletes may only confirm them.
    const isConstant = usual === 'answer' && REMOVALS.includes(f) && !isDenied(use);
    return isConstant ? { role: usual, other: null } : keep(usual);
  }
  if (READS.includes(f) && filled > 0) return { role: null };
  if (no > 0 && !isEverywhere) return keep(usual);
  const isEverTrue = uses.some((one) => one.yes > 0);
  if (no > 0 && !isEverTrue && usual === 'answer' && canSayNo(f))
    return { role: usual, other: null };
  // Perhaps all of these operations were refused, or all timed out.
  if (no === 0 && !(isOmitted && (f === 'cas' || LOCKS.includes(f)))) return { role: null };
  if (f === 'cas' && isAboutPresence(path)) return { role: null };
  if (usual === 'answer' ? canSayNo(f) : mayBeAnswer)
    return { role: null, other: 'answer', isOtherLikelier: true };
  const mayBeTimeouts = (isGeneral || !isEverTrue) && count < MIN_CONVINCING_OPERATIONS;
  return mayBeTimeouts && usual === 'acked' && !isSpecific(path, isGeneral, uses)
    ? { role: null, other: 'acked', isOtherLikelier: true }
    : { role: null };
}

/** Whether a flag like `swapped` has operations of its own in the history. */
function isSpecific(path: string, isGeneral: boolean, uses: readonly Use[]): boolean {
  return (
    !isGeneral &&
    uses.some(({ f }) => guessFlagRole({ name: path, kind: 'answer' }, f) === 'answer')
  );
}

/** Guesses what a flag with an unknown name may say, from the operations in which it is true. */
function suspectFlag(facts: FlagFacts, checksRemovals: boolean) {
  const { path, uses, isOmitted, isEverywhere } = facts;
  const speaking = uses.filter(({ yes, no }) => yes > 0 || (no > 0 && !isEverywhere));
  const denials = (use: Use) => (isOmitted ? use.count - use.yes : use.no);
  const as = (role: FlagRole, more: Partial<Doubt>): Revision => {
    const fields = speaking.map(({ f }) => `${f}.${role}=${path}`).join(',');
    const claim = describe(path, speaking.map(({ f }) => f).join(' or '), role);
    return { doubts: [{ role: path, claim, fields, otherwise: `ignore=${path}`, ...more }] };
  };
  const fits = speaking.every((use) => fitsAnswers(use, facts));
  const removes = checksRemovals && speaking.some(({ f }) => REMOVALS.includes(f));
  const isDenied = speaking.some((use) => denials(use) > 0);
  if (speaking.length > 0 && fits && speaking.every(({ f }) => canSayNo(f)))
    return isDenied || removes ? [as('answer', { isAnswer: true })] : [];
  const areRare = speaking.every(
    (use) => denials(use) <= Math.max(1, MAX_TIMEOUT_SHARE * use.count),
  );
  const hasLostAnswers = speaking.some(({ f, filled, yesFilled }) => {
    return READS.includes(f) && filled > yesFilled;
  });
  return isDenied && areRare && !hasLostAnswers ? [as('acked', { only: 'violation' })] : [];
}

/** Whether the store may refuse an operation, or find nothing for it. */
function canSayNo(f: string): boolean {
  return [...READS, ...LOCKS, ...REMOVALS, 'cas', 'contains', 'add'].includes(f);
}

/** Whether the flag is true in exactly those reads that found a value. True for other operations. */
function fitsAnswers({ f, filled, yes, yesFilled }: Use, { isZeroWritten }: FlagFacts): boolean {
  return !READS.includes(f) || (filled === yesFilled && (yes === yesFilled || isZeroWritten));
}

function describe(path: string, f: string, role: FlagRole | null): string {
  if (role === null) return `${path} says nothing about a ${f}`;
  if (role === 'acked') return `a ${f} without a true ${path} has timed out`;
  return `${path} is the store's yes or no to a ${f}`;
}
