import type { Finding, TraceLine } from '../finding.ts';

/** Events that happen often enough to compare those that went wrong with the others. */
const NAMES: Readonly<Partial<Record<TraceLine['ev'], string>>> = {
  start: 'restarts',
  vote: 'votes',
  commit: 'commits',
  capture: 'snapshots',
  role: 'elections',
  lease: 'reads by a lease',
};

/** Counts the events of a run by their kind. */
export class EventCounts {
  readonly #counts = new Map<TraceLine['ev'], number>();

  add(line: TraceLine): void {
    // What matters of a role is who leads, and of a start whether something was there before.
    if (line.ev === 'role' && line.role !== 'leader') return;
    if (line.ev === 'start' && line.incarnation <= 1) return;
    this.#counts.set(line.ev, (this.#counts.get(line.ev) ?? 0) + 1);
  }

  /** `This went wrong in 5 of 48 restarts.` Undefined if there is nothing to compare. */
  contrast(first: Finding, findings: readonly Finding[]): string | undefined {
    const ev = first.events.at(-1)?.ev;
    const name = ev && NAMES[ev];
    const all = ev === undefined ? 0 : (this.#counts.get(ev) ?? 0);
    const same = findings.filter(({ invariant }) => invariant === first.invariant);
    const wrong = same.reduce((sum, { more = 0 }) => sum + 1 + more, 0);
    const isComparable = same.every(({ events }) => events.at(-1)?.ev === ev) && wrong <= all;
    return name !== undefined && isComparable
      ? `In this run, it went wrong in ${wrong} of ${all} ${name}.`
      : undefined;
  }
}
