import { expect, test } from 'vitest';
import { randomCases } from '../../../checker/testing/random-cases.ts';
import { makeAncestry } from '../../base/commit.ts';
import { Random } from '../../base/random.ts';
import { formatSymptom } from '../../run/findings/symptom.ts';
import { makePage, recordResult } from '../page.ts';
import type { Ledger } from '../records.ts';
import {
  bugLine,
  makePromises,
  makeTrials,
  nightOf,
  PROMISE,
  tallyOf,
  thrownIn,
  VALID,
} from '../testing/nights.ts';
import { EMPTY_LEDGER, enterNight } from './bookkeeper.ts';

const CASES = randomCases(150, 1);
const STEPS = 60;

/** The symptom of each mistake, and how many of 100 runs show it. */
const MISTAKES = [
  ['stale read', 50],
  ['lost write', 4],
  [thrownIn('vote'), 20],
  [thrownIn('commit'), 2],
] as const;
const TITLES = MISTAKES.map(([one]) => (typeof one === 'string' ? one : formatSymptom(one)));

/** The code of a store: a bit for each mistake that it has, and a number for all else. */
interface Code {
  readonly mistakes: number;
  readonly rest: number;
}

interface Commit extends Code {
  readonly parents: readonly number[];
}

/** A team that commits, reverts, branches and merges at random. */
class Repository {
  readonly commits: Commit[] = [{ mistakes: 0, rest: 0, parents: [] }];
  readonly #random: Random;
  readonly #branches = [0, 0, 0];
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
    ]);
    if (action === 'edit') commit(this.edit(), head);
    else if (action === 'revert') commit(this.get(this.get(head).parents[0]), head);
    else if (action === 'merge' && other !== head) {
      commit(
        { ...this.get(this.#random.pick([head, other])), rest: this.#random.int(1e9) },
        head,
        other,
      );
    } else this.#branch = this.#random.int(this.#branches.length);
    if (action === 'branch') this.#branches[this.#branch] = head;
  }

  readonly findAncestry = () => {
    const history = this.commits.map(({ parents }, id) => [id, ...parents].map(String));
    return makeAncestry(history, new Map(history.map(([id = '']) => [id, id])));
  };
}

/** Plays one history, and checks each morning. Returns how often a fix was verified, and how often wrongly. */
function play(seed: number) {
  const random = new Random(seed);
  const repository = new Repository(random);
  const knownBugs = new Map<string, string>();
  const promises = { ...makePromises(PROMISE), knownBugs, findAncestry: repository.findAncestry };
  const firstOn = new Map<number, string>();
  const fixes = { verified: 0, wrong: 0, news: 0 };
  let before: Ledger = EMPTY_LEDGER;
  for (let step = 0; step < STEPS; step++) {
    repository.change();
    if (random.chance(40)) continue;
    const [isDirty, isKilled] = [random.chance(15), random.chance(15)];
    const { mistakes, rest } = isDirty ? repository.edit() : repository.get(repository.head);
    const version = `${mistakes} ${rest}`;
    const runs = Array.from({ length: random.pick([5, 40, 300]) }, () =>
      MISTAKES.flatMap(([, percent], at) =>
        mistakes & (1 << at) && random.chance(percent) ? at : [],
      ),
    );
    const lines = runs.flatMap((shown, at) => {
      const [first, ...others] = shown.map((one) => MISTAKES[one]?.[0] ?? '');
      return first === undefined ? [] : bugLine(1000 * step + at, first, ...others);
    });
    const changes = {
      version,
      commit: `${repository.head}${isDirty ? '+123456' : ''}`,
      trials: [makeTrials(runs.length, runs.length - lines.length)],
      tallies: [tallyOf(PROMISE, VALID)],
      bugs: {},
      ...(isKilled && { endedAt: null }),
    };
    const last = nightOf(before.number + 1, changes, lines);
    const page = makePage({ last, before, ledger: enterNight(before, last), gaps: [] }, promises);
    const where = `seed ${seed}, step ${step}`;

    if (mistakes === 0) expect(page.verdict, where).not.toBe('violation');
    for (const shown of new Set(runs.flat())) {
      const bug = page.bugs.find(({ title, variants }) =>
        [title, ...variants].includes(TITLES[shown] ?? ''),
      );
      expect(bug?.state, where).toBe('open');
      // On a version that was tested before, a kind of wrong answer may join a known bug.
      if (!firstOn.has(shown) && before.trials[version] === undefined) {
        expect([page.verdict, bug?.isNew], where).toEqual(['violation', true]);
        fixes.news++;
      }
      firstOn.set(shown, version);
    }
    for (const { state, name, title } of page.bugs) {
      if (state === 'open' && random.chance(10)) knownBugs.set(name, 'https://a.example');
      if (state !== 'fixed' || isKilled) continue;
      fixes.verified++;
      fixes.wrong += Number((mistakes & (1 << TITLES.indexOf(title))) !== 0);
    }
    const night = isKilled ? last.night : { ...last.night, ...recordResult(page) };
    before = JSON.parse(JSON.stringify(enterNight(before, { ...last, night })));
  }
  return fixes;
}

test(`every morning of a random Git history is right (${CASES.title})`, () => {
  const all = Array.from({ length: CASES.runs }, (_, at) => play(CASES.seed + at));
  const sum = (field: keyof (typeof all)[number]) =>
    all.reduce((total, one) => total + one[field], 0);
  expect(Math.min(sum('verified'), sum('news'))).toBeGreaterThan(CASES.runs);
  expect(
    sum('wrong') / sum('verified'),
    `${sum('wrong')} of ${sum('verified')}`,
  ).toBeLessThanOrEqual(0.01);
});
