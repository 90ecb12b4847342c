/** Sorts the violations of nights into bugs. The records of the nights are all that it needs. */
import { formatSymptom } from '../../run/findings/symptom.ts';
import type { StoredNight } from '../night-folder.ts';
import { type FailureLine, type Reproducer, type Study, seedKey } from '../records.ts';
import { type Bug, gatherEvidence, getLastSighting, type Needs, type Sighting } from './bug.ts';
import {
  addNeeds,
  findRelatives,
  fitsNeeds,
  hasOpenTwin,
  hasVanished,
  isTooFrequent,
  isVariant,
  looksLike,
  nameBug,
} from './identity.ts';
import { judgeBug } from './measure.ts';
import { findReproducerId, makeClaimReproducer } from './reproducers.ts';

/** The bugs of a store after these nights, also the fixed ones, oldest first. */
export function collectBugs(nights: readonly StoredNight[]): readonly Bug[] {
  return nights.reduce<readonly Bug[]>((bugs, _, i) => addNight(bugs, nights.slice(0, i + 1)), []);
}

/**
 * Updates the bugs with the last of these nights.
 *
 * @param known the bugs after the night before
 */
export function addNight(known: readonly Bug[], nights: readonly StoredNight[]): readonly Bug[] {
  const stored = nights.at(-1);
  if (stored === undefined) return known;
  const { version, format } = stored.night;
  const earlier = nights.slice(0, -1);
  // What `repeat` adds to a night's folder came after that night.
  const isProven = (bug: Bug) =>
    judgeBug(gatherEvidence(bug, nights, version, earlier)).state === 'fixed';
  // The old code may be back, or `repeat` may have seen the bug.
  const reopened = known.map((bug) =>
    bug.fixedIn === null || isProven(bug) ? bug : { ...bug, fixedIn: null },
  );
  const bugs = new NightSorter(reopened, stored, earlier).sort();
  if (format === 2) return bugs.filter((bug) => !wasClosed(bug, stored));
  return bugs.map((bug) =>
    bug.fixedIn === null && !hasOpenTwin(bug, bugs, version) && isProven(bug)
      ? { ...bug, fixedIn: stored }
      : bug,
  );
}

/** A night of format 2 closed a failure when one of its seeds passed with another version. */
function wasClosed(bug: Bug, { night, failures }: StoredNight): boolean {
  if (getLastSighting(bug).stored.night.version === night.version) return false;
  const seeds = new Set(bug.sightings.flatMap(({ lines }) => lines.map(seedKey)));
  return failures.some(
    (line) => ['valid', 'inconclusive'].includes(line.verdict) && seeds.has(seedKey(line)),
  );
}

/** A bug, and the violations of tonight that belong to it. */
interface Pile {
  /** As it was before tonight. A new one has only its first violation. */
  readonly bug: Bug;
  readonly isNew: boolean;
  /** Null if the bug appeared in this version of the store, so that all its violations define it. */
  readonly needs: Needs | null;
  /** Whether it was fixed in an earlier version, or had probably gone. Then its symptom is a new bug. */
  readonly isGone: boolean;
  lines: FailureLine[];
  /** Tonight's violations that are rare forms of it. They do not count for its rate. */
  readonly variants: FailureLine[];
}

/** Gives each violation of one night to a known bug or a new one. */
class NightSorter {
  readonly #stored: StoredNight;
  readonly #piles: Pile[];
  readonly #studies: ReadonlyMap<string, Study>;
  /** The bug of each seed that has failed. */
  readonly #owners = new Map<string, Pile>();

  constructor(known: readonly Bug[], stored: StoredNight, earlier: readonly StoredNight[]) {
    const { version } = stored.night;
    const before = earlier.at(-1)?.night.version ?? version;
    this.#stored = stored;
    this.#studies = new Map(stored.night.studies.map((study) => [seedKey(study), study]));
    this.#piles = known.map((bug) => {
      const isBornHere = bug.sightings[0].stored.night.version === stored.night.version;
      // On a version that an earlier night has tested, the bug has only been rarer than it seemed.
      const isGone =
        bug.fixedIn === null
          ? (version !== before || hasOpenTwin(bug, known, version)) &&
            hasVanished(gatherEvidence(bug, earlier, before), version)
          : bug.fixedIn.night.version !== version;
      return {
        bug,
        isNew: false,
        needs: isBornHere ? null : bug.needs,
        isGone,
        lines: [],
        variants: [],
      };
    });
    for (const pile of this.#piles) {
      for (const line of getLastSighting(pile.bug).lines) this.#owners.set(seedKey(line), pile);
    }
  }

  sort(): readonly Bug[] {
    const violations = this.#stored.failures.filter(({ verdict }) => verdict === 'violation');
    // These show which bugs the store still has, and the others may belong to those.
    const isTelling = (line: FailureLine) =>
      this.#owners.has(seedKey(line)) || this.#studies.has(seedKey(line));
    const [telling, others] = [
      violations.filter(isTelling),
      violations.filter((one) => !isTelling(one)),
    ];
    for (const line of [...telling, ...others]) {
      const pile = this.#findPile(line) ?? this.#addPile(line);
      pile.lines.push(line);
      this.#owners.set(seedKey(line), pile);
    }
    for (const pile of [...this.#piles]) this.#splitIfTooFrequent(pile);
    const bugs = this.#dropVariants().map((pile) => this.#update(pile));
    const names = new Set(bugs.map(({ name }) => name));
    return bugs.map((bug) => ({ ...bug, perhaps: bug.perhaps.filter((name) => names.has(name)) }));
  }

  /** Gives the violations of new piles that are only variants to their bug, and returns the others. */
  #dropVariants(): readonly Pile[] {
    const largestFirst = this.#piles.toSorted((a, b) => b.lines.length - a.lines.length);
    const kept = new Set<Pile>();
    for (const pile of largestFirst) {
      const isHost = ({ bug, lines, isNew }: Pile) => isVariant(bug, lines, pile.lines, isNew);
      const host = pile.isNew ? [...kept].find(isHost) : undefined;
      if (host === undefined) kept.add(pile);
      for (const line of pile.lines) host?.variants.push(line);
    }
    return this.#piles.filter((pile) => kept.has(pile));
  }

  #findPile(line: FailureLine): Pile | undefined {
    const { version } = this.#stored.night;
    const study = this.#studies.get(seedKey(line));
    const alike = this.#piles.filter(({ bug, isGone, lines }) => {
      const symptom = bug.symptom ?? lines[0]?.facts?.symptom ?? null;
      return !isGone && looksLike({ ...bug, symptom }, line);
    });
    const owner = alike.find(
      (pile) => pile === this.#owners.get(seedKey(line)) || this.#hasScenario(pile, line.scenario),
    );
    if (owner !== undefined) return owner;
    const fitting = alike.filter(({ needs }) => needs === null || fitsNeeds(needs, line, study));
    const isSeenHere = ({ bug, lines }: Pile) =>
      lines.length > 0 || getLastSighting(bug).stored.night.version === version;
    return fitting.findLast(isSeenHere) ?? fitting.at(-1);
  }

  #hasScenario({ bug, lines }: Pile, scenario: string | undefined): boolean {
    if (scenario === undefined) return false;
    const studied = [...this.#studies.values()].find(({ reproducers }) =>
      reproducers.some(({ id }) => id === scenario),
    );
    return studied === undefined
      ? bug.reproducers.some(({ id }) => id === scenario)
      : lines.some((line) => seedKey(line) === seedKey(studied));
  }

  #addPile(line: FailureLine): Pile {
    const others = this.#piles.map((pile) => this.#update(pile));
    const bug: Bug = {
      name: nameBug(line, others),
      symptom: line.facts?.symptom ?? null,
      sightings: [this.#makeSighting([line], true)],
      variants: [],
      reproducers: [],
      needs: { ranks: [], least: Number.POSITIVE_INFINITY },
      perhaps: findRelatives(line, others),
      fixedIn: null,
    };
    const pile = { bug, isNew: true, needs: null, isGone: false, lines: [], variants: [] };
    this.#piles.push(pile);
    return pile;
  }

  #splitIfTooFrequent(pile: Pile): void {
    const { night } = this.#stored;
    const last = getLastSighting(pile.bug).stored.night;
    if (pile.isNew || pile.bug.symptom === null || last.version === night.version) return;
    const old = new Set(getLastSighting(pile.bug).lines.map(seedKey));
    const isOfClaim = (line: FailureLine) => line.scenario === undefined && !old.has(seedKey(line));
    const [first, ...others] = pile.lines.filter(isOfClaim);
    if (first === undefined || !isTooFrequent(pile.bug, [first, ...others], night)) return;
    const split = this.#addPile(first);
    split.lines = [first, ...others];
    const isMoved = (line: FailureLine) =>
      isOfClaim(line) || this.#hasScenario(split, line.scenario);
    [split.lines, pile.lines] = [
      pile.lines.filter(isMoved),
      pile.lines.filter((one) => !isMoved(one)),
    ];
  }

  #update({ bug, isNew, variants: rare, lines: [first, ...others] }: Pile): Bug {
    if (first === undefined) return bug;
    const sighting = this.#makeSighting([first, ...others], isNew || bug.fixedIn !== null);
    const symptom = bug.symptom ?? first.facts?.symptom ?? null;
    const sightings: Bug['sightings'] = isNew ? [sighting] : [...bug.sightings, sighting];
    const ofClaims = rare.filter(({ scenario }) => scenario === undefined);
    const reproducers = this.#listReproducers(
      bug,
      [...sighting.lines, ...ofClaims],
      sighting.studies,
    );
    const all = [...bug.variants, ...rare.flatMap(({ facts }) => facts?.symptom ?? [])];
    const variants = [...new Map(all.map((one) => [formatSymptom(one), one])).values()];
    return {
      ...bug,
      symptom,
      variants,
      sightings,
      reproducers,
      needs: addNeeds(bug.needs, sighting),
      fixedIn: null,
    };
  }

  #makeSighting(lines: Sighting['lines'], isNew: boolean): Sighting {
    const failed = new Map<string, number>();
    // A new bug has a rate even if a repeated seed found it.
    for (const line of lines.filter(({ isRepeated }, i) => !isRepeated || (isNew && i === 0))) {
      const id = findReproducerId(line);
      failed.set(id, (failed.get(id) ?? 0) + 1);
    }
    const studies = [...new Set(lines.flatMap((line) => this.#studies.get(seedKey(line)) ?? []))];
    return {
      stored: this.#stored,
      lines,
      seeds: new Set(lines.map(seedKey)).size,
      studies,
      failed,
      isNew,
    };
  }

  /**
   * Scenarios come only from the first night that has any. A later one may belong to a second bug
   * that looks alike, whose fix would then close both.
   */
  #listReproducers(
    bug: Bug,
    lines: readonly FailureLine[],
    studies: readonly Study[],
  ): readonly Reproducer[] {
    const hasScenario = bug.reproducers.some(({ source }) => source === 'original');
    const all = [
      ...this.#piles.flatMap((pile) => pile.bug.reproducers),
      ...this.#stored.night.studies.flatMap(({ reproducers }) => reproducers),
    ];
    // A bug that the scenario of another has found borrows it, until it has one of its own.
    const used = lines.flatMap((line): Reproducer | readonly Reproducer[] => {
      if (line.scenario === undefined) return makeClaimReproducer(line);
      const found = all.find(({ id }) => id === line.scenario);
      return found === undefined || hasScenario ? [] : { ...found, source: 'borrowed' };
    });
    const own = hasScenario ? [] : studies.flatMap(({ reproducers }) => reproducers);
    const list = [...bug.reproducers, ...own, ...used];
    const ids = new Set<string>();
    return list.filter(({ id }) => !ids.has(id) && ids.add(id));
  }
}
