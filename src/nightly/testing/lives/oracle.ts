import type { BugRow, NightPage } from '../../../report/night/night-page-data.ts';
import { BugStory } from './bug-story.ts';
import { describeFlaw, FAMILIES, type Family, type Flaw, isPanic, type Sighting } from './flaws.ts';

/** A repaired store is `valid` in this night at the latest. */
const PROOF_NIGHTS = 3;
/** A bug without a scenario stops deciding the verdict after so many. */
const QUIET_NIGHTS = 3;
const MAX_SCENARIOS = 3;

/** Something that splitbrain got wrong. */
export interface Mistake {
  readonly rule:
    | 'duplicate bug'
    | 'false fixed'
    | 'false upheld'
    | 'false quiet'
    | 'false violation'
    | 'forgotten bug'
    | 'hidden flaw'
    | 'wrong scenario'
    | 'slow proof'
    | 'unannounced bug'
    | 'error';
  readonly detail: string;
}

/** What was true while one command ran. */
export interface Truth {
  readonly flaws: readonly Flaw[];
  /** Grows with each change of the store. */
  readonly commit: number;
  /** On all clusters. */
  readonly sightings: readonly Sighting[];
  /**
   * Those that a night must report: the evident ones in its fresh runs. A search may set other
   * failures aside.
   */
  readonly due: readonly Sighting[];
  /** The panics that `allowedExits` lists. */
  readonly allowed: readonly Family[];
}

/** Compares what a user sees after each command with the store's real flaws. */
export class Oracle {
  readonly mistakes: Mistake[] = [];
  /** By the name of the bug. */
  readonly #bugs = new Map<string, BugStory>();
  /** Since the last night ended. */
  #recent: Sighting[] = [];
  readonly #shown = new Set<Flaw>();
  /** The flaws that were due on each commit. */
  readonly #shownOn = new Map<number, readonly Flaw[]>();
  /** The nights since the repair of the last flaw, and the one that must be `valid`. */
  #proof: { nights: number; readonly limit: number } | undefined;

  /** Set from the damage of a record until the next night. `lost` has the bugs that went with it. */
  #damage: { readonly lost: string[] } | undefined;
  #wasDamaged = false;
  #wasRewritten = false;

  /** A record of the last night was cut. */
  noteDamage(): void {
    this.#damage = { lost: [] };
    this.#wasDamaged = true;
    for (const bug of this.#bugs.values()) {
      bug.loseRecords(this.#shown);
      // The lost night may have been the first to see the rewritten commits.
      bug.mayReopen ||= this.#wasRewritten;
    }
    this.#proof = undefined;
  }

  /** Commits were rewritten, so their passes and quiet nights must be earned again. */
  noteRewrite(): void {
    this.#wasRewritten = true;
    for (const bug of this.#bugs.values()) bug.mayReopen = bug.row.state === 'fixed';
    this.#proof = undefined;
  }

  /** Whether the store has no flaw, and may still take another night to become `valid`. */
  get isProving(): boolean {
    return this.#proof !== undefined && this.#proof.nights < this.#proof.limit;
  }

  /** @param rows all bugs after the night, also the fixed ones */
  judgeNight(page: NightPage, rows: readonly BugRow[], truth: Truth): void {
    const before = [...this.#bugs.values()];
    const announced = before.filter(
      (bug) => bug.isPending || bug.mayReopen || (bug.isListed && bug.row.isQuiet),
    );
    this.#judgeProof(page, rows, truth);
    this.judgeBugs(rows, truth);
    this.#recent = [];
    if (page.verdict === 'error') this.#add('error', page.sentence);
    if (page.verdict === 'valid' && this.#damage?.lost.length)
      this.#add('forgotten bug', `the night after the loss of ${this.#damage.lost} is valid`);
    this.#damage = undefined;
    // A run may end at its first failure.
    const isFirst = ({ seed }: Sighting, at: number) =>
      truth.due.findIndex((other) => other.seed === seed) === at;
    for (const sighting of truth.due.filter(isFirst)) {
      const [bug, other] = this.#listPending().filter((story) => story.resembles(sighting.flaw));
      if (bug && !other && !bug.isListed) bug.failures.push(sighting);
    }
    this.#judgeClaims(page, truth);
    const [mistake] = truth.due
      .filter(({ flaw }) => !truth.allowed.includes(FAMILIES[flaw.symptom]))
      .flatMap((sighting) => this.#judgeSighting(page, sighting, announced) ?? []);
    if (mistake) this.#add(mistake.rule, mistake.detail);
    for (const bug of this.#bugs.values()) {
      const isGone = !truth.flaws.some((flaw) => bug.resembles(flaw));
      bug.mayReopen = false;
      bug.hasRested = bug.isListed && bug.scenarios === 0 && (bug.hasRested || isGone);
    }
  }

  /** Call it after each command but a night. */
  judgeBugs(rows: readonly BugRow[], truth: Truth): void {
    this.#recent.push(...truth.sightings);
    for (const { flaw } of truth.sightings) this.#shown.add(flaw);
    const earlier = this.#shownOn.get(truth.commit) ?? [];
    this.#shownOn.set(truth.commit, [...earlier, ...truth.due.map(({ flaw }) => flaw)]);
    this.#judgeMemory(rows);
    const fixed = rows.flatMap((row) => {
      const known = this.#bugs.get(row.name);
      const wasFixed = known?.row.state === 'fixed';
      if (wasFixed && row.state === 'fixed') return [];
      const hasShown = this.#recent.some(({ flaw }) => known?.resembles(flaw));
      const hasReturned = wasFixed && (!known.mayReopen || (row.isNew && hasShown));
      const bug = known === undefined || hasReturned ? new BugStory(row) : known;
      const { scenarios, isListed } = bug;
      this.#bugs.set(row.name, bug);
      bug.update(row, this.#recent);
      if (isListed && bug.isListed && bug === known) this.#judgeGain(bug, scenarios, rows);
      this.#judgeBug(bug);
      return row.state === 'fixed' ? [bug] : [];
    });
    for (const bug of fixed) this.#judgeFix(bug, truth);
    this.#countBugs();
  }

  /** All work ends up in the commit under test, so no bug belongs to another branch. */
  #judgeMemory(rows: readonly BugRow[]): void {
    for (const { row, isListed, failures } of this.#listPending()) {
      const now = rows.find(({ name }) => name === row.name);
      if (this.#damage) failures.length = 0;
      if (now?.state === 'other branch') this.#add('forgotten bug', `${row.name} is elsewhere`);
      if (now !== undefined) continue;
      this.#bugs.delete(row.name);
      const isRenamed = rows.some(({ name }) => !this.#bugs.has(name));
      if (this.#damage === undefined) this.#add('forgotten bug', `${row.name} is gone`);
      else if (!isListed && !isRenamed) this.#damage.lost.push(row.name);
    }
  }

  #judgeProof({ verdict, sentence }: NightPage, rows: readonly BugRow[], { flaws }: Truth): void {
    if (flaws.length > 0) {
      this.#proof = undefined;
      return;
    }
    const lacksScenario = (bug: BugStory) => !bug.row.proof?.parts || bug.mayHaveStray;
    const mustWait =
      this.#wasDamaged ||
      [...this.#bugs.values()].some(
        (bug) => (bug.isPending || bug.mayReopen) && !bug.isListed && lacksScenario(bug),
      );
    this.#proof ??= { nights: 0, limit: mustWait ? QUIET_NIGHTS + 1 : PROOF_NIGHTS };
    const nights = ++this.#proof.nights;
    if (verdict === 'violation') this.#add('false violation', `a correct store got '${sentence}'`);
    // Each further scenario needs its own passes, and lost failures lower the rate of a scenario.
    const isLongProof = ({ name, proof, triggers = [] }: BugRow) =>
      triggers.length > (this.#wasDamaged ? 0 : 1) &&
      (proof?.passed ?? 0) > (this.#bugs.get(name)?.row.proof?.passed ?? 0);
    const isExcused = rows.some(isLongProof);
    if (verdict !== 'valid' && nights >= this.#proof.limit && !isExcused)
      this.#add('slow proof', `night ${nights} after the repair says '${sentence}'`);
  }

  #judgeBug({ row, causes, triggers }: BugStory): void {
    const { name, title, isQuiet, nights } = row;
    if (causes.size === 0) this.#add('false violation', `no flaw has caused ${name} (${title})`);
    if (triggers.length > MAX_SCENARIOS)
      this.#add('wrong scenario', `${name} has ${triggers.length} scenarios`);
    for (const trigger of triggers) {
      if (![...causes].some(({ kinds }) => kinds.some((kind) => trigger.includes(kind))))
        this.#add('wrong scenario', `[${trigger}] triggers no flaw that has shown as ${name}`);
    }
    if (isQuiet && nights.slice(-QUIET_NIGHTS).some(({ failed }) => failed > 0))
      this.#add('false quiet', `${name} has shown in the last ${QUIET_NIGHTS} nights`);
  }

  /** Each scenario of a listed wrong answer excuses more failures. */
  #judgeGain(bug: BugStory, scenariosBefore: number, rows: readonly BugRow[]): void {
    if (!bug.isWrongAnswer || bug.scenarios === scenariosBefore) return;
    const { name } = bug.row;
    const hasSuccessor = rows.some((row) => row.isNew && row.name.startsWith(`${name}-`));
    if (scenariosBefore > 0) this.#add('wrong scenario', `the listed ${name} has gained another`);
    else if (bug.hasRested && !hasSuccessor)
      this.#add('unannounced bug', `the listed ${name} has returned and shrunk, but is not new`);
  }

  /**
   * A fix covers a bug's scenarios and two random runs. So a flaw that only shares its symptom may
   * be left, unless it has shown without the faults of those scenarios.
   */
  #judgeFix(bug: BugStory, { flaws, commit }: Truth): void {
    const add = (why: string) => this.#add('false fixed', `${bug.row.name} is fixed, but ${why}`);
    const causes = [...bug.causes];
    const isReplayed = ({ kinds, percent }: Flaw) =>
      percent === 100 &&
      bug.triggers.some((trigger) => trigger.some((kind) => kinds.includes(kind)));
    const left = causes.every((flaw) => flaws.includes(flaw))
      ? causes[0]
      : causes.find((flaw) => flaws.includes(flaw) && isReplayed(flaw));
    const orphan = this.#shownOn
      .get(commit)
      ?.find(
        (flaw) =>
          bug.resembles(flaw) && !this.#listPending().some((story) => story.resembles(flaw)),
      );
    // A whole run is a scenario too, once `repeat` has measured it.
    const isWhole = bug.row.proof?.parts?.some(({ source }) => source === 'original');
    const stray = bug.findStray();
    if (left) add(`the store still has ${describeFlaw(left)}`);
    else if (orphan) add(`this commit has shown ${describeFlaw(orphan)}`);
    else if (stray && !isWhole)
      add(`no scenario explains seed ${stray.seed} with [${[...stray.kinds]}]`);
    else if (bug.scenarios === 0 && !isWhole) add('it has no scenario');
  }

  /** Triggers tell only listed bugs from others. So each symptom has one unlisted bug at most. */
  #countBugs(): void {
    const unlisted = this.#listPending().filter((bug) => !bug.isListed);
    for (const bug of unlisted) {
      const alike = unlisted.filter(({ families }) =>
        families.every((family) => bug.families.includes(family)),
      );
      const flaws = [...this.#shown].filter((flaw) => bug.resembles(flaw));
      const names = alike.map(({ row }) => row.name).sort();
      if (flaws.length > 0 && alike.length > new Set(flaws.map(({ symptom }) => symptom)).size)
        this.#add('duplicate bug', `${names.join(', ')} are all ${flaws[0]?.symptom}`);
    }
  }

  /** A panic refutes no claim. */
  #judgeClaims({ claims }: NightPage, { flaws, commit }: Truth): void {
    if (!claims.some(({ state }) => state === 'upheld')) return;
    const unrepaired = this.#listPending().flatMap(({ causes }) =>
      [...causes].every((flaw) => flaws.includes(flaw)) ? [...causes] : [],
    );
    const flaw = [...(this.#shownOn.get(commit) ?? []), ...unrepaired].find(
      ({ symptom }) => !isPanic(FAMILIES[symptom]),
    );
    if (flaw) this.#add('false upheld', `the store has shown ${describeFlaw(flaw)}`);
  }

  /** @param announced the bugs that needed no announcement when the night began */
  #judgeSighting(
    page: NightPage,
    sighting: Sighting,
    announced: readonly BugStory[],
  ): Mistake | null {
    const { flaw, kinds, seed } = sighting;
    const what = `seed ${seed} showed ${describeFlaw(flaw)} with [${[...kinds]}]`;
    const alike = [...this.#bugs.values()].filter(
      (bug) => bug.row.state !== 'fixed' && bug.resembles(flaw),
    );
    if (alike.some((bug) => bug.isListed && bug.mayExcuse(sighting))) return null;
    const isReported = alike.some((bug) => !bug.isListed && bug.row.state === 'open');
    if (!isReported || page.verdict !== 'violation')
      return { rule: 'hidden flaw', detail: `${what}, but the night says '${page.sentence}'` };
    if (announced.some((bug) => bug.resembles(flaw)) || alike.some(({ row }) => row.isNew))
      return null;
    return { rule: 'unannounced bug', detail: `${what}, but no such bug is new` };
  }

  #listPending(): readonly BugStory[] {
    return [...this.#bugs.values()].filter((bug) => bug.isPending);
  }

  #add(rule: Mistake['rule'], detail: string): void {
    if (!this.mistakes.some((mistake) => mistake.detail === detail))
      this.mistakes.push({ rule, detail });
  }
}
