import { createHash } from 'node:crypto';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { durationMsOf } from '../../base/duration.ts';
import { pickByRole } from '../../contract/run-options.ts';
import { getTraits } from '../../contract/runtime.ts';
import { toScenarioFile } from '../../nemesis/scenario/file-schema.ts';
import { planPhases } from '../../run/plan/phases.ts';
import { RUN_FILES, writeJson } from '../../run/records/folder.ts';
import { readPlayedScenario } from '../../run/shrink/played/read-failure.ts';
import { type Claim, DEFAULT_CLAIM, encodeConditions, findSuccessors } from '../claims/claim.ts';
import type { FailureLine, Reproducer, Sample, Trials } from '../records.ts';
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

/** The usual runs of a claim that have one length. Nights store its id, so that must never change. */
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

/** What the usual runs of a claim share, whatever their length. Nights store this too. */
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
  const ownMs =
    !getTraits(origin).hasVirtualTime && durationMsOf(String(Object(scenario).run?.duration));
  const id = makeShortHash([scenario, origin.cluster], 8);
  return {
    ...makeClaimReproducer(origin),
    ...(ownMs && { durationMs: ownMs }),
    id,
    source,
    file: scenario,
  };
}

/** How many rounds fit into one run of a reproducer. */
export function countRounds({ file, durationMs }: Reproducer): number {
  const everyMs = file === undefined ? null : durationMsOf(String(Object(file).every));
  return everyMs ? Math.max(1, Math.floor(planPhases(durationMs).faultsMs / everyMs)) : 1;
}

export function findReproducerId(line: Omit<FailureLine, 'facts'>): string {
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
 * The claim with which a reproducer runs. If the claim was edited since, or a bisection has checked
 * out an older file, its conditions are enough. Undefined if they name a scenario that is gone.
 * The options that choose the store's code are always today's.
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

/** Adds up the trials of each reproducer. */
export function addTrials(all: readonly Trials[]): readonly Trials[] {
  const sums = new Map<string, Trials>();
  for (const one of all) {
    const sum = sums.get(one.reproducer);
    sums.set(one.reproducer, sum === undefined ? one : addRuns(sum, one));
  }
  return [...sums.values()];
}

/** Adds up the samples of each reproducer and version. */
export function addSamples(all: readonly Sample[]): readonly Sample[] {
  const sums = new Map<string, Sample>();
  for (const one of all) {
    const key = `${one.reproducer} ${one.version}`;
    const sum = sums.get(key);
    sums.set(key, sum === undefined ? one : addFailures(sum, one));
  }
  return [...sums.values()];
}

function addFailures(a: Sample, b: Sample): Sample {
  const add = (field: 'unusedMs' | 'failedTries' | 'usedFailures') =>
    (a[field] ?? 0) + (b[field] ?? 0);
  return {
    ...addRuns(a, b),
    failed: a.failed + b.failed,
    unusedMs: add('unusedMs'),
    ...(add('failedTries') > 0 && {
      failedTries: add('failedTries'),
      usedFailures: add('usedFailures'),
    }),
    ...(a.symptoms && b.symptoms && { symptoms: addCounts(a.symptoms, b.symptoms) }),
  };
}

function addRuns<T extends Trials>(a: T, b: T): T {
  const add = (field: 'withFaults' | 'without') =>
    a[field] && b[field] && { [field]: addCounts<string>(a[field], b[field]) };
  return {
    ...a,
    ...b,
    runs: a.runs + b.runs,
    passed: a.passed + b.passed,
    costMs: a.costMs + b.costMs,
    ...(a.tries !== undefined && { tries: a.tries + (b.tries ?? 0) }),
    ...add('withFaults'),
    ...add('without'),
  };
}
