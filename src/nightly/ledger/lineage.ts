import type { Ancestry, FindAncestry } from '../../base/commit.ts';
import { type Ledger, type NightEntry, pickVersion, type Version } from '../records.ts';

/** A night or a call of `repeat` has tested a version. */
export interface VersionVisit extends Version {
  /** Counts the visits in the order of time. */
  readonly at: number;
  /** Its commit, if Git has that. Changes that were not committed come on top of it. */
  readonly base: string | null;
  /** Missing for `repeat`. */
  readonly night?: NightEntry;
}

/** The commit of a version, unless its tree had changes. */
export function getCleanCommit({ commit }: Pick<Version, 'commit'>): string | null {
  return commit?.includes('+') === false ? commit : null;
}

/**
 * Which tested versions lead to the current one. Git decides that. What Git does not know is placed
 * by the order of nights.
 */
export class Lineage {
  readonly current: VersionVisit;
  /** All that were ever made, oldest first. */
  readonly visits: readonly VersionVisit[];
  /** Those that may lead to the current one, oldest first. */
  readonly line: readonly VersionVisit[];
  readonly #ancestry: Ancestry | null;

  constructor(ledger: Ledger, current: Version, findAncestry?: FindAncestry) {
    const all = ledger.nights.flatMap((night) => [{ ...night, night }, ...night.repeats]);
    const getBase = ({ commit }: Version) => commit?.split('+')[0] ?? null;
    const head = getBase(current);
    const commits = [...new Set([current, ...all].flatMap((version) => getBase(version) ?? []))];
    const isNeeded = head !== null && ledger.bugs.length > 0;
    const badVersions = new Set(ledger.bugs.flatMap(({ showedOn }) => showedOn));
    const bad = all.flatMap((tested) => (badVersions.has(tested.version) && getBase(tested)) || []);
    const ancestry = (isNeeded && findAncestry?.(head, commits, bad)) || null;
    const place = (tested: Version & Pick<VersionVisit, 'night'>, at: number): VersionVisit => {
      const { night } = tested;
      const base = getBase(tested);
      const isKnown = base !== null && ancestry?.has(base) === true;
      // Like a tree with changes, a rewritten commit is only close to the one that stands for it.
      const commit = isKnown && ancestry?.isRewritten(base) ? `${base}+` : tested.commit;
      return {
        ...pickVersion(tested),
        commit,
        at,
        base: isKnown ? base : null,
        ...(night && { night }),
      };
    };
    this.#ancestry = ancestry;
    this.current = place(current, all.length);
    this.visits = all.map(place);
    this.line = this.visits.filter(
      (visit) => visit.version === current.version || this.precedes(visit, this.current),
    );
  }

  get hasGit(): boolean {
    return this.#ancestry !== null;
  }

  precedes(earlier: VersionVisit, later: VersionVisit): boolean {
    const [from, to] = [earlier.base, later.base];
    const isByTime = from === null || to === null || from === to;
    return isByTime ? earlier.at < later.at : this.#ancestry?.isAncestor(from, to) === true;
  }

  /**
   * The commit that may be named for a visit: it exists, as far as is known, and its tree was
   * clean.
   */
  nameCommit(visit: VersionVisit): string | null {
    return this.hasGit && visit.base === null ? null : getCleanCommit(visit);
  }

  /**
   * Whether the code of a visit went on into later versions. Otherwise its runs speak only for
   * itself.
   */
  isInherited(visit: VersionVisit): boolean {
    return !this.hasGit || this.nameCommit(visit) !== null;
  }
}
