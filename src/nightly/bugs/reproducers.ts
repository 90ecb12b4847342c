import { createHash } from 'node:crypto';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { durationMsOf } from '../../base/duration.ts';
import { pickByRole } from '../../contract/run-options.ts';
import { getTraits } from '../../contract/runtime.ts';
import { toScenarioFile } from '../../nemesis/scenario/file-schema.ts';
import { RUN_FILES, writeJson } from '../../run/records/folder.ts';
import { readPlayedScenario } from '../../run/shrink/played/read-failure.ts';
import { type Claim, DEFAULT_CLAIM, encodeConditions, findSuccessors } from '../claims/claim.ts';
import type { FailureLine, Job, Reproducer, RunCount, Sample } from '../records.ts';
import { addCounts } from '../tally.ts';

/** The claim of a run, and how the run was made. */
type Origin = Pick<
  Reproducer,
  'claim' | 'conditions' | 'cluster' | 'durationMs' | 'usualMs' | 'speed'
>;

export function makeShortHash(value: unknown, digits: number): string {
  return createHash('sha256').update(JSON.stringify(value)).digest('hex').slice(0, digits);
}

/** A night may have thousands of failures, which all need the id of their claim. */
const claimIds = new Map<string, string>();

/**
 * The reproducer for a claim's usual runs of one length. Nights store its id, so the way the id is
 * computed must never change.
 */
export function makeClaimReproducer(origin: Origin): Reproducer {
  const { claim, conditions, cluster, durationMs, usualMs, speed } = origin;
  const id = hashOnce(`${nameRuntime(origin)} ${durationMs} ${conditions}`);
  return {
    id,
    source: 'claim',
    claim,
    conditions,
    cluster,
    durationMs,
    ...(usualMs && { usualMs }),
    ...(speed && { speed }),
  };
}

/** The id that all usual runs of a claim share, whatever their length. Nights store it too. */
export function findClaimId(origin: Origin): string {
  return hashOnce(`${nameRuntime(origin)} ${origin.conditions}`);
}

/** A pass at one speed says little about a bug that has shown at another. */
function nameRuntime({ cluster, speed }: Origin): string {
  return speed === undefined ? cluster : `${cluster}*${speed}`;
}

function hashOnce(key: string): string {
  const id = claimIds.get(key) ?? makeShortHash(key, 8);
  claimIds.set(key, id);
  return id;
}

/** The scenario of a run that failed, and that of its simplest run if there is one. */
export function readReproducers(run: string, origin: Origin): readonly Reproducer[] {
  const files = [
    ['original', join(run, RUN_FILES.scenario)],
    ['simplest', join(run, 'shrunk', RUN_FILES.scenario)],
  ] as const;
  return files.flatMap(([source, file]) => {
    if (!existsSync(file)) return [];
    const played = source === 'original' ? readPlayedScenario(run) : null;
    const scenario: unknown = played
      ? toScenarioFile(played)
      : JSON.parse(readFileSync(file, 'utf8'));
    return makeFileReproducer(scenario, source, origin);
  });
}

/** @param scenario the contents of a scenario file */
export function makeFileReproducer(
  scenario: unknown,
  source: Reproducer['source'],
  origin: Origin,
): Reproducer {
  const ownMs = readRealLengthMs(scenario, origin);
  const id = makeShortHash([scenario, origin.cluster], 8);
  return {
    ...makeClaimReproducer(origin),
    ...(ownMs && { durationMs: ownMs }),
    id,
    source,
    file: scenario,
  };
}

/** The duration of a scenario file in real time, or 0 if the file does not specify it. */
export function readRealLengthMs(scenario: unknown, runtime: Pick<Origin, 'cluster'>): number {
  if (getTraits(runtime).hasVirtualTime) return 0;
  return durationMsOf(String(Object(scenario).run?.duration)) || 0;
}

/** Whether a reproducer plays a scenario, rather than the usual runs of a claim. */
export function isScenario({ source }: Pick<Reproducer, 'source'>): boolean {
  return source !== 'claim';
}

export function findReproducerId(line: Origin & Pick<FailureLine, 'scenario'>): string {
  return line.scenario ?? makeClaimReproducer(line).id;
}

export function nameScenarioFile({ id }: Pick<Reproducer, 'id'>): string {
  return `scenario-${id}.json`;
}

/** Writes the scenario of a reproducer into a folder, and returns the path of the file. */
export function saveScenario(folder: string, reproducer: Pick<Reproducer, 'id' | 'file'>): string {
  const file = join(folder, nameScenarioFile(reproducer));
  if (!existsSync(file)) writeJson(file, reproducer.file);
  return file;
}

/**
 * The claim with which a reproducer runs. If the claim has since been edited, or a bisection has
 * checked out an older file, it is rebuilt from the reproducer's conditions. Undefined if those
 * name a scenario that no longer exists. The options that choose the store's code are always
 * current.
 */
export function restoreClaim(claims: readonly Claim[], reproducer: Reproducer): Claim | undefined {
  const { claim: name, source } = reproducer;
  const [today = {}] = findSuccessors(claims, name, reproducer.conditions);
  const conditions = JSON.stringify({
    ...JSON.parse(reproducer.conditions),
    ...pickByRole(today, 'store'),
  });
  // Stored nights may lack the hash of a scenario.
  const matching = claims.filter(
    (claim) =>
      !claim.hasPlantedBug &&
      [claim, { ...claim, scenarioHash: undefined }].map(encodeConditions).includes(conditions),
  );
  const listed = matching.find((claim) => claim.name === name) ?? matching[0];
  if (listed !== undefined) return listed;
  const { scenario, ...others } = JSON.parse(conditions) as Partial<Claim>;
  if (scenario !== undefined && source === 'claim') return undefined;
  return { ...DEFAULT_CLAIM, ...others, name };
}

/** Adds up the runs of each reproducer. */
export function addRunCounts(all: readonly RunCount[]): readonly RunCount[] {
  const sums = new Map<string, RunCount>();
  for (const count of all) {
    const sum = sums.get(count.reproducer);
    sums.set(count.reproducer, sum === undefined ? count : addRuns(sum, count));
  }
  return [...sums.values()];
}

/** Adds up the samples of each reproducer and version. */
export function addSamples(all: readonly Sample[]): readonly Sample[] {
  const sums = new Map<string, Sample>();
  for (const sample of all) {
    const key = `${sample.reproducer} ${sample.version}`;
    const sum = sums.get(key);
    sums.set(key, sum ? addRuns(sum, sample) : sample);
  }
  return [...sums.values()];
}

function addRuns<T extends RunCount>(a: T, b: T): T {
  const add = (field: 'withFaults' | 'without') =>
    a[field] && b[field] && { [field]: addCounts<string>(a[field], b[field]) };
  return {
    ...a,
    ...b,
    ...addCounts<string>(pickAmounts(a), pickAmounts(b)),
    ...add('withFaults'),
    ...add('without'),
  };
}

/** All numeric fields of a count except `durationMs`. */
function pickAmounts({ durationMs: _, ...count }: RunCount): Readonly<Record<string, number>> {
  const amounts = Object.entries<unknown>(count).flatMap(([name, value]) =>
    typeof value === 'number' ? [[name, value] as const] : [],
  );
  return Object.fromEntries(amounts);
}

/** The claim under which a job runs; undefined if the store no longer has it. */
export function findJobClaim(
  claims: readonly Claim[],
  { claim, reproducer }: Pick<Job, 'claim' | 'reproducer'>,
): Claim | undefined {
  return reproducer ? restoreClaim(claims, reproducer) : claims.find(({ name }) => name === claim);
}
