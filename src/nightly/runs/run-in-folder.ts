import { readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { getMachine } from '../../base/machine.ts';
import { isStrayError } from '../../base/stray-error.ts';
import { NS_PER_MS } from '../../base/time.ts';
import { addCases } from '../../contract/rule-cases.ts';
import { getTraits } from '../../contract/runtime.ts';
import { countSituations } from '../../contract/situations.ts';
import type { System } from '../../contract/system.ts';
import { nameCell } from '../../contract/tried.ts';
import { dropChains, endsWithChains } from '../../nemesis/chains/stored-chains.ts';
import type { FaultKind } from '../../nemesis/fault-record.ts';
import { toKind } from '../../nemesis/faults/list.ts';
import { toScenarioFile } from '../../nemesis/scenario/file-schema.ts';
import { readRound } from '../../nemesis/scenario/round-faults.ts';
import type { Scenario } from '../../nemesis/scenario/scenario.ts';
import { writeReport } from '../../report/write.ts';
import { LEAKED_CUT, needEach } from '../../run/findings/coverage.ts';
import { locateFailure } from '../../run/findings/failure-sites.ts';
import { listIncidents, MAX_INCIDENTS } from '../../run/findings/incidents.ts';
import { listLogWarnings } from '../../run/findings/log-warnings.ts';
import { isSameFamily } from '../../run/findings/same-failure.ts';
import { formatSymptom, toOwnKind } from '../../run/findings/symptom.ts';
import type { RunConfig } from '../../run/plan/config.ts';
import { findFollowedPlan, type PlannedRun } from '../../run/plan/plan.ts';
import { RUN_FILES, readEngineId, writeJson } from '../../run/records/folder.ts';
import { listRuns } from '../../run/records/list.ts';
import type { Verdict, VerdictFile } from '../../run/records/results.ts';
import { concludeFolder } from '../../run/records/run-records.ts';
import { attemptRun, type RunRequest } from '../../run/run.ts';
import { planConfirmation } from '../../run/shrink/played/true-speed.ts';
import { cleanKilledRun } from '../../runtimes/containers/leftovers/clean.ts';
import { listUses } from '../bugs/exposure.ts';
import type { DoubtFacts, FailureFacts, RunResult } from '../records.ts';

/** A run of a night that writes its records to a folder. */
export interface FolderRequest
  extends PlannedRun,
    Pick<
      RunRequest,
      | 'command'
      | 'store'
      | 'stop'
      | 'onProgress'
      | 'onDelay'
      | 'onCluster'
      | 'windsDown'
      | 'knownExits'
    > {
  /** The folder of the night. */
  readonly night: string;
  readonly wanted: WantedRuns;
}

/** The runs whose records are kept. */
export interface WantedRuns {
  /** All runs with these verdicts are kept. */
  readonly verdicts: readonly Verdict[];
  /** A run that is not valid is also kept, unless all its `listReportKeys` are listed here. */
  readonly known: readonly string[];
  /**
   * A run is also kept if it has an incident that is not listed here. Default: incidents are
   * ignored
   */
  readonly incidents?: readonly string[] | undefined;
}

export function isWanted({ verdicts, known, incidents }: WantedRuns, file: VerdictFile): boolean {
  const hasRoom = incidents !== undefined && incidents.length < MAX_INCIDENTS;
  if (hasRoom && listIncidents(file).some(({ what }) => !incidents.includes(what))) return true;
  const key = readFirstKey(file);
  // A driver may end every run of a night in the same way, and one report of that is enough.
  if (verdicts.includes(file.verdict) && !isStrayError(key)) return true;
  const facts = file.verdict === 'violation' ? file : undefined;
  const doubted = file.doubts && { symptoms: file.doubts };
  return file.verdict !== 'valid' && hasNewSymptom({ what: key, facts, doubted }, known);
}

/** What distinguishes the runs that are not valid. */
interface ShownProblems {
  readonly what: string;
  readonly facts?: Partial<Pick<FailureFacts, 'symptom' | 'symptoms'>> | undefined;
  readonly doubted?: Pick<DoubtFacts, 'symptoms'> | undefined;
}

/** Whether a run shows something for which there is no report yet. */
export function hasNewSymptom(run: ShownProblems, reported: readonly string[]): boolean {
  return listReportKeys(run).some((key) => !reported.includes(key));
}

/** Each symptom of a run as text. The leading symptom has more detail than its bug's name. */
export function listReportKeys({ what, facts, doubted }: ShownProblems): readonly string[] {
  const keys = facts?.symptoms?.flatMap((symptom) =>
    symptom.isLasting
      ? [formatSymptom(symptom), `lasting ${symptom.kind}`]
      : formatSymptom(symptom),
  );
  return [
    ...(keys ?? [what]),
    ...(facts?.symptom ? [formatSymptom(facts.symptom)] : []),
    ...(doubted?.symptoms ?? []).flatMap(({ doubt, ...symptom }) =>
      doubt === 'future date' ? [] : `${formatSymptom(symptom)} in doubt`,
    ),
  ];
}

/**
 * The path of the scenario that replays a run whose chains a night chose. The file is kept even if
 * the failed run's folder is removed.
 */
export function findReplayFile(night: string, seed: number): string {
  return join(night, `scenario-seed-${seed}.json`);
}

/** Runs one seed. Its records stay in the folder of the night if they are wanted. */
export async function runInFolder(request: FolderRequest): Promise<RunResult> {
  const { night, wanted, ...run } = request;
  const startedAt = getMachine(run.system).readDate();
  let { scenario } = request;
  const replay = findReplayFile(night, run.config.seed);
  const onScenario = (played: Scenario) => {
    scenario = played;
    if (played.chains?.orders) writeJson(replay, toScenarioFile(played));
  };
  const attempt = await attemptRun({ ...run, results: night, startedAt, onScenario });
  const { folder, verdict } = attempt;
  const isKept = isWanted(wanted, verdict);
  // The night writes one JUnit file for all its runs, in which an expected violation is not a
  // failure.
  rmSync(join(folder, RUN_FILES.junit), { force: true });
  if (isKept) await writeReport(folder);
  else rmSync(folder, { recursive: true, force: true });
  if (!isKept && verdict.verdict === 'valid' && request.scenario.chains)
    rmSync(replay, { force: true });
  // Traces take most of the space.
  const { isRepeatable } = getTraits(request.config);
  const isPlain = verdict.verdict === 'valid' && listIncidents(verdict).length === 0;
  if (isKept && isRepeatable && isPlain) dropTraces(folder);
  const { config } = findFollowedPlan(request, attempt.run.config);
  return summarizeRun(verdict, { config, scenario }, isKept ? basename(folder) : null);
}

function dropTraces(folder: string): void {
  const nodes = join(folder, RUN_FILES.nodes);
  for (const name of readdirSync(nodes)) rmSync(join(nodes, name));
  const note =
    'A night keeps no traces of valid runs in the simulator. To get them, repeat the run with the command in run.json.\n';
  writeFileSync(join(nodes, 'README'), note);
}

/** Reduces a run's verdict to what a night keeps of it. */
export function summarizeRun(
  file: VerdictFile,
  { config, scenario }: Pick<PlannedRun, 'config'> & { readonly scenario?: Scenario },
  run: string | null,
): RunResult {
  const { verdict, sentence, summary, effects, withoutServiceMs = 0 } = file;
  const faults = Object.entries(effects).map(([kind, { effective }]) => [kind, effective]);
  const ofMs = config.durationMs;
  const { speed, sites: [site = locateFailure(file, [], config)] = [] } = file;
  // Several symptoms may be several bugs, and only the first one has a time.
  const failedNs = (file.symptoms ?? []).length > 1 ? Infinity : site.atNs;
  const coverage = selectCoverage(file, config);
  const needs = { faults: listEffectiveKinds(file, scenario, failedNs), uses: listUses(coverage) };
  // The store is not to blame if it recovered once it had the true date.
  const doubts = file.doubts?.filter(({ doubt }) => doubt !== 'future date') ?? [];
  const incidents = listIncidents(file);
  return {
    ...(incidents.length > 0 && { incidents }),
    ...(speed && { speed }),
    ...(config.system.lateActivity && { lateActivity: config.system.lateActivity }),
    ...(doubts.length > 0 &&
      scenario && {
        doubted: {
          symptoms: doubts,
          faults: needs.faults,
          scenario: toScenarioFile(planConfirmation({ config, scenario, verdict: file }, site)),
        },
      }),
    verdict,
    sentence,
    summary,
    run,
    withoutServiceMs,
    what: readFirstKey(file),
    ...(verdict === 'violation' && {
      facts: {
        symptom: file.symptom ?? { kind: toOwnKind(readFirstKey(file)) },
        symptoms: file.symptoms,
        findings: [...new Set((file.findings ?? []).map(({ key }) => key))],
        ...needs,
        // We assume that a round needs no earlier rounds, so usual runs count towards its fix.
        ...(!scenario?.chains?.orders?.tour && { time: measureFailureTime(file, site.atNs, ofMs) }),
      },
    }),
    ...(file.allowedExits && {
      allowedExits: file.allowedExits.map((symptom) => ({
        symptom,
        symptoms: [symptom],
        findings: [symptom.what],
        ...needs,
      })),
    }),
    ...(verdict === 'error' && file.phases.length === 0 && { obstacle: 'failed start' }),
    ...(file.isMistake && { obstacle: 'mistake' }),
    ...(file.shortage && { shortage: file.shortage }),
    operations: countAnswered(file),
    checked: file.check?.operations ?? 0,
    timeMs: scenario && endsWithChains(scenario) ? measurePlayedMs(file, ofMs) : ofMs,
    faults: Object.fromEntries(faults),
    coverage: { ...needEach(scenario?.majorities ? [scenario.majorities.by] : []), ...coverage },
    situations: countSituations([file.situations]),
    ...summarizePlay(file, scenario, site, ofMs),
    ...(file.chains &&
      scenario?.chains?.orders && { played: toScenarioFile(selectReplay(file, scenario, config)) }),
    ...(file.logged && { logged: listLogWarnings(file, config.system.nodeNames) }),
    ...(file.crashPoints && { crashPoints: file.crashPoints }),
    ...(file.invariants?.cases && { rules: addCases(Object.values(file.invariants.cases)) }),
  };
}

function selectCoverage(file: VerdictFile, config: RunConfig) {
  // The night already knows what the plan left out, and in which runtime. A leaked cut is listed as
  // an incident instead.
  return Object.fromEntries(
    Object.entries(file.coverage ?? {}).filter(
      ([name, amount]) =>
        name !== LEAKED_CUT && (typeof amount === 'number' || !config.leftOut?.[name]),
    ),
  );
}

function measureFailureTime(file: VerdictFile, atNs: number, ofMs: number) {
  const [first, ...others] = file.symptoms ?? [];
  // Symptoms of one family count as shown at the first wrong answer. A run needs its whole length
  // to show an outage.
  const hasTime =
    others.every((other) => first && isSameFamily(first, other)) && file.failure?.kind !== 'outage';
  const shownNs = Math.min(file.ending.atNs, hasTime ? atNs : Infinity);
  return { atMs: Math.min(ofMs, Math.ceil(shownNs / NS_PER_MS)), ofMs };
}

/** What a run has played of its scenario: how long, and which chains, rounds and cells. */
function summarizePlay(
  file: VerdictFile,
  scenario: Scenario | undefined,
  site: { readonly atNs: number; readonly sinceNs: number },
  ofMs: number,
): Partial<RunResult> {
  const avoided = scenario?.chains?.orders?.avoids?.map(toKind) ?? [];
  return {
    ...(file.chains && {
      chains: file.chains.map(({ outcome, classic, isSuspect, isReadBack }) => ({
        outcome,
        ...(classic && { classic }),
        ...(isSuspect && { isSuspect, isReadBack }),
      })),
    }),
    // A loss may show long after the round that has caused it.
    ...(scenario?.everyMs !== undefined && {
      rounds: Math.min(
        countRoundsBy(file, site.atNs),
        countRoundsBy(file, file.lastWellNs ?? site.sinceNs) + 1,
      ),
    }),
    ...(scenario?.variesTiming && { tries: file.rounds.happened }),
    ...(avoided.length > 0 && { avoided }),
    playedMs: measurePlayedMs(file, ofMs),
    ...(file.tried && { tried: file.tried, cells: listSuspectCells(file) }),
    ...(hasMissedCells(file, scenario) && { hasMissedCells: true }),
  };
}

/** In real time, the next night replays a failed tour only from the first chain that is a suspect. */
function selectReplay(
  { chains = [] }: VerdictFile,
  scenario: Scenario,
  config: RunConfig,
): Scenario {
  const first = chains.findIndex(({ isSuspect }) => isSuspect);
  const isLong = scenario.chains?.orders?.tour && !getTraits(config).isRepeatable;
  return isLong && first > 0 ? dropChains(scenario, first) : scenario;
}

function measurePlayedMs({ ending }: VerdictFile, ofMs: number): number {
  return Math.min(ofMs, Math.round(ending.atNs / NS_PER_MS));
}

/** How many rounds had begun a fault by then. */
function countRoundsBy({ faults }: VerdictFile, atNs: number): number {
  return faults.reduce(
    (most, { id, startNs }) =>
      (startNs ?? Infinity) <= atNs ? Math.max(most, readRound(id)) : most,
    0,
  );
}

/** The failed chain's cell comes first. The other suspects follow, the latest first. */
function listSuspectCells({ chains = [] }: VerdictFile): readonly string[] {
  const suspects = [
    ...chains.filter(({ outcome, isSuspect }) => outcome === 'failed' && isSuspect),
    ...chains.filter(({ isSuspect }) => isSuspect).reverse(),
  ];
  return [...new Set(suspects.flatMap(({ cell }) => (cell ? nameCell(cell) : [])))];
}

/**
 * Whether a run that should have played the cells of bugs played none of them, or had no effect in
 * one of their `moment` cells (a fault during a disk call).
 */
function hasMissedCells({ tried }: VerdictFile, scenario: Scenario | undefined): boolean {
  const cells = scenario?.chains?.orders?.cells.flatMap((name) => tried?.cells[name] ?? []) ?? [];
  const isEmptyTrap = cells.some(
    ({ grid, outcome }) => grid === 'moment' && outcome === 'no effect',
  );
  return isEmptyTrap || (cells.length > 0 && cells.every(({ tries }) => tries === 0));
}

/**
 * The number of checked operations, excluding those with an unknown outcome. The checker may
 * already have dropped some of the latter.
 */
function countAnswered({ check, operations: { ok, info } }: VerdictFile): number {
  const checked = check?.operations ?? 0;
  return Math.min(checked, Math.max(ok, checked - info));
}

/** The kinds of fault that had begun when a run first went wrong. */
export function listFaultsBefore(
  file: VerdictFile,
  config: RunConfig,
  scenario?: Scenario,
): readonly FaultKind[] {
  return listKinds(file, scenario, locateFailure(file, [], config).atNs);
}

/** A fault whose effect was not measured may have caused a failure. */
function listEffectiveKinds(file: VerdictFile, scenario: Scenario | undefined, failedNs: number) {
  const faults = file.faults.filter(({ hadEffect }) => hadEffect !== false);
  return listKinds({ ...file, faults }, scenario, failedNs);
}

function listKinds(
  { faults, phases }: VerdictFile,
  scenario: Scenario | undefined,
  failedNs: number,
): readonly FaultKind[] {
  const kills = faults
    .flatMap(({ strikes = [] }) => strikes)
    .map(({ how, startNs }) => ({ kind: how, startNs }));
  // A node may exit in the very moment in which a fault begins.
  const kinds = [...faults, ...kills].flatMap(({ kind, startNs }) =>
    startNs !== null && startNs <= failedNs ? kind : [],
  );
  // Bare majorities come after the last fault, and have no record among the faults.
  const endNs = phases.find(({ name }) => name === 'faults')?.endNs ?? Infinity;
  const last = failedNs > endNs ? scenario?.majorities?.by : undefined;
  return [...new Set(last === undefined ? kinds : [...kinds, last])];
}

/** A night groups runs by their first finding, which is the most serious one. */
function readFirstKey(file: VerdictFile): string {
  return file.findings?.[0]?.key ?? '';
}

/**
 * Cleans up the runs that a killed night left unfinished. Their seeds run again, but a run in
 * containers cannot be reproduced, so its records are checked first.
 *
 * @returns the violations in these records, by seed
 */
export async function recoverRuns(
  folder: string,
  systems: readonly System[],
): Promise<ReadonlyMap<number, RunResult>> {
  const violations = new Map<number, RunResult>();
  for (const { folder: killed, run, verdict } of listRuns(folder)) {
    if (verdict !== null) continue;
    if (run === null || !getTraits(run.config).usesContainers) {
      rmSync(killed, { recursive: true, force: true });
      continue;
    }
    await cleanKilledRun(readEngineId(run), join(killed, RUN_FILES.nodes));
    const system = systems.find(({ cluster }) => cluster === run.config.cluster) ?? null;
    // The run's model has changed since. The folder is kept for `report --model`.
    if (run.operations && run.operations.digest !== system?.ownOperations?.digest) continue;
    const recorded = await concludeFolder(killed, () => system);
    await writeReport(killed);
    if (recorded.verdict !== 'violation') continue;
    const played =
      recorded.tried && JSON.parse(readFileSync(join(killed, RUN_FILES.scenario), 'utf8'));
    violations.set(run.config.seed, { ...summarizeRun(recorded, run, basename(killed)), played });
  }
  return violations;
}
