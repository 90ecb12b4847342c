import type { BugRow } from '../../../report/night/night-page-data.ts';
import { FAMILIES, type Family, type Flaw, isPanic, nameFunction, type Sighting } from './flaws.ts';

const MISSING_WRITES = ['lost write', 'stale read', 'missed write', 'write executed twice'];

export function isPanicInFamily({ name }: BugRow, family: Family): boolean {
  return name.startsWith(`panic-${nameFunction(family)}`);
}

/**
 * One bug, from its birth or return until its fix: what the user has seen of it, and the flaws that
 * may be behind it.
 */
export class BugStory {
  row: BugRow;
  /**
   * More than one if its symptom says only that an answer was wrong. Empty if no flaw can have that
   * symptom.
   */
  readonly families: readonly Family[];
  /** Each scenario of the bug rests on one of these flaws. */
  readonly causes: Set<Flaw> = new Set();
  /** The failures that it must account for. */
  readonly failures: Sighting[] = [];
  /** The most that it has had at once. */
  scenarios = 0;
  /**
   * Whether it was listed without a scenario during a night in which the store had none of its
   * flaws.
   */
  hasRested = false;
  /** Whether the proof of its fix was rewritten or damaged since the last night. */
  mayReopen = false;

  constructor(row: BugRow) {
    this.row = row;
    this.families = [...new Set(Object.values(FAMILIES))].filter((family) => {
      if (isPanic(family)) return isPanicInFamily(row, family);
      const titles = family === 'garbage' ? ['value never written'] : MISSING_WRITES;
      return [...titles, 'not linearizable'].includes(row.title);
    });
  }

  get triggers(): readonly (readonly string[])[] {
    return this.row.triggers ?? [];
  }

  get isListed(): boolean {
    return isListed(this.row);
  }

  /** Whether it is neither fixed nor quiet. */
  get isPending(): boolean {
    return this.row.state !== 'fixed' && !this.row.isQuiet;
  }

  get isWrongAnswer(): boolean {
    return !this.families.some(isPanic);
  }

  /** Whether one of its flaws can show without the faults of its scenarios. */
  get mayHaveStray(): boolean {
    const known = this.triggers.flat();
    return [...this.causes].some(({ kinds }) => kinds.some((kind) => !known.includes(kind)));
  }

  /** A failure whose cluster got no fault of any of its scenarios. */
  findStray(): Sighting | undefined {
    return this.failures.find(({ kinds }) => !this.triggers.flat().some((kind) => kinds.has(kind)));
  }

  resembles({ symptom }: Flaw): boolean {
    return this.families.includes(FAMILIES[symptom]);
  }

  /**
   * Takes its row after a command, and the flaws that may have joined it since the night before.
   */
  update(row: BugRow, sightings: readonly Sighting[]): void {
    this.row = row;
    // A listed wrong answer gains no second scenario.
    if (!(this.isListed && this.isWrongAnswer && this.scenarios > 0))
      for (const { flaw } of sightings) if (this.resembles(flaw)) this.causes.add(flaw);
    this.scenarios = Math.max(this.scenarios, this.triggers.length);
  }

  /** With a damaged record, it may lose its fix, its scenarios or its return. */
  loseRecords(shown: Iterable<Flaw>): void {
    this.mayReopen = this.row.state === 'fixed';
    this.hasRested = false;
    this.scenarios = 0;
    for (const flaw of shown) if (this.resembles(flaw)) this.causes.add(flaw);
  }

  /** Whether the rules let it stand for a sighting, if it is listed. */
  mayExcuse({ flaw, kinds }: Sighting): boolean {
    if (!this.resembles(flaw)) return false;
    if (!this.isWrongAnswer) return true;
    const causes = [...this.causes];
    const isBrief = /^(stale-read|missed-write)/.test(this.row.name);
    if (isBrief && flaw.symptom === 'loss' && !causes.some(({ symptom }) => symptom === 'loss'))
      return false;
    if (this.triggers.length === 0) return true;
    const hasCome = (kind: string) => kinds.has(kind);
    return (
      causes.some((cause) => cause.kinds.some(hasCome)) &&
      this.triggers.some((trigger) => trigger.every(hasCome))
    );
  }
}

/** By the manual's rule, and not by what the night has made of it. */
export function isListed({ link, isAllowed }: BugRow): boolean {
  return link !== null || isAllowed === true;
}
