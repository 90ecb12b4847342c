import { createHash } from 'node:crypto';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { RUN_FILES, writeJson } from '../../run/records/folder.ts';
import { type Claim, conditionsOf, DEFAULT_CLAIM } from '../claims/claim.ts';
import type { FailureLine, Reproducer, Trials } from '../records.ts';

/** The claim of a run, and how the run was made. */
type Origin = Pick<Reproducer, 'claim' | 'conditions' | 'cluster' | 'durationMs'>;

export function makeShortHash(value: unknown, digits: number): string {
  return createHash('sha256').update(JSON.stringify(value)).digest('hex').slice(0, digits);
}

/** A night may have thousands of failures, which all need the id of their claim. */
const claimIds = new Map<string, string>();

/** The usual runs of a claim. Nights store its id, so that must never change. */
export function makeClaimReproducer(origin: Origin): Reproducer {
  const { claim, conditions, cluster, durationMs } = origin;
  const key = `${cluster} ${durationMs} ${conditions}`;
  const id = claimIds.get(key) ?? makeShortHash(key, 8);
  claimIds.set(key, id);
  return { id, source: 'claim', claim, conditions, cluster, durationMs };
}

/** The scenario of a run that failed, and that of its simplest run if there is one. */
export function readReproducers(run: string, origin: Origin): readonly Reproducer[] {
  const files = [
    ['original', join(run, RUN_FILES.scenario)],
    ['simplest', join(run, 'shrunk', RUN_FILES.scenario)],
  ] as const;
  return files.flatMap(([source, file]) => {
    if (!existsSync(file)) return [];
    const scenario: unknown = JSON.parse(readFileSync(file, 'utf8'));
    const id = makeShortHash([scenario, origin.cluster], 8);
    return { ...makeClaimReproducer(origin), id, source, file: scenario };
  });
}

export function findReproducerId(line: Omit<FailureLine, 'facts'>): string {
  return line.scenario ?? makeClaimReproducer(line).id;
}

export function nameScenarioFile({ id }: Reproducer): string {
  return `scenario-${id}.json`;
}

/** Writes the scenario of a reproducer into a folder, and returns the path of the file. */
export function saveScenario(folder: string, reproducer: Reproducer): string {
  const file = join(folder, nameScenarioFile(reproducer));
  if (!existsSync(file)) writeJson(file, reproducer.file);
  return file;
}

/**
 * The claim with which a reproducer runs. If the claim was edited since, or a bisection has checked
 * out an older file, its conditions are enough. Undefined if they name a scenario that is gone.
 */
export function restoreClaim(claims: readonly Claim[], reproducer: Reproducer): Claim | undefined {
  const { claim: name, conditions, source } = reproducer;
  // Stored nights may lack the hash of a scenario.
  const matching = claims.filter(
    (claim) =>
      !claim.hasPlantedBug &&
      [claim, { ...claim, scenarioHash: undefined }].map(conditionsOf).includes(conditions),
  );
  const listed = matching.find((claim) => claim.name === name) ?? matching[0];
  if (listed !== undefined) return listed;
  const { scenario, ...others } = JSON.parse(conditions) as Partial<Claim>;
  if (scenario !== undefined && source === 'claim') return undefined;
  return { ...DEFAULT_CLAIM, ...others, name };
}

/** Adds up the trials of each reproducer. */
export function addTrials(all: readonly Trials[]): readonly Trials[] {
  const sums = new Map<string, Trials>();
  for (const { reproducer, runs, passed, costMs, withoutRule = {} } of all) {
    const sum = sums.get(reproducer) ?? { reproducer, runs: 0, passed: 0, costMs: 0 };
    const without = { ...sum.withoutRule };
    for (const [rule, count] of Object.entries(withoutRule))
      without[rule] = (without[rule] ?? 0) + count;
    sums.set(reproducer, {
      reproducer,
      runs: sum.runs + runs,
      passed: sum.passed + passed,
      ...(Object.keys(without).length > 0 && { withoutRule: without }),
      costMs: sum.costMs + costMs,
    });
  }
  return [...sums.values()];
}
