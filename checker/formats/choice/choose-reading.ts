import { isDeepStrictEqual } from 'node:util';
import { DEFAULT_TIME_LIMIT_MS } from '../../check.ts';
import { recallDeadline } from '../../core/search/deadline.ts';
import type { CheckVerdict } from '../../result.ts';
import { FileFormatError, type PossibleReading } from '../file-format-error.ts';
import type { Source, SourceCheck } from '../files/source.ts';
import type { Alternative, PossibleMeaning, Question } from '../reading/question.ts';
import { extendReading, type FieldEntry, type Reading } from '../reading/reading.ts';
import { listQuestions } from './list-questions.ts';
import { addHints, describeOtherVerdict, refusePipe, refuseReadings } from './messages.ts';

/** The answer that a reading gives to one question. */
interface Choice {
  readonly question: Question;
  /** Undefined for the usual answer. */
  readonly alternative?: Alternative;
}

/** Files that have been read with the answers to some of their questions. */
export interface Branch {
  readonly source: Source;
  readonly choices: readonly Choice[];
}

/** A reading that answers all questions, and its check. */
interface Trial extends Branch {
  readonly checked: SourceCheck;
  readonly verdict: CheckVerdict;
}

/** The reading that the verdict comes from. */
export interface ChosenReading extends Trial {
  /** What the user should know about other readings. */
  readonly remarks: readonly string[];
}

/**
 * Checks the readings that a history's files allow, within one time limit, and decides:
 *
 * - `violation` if every reading has one. The reading that explains most answers gives the blame.
 * - `valid` if the usual reading passes, and no stricter one fails.
 * - `inconclusive` if a reading that matters could not be decided.
 *
 * @throws FileFormatError if one reading passes and another fails, or if the files are malformed
 */
export async function chooseReading(
  source: Source,
  model: string | undefined,
  timeLimitMs: number = DEFAULT_TIME_LIMIT_MS,
): Promise<ChosenReading> {
  const search = new ReadingSearch(model, timeLimitMs);
  const trials = await search.explore({ source, choices: [] });
  const valid = trials.find(({ verdict }) => verdict === 'valid');
  const open = trials.find(({ verdict }) => verdict === 'inconclusive');
  const violation = findBestViolation(trials);
  if (valid !== undefined && violation !== undefined)
    throw refuseReadings(
      source.listFiles()[0].file,
      describeTrials(trials, source.reading, search.decisive),
    );
  const chosen = (open ?? valid ?? violation) as Trial;
  const decided = open === undefined ? [] : describeTrials(trials, source.reading, search.decisive);
  const claims = chosen.choices.flatMap(({ alternative }) => alternative?.claim ?? []);
  const isBlamed = chosen === violation && claims.length > 0;
  const remarks = [
    ...decided.map(({ claim, reading, verdict }) => describeOtherVerdict(claim, reading, verdict)),
    ...(isBlamed ? [`every reading has a violation; most is explained if ${join(claims)}`] : []),
    ...(await search.compareAsides(chosen)),
  ];
  const { result } = chosen.checked;
  // The explanation and the page are computed on demand.
  recallDeadline(result.results).shortenTo(search.leftMs);
  return { ...chosen, remarks };
}

/** Reads files with the usual answer to each question, and checks nothing. */
export function readAsUsual(source: Source, model: string | undefined): Promise<Branch> {
  return new ReadingSearch(model, DEFAULT_TIME_LIMIT_MS).followUsual({ source, choices: [] });
}

/** Walks the tree of a history's readings. Each level answers one question. */
class ReadingSearch {
  /** The subjects of the questions whose answer may change some reading's verdict. */
  readonly decisive = new Set<string>();
  readonly #model: string | undefined;
  readonly #timeLimitMs: number;
  /** Null until the first check. The time limit does not cover reading the files as usual. */
  #deadlineMs: number | null = null;
  readonly #checks = new WeakMap<Source, Promise<SourceCheck>>();

  constructor(model: string | undefined, timeLimitMs: number) {
    this.#model = model;
    this.#timeLimitMs = timeLimitMs;
  }

  /**
   * Checks the readings that extend a branch, as far as they can matter. The usual one is first.
   */
  async explore(branch: Branch): Promise<Trial[]> {
    const question = await this.#findQuestion(branch);
    if (question === undefined) return [await this.#try(branch)];
    let trials = await this.explore(await this.#choose(branch, { question }));
    let hasPassed = arePassing(trials);
    const roles = branch.choices.flatMap(({ alternative }) => alternative?.role ?? []);
    for (const alternative of branch.source.reread === null ? [] : question.alternatives) {
      const { standing, role = '' } = alternative;
      if (roles.includes(role) || (hasPassed && !mattersAfterPass(alternative))) continue;
      // After the deadline, stop once the result can only be a refusal or `inconclusive`.
      if (this.leftMs === 0 && isOpen(trials)) break;
      const others = await this.#choose(branch, { question, alternative })
        .then((next) => this.explore(next))
        .catch(skipUnreadable);
      if (standing === 'equal' && arePassing(others)) return others;
      if (others.length > 0 && isOpen([...trials, ...others])) this.decisive.add(question.subject);
      hasPassed ||= standing === 'stricter' && arePassing(others);
      trials = dropWorseViolations([...trials, ...others]);
    }
    return trials;
  }

  async followUsual(branch: Branch): Promise<Branch> {
    const question = await this.#findQuestion(branch);
    return question ? this.followUsual(await this.#choose(branch, { question })) : branch;
  }

  /** Returns a remark for each aside with another verdict, and for each reading that is untried. */
  async compareAsides({ source, choices, verdict }: Trial): Promise<string[]> {
    const { reread } = source;
    const remarks: string[] = [];
    for (const { question } of choices) {
      const { usual, alternatives, asides = [] } = question;
      const claims: PossibleMeaning[] = asides.filter(
        ({ isWeaker }) => !isWeaker || verdict === 'violation',
      );
      for (const alternative of reread === null ? alternatives : [])
        if (
          mattersAfterPass(alternative) ||
          (verdict !== 'valid' && alternative.standing === 'weaker')
        )
          claims.push(alternative);
      if (reread === null && usual.effect === 'adds')
        claims.push({ claim: 'its flags are answers too', entries: usual.entries });
      for (const { claim, entries } of claims) {
        const reading = extendReading(source.reading, entries);
        const others =
          reread === null || this.leftMs === 0
            ? (['inconclusive'] as const)
            : await reread(reading)
                .then(async (again) => [(await this.#check(again)).result.verdict])
                .catch(skipUnreadable);
        for (const other of others)
          if (other !== verdict) remarks.push(describeOtherVerdict(claim, reading, other));
      }
    }
    return remarks;
  }

  get leftMs(): number {
    if (this.#deadlineMs === null) return this.#timeLimitMs;
    return Math.max(0, Math.ceil(this.#deadlineMs - performance.now()));
  }

  async #findQuestion({ source, choices }: Branch): Promise<Question | undefined> {
    // A stream is read by checking it. An error counts only if this reading is kept.
    if (!source.isRead) await this.#check(source).catch(() => {});
    return listQuestions(source.listFiles(), source.reading, this.#model).find(({ subject }) =>
      choices.every(({ question }) => question.subject !== subject),
    );
  }

  async #choose({ source, choices: earlier }: Branch, choice: Choice): Promise<Branch> {
    const choices = [...earlier, choice];
    const entries = listChanges(choice);
    if (entries.length === 0) return { source, choices };
    const reading = extendReading(source.reading, entries);
    if (source.reread !== null) return { source: await source.reread(reading), choices };
    if (choice.question.usual.effect !== 'corrects') return { source, choices };
    const files = source.listFiles();
    const corrections = listQuestions(files, source.reading, this.#model).flatMap(({ usual }) =>
      usual.effect === 'corrects' ? usual.entries : [],
    );
    throw refusePipe(files[0].file, extendReading(source.reading, corrections));
  }

  async #try(branch: Branch): Promise<Trial> {
    const { source, choices } = branch;
    const checked = await this.#check(source).catch((error: unknown) => {
      const questions = choices.map(({ question }) => question);
      const files = source.listFiles();
      const refusal = addHints(error, files, questions);
      // The names of operations are refused only here, after a pipe has been used up.
      if (refusal instanceof FileFormatError && refusal.facts.kind === 'invalid event')
        refusal.beginning ??= files[0].beginning ?? '';
      throw refusal;
    });
    const { verdict, results } = checked.result;
    // A guess that drops every answer is decided: it has no violation.
    const isEmpty =
      verdict === 'inconclusive' &&
      choices.some(({ alternative }) => alternative) &&
      results.length > 0 &&
      results.every((result) => result.verdict === 'valid');
    return { source, choices, checked, verdict: isEmpty ? 'valid' : verdict };
  }

  #check(source: Source): Promise<SourceCheck> {
    const check = this.#checks.get(source) ?? this.#startCheck(source);
    this.#checks.set(source, check);
    return check;
  }

  async #startCheck(source: Source): Promise<SourceCheck> {
    const startMs = performance.now();
    if (this.#deadlineMs !== null) return source.check(this.leftMs);
    const checked = await source.check(this.#timeLimitMs);
    this.#deadlineMs = startMs + this.#timeLimitMs + (source.isRead ? 0 : checked.readMs);
    return checked;
  }
}

/** A file does not allow a reading with which it is malformed. */
function skipUnreadable(error: unknown): never[] {
  if (error instanceof FileFormatError && error.facts.kind !== 'out of memory') return [];
  throw error;
}

function mattersAfterPass({ standing }: Alternative): boolean {
  return standing === 'stricter' || standing === 'rival';
}

function isOpen(trials: readonly Trial[]): boolean {
  return trials.some(({ verdict }) => verdict === 'inconclusive' || verdict !== trials[0]?.verdict);
}

function arePassing(trials: readonly Trial[]): boolean {
  return trials.length > 0 && trials.every(({ verdict }) => verdict === 'valid');
}

/** The entries with which the files must be read again for a choice. */
function listChanges({ question: { usual }, alternative }: Choice): readonly FieldEntry[] {
  return alternative?.entries ?? (usual.effect === undefined ? [] : usual.entries);
}

function findBestViolation(trials: readonly Trial[]): Trial | undefined {
  return trials
    .filter(({ verdict }) => verdict === 'violation')
    .sort(
      (a, b) =>
        b.checked.countExplained() - a.checked.countExplained() ||
        countStricter(b) - countStricter(a),
    )[0];
}

function countStricter({ choices }: Pick<Branch, 'choices'>): number {
  return choices.filter(({ alternative }) => alternative?.standing === 'stricter').length;
}

/** Each trial holds a whole history, so only those are kept that a message may name. */
function dropWorseViolations(trials: readonly Trial[]): Trial[] {
  const best = findBestViolation(trials);
  return trials.filter((trial, at) => {
    if (trial.verdict === 'violation') return at === 0 || trial === best;
    // A reading that passes need not be weakened.
    return !trials
      .slice(0, at)
      .some((other) => other.verdict === trial.verdict && weakens(trial, other));
  });
}

/** Whether a reading makes all guesses of another, and no stricter one beside them. */
function weakens(trial: Trial, other: Trial): boolean {
  const listGuesses = ({ choices }: Trial) =>
    choices.flatMap(({ alternative }) => alternative ?? []);
  const isIn = (some: Trial, { entries }: Alternative) =>
    listGuesses(some).some((guess) => isDeepStrictEqual(guess.entries, entries));
  return (
    listGuesses(other).every((guess) => isIn(trial, guess)) &&
    listGuesses(trial).every((guess) => guess.standing !== 'stricter' || isIn(other, guess))
  );
}

/** Describes the decided readings by the points on which they differ. The fullest comes last. */
function describeTrials(
  trials: readonly Trial[],
  given: Reading,
  decisive: ReadonlySet<string>,
): PossibleReading[] {
  const all = trials.flatMap(({ choices }) => choices);
  const disputed = new Set(
    all.flatMap((choice) => (choice.alternative ? choice.question.subject : [])),
  );
  const described = trials.flatMap(({ choices, verdict, checked }) => {
    if (verdict === 'inconclusive') return [];
    const claims: string[] = [];
    let reading = given;
    for (const choice of choices) {
      const { claim, entries } = choice.alternative ?? choice.question.usual;
      const isDisputed = disputed.has(choice.question.subject);
      if (isDisputed && claim !== '') claims.push(claim);
      // The command must not be refused again.
      const isStated = isDisputed || decisive.has(choice.question.subject);
      reading = extendReading(reading, isStated ? entries : listChanges(choice));
    }
    return {
      claim: join(claims),
      reading,
      verdict,
      choices,
      explained: checked.countExplained(),
    };
  });
  described.sort((a, b) => countStricter(a) - countStricter(b) || a.explained - b.explained);
  return described.map(({ claim, reading, verdict, choices, explained }, at) => {
    // Dropping answers or dividing explains more of any history, so it says nothing about this one.
    const keepsMost =
      at === described.length - 1 &&
      !choices.some(({ alternative }) => ['weaker', 'rival'].includes(alternative?.standing ?? ''));
    const isLikelier =
      keepsMost && described.slice(0, at).every((earlier) => earlier.explained < explained);
    const provesNothing = verdict === 'valid' && explained === 0;
    return { claim, reading, verdict: provesNothing ? 'inconclusive' : verdict, isLikelier };
  });
}

function join(claims: readonly string[]): string {
  return claims.join(', and ');
}
