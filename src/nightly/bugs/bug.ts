import type { Symptom } from '../../run/findings/symptom.ts';
import type { Claim } from '../claims/claim.ts';
import type { StoredNight } from '../night-folder.ts';
import type { FailureLine, RepeatLine, Reproducer, Study } from '../records.ts';
import { refutesClaim } from '../tally.ts';
import type { BugEvidence, Sample } from './measure.ts';

/** The violations of a store that look alike, over all its claims and nights. */
export interface Bug {
  /** Such as `stale-read`. It follows from the symptom, so it is the same on every machine. */
  readonly name: string;
  /** Null as long as only nights of format 2 have seen it. */
  readonly symptom: Symptom | null;
  /** The other symptoms that it has shown now and then. */
  readonly variants: readonly Symptom[];
  /** The nights that found it, oldest first. */
  readonly sightings: readonly [Sighting, ...Sighting[]];
  readonly reproducers: readonly Reproducer[];
  readonly needs: Needs;
  /** The names of older bugs that may have the same cause. */
  readonly perhaps: readonly string[];
  /** The night that proved its fix; null if none has. */
  readonly fixedIn: StoredNight | null;
}

/** The faults that a bug needs, as ranks: 0 for no fault, 1 without a restart, and 2 with one. */
export interface Needs {
  /** Those of its simplest runs. */
  readonly ranks: readonly number[];
  /** The lowest with which it was ever seen; Infinity if none is known. */
  readonly least: number;
}

/** What one night saw of a bug. */
export interface Sighting {
  readonly stored: StoredNight;
  readonly lines: readonly [FailureLine, ...FailureLine[]];
  /** How many different runs these are. */
  readonly seeds: number;
  readonly studies: readonly Study[];
  /** How many fresh seeds failed, by the id of their reproducer. */
  readonly failed: ReadonlyMap<string, number>;
  /** Whether the night found it first, or found it again after a proof of its fix. */
  readonly isNew: boolean;
}

export function getLastSighting({ sightings }: Bug): Sighting {
  return sightings.at(-1) ?? sightings[0];
}

/**
 * Collects what was counted for a bug.
 *
 * @param nights all nights of the store
 * @param version of the store, as it is tested now
 * @param repeated the nights whose `repeats.jsonl` counts
 */
export function gatherEvidence(
  bug: Bug,
  nights: readonly StoredNight[],
  version: string,
  repeated: readonly StoredNight[] = nights,
): BugEvidence {
  const ids = bug.reproducers.map(({ id }) => id);
  const sightings = new Map(bug.sightings.map((one) => [one.stored.folder, one]));
  const ofNights = nights.flatMap(({ folder, night }) =>
    ids.map((id): Sample => {
      const failed = sightings.get(folder)?.failed.get(id) ?? 0;
      const {
        runs = 0,
        passed = 0,
        costMs = 0,
      } = night.trials.find((one) => one.reproducer === id) ?? {};
      return {
        reproducer: id,
        version: night.version,
        runs: Math.max(runs, passed + failed),
        passed,
        failed,
        costMs,
      };
    }),
  );
  const ofRepeats = repeated.flatMap(({ repeats }) =>
    repeats.filter((one) => one.bug === bug.name),
  );
  const positions = nights.flatMap(({ folder }, i) => (sightings.has(folder) ? i : []));
  let end = (positions.at(-1) ?? 0) + 1;
  // Versions of format 2 cannot be compared with today's, so the store counts as unchanged.
  while (nights[end - 1]?.night.format === 2) end++;
  const versions = nights.map(({ night }) => night.version);
  const ofSightings = [...versions, version].slice(positions[0], end);
  const isNews = (line: RepeatLine) =>
    line.bug === bug.name && line.isReproduced && !ofSightings.includes(line.version);
  const badVersions = [
    ...new Set([...ofSightings, ...ofRepeats.filter(isNews).map((one) => one.version)]),
  ];
  // Runs that passed before `repeat` saw the bug again prove nothing.
  const start = Math.max(end, 1 + repeated.findLastIndex(({ repeats }) => repeats.some(isNews)));
  // Other code, such as a commit of a bisection, has only its own runs.
  const later = version === versions.at(-1) ? [...versions.slice(start), version] : [version];
  return {
    reproducers: bug.reproducers,
    samples: [...ofNights, ...ofRepeats].filter(({ runs, failed }) => runs + failed > 0),
    badVersions,
    laterVersions: later.filter((one) => !badVersions.includes(one)),
    version,
  };
}

/**
 * The claims under which a bug was found, also if they were renamed or got other faults. If there is
 * none, the bug breaks nothing that the store promises.
 */
export function findAffectedClaims(bug: Bug, claims: readonly Claim[]): readonly Claim[] {
  const isRefuting = refutesClaim(bug.sightings[0].lines[0]);
  const promises = claims.filter(({ expect }) => !isRefuting || expect === 'linearizable');
  const describe = ({ settings, consistency, workload }: Partial<Claim>) =>
    JSON.stringify([Object.entries(settings ?? {}).sort(), consistency, workload]);
  const found = bug.reproducers.flatMap(({ claim: name, conditions }) => {
    const alike = promises.filter((claim) => describe(claim) === describe(JSON.parse(conditions)));
    return alike.find((claim) => claim.name === name) ?? alike;
  });
  return claims.filter((claim) => found.includes(claim));
}
