import type { Ancestry, FindAncestry } from '../../base/commit.ts';
import { type Ledger, type NightEntry, pickVersion, type Version } from '../records.ts';

/** A test of one version, by a night or by a call of `repeat`. */
export interface VersionVisit extends Version {
  /** The position of this visit in chronological order. */
  readonly at: number;
  /** The commit, if Git knows it. The tested code may also have had uncommitted changes. */
  readonly base: string | null;
  /** Missing for `repeat`. */
  readonly night?: NightEntry;
}

/** The commit of a version, unless its tree had changes. */
export function getCleanCommit({ commit }: Pick<Version, 'commit'>): string | null {
  return commit?.includes('+') === false ? commit : null;
}

/**
 * Which tested versions are ancestors of the current one, according to Git. Versions that Git does
 * not know are ordered by their nights.
 */
export class Lineage {
  readonly current: VersionVisit;
  /** All visits, oldest first. */
  readonly visits: readonly VersionVisit[];
  /** The visits that may be ancestors of the current one, oldest first. */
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
      // A rewritten commit only approximates its replacement, so it is marked like a dirty tree.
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
   * The commit to show for a visit; null if the commit is known to be gone, or its tree had
   * uncommitted changes.
   */
  nameCommit(visit: VersionVisit): string | null {
    return this.hasGit && visit.base === null ? null : getCleanCommit(visit);
  }

  /**
   * Whether later versions inherited the code of a visit. If not, its runs count only for its own
   * version.
   */
  isInherited(visit: VersionVisit): boolean {
    return !this.hasGit || this.nameCommit(visit) !== null;
  }
}
