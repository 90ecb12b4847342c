/**
 * Generates the life of a virtual store: flaws come and go, and its author runs commands. The
 * generator knows the truth.
 */
import { statSync, truncateSync } from 'node:fs';
import { join } from 'node:path';
import { Random } from '../../base/random.ts';
import type { BugRow, NightPage } from '../../report/night/night-page-data.ts';
import { VirtualStore } from '../../testing/virtual/virtual-store.ts';
import type { NightOutcome } from '../pages/live-page.ts';
import { isListed, isPanicInFamily } from './lives/bug-story.ts';
import {
  describeFlaw,
  drawFlaw,
  FAMILIES,
  type Family,
  type Flaw,
  FlawedCode,
  isPanic,
  KINDS,
  nameFunction,
  OPERATION_MS,
} from './lives/flaws.ts';
import { StoreHistory } from './lives/history.ts';
import { type Mistake, Oracle, type Truth } from './lives/oracle.ts';

const CLAIM = {
  name: 'It works',
  faults: KINDS,
  evidence: { operations: 50, time: '20s', faults: {} },
};
/** Before all flaws are repaired. */
const NIGHTS = 3;
const SEEDS_PER_NIGHT = 1000;
const LINK = 'https://example.com/issues/1';

/** What happened in a life, and what splitbrain got wrong in it. */
export interface LifeOutcome {
  readonly story: readonly string[];
  readonly mistakes: readonly Mistake[];
}

/**
 * Plays the life that a seed draws: some nights with flaws, the repair of all, and perhaps the
 * return of one.
 */
export async function liveOnce(seed: number): Promise<LifeOutcome> {
  const life = new Life(seed);
  try {
    await life.play();
    return { story: life.story, mistakes: life.oracle.mistakes };
  } finally {
    life.store.remove();
  }
}

/** One store, and what its author does to it. */
class Life {
  readonly story: string[] = [];
  readonly oracle: Oracle = new Oracle();
  readonly store: VirtualStore;
  readonly #random: Random;
  /** Draws what happens to the repository, the name and the records. */
  readonly #accidents: Random;
  readonly #code: FlawedCode;
  /** Null if the store is not in Git. */
  readonly #history: StoreHistory | null;
  #name = 'virtual';
  #bugs: readonly BugRow[] = [];
  readonly #known = new Set<string>();
  readonly #allowed = new Set<Family>();
  #modes = ['a', 'b'];
  #commits = 0;
  #nights = 0;

  constructor(seed: number) {
    this.#random = new Random(seed);
    this.#code = new FlawedCode(this.#random.fork('flaws'));
    this.store = new VirtualStore({ ...this.#code.options, operationMs: OPERATION_MS }, true);
    this.#accidents = this.#random.fork('accidents');
    this.#saveKeys();
    this.#history = this.#accidents.chance(50) ? new StoreHistory(this.store.folder) : null;
  }

  async play(): Promise<void> {
    const random = this.#random;
    if (random.chance(15)) await this.#runNight();
    const first = drawFlaw(random);
    this.#add(first);
    for (let night = 1; night <= NIGHTS; night++) {
      // A second flaw with the same symptom is the one that a listed bug could hide.
      const symptom = random.chance(40) ? first.symptom : undefined;
      if (random.chance(40)) this.#add(drawFlaw(random, symptom));
      const { folder } = await this.#runNight();
      await this.#react();
      await this.#haveAccident(folder);
    }
    this.#commit('repairs all flaws', []);
    while ((await this.#runNight()).page.verdict !== 'valid' && this.oracle.isProving) {
      if (random.chance(60)) this.#commit('commits something else');
    }
    if (random.chance(40)) return;
    this.#add(random.chance(50) ? { ...first } : drawFlaw(random, first.symptom));
    await this.#runNight();
  }

  /** The author does some of what authors do after a night. */
  async #react(): Promise<void> {
    const random = this.#random;
    const open = this.#bugs.filter(({ state }) => state === 'open');
    for (const { name } of open.filter((bug) => !this.#known.has(bug.name) && random.chance(45))) {
      this.#known.add(name);
      this.story.push(`lists ${name}`);
    }
    for (const family of Object.values(FAMILIES).filter(isPanic)) {
      if (!open.some((bug) => isPanicInFamily(bug, family)) || !random.chance(25)) continue;
      this.#allowed.add(family);
      this.story.push(`allows the ${family}`);
    }
    if (random.chance(15)) {
      this.#modes = this.#modes.toReversed();
      this.#commit('changes the default of a setting');
    }
    this.#changeCode();
    const [bug] = random.chance(40) ? random.shuffle(open) : [];
    if (bug !== undefined) await this.#repeat(bug.name);
  }

  /** None of these may close a bug. */
  async #haveAccident(night: string): Promise<void> {
    const random = this.#accidents;
    const history = this.#history;
    if (history && random.chance(20)) {
      history.commit({ amends: true, overwrites: random.chance(30) });
      this.oracle.noteRewrite();
      this.story.push('amends the last commit');
    } else if (history && random.chance(50)) {
      const isPruned = random.chance(30);
      history.commit({ overwrites: random.chance(50) });
      history.squash();
      history.deleteBranch({ isPruned });
      history.git('checkout', '-b', 'work');
      this.oracle.noteRewrite();
      this.story.push(`squashes the branch${isPruned ? ', and clones afresh' : ''}`);
    }
    if (random.chance(20)) {
      this.#name += '-db';
      this.story.push('renames the store');
    }
    if (random.chance(20)) {
      const name = random.pick(['night.json', 'failures.jsonl']);
      const { size } = statSync(join(night, name));
      const length = random.chance(20) ? 0 : random.int(size + 1);
      truncateSync(join(night, name), length);
      this.oracle.noteDamage();
      this.story.push(`cuts ${name} after ${length} of ${size} bytes`);
    }
    this.#saveKeys();
    await this.#judge((truth) => this.oracle.judgeBugs(this.#bugs, truth));
  }

  #changeCode(): void {
    const random = this.#random;
    const [flaw, ...others] = random.shuffle(this.#code.flaws);
    if (flaw === undefined || random.chance(60)) {
      if (random.chance(70)) this.#commit('commits something else');
    } else if (flaw.kinds.length > 1 && flaw.percent !== 'once' && random.chance(50)) {
      const rest = { ...flaw, kinds: flaw.kinds.slice(1) };
      this.#commit(`repairs ${describeFlaw(flaw)} only for ${flaw.kinds[0]}`, [...others, rest]);
    } else this.#commit(`repairs ${describeFlaw(flaw)}`, others);
  }

  async #runNight(): Promise<NightOutcome> {
    this.#saveKeys();
    this.#history?.commit();
    const seed = SEEDS_PER_NIGHT * ++this.#nights;
    const outcome = await this.store.night('10m', '--seed', `${seed}`, '--duration', '45s');
    const { page } = outcome;
    this.story.push(`night ${this.#nights}: ${page.sentence}`);
    await this.#judge((truth) => {
      const due = truth.sightings.filter(
        (sighting) =>
          sighting.isEvident && seed <= sighting.seed && sighting.seed < seed + SEEDS_PER_NIGHT,
      );
      this.oracle.judgeNight(page, this.#bugs, { ...truth, due });
    });
    return outcome;
  }

  async #repeat(name: string): Promise<void> {
    this.#saveKeys();
    this.#history?.commit();
    const { result } = await this.store.ask<{ result: string }>('repeat', name, '--budget', '15m');
    this.story.push(`repeat ${name}: ${result}`);
    await this.#judge((truth) => this.oracle.judgeBugs(this.#bugs, truth));
  }

  /**
   * Reads the bugs after a command, and adds them to the story, with the truth and the oracle's
   * objections.
   */
  async #judge(judge: (truth: Truth) => void): Promise<void> {
    const wereFixed = this.#bugs.filter(({ state }) => state === 'fixed').map(({ name }) => name);
    ({ bugs: this.#bugs } = await this.store.ask<NightPage>('bugs'));
    const { flaws } = this.#code;
    const sightings = this.#code.takeSightings();
    const before = this.oracle.mistakes.length;
    judge({ flaws, commit: this.#commits, sightings, due: [], allowed: [...this.#allowed] });
    const lines = [
      ...flaws.map((flaw) => {
        const clusters = sightings.filter((sighting) => sighting.flaw === flaw).length;
        return `flaw ${describeFlaw(flaw)}, sightings: ${clusters}`;
      }),
      ...this.#bugs
        .filter(({ name, state }) => state !== 'fixed' || !wereFixed.includes(name))
        .map(describeBug),
      ...this.oracle.mistakes
        .slice(before)
        .map(({ rule, detail }) => `MISTAKE, ${rule}: ${detail}`),
    ];
    this.story.push(...lines.map((line) => `    ${line}`));
    this.#unlistFixed();
  }

  /** A night asks the author to do so. */
  #unlistFixed(): void {
    for (const bug of this.#bugs.filter(({ state }) => state === 'fixed')) {
      this.#known.delete(bug.name);
      for (const family of this.#allowed)
        if (isPanicInFamily(bug, family)) this.#allowed.delete(family);
    }
  }

  #add(flaw: Flaw): void {
    this.#commit(`adds ${describeFlaw(flaw)}`, [...this.#code.flaws, flaw]);
  }

  #commit(what: string, flaws: readonly Flaw[] = this.#code.flaws): void {
    this.#code.flaws = flaws;
    this.store.change({ build: `commit ${++this.#commits}` });
    this.story.push(what);
  }

  #saveKeys(): void {
    const settings = { release: ['1'], mode: this.#modes };
    const knownBugs = Object.fromEntries([...this.#known].map((name) => [name, LINK]));
    const allowedExits = [...this.#allowed].map((family) => `nil map in ${nameFunction(family)}`);
    const allowed = allowedExits.length > 0 && { allowedExits };
    const name = this.#name;
    this.store.change({ keys: { name, settings, claims: [CLAIM], knownBugs, ...allowed } });
  }
}

function describeBug(bug: BugRow): string {
  const { name, state, isNew, isQuiet, proof } = bug;
  const scenarios = (bug.triggers ?? []).map((kinds) => `[${kinds}]`);
  const facts = [
    state,
    isNew && 'new',
    isQuiet && 'quiet',
    isListed(bug) && 'listed',
    scenarios.join(' ') || 'no scenario',
    proof && `${proof.passed} of ${proof.needed} passes`,
  ];
  return `bug ${name}: ${facts.filter(Boolean).join(', ')}`;
}
