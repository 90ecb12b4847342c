/** Decides which bug a violation belongs to. In doubt, it is a new one. */
import { type FaultKind, getFaultType } from '../../nemesis/faults/list.ts';
import { isSameSymptom } from '../../run/findings/symptom.ts';
import type { FailureLine, NightRecord, Study } from '../records.ts';
import { refutesClaim } from '../tally.ts';
import { type Bug, getLastSighting, type Needs, type Sighting } from './bug.ts';
import { type BugEvidence, count } from './measure.ts';
import {
  addRates,
  countRunsToRuleOut,
  findHighestRate,
  findLowestRate,
  type Rate,
} from './rate.ts';
import { findReproducerId, makeShortHash } from './reproducers.ts';

const MAX_NAME = 32;
/** A change of timing may make a bug so much more frequent. More than that is another bug. */
const MAX_GROWTH = 1.5;
/** The probability with which a bug would have shown at its measured rate. */
const VANISHED = 0.99;
/** Of the failures of a bug. A variant that is known may have twice as many. */
const VARIANT_SHARE = 0.1;

/** Whether a violation looks like a bug. Without facts, only its claim and its label can tell. */
export function looksLike(bug: Bug, line: FailureLine): boolean {
  if (bug.symptom !== null && line.facts !== undefined) {
    return isSameSymptom(bug.symptom, line.facts.symptom);
  }
  const { claim, what } = bug.sightings[0].lines[0];
  return line.claim === claim && line.what === what;
}

/** A finer scale would split bugs, because a partition, a pause and a slow disk all replace a leader. */
function rankFaults(kinds: readonly FaultKind[]): number {
  if (kinds.length === 0) return 0;
  return kinds.some((kind) => getFaultType({ kind }).restartsNodes) ? 2 : 1;
}

/** Adds what one more night has shown about the faults of a bug. */
export function addNeeds(needs: Needs, { lines, studies }: Sighting): Needs {
  const simplest = studies.flatMap((study) => study.simplest ?? []);
  const seen = lines.flatMap(({ facts }) => facts ?? []);
  const rank = ({ faults }: { readonly faults: readonly FaultKind[] }) => rankFaults(faults);
  return {
    ranks: [...new Set([...needs.ranks, ...simplest.filter((one) => one.isMinimal).map(rank)])],
    least: Math.min(needs.least, ...new Set([...simplest, ...seen].map(rank))),
  };
}

/** Whether the faults of a violation are those that a bug needs. */
export function fitsNeeds({ ranks, least }: Needs, line: FailureLine, study?: Study): boolean {
  const faults = study?.simplest?.faults ?? line.facts?.faults;
  if (faults === undefined || least === Number.POSITIVE_INFINITY) return true;
  const rank = rankFaults(faults);
  const isExact = study?.simplest?.isMinimal === true && ranks.length > 0;
  return isExact ? rank === least || ranks.includes(rank) : rank >= least;
}

/** Whether the claims fail so much more often tonight that an old bug cannot explain it. */
export function isTooFrequent(
  bug: Bug,
  lines: readonly FailureLine[],
  night: NightRecord,
): boolean {
  const measure = ({ trials }: NightRecord, id: string, failed = 0): Rate => ({
    failed,
    runs: Math.max(failed, trials.find(({ reproducer }) => reproducer === id)?.runs ?? 0),
  });
  const ids = lines.filter(({ isRepeated }) => !isRepeated).map(findReproducerId);
  const pairs = [...new Set(ids)]
    .map((id) => ({
      before: addRates(
        bug.sightings.map((one) => measure(one.stored.night, id, one.failed.get(id))),
      ),
      now: measure(night, id, ids.filter((one) => one === id).length),
    }))
    .filter(({ before }) => before.runs > 0);
  const most = findHighestRate(addRates(pairs.map(({ before }) => before)));
  return findLowestRate(addRates(pairs.map(({ now }) => now))) > MAX_GROWTH * most;
}

/**
 * Whether a few wrong answers or broken rules are only a rare form of a bug that shows far more
 * often. Among thousands of failures, one mistake shows in almost every way. A bug gets such variants
 * only while it is new, so somebody sees them, and they never cover what comes later.
 *
 * @param own tonight's violations with the bug's own symptom
 */
export function isVariant(
  bug: Bug,
  own: readonly FailureLine[],
  others: readonly FailureLine[],
  isNew: boolean,
): boolean {
  const [mine, other] = [own[0], others[0]];
  const symptom = other?.facts?.symptom;
  if (!mine?.facts || !other || !symptom || !refutesClaim(mine) || !refutesClaim(other))
    return false;
  if (isSameSymptom(mine.facts.symptom, symptom)) return false;
  const most = VARIANT_SHARE * own.length;
  if (bug.variants.some((one) => isSameSymptom(one, symptom)))
    return others.length <= Math.max(1, 2 * most);
  return isNew && others.length <= most;
}

/** Whether so many runs of later versions have passed that the bug had probably gone before this version. */
export function hasVanished(evidence: BugEvidence, version: string): boolean {
  const { reproducers, badVersions, laterVersions } = evidence;
  if (badVersions.includes(version)) return false;
  return reproducers.some((one) => {
    const needed = countRunsToRuleOut(count(evidence, one, badVersions), VANISHED);
    return one.source === 'claim' && count(evidence, one, laterVersions).passed >= needed;
  });
}

/**
 * Whether another bug shows in this version that may be this one in disguise. It has the same
 * symptom, or the same kind and came only afterwards, like an exception in a renamed function.
 */
export function hasOpenTwin(bug: Bug, bugs: readonly Bug[], version: string): boolean {
  return bugs.some((other) => {
    const { lines, stored } = getLastSighting(other);
    if (other.name === bug.name || stored.night.version !== version) return false;
    const isHeir = other.symptom?.kind === bug.symptom?.kind && hasComeAfter(other, bug);
    return looksLike(bug, lines[0]) || (bug.symptom !== null && isHeir);
  });
}

export function hasComeAfter(later: Bug, earlier: Bug): boolean {
  return later.sightings[0].stored.night.number > getLastSighting(earlier).stored.night.number;
}

/** A name from the symptom. If that is taken, it gets a number. */
export function nameBug({ facts, what }: FailureLine, others: readonly Bug[]): string {
  const { kind, detail } = facts?.symptom ?? { kind: what };
  const words = kind.toLowerCase().match(/[a-z\d]+/g) ?? ['bug'];
  const start = words.join('-').slice(0, MAX_NAME).replace(/-$/, '');
  const name = detail === undefined ? start : `${start}-${makeShortHash(detail, 4)}`;
  const taken = new Set(others.map((bug) => bug.name));
  let copy = 1;
  while (taken.has(copy === 1 ? name : `${name}-${copy}`)) copy++;
  return copy === 1 ? name : `${name}-${copy}`;
}

/**
 * The bugs that may have the same cause as a new violation: it has their kind, or their scenario
 * led to it, or the runs of one also broke what the other broke first.
 */
export function findRelatives(line: FailureLine, others: readonly Bug[]): readonly string[] {
  const related = others.filter((bug) => {
    if (line.facts !== undefined && bug.symptom?.kind === line.facts.symptom.kind) return true;
    if (bug.fixedIn !== null) return false;
    const { lines } = getLastSighting(bug);
    const hasBroken = (one: FailureLine, { what }: FailureLine) =>
      one.facts?.findings.includes(what);
    return (
      bug.reproducers.some(({ id }) => id === line.scenario) ||
      lines.some((one) => hasBroken(one, line) || hasBroken(line, one))
    );
  });
  return related.map(({ name }) => name);
}
