import { expect, test } from 'vitest';
import { randomCases } from '../../../checker/testing/random-cases.ts';
import { type FindAncestry, makeAncestry } from '../../base/commit.ts';
import { Random } from '../../base/random.ts';
import { toKind } from '../../nemesis/faults/list.ts';
import { needEach } from '../../run/findings/coverage.ts';
import { formatSymptom } from '../../run/findings/symptom.ts';
import { findKnownAtStart } from '../bugs/bug-status.ts';
import { countRun } from '../bugs/exposure.ts';
import { addRunCounts, makeClaimReproducer } from '../bugs/reproducers.ts';
import { makePage, recordResult } from '../pages/page.ts';
import { describeStore } from '../pages/store-rows.ts';
import type { FailureLine, Ledger } from '../records.ts';
import {
  bugLine,
  lineOf,
  makePromises,
  nightOf,
  PROMISE,
  tallyOf,
  thrownIn,
  VALID,
  VIOLATION,
} from '../testing/nights.ts';
import { EMPTY_LEDGER, enterNight } from './ledger-writer.ts';

const CASES = randomCases(150, 1, 20);
const STEPS = 60;

/**
 * The symptom of each mistake, how many of 100 runs of a minute show it, and the faults that it
 * needs.
 */
const MISTAKES = [
  ['stale read', 50, []],
  ['lost write', 8, ['power-cut']],
  [thrownIn('vote'), 40, ['crash', 'power-cut']],
  [thrownIn('commit'), 2, []],
] as const;
const KINDS = ['partition', 'crash', 'pause', 'power-cut'].map(toKind);
const TITLES = MISTAKES.map(([mistake]) =>
  typeof mistake === 'string' ? mistake : formatSymptom(mistake),
);

/** The code of a store: a bit for each mistake that it has, and a number for all else. */
interface Code {
  readonly mistakes: number;
  readonly rest: number;
}

interface Commit extends Code {
  readonly parents: readonly number[];
}

/** A team that commits, reverts, branches, merges, amends and squashes at random. */
class Repository {
  readonly commits: Commit[] = [{ mistakes: 0, rest: 0, parents: [] }];
  readonly #random: Random;
  readonly #branches = [0, 0, 0];
  /** The commits that have taken over the code of each commit, oldest first. */
  readonly #heirs = new Map<number, readonly number[]>();
  #branch = 0;

  constructor(random: Random) {
    this.#random = random;
  }

  get head(): number {
    return this.#branches[this.#branch] ?? 0;
  }

  edit(): Code {
    const flipped = this.#random.chance(40) ? 1 << this.#random.int(MISTAKES.length) : 0;
    return { mistakes: this.get(this.head).mistakes ^ flipped, rest: this.#random.int(1e9) };
  }

  get(commit = 0): Commit {
    return this.commits[commit] as Commit;
  }

  change(): void {
    const { head } = this;
    const other = this.#random.pick(this.#branches);
    const commit = (code: Code, ...parents: number[]) => {
      this.#branches[this.#branch] = this.commits.push({ ...code, parents }) - 1;
    };
    const action = this.#random.pick([
      'edit',
      'edit',
      'edit',
      'revert',
      'switch',
      'branch',
      'merge',
      'amend',
      'squash',
    ]);
    if (action === 'edit') commit(this.edit(), head);
    else if (action === 'revert') commit(this.get(this.get(head).parents[0]), head);
    else if (action === 'amend' || action === 'squash') {
      const source = action === 'amend' ? head : other;
      const parents = action === 'amend' ? this.get(head).parents : [head];
      commit({ ...this.get(source), rest: this.#random.int(1e9) }, ...parents);
      const kept = this.listSources(this.head);
      for (const ancestor of this.listSources(source)) {
        if (!kept.has(ancestor))
          this.#heirs.set(ancestor, [...(this.#heirs.get(ancestor) ?? []), this.head]);
      }
    } else if (action === 'merge' && other !== head) {
      commit(
        { ...this.get(this.#random.pick([head, other])), rest: this.#random.int(1e9) },
        head,
        other,
      );
    } else this.#branch = this.#random.int(this.#branches.length);
    if (action === 'branch') this.#branches[this.#branch] = head;
  }

  /** The commits whose code has gone into this one, also those that were rewritten. */
  listSources(commit: number): ReadonlySet<number> {
    return new Set([...this.#listAncestors(commit), ...this.#findHeirs(commit).keys()]);
  }

  #listAncestors(commit: number): ReadonlySet<number> {
    const all = new Set([commit]);
    for (const commit of all) for (const parent of this.get(commit).parents) all.add(parent);
    return all;
  }

  #findHeirs(commit: number): ReadonlyMap<number, number> {
    const ancestors = this.#listAncestors(commit);
    const pairs = [...this.#heirs].flatMap(([old, heirs]) =>
      heirs
        .filter((heir) => ancestors.has(heir) && !ancestors.has(old))
        .map((heir) => [old, heir] as const),
    );
    return new Map(pairs);
  }

  readonly findAncestry: FindAncestry = (_head, _commits, followed = []) => {
    const heirs = [...this.#findHeirs(this.head)]
      .map(([old, heir]) => [`${old}`, `${heir}`] as const)
      .filter(([old]) => followed.includes(old));
    const history = this.commits.map(({ parents }, id) => [id, ...parents].map(String));
    return makeAncestry(history, new Map(history.map(([id = '']) => [id, id])), new Map(heirs));
  };
}

/** The runs of one night, on a machine that may lack power cuts. */
function makeRuns(
  random: Random,
  mistakes: number,
  cluster: FailureLine['cluster'],
  before: Ledger,
) {
  const possible = random.chance(30) ? KINDS.slice(0, -1) : KINDS;
  const lengths = random.pick([[20_000], [60_000], [40_000, 93_000, 120_000]]);
  return Array.from({ length: random.pick([5, 40, 300]) }, (_, run) => {
    const durationMs = random.pick(lengths);
    const kinds = possible.filter(() => random.chance(75));
    const shown = MISTAKES.flatMap(([, percent, needs], at) => {
      const canShow = mistakes & (1 << at) && needs.every((kind) => kinds.includes(kind));
      return canShow && random.int(100 * 60_000) < percent * durationMs ? at : [];
    });
    const [first, ...others] = shown.map((index) => MISTAKES[index]?.[0] ?? '');
    const time = { atMs: random.between(1, durationMs), ofMs: durationMs };
    const failed =
      first === undefined ? [] : [bugLine(1000 * before.number + run, first, ...others)];
    const lines = failed.map(({ facts, ...line }) => ({
      ...line,
      cluster,
      durationMs,
      facts: facts && { ...facts, faults: kinds, time },
    }));
    const result = {
      ...(first === undefined ? VALID : VIOLATION),
      timeMs: durationMs,
      coverage: needEach(kinds),
    };
    const usual = makeClaimReproducer(lineOf(0, { cluster, durationMs }));
    return { shown, kinds, lines, count: countRun(usual, result, before.bugs) };
  });
}

/**
 * Plays one history, and checks each morning. Returns how often a fix was verified, and how often
 * wrongly.
 */
function play(seed: number) {
  const random = new Random(seed);
  const repository = new Repository(random);
  const knownBugs = new Map<string, string>();
  const promises = { ...makePromises(PROMISE), knownBugs, findAncestry: repository.findAncestry };
  const firstOn = new Map<number, string>();
  const cluster = random.pick(['sim', 'docker'] as const);
  const sightings: { readonly name: string; readonly commit: number }[] = [];
  const fixes = { verified: 0, wrong: 0, news: 0, simulated: Number(cluster === 'sim') };
  let before: Ledger = EMPTY_LEDGER;
  for (let step = 0; step < STEPS; step++) {
    repository.change();
    if (random.chance(40)) continue;
    const [isDirty, isKilled] = [random.chance(15), random.chance(15)];
    const { mistakes, rest } = isDirty ? repository.edit() : repository.get(repository.head);
    const version = `${mistakes} ${rest}`;
    const runs = makeRuns(random, mistakes, cluster, before);
    const lines = runs.flatMap((run) => run.lines);
    const changes = {
      version,
      commit: `${repository.head}${isDirty ? '+123456' : ''}`,
      counts: addRunCounts(runs.map(({ count }) => count)),
      tallies: [tallyOf(PROMISE, VALID)],
      bugs: {},
      ...(isKilled && { endedAt: null }),
    };
    const known = findKnownAtStart(before, changes, promises);
    const last = nightOf(before.number + 1, { ...changes, known }, lines);
    const pastNights = { last, before, ledger: enterNight(before, last), recovered: [] };
    const page = makePage(pastNights, promises);
    const where = `seed ${seed}, step ${step}`;

    if (mistakes === 0) expect(page.verdict, where).not.toBe('violation');
    for (const shown of new Set(runs.flatMap((run) => run.shown))) {
      const bug = page.bugs.find(({ title, variants }) =>
        [title, ...variants].includes(TITLES[shown] ?? ''),
      );
      expect(bug?.state, where).toBe('open');
      // On a version that was tested before, a kind of wrong answer may join a known bug.
      if (!firstOn.has(shown) && before.counts[version] === undefined) {
        expect(page.verdict, where).toBe('violation');
        // A bug that fails the night anyway takes the other wrong answers of its family.
        if (bug?.title === TITLES[shown]) expect(bug?.isNew, where).toBe(true);
        fixes.news++;
      }
      firstOn.set(shown, version);
      sightings.push({ name: bug?.name ?? '', commit: repository.head });
    }
    const sources = repository.listSources(repository.head);
    const elsewhere = describeStore(pastNights, promises, '').bugs.filter(
      ({ state }) => state === 'other branch',
    );
    const vanished = sightings.filter(
      ({ name, commit }) => sources.has(commit) && elsewhere.some((bug) => bug.name === name),
    );
    expect(vanished, where).toEqual([]);
    for (const { state, name, title } of page.bugs) {
      if (state === 'open' && random.chance(10)) knownBugs.set(name, 'https://a.example');
      if (state !== 'fixed' || isKilled) continue;
      // These bugs have no scenario, and elsewhere random runs alone verify no fix.
      expect(cluster, where).toBe('sim');
      fixes.verified++;
      const at = TITLES.indexOf(title);
      const isGone = (code: Pick<Code, 'mistakes'>) => (code.mistakes & (1 << at)) === 0;
      // No night can know that a mistake is back after a true fix, if it lacks the faults to show
      // it.
      const isHidden = !runs.some(({ kinds }) =>
        MISTAKES[at]?.[2].every((kind) => kinds.includes(kind)),
      );
      const seenIn = sightings.filter(
        (sighting) => sighting.name === name && sources.has(sighting.commit),
      );
      const isFix = (commit: number) =>
        isGone(repository.get(commit)) &&
        seenIn.every((sighting) => repository.listSources(commit).has(sighting.commit));
      fixes.wrong += Number(!isGone({ mistakes }) && !(isHidden && [...sources].some(isFix)));
    }
    const night = isKilled ? last.night : { ...last.night, ...recordResult(page) };
    before = JSON.parse(JSON.stringify(enterNight(before, { ...last, night })));
  }
  return fixes;
}

test(`every morning of a random Git history is right (${CASES.title})`, () => {
  const all = Array.from({ length: CASES.runs }, (_, at) => play(CASES.seed + at));
  const sum = (field: keyof (typeof all)[number]) =>
    all.reduce((total, result) => total + result[field], 0);
  expect(sum('news')).toBeGreaterThan(CASES.runs);
  expect(sum('verified')).toBeGreaterThan(sum('simulated'));
  expect(
    sum('wrong') / sum('verified'),
    `${sum('wrong')} of ${sum('verified')}`,
  ).toBeLessThanOrEqual(0.01);
});
