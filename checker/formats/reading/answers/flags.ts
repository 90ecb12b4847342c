import { type Doubt, doubtGuess, MIN_CONVINCING_OPERATIONS, type Revision } from '../doubts.ts';
import { guessFlagRole, isAboutPresence } from '../ending.ts';
import type { FlagRole, Reading } from '../reading.ts';
import { type EndingKind, LOCKS, READS, REMOVALS } from '../vocabulary.ts';
import type { AnswerStats, FlagCounts } from './answer-stats.ts';

/** A flag in the answered operations of one name. */
interface Use extends FlagCounts {
  readonly f: string;
  readonly count: number;
  /** The operations with an answer that is not null, 0 or "". */
  readonly filled: number;
  /** The operations in which the flag is false, or left out for being false. */
  readonly denied: number;
  /** Whether the store may refuse this operation or find nothing, and the flag fits that. */
  readonly mayBeAnswer: boolean;
  /** Whether the model checks a yes: that a delete found a value. */
  readonly isYesChecked: boolean;
}

/** A flag in the whole history. */
interface Flag {
  readonly path: string;
  readonly uses: readonly Use[];
  /** Whether the recorder writes the flag for every kind of operation, as Go does with `false`. */
  readonly isEverywhere: boolean;
  /** Whether the history has errors or timeouts that the flag is not needed for. */
  readonly hasOtherErrors: boolean;
  /** Whether `--fields` names it as the outcome. */
  readonly isNamed: boolean;
}

/** What a flag means for one kind of operation; null is nothing. `other` is tested too. */
interface Meaning {
  readonly role: FlagRole | null;
  readonly other?: FlagRole | null;
  readonly isOtherLikelier?: boolean;
  /** Whether `other` is worth only a remark, and never a refusal. */
  readonly isRemark?: boolean;
}

/** Timeouts are rarer than this. Mismatches and missing keys often are not. */
const MAX_TIMEOUT_SHARE = 0.2;

/**
 * Finds out for which kinds of operation each flag speaks: for those in which it is ever true.
 * There, a flag that is never written as false is false where it is missing.
 *
 * @param names the operations of the model, if it is a built-in one
 */
export function reviseFlags(
  stats: AnswerStats,
  reading: Reading,
  names: readonly string[] | undefined,
): Revision[] {
  const answering = [...stats.flags].filter(([, { kind }]) => kind === 'answer');
  const hasOtherAnswer = (path: string, f: string) =>
    reading.byOperation.get(f)?.some(({ role }) => role === 'answer') ||
    answering.some(([other, { byKind }]) => other !== path && byKind.get(f)?.yes);
  return [...stats.flags].flatMap(([path, { kind, isEverFalse, byKind }]) => {
    // A read that has an answer but no flag shows that a missing flag is no false.
    const isOmitted =
      !isEverFalse &&
      [...stats.kinds].every(([f, { filled }]) => {
        return !READS.includes(f) || filled === (byKind.get(f)?.yesFilled ?? filled);
      });
    const uses = [...stats.kinds].map(([f, { count, filled, falses }]): Use => {
      const { yes = 0, no = 0, yesFilled = 0 } = byKind.get(f) ?? {};
      // A read that found a value has an answer, unless that value is 0 or empty.
      const fitsAnswers = filled === yesFilled && (yes === yesFilled || stats.isZeroWritten);
      const isCounted = isCountedChange(f, names ?? []);
      const isOnlyAnswer = f === 'contains' && filled + falses === 0;
      const canSayNo = READS.includes(f)
        ? fitsAnswers
        : isConditional(f) || isCounted || isOnlyAnswer;
      const isAnsweredElsewhere =
        (kind === 'flag' || kind === undefined || (f === 'cas' && isAboutPresence(path))) &&
        hasOtherAnswer(path, f);
      const mayBeAnswer = canSayNo && !isAnsweredElsewhere;
      const isYesChecked = (names !== undefined && isCounted) || isOnlyAnswer;
      const denied = isOmitted ? count - yes : no;
      return { f, count, filled, yes, no, yesFilled, denied, mayBeAnswer, isYesChecked };
    });
    // `--fields` could not name these.
    if (path.includes(',') || uses.some(({ f }) => /[\s,=]/.test(f))) return [];
    const isEverywhere = uses.length > 1 && uses.every(({ yes, no }) => yes + no > 0);
    const isNamed = reading.paths.get('outcome') === path;
    const flag = { path, uses, isEverywhere, isNamed, hasOtherErrors: stats.troubled > 0 };
    return kind === undefined ? { doubts: suspectFlag(flag) } : reviseFlag(flag, kind);
  });
}

/** Revises a flag that the reader has applied to every operation, because it knows its name. */
function reviseFlag(flag: Flag, kind: EndingKind): Revision {
  const { path, uses, isNamed } = flag;
  const meanings = uses.map((use) => {
    const usual = guessFlagRole({ name: path, kind }, use.f);
    const find = use.yes > 0 ? findMeaning : findMeaningOfFalse;
    return { use, usual, ...find(flag, use, usual, kind) };
  });
  const isChanged = meanings.some(({ use, usual, role }) => {
    if (role === null) return use.no > 0;
    return role !== usual || use.denied > use.no || (role === 'answer' && use.isYesChecked);
  });
  const toFields = (
    choose: (meaning: (typeof meanings)[number]) => FlagRole | null | undefined,
  ) => {
    const entries = meanings.flatMap((one) =>
      choose(one) ? `${one.use.f}.${choose(one)}=${path}` : [],
    );
    return `${isNamed ? 'outcome=,' : ''}${entries.join(',') || `ignore=${path}`}`;
  };
  const fields = toFields(({ role }) => role);
  const alike = { role: path, only: 'violation' } as const;
  const doubts = meanings.flatMap(({ use, other, isOtherLikelier, isRemark }): Doubt[] => {
    if (other === undefined) return [];
    const claim = describe(path, use.f, other);
    const changed = toFields((one) => (one.use === use ? other : one.role));
    if (isRemark) return [{ role: path, claim, fields: changed }];
    return [{ ...alike, claim, fields: changed, otherwise: fields, isUnlikely: !isOtherLikelier }];
  });
  if (!isChanged) return { doubts };
  if (meanings.some(({ use, role }) => role === null && use.no > 0)) {
    const everywhere = toFields(({ use, usual }) => (use.yes + use.no > 0 ? usual : null));
    doubts.push({ ...alike, claim: `${path} speaks for every operation`, fields: everywhere });
  }
  // A few operations cannot show that a missing flag is a timeout.
  const isShort = uses.reduce((sum, { count }) => sum + count, 0) < MIN_CONVINCING_OPERATIONS;
  const hides = meanings.some(({ use, role }) => role === 'acked' && use.denied > use.no);
  const without = {
    ...doubtGuess(path),
    ...(isShort && hides && { otherwise: fields, isUnlikely: true }),
  };
  const isStricter = meanings.every(({ use, role }) =>
    role ? use.denied === use.no : use.no === 0,
  );
  return { fields, isStricter, doubts: isNamed ? doubts : [...doubts, without] };
}

/**
 * Decides what a flag means in operations of which some have it as true.
 *
 * @param usual what its name suggests
 */
function findMeaning(flag: Flag, use: Use, usual: FlagRole): Meaning {
  const { path, uses, hasOtherErrors } = flag;
  if (usual === 'answer') {
    if (isAboutPresence(path) && !use.mayBeAnswer && !READS.includes(use.f)) return { role: null };
    // A flag that is true in every delete may only confirm it.
    return use.isYesChecked && use.denied === 0 ? { role: usual, other: null } : { role: usual };
  }
  // A true in every delete may also say that each found a value.
  if (use.denied === 0 && use.isYesChecked) return { role: usual, other: 'answer', isRemark: true };
  if (use.denied === 0 || !use.mayBeAnswer || marksTimeouts(flag) || flag.isNamed)
    return { role: usual };
  // In Go, `ok` often says whether a key was found or a cas has swapped.
  const isOnlyHere = uses.every((one) => one === use || one.yes === 0);
  const areFew = use.denied <= MAX_TIMEOUT_SHARE * use.count || (use.yes === 0 && use.f !== 'cas');
  const isOtherLikelier = !hasOtherErrors && !isOnlyHere && areFew;
  return { role: 'answer', other: 'acked', isOtherLikelier };
}

/** Decides what a flag means in operations of which none has it as true. Mostly, that is nothing. */
function findMeaningOfFalse(flag: Flag, use: Use, usual: FlagRole, kind: EndingKind): Meaning {
  const { path, uses, isEverywhere } = flag;
  const { f, count, filled, no, denied } = use;
  if (READS.includes(f) && filled > 0) return { role: null };
  // A recorder that writes the flag only for some kinds of operation means it.
  if (f === 'cas' && isAboutPresence(path) && !use.mayBeAnswer) return { role: null };
  if (no > 0 && !isEverywhere)
    return kind === 'flag' && f === 'cas' ? findMeaning(flag, use, usual) : { role: usual };
  // So does one that sets it where it can only mean success. A few operations may all have failed.
  const isGeneral =
    (kind === 'flag' || flag.isNamed || (usual === 'acked' && !READS.includes(f))) &&
    uses.some((one) => one.yes > 0 && !one.mayBeAnswer);
  if (no > 0 && isGeneral && (use.mayBeAnswer || count < MIN_CONVINCING_OPERATIONS))
    return findMeaning(flag, use, usual);
  if (no === 0 && !(denied > 0 && isConditional(f))) return { role: null };
  if (f === 'cas' && isAboutPresence(path)) return { role: null };
  // Perhaps the store said no to all of them.
  const mayBeNo = use.mayBeAnswer && (usual === 'answer' || !marksTimeouts(flag));
  if (mayBeNo && usual === 'answer' && uses.every(({ yes }) => yes === 0))
    return { role: 'answer', other: null };
  if (mayBeNo) return { role: null, other: 'answer', isOtherLikelier: true };
  // Or there are only a few, and all have timed out.
  const isForOthers = uses.some((one) => {
    return one.f === 'cas' || guessFlagRole({ name: path, kind }, one.f) === 'answer';
  });
  const saysFound = uses.some((one) => READS.includes(one.f) && one.yes > 0 && one.denied > 0);
  const mayBeTimeouts = count < MIN_CONVINCING_OPERATIONS && (kind === 'flag' || !isForOthers);
  return mayBeTimeouts
    ? { role: null, other: 'acked', isOtherLikelier: count === 1 && !saysFound }
    : { role: null };
}

/** Guesses what a flag with an unknown name may say, from the operations in which it is true. */
function suspectFlag({ path, uses, isEverywhere }: Flag): Doubt[] {
  const denying = uses.filter(({ denied }) => denied > 0);
  const isDeliberate = !isEverywhere || denying.every(({ f }) => isConditional(f));
  // If no cas or lock has ever succeeded, its flag is false throughout.
  const isNeverTrue = uses.every(({ yes }) => yes === 0);
  const all = uses.filter(({ f, yes, no }) => {
    return yes > 0 || (no > 0 && (isDeliberate || (isNeverTrue && isConditional(f))));
  });
  // A flag that is true in every write may still say no to a cas.
  const isGeneral = all.some(({ mayBeAnswer }) => !mayBeAnswer);
  const refused = all.filter(({ denied }) => denied > 0);
  const speaking = isGeneral && refused.every(({ mayBeAnswer }) => mayBeAnswer) ? refused : all;
  const as = (role: FlagRole): Doubt => ({
    role: path,
    claim: describe(path, speaking.map(({ f }) => f).join(' or '), role),
    fields: speaking.map(({ f }) => `${f}.${role}=${path}`).join(','),
    otherwise: `ignore=${path}`,
  });
  const isDenied = speaking.some(({ denied }) => denied > 0);
  if (speaking.every(({ mayBeAnswer }) => mayBeAnswer)) {
    const matters = isDenied || speaking.some(({ isYesChecked }) => isYesChecked);
    const only = isNeverTrue && !isDeliberate ? ({ only: 'violation' } as const) : {};
    return matters ? [{ ...as('answer'), isAnswer: true, ...only }] : [];
  }
  const dropsAnswers = speaking.some((use) => READS.includes(use.f) && use.filled > use.yesFilled);
  const mayBeTimeouts = isDenied && speaking.every(isRare) && !dropsAnswers;
  return mayBeTimeouts ? [{ ...as('acked'), only: 'violation' }] : [];
}

/** Whether the flag is also false where that cannot be the store's answer, as in a plain write. */
function marksTimeouts({ uses }: Flag): boolean {
  return uses.some(({ mayBeAnswer, yes, denied }) => !mayBeAnswer && yes > 0 && denied > 0);
}

/** Whether an operation may answer that it changed nothing: a delete, or the add of a set. */
export function isCountedChange(f: string, names: readonly string[]): boolean {
  return REMOVALS.includes(f) || (f === 'add' && names.includes('contains'));
}

function isConditional(f: string): boolean {
  return f === 'cas' || LOCKS.includes(f);
}

function isRare({ count, denied }: Use): boolean {
  if (denied > 0 && 2 * denied >= count && count > 1) return false;
  const share = count < MIN_CONVINCING_OPERATIONS ? 0.5 : MAX_TIMEOUT_SHARE;
  return denied <= Math.max(1, share * count);
}

function describe(path: string, f: string, role: FlagRole | null): string {
  if (role === null) return `${path} says nothing about ${f}`;
  if (role === 'acked') return `${f} has timed out unless ${path} is true`;
  return `${path} is the store's yes or no to ${f}`;
}
