import { SORT } from '../../core/models/answer-meanings.ts';
import type { FieldProfile } from '../profile/column.ts';
import { guessFlagRole, isAboutPresence } from '../reading/ending.ts';
import type { Alternative, PossibleMeaning, Question } from '../reading/question.ts';
import { entry, type FlagRole, getLastName } from '../reading/reading.ts';
import {
  ACQUIRES,
  findAnswerKind,
  isAttempt,
  isConditional,
  LOCKS,
  parseBoolean,
  READS,
} from '../reading/vocabulary.ts';
import type { ReadHistory } from './read-history.ts';

/** Recorders use these names both for "an answer came" and for the store's yes or no. */
const OPEN_NAME = /^(?:is_?)?(?:ok|result|status)$|applied/i;

/** A flag in the answered operations of one name. */
interface Use {
  readonly f: string;
  readonly isTrue: boolean;
  readonly isFalse: boolean;
  /** Whether it is ever left out, in a file that never writes it as false. */
  readonly isOmitted: boolean;
  /** Whether these are reads that return values, although it is never true. */
  readonly isUnset: boolean;
  /** Whether the store can say no to this operation, and the flag fits that. */
  readonly mayBeAnswer: boolean;
  /** Whether the model checks a yes, as in "the delete found a value". */
  readonly isYesChecked: boolean;
}

/** Says what a flag means for one kind of operation. Null is nothing. */
type Roles = (use: Use) => FlagRole | null;

const isDenied = ({ isFalse, isOmitted }: Use) => isFalse || isOmitted;
const isQuery = (f: string) => READS.includes(f) || findAnswerKind(f) === 'present';

/** Asks what a flag with a well-known name says about each kind of operation. */
export function askAboutFlag(path: string, column: FieldProfile, history: ReadHistory): Question {
  const uses = listUses(path, column, history);
  const isNamed = history.reading.paths.get('outcome') === path;
  const asRead = ({ f }: Use) => guessFlagRole({ name: path, kind: column.kind ?? 'flag' }, f);
  const isOpen = OPEN_NAME.test(getLastName(path));
  const { usual, weaker, aside } =
    column.kind === 'answer' && !isOpen
      ? readAnswerFlag(path, uses)
      : readSuccessFlag(uses, isNamed ? 'named' : isOpen ? 'open' : 'success', history);
  const differs = (use: Use, other: Roles) =>
    usual(use) !== other(use) &&
    (isDenied(use) || (use.isYesChecked && [usual(use), other(use)].includes('answer')));
  const toClaim = (roles: Roles, other: Roles): PossibleMeaning => {
    const own = uses.flatMap((use) => (roles(use) ? entry(`${use.f}.${roles(use)}`, path) : []));
    const entries = own.length > 0 ? own : [entry('ignore', path)];
    const disputed = uses.filter((use) => differs(use, other));
    return {
      claim: describeRoles(path, disputed, roles),
      entries: isNamed ? [entry('outcome', ''), ...entries] : entries,
    };
  };
  const offer = (roles: Roles | undefined) =>
    roles && uses.some((use) => differs(use, roles)) ? [toClaim(roles, roles)] : [];
  const overrulesZero = (use: Use) =>
    isAttempt(use.f) && usual(use) === 'answer' && history.profile.summary.has(use.f, SORT.zero);
  const corrects =
    uses.some(overrulesZero) ||
    uses.some((use) =>
      use.isFalse ? usual(use) !== asRead(use) : use.isOmitted && usual(use) !== null,
    );
  const adds = uses.some((use) => use.isYesChecked && usual(use) === 'answer');
  const decides = !isNamed && uses.some((use) => isDenied(use) && usual(use) !== null);
  const without = { claim: `${path} means something else`, entries: [entry('ignore', path)] };
  const asides = offer(aside);
  return {
    subject: `field ${path}`,
    usual: {
      ...toClaim(usual, weaker ?? usual),
      effect: corrects ? 'corrects' : adds ? 'adds' : undefined,
    },
    alternatives: offer(weaker).map((meaning) => ({ ...meaning, standing: 'weaker' })),
    asides: asides.length === 0 && decides ? [without] : asides,
  };
}

/** The meaning of a flag, another that the file allows, and one that is only worth a remark. */
interface FlagMeanings {
  readonly usual: Roles;
  readonly weaker?: Roles;
  readonly aside?: Roles;
}

/** `found`, `swapped` and the like speak where they are ever true, and where their name says. */
function readAnswerFlag(path: string, uses: readonly Use[]): FlagMeanings {
  const isPresence = isAboutPresence(path);
  const isEverywhere = isInEveryKind(uses);
  const isForOthers = uses.some(({ isTrue }) => isTrue);
  // A true in every delete may only acknowledge it.
  const saysNo = uses.some((use) => use.mayBeAnswer && isDenied(use));
  const suits = ({ f }: Use) =>
    isPresence ? READS.includes(f) : isAttempt(f) || ACQUIRES.includes(f);
  const usual: Roles = (use) => {
    const isMeant = use.isFalse && (!isEverywhere || (suits(use) && use.mayBeAnswer));
    if (use.isUnset || !(use.isTrue || isMeant)) return null;
    if (!use.mayBeAnswer && findAnswerKind(use.f) === 'before') return null;
    if (suits(use) || (use.mayBeAnswer && (isPresence || saysNo || LOCKS.includes(use.f))))
      return 'answer';
    return isPresence ? null : 'acked';
  };
  const weaker: Roles = (use) => {
    if (!(isPresence && saysNo) && !isConditional(use.f) && !suits(use) && usual(use) === 'answer')
      return 'acked';
    // A flag of other operations may be unset in every cas, or may say no to each.
    const isOpen = isForOthers && !isPresence && !use.isTrue && suits(use) && use.mayBeAnswer;
    return isOpen ? (usual(use) ? null : 'answer') : usual(use);
  };
  return {
    usual,
    weaker,
    aside: (use) => (use.isTrue && use.isYesChecked ? 'answer' : usual(use)),
  };
}

/**
 * `success` says whether an answer came. Only `ok` and its like may be the store's yes or no
 * instead, and so may any such flag in a cas that has no other answer.
 */
function readSuccessFlag(
  uses: readonly Use[],
  name: 'success' | 'open' | 'named',
  { profile }: ReadHistory,
): FlagMeanings {
  const plain = uses.filter((use) => !use.mayBeAnswer && !use.isUnset);
  const isGeneral = plain.some(({ isTrue }) => isTrue);
  const isEverywhere = isInEveryKind(uses);
  // Reads that return values under a false show that the recorder leaves it false where it is
  // unused.
  const hasZeros =
    !isGeneral &&
    uses.some((use) => use.isUnset && use.isFalse) &&
    uses.some((use) => use.isTrue || isConditional(use.f));
  const isCarried = (use: Use) =>
    use.isTrue || (use.isFalse && !use.isUnset && (!hasZeros || isConditional(use.f)));
  const acked: Roles = (use) => {
    if (!isCarried(use)) return null;
    return LOCKS.includes(use.f) && !isAttempt(use.f) ? 'answer' : 'acked';
  };
  const answers: Roles = (use) => {
    if (!use.mayBeAnswer) return use.isTrue || !isEverywhere ? acked(use) : null;
    const isAsked = isQuery(use.f) || isAttempt(use.f) || ACQUIRES.includes(use.f);
    return isCarried(use) && (use.isTrue || isGeneral || !isEverywhere || isAsked)
      ? 'answer'
      : null;
  };
  // A false in a put cannot be the store's answer.
  const marksTimeouts = isGeneral && plain.some((use) => isCarried(use) && isDenied(use));
  if (name === 'named' || marksTimeouts) return { usual: acked };
  const wasDown =
    plain.length > 0 && uses.every((use) => use.isFalse && !use.isTrue && !use.isUnset);
  if (wasDown) return { usual: acked, aside: answers };
  // `ok` is like `success` once it is true in a read that found nothing.
  const isPlain =
    name === 'success'
      ? plain.some(isCarried) || (isEverywhere && uses.every(isCarried))
      : plain.some(({ f, isTrue }) => isTrue && isQuery(f));
  const usual: Roles = (use) => {
    // A true in every delete may only acknowledge it.
    const isOpen = isPlain ? isAttempt(use.f) : isDenied(use);
    return isOpen ? answers(use) : acked(use);
  };
  // A file that marks timeouts in another way does not need a flag that is never true for that.
  const weaker: Roles = (use) => {
    if (use.isOmitted && !use.isTrue && use.mayBeAnswer && isConditional(use.f)) return 'answer';
    return profile.shows.timeouts && usual(use) === null ? null : acked(use);
  };
  return { usual, weaker, aside: answers };
}

/**
 * Lists what a flag with an unknown name may say: the store's yes or no, or that an answer came.
 */
export function listFlagRoles(
  path: string,
  column: FieldProfile,
  history: ReadHistory,
): Alternative[] {
  const uses = listUses(path, column, history);
  const offer = (role: FlagRole, some: Use[], standing: Alternative['standing']): Alternative => ({
    claim: describeRoles(path, some, () => role),
    entries: some.map(({ f }) => entry(`${f}.${role}`, path)),
    standing,
    ...(role === 'acked' && { role: 'outcome' }),
  });
  const isEverywhere = isInEveryKind(uses);
  const isEverTrue = uses.some(({ isTrue }) => isTrue);
  const isGeneral = uses.some((use) => use.isTrue && !use.mayBeAnswer);
  const speaking = uses.filter((use) => {
    const isMeant = !isEverywhere || isGeneral || (!isEverTrue && isConditional(use.f));
    return use.isTrue || (use.isFalse && !use.isUnset && isMeant);
  });
  const denied = speaking.filter(isDenied);
  const answering = isGeneral ? denied : speaking;
  const isAnswer =
    answering.every(({ mayBeAnswer }) => mayBeAnswer) &&
    answering.some((use) => isDenied(use) || use.isYesChecked);
  const standing = isEverTrue || !isEverywhere ? 'stricter' : 'weaker';
  // A read that timed out has no answer.
  const yes = column.select((word) => parseBoolean(word) === true);
  const dropsAnswers = uses.some((use) => {
    const isLeft = history.profile.answered.of(use.f).filled > yes.of(use.f).filled;
    return READS.includes(use.f) && isLeft && (use.isTrue || use.isFalse);
  });
  const isAck = denied.length > 0 && !dropsAnswers && (isGeneral || !isAnswer);
  return [
    ...(isAnswer ? [offer('answer', answering, standing)] : []),
    ...(isAck ? [offer('acked', speaking, 'weaker')] : []),
  ];
}

function listUses(path: string, column: FieldProfile, history: ReadHistory): Use[] {
  const { profile, table } = history;
  const yes = column.select((word) => parseBoolean(word) === true);
  const no = column.select((word) => parseBoolean(word) === false);
  // `--fields` could not name the others.
  const kinds = [...profile.answered].filter(([f]) => !/[\s,=]/.test(f));
  // A read that has an answer but no flag shows that a missing flag is no false.
  const omitsFalse =
    !column.traits.has('is false') &&
    kinds.every(
      ([f, { filled }]) => !READS.includes(f) || filled === (yes.get(f)?.filled ?? filled),
    );
  return kinds.map(([f, { count, filled }]) => {
    const trues = yes.of(f);
    const kind = findAnswerKind(f, table);
    // A read that found a value has an answer, unless that value is 0 or empty.
    const fitsReads =
      filled === trues.filled && (trues.count === filled || profile.shows.zeroWritten);
    const hasYes = kind === 'changed' || kind === 'present';
    const canSayNo = READS.includes(f) ? fitsReads : hasYes || isConditional(f);
    const mayBeAnswer = canSayNo && !hasOtherAnswer(f, path, column, history);
    return {
      f,
      isTrue: trues.count > 0,
      isFalse: no.has(f),
      isOmitted: omitsFalse && trues.count < count,
      isUnset: READS.includes(f) && trues.count === 0 && filled > 0,
      mayBeAnswer,
      isYesChecked: mayBeAnswer && hasYes && table !== undefined,
    };
  });
}

/** Whether something more explicit than this flag gives the store's yes or no to an operation. */
function hasOtherAnswer(
  f: string,
  path: string,
  column: FieldProfile,
  history: ReadHistory,
): boolean {
  const { profile, reading } = history;
  const isExplicit = (name: string, { kind }: FieldProfile) =>
    kind === 'answer' && !(isAttempt(f) && isAboutPresence(name));
  const hasValues = profile.summary.has(f, SORT.number | SORT.text | SORT.object);
  if (findAnswerKind(f) === 'before' && (hasValues || isAboutPresence(path))) return true;
  if (isExplicit(path, column)) return false;
  return (
    (!READS.includes(f) && profile.summary.has(f, SORT.true | SORT.false | SORT.one)) ||
    (f === 'cas' && profile.shows.mismatches) ||
    (reading.byOperation.get(f) ?? []).some(({ role }) => role === 'answer') ||
    [...profile.columns].some(
      ([name, other]) => isExplicit(name, other) && other.words.get('true')?.has(f),
    )
  );
}

/** Whether the recorder writes the flag for every kind of operation, as Go does with `false`. */
function isInEveryKind(uses: readonly Use[]): boolean {
  return uses.length > 1 && uses.every(({ isTrue, isFalse }) => isTrue || isFalse);
}

function describeRoles(path: string, uses: readonly Use[], roles: Roles): string {
  const describe = (role: FlagRole | null) => {
    const names = uses.flatMap((use) => (roles(use) === role ? use.f : [])).join(' or ');
    if (role === null) return `${path} says nothing about ${names}`;
    if (role === 'acked') return `${names} has timed out unless ${path} is true`;
    return `${path} is the store's yes or no to ${names}`;
  };
  return [...new Set(uses.map(roles))].map(describe).join(' and ');
}
