/** Turns the state of a night into its page. */

import { join } from 'node:path';
import { packageVersion } from '../../base/package-folder.ts';
import { toKind } from '../../nemesis/faults/list.ts';
import { briefBug, nameSymptom } from '../../report/night/briefing.ts';
import { describeState } from '../../report/night/fix-wording.ts';
import type {
  BugRow,
  ClaimRow,
  ErrorRow,
  InconclusiveRow,
  NightPage,
  RunRow,
  TrendPoint,
} from '../../report/night/night-page-data.ts';
import { wordOutcome } from '../../report/night/outcome.ts';
import { renderNight } from '../../report/night/render-night.ts';
import { listMissing } from '../../run/findings/coverage.ts';
import { RUN_FILES, writeWhole } from '../../run/records/folder.ts';
import { findNamedBug } from '../bugs/identity.ts';
import { saveScenario } from '../bugs/reproducers.ts';
import type { Claim } from '../claims/claim.ts';
import { tallyIn } from '../claims/status.ts';
import { findLatestVersion, locate, type NightsWithLast } from '../ledger/past-nights.ts';
import { linkFrom, NIGHT_PAGE, type StoredNight } from '../night-folder.ts';
import {
  type NightEntry,
  type NightRecord,
  pickVersion,
  type RunError,
  type RunGroup,
  type Tally,
} from '../records.ts';
import { countTotals, type RunLine, readRuns } from '../run-list.ts';
import { assessNight, assessStore } from '../state/assess.ts';
import type { NightState, StoreDeclarations, StoreState } from '../state/night-state.ts';
import { judgeNight, listBlockers } from '../state/verdict.ts';
import { runsIn } from '../tally.ts';
import { listCoverage } from './coverage.ts';
import { describeGaps, describeLosses } from './gaps.ts';
import { formatNightJunit } from './junit.ts';
import { describeStore, makeRows } from './store-rows.ts';

/** The maximum numbers of runs and of earlier fixes that a page shows. */
const MAX_RUNS = 1000;
const MAX_FIXED = 10;

/** The page of a night, and its path. */
export interface WrittenPage {
  readonly index: string;
  readonly page: NightPage;
}

/**
 * Writes the page of the last night into its folder, also as `junit.xml`. The scenarios
 * of its bugs go beside it, so that CI's artifact has them.
 */
export function writeIndex(
  pastNights: NightsWithLast,
  store: StoreDeclarations,
  failure: string | null = null,
): WrittenPage {
  const { folder } = pastNights.last;
  for (const reproducer of pastNights.ledger.bugs.flatMap(({ reproducers }) => reproducers)) {
    if (reproducer.file !== undefined) saveScenario(folder, reproducer);
  }
  const page = makePage(pastNights, store, failure);
  const index = join(folder, NIGHT_PAGE);
  writeWhole(index, renderNight(page));
  writeWhole(join(folder, RUN_FILES.junit), formatNightJunit(page));
  return { index, page };
}

/** What the record of a night keeps of its page. */
export function recordResult(page: NightPage, failure: string | null = null): Partial<NightRecord> {
  const { verdict, sentence, summary, headline, totals } = page;
  const pending = page.bugs.filter(({ state }) => state !== 'fixed');
  const bugs = Object.fromEntries(pending.map(({ name, state }) => [name, state]));
  const claims = page.claims.map(omitTables);
  return {
    verdict,
    sentence,
    summary,
    headline,
    failure,
    totals,
    claims,
    bugs,
    revised: undefined,
  };
}

/**
 * What `bugs` and `claims` say about a store, for `serve`. It leaves out the bugs that earlier
 * nights saw fixed.
 */
export function recordLatest(
  pastNights: NightsWithLast,
  store: StoreDeclarations,
): Required<Pick<NightRecord, 'listedBugs' | 'listedClaims'>> {
  const { night, repeats } = pastNights.last;
  const version = repeats.length > 0 ? findLatestVersion(pastNights) : undefined;
  const { bugs, claims } = describeStore(pastNights, store, pastNights.last.folder, version);
  return {
    listedBugs: selectCurrent(bugs, night).map((bug) => ({
      name: bug.name,
      title: nameSymptom(bug),
      status: briefBug(bug).status,
    })),
    listedClaims: claims.map(omitTables),
  };
}

function omitTables({ tried: _tried, classics: _classics, ...claim }: ClaimRow): ClaimRow {
  return claim;
}

/**
 * The page of the last night. It leaves out the claims that this night has skipped, and their bugs.
 *
 * @param failure why this night had to end early; null if it did not
 */
export function makePage(
  pastNights: NightsWithLast,
  store: StoreDeclarations,
  failure: string | null = null,
): NightPage {
  const state = assessNight(pastNights, store, failure);
  const { current: last, selection } = state;
  const { night, folder } = last;
  const { onlyClaim } = night;
  const rows = makeRows(state, { ...pastNights, ...store, from: folder, isOfLastNight: true });
  const promised = selection.claims.flatMap((claim) =>
    claim.expect === 'violation' ? [] : (tallyIn(night.tallies, claim) ?? []),
  );
  const lines = readRuns(folder);
  const totals = countTotals(lines, promised);
  const outcome = {
    verdict: judgeNight(state),
    blockers: listBlockers(state.goals).map(({ subject }) => subject),
    ...rows,
    bugs: selectBugs(rows.bugs, pastNights, store),
    ...(onlyClaim !== undefined && {
      onlyClaim,
      skippedClaims: selection.skippedClaims?.map(({ name }) => name),
    }),
    plantedBug: describePlantedBug(state),
    errors: state.errors
      .map((error) => errorRow(error, last))
      .sort((a, b) => rankError(a) - rankError(b)),
  };
  const coverage = listCoverage(state);
  const losses = describeLosses(pastNights);
  const words = wordOutcome({ ...outcome, failure, losses, ...countRuns(last, promised, lines) });
  const { system, version, commit, startedAt, endedAt, budgetMs, spentMs, busyMs } = night;
  const avoided = [...new Set(night.tallies.flatMap((tally) => tally.avoided ?? []))];
  return {
    ...outcome,
    ...words,
    system,
    version,
    commit,
    startedAt,
    endedAt,
    budgetMs,
    spentMs,
    busyMs,
    command: night.command,
    versions: { splitbrain: packageVersion(), node: process.versions.node },
    knownBugs: reviewKnownBugs(onlyClaim ? assessStore(pastNights, store) : state, store),
    gaps: describeGaps(pastNights),
    leftOut: listMissing(night.coverage),
    coverage,
    undrawn: coverage.faults.flatMap(({ name, why }) =>
      why && night.kinds?.includes(toKind(name)) ? name : [],
    ),
    ...(avoided.length > 0 && { avoided }),
    inconclusive: night.tallies.flatMap(inconclusiveRows),
    incidents: night.incidents?.map(toGroupRow),
    logged: night.logged,
    totals,
    runs: selectRuns(lines, folder),
    fixedEarlier: listFixedEarlier(rows.bugs, outcome.bugs),
    nights: listTrend(pastNights, selection.claims, outcome.verdict, totals),
  };
}

function selectBugs(
  all: readonly BugRow[],
  pastNights: NightsWithLast,
  store: StoreDeclarations,
): readonly BugRow[] {
  const later = describeLater(pastNights, store);
  return selectCurrent(all, pastNights.last.night).map((bug) =>
    later.has(bug.name) ? { ...bug, later: later.get(bug.name) } : bug,
  );
}

/** Leaves out the bugs of other branches, and those that an earlier night has seen fixed. */
function selectCurrent(all: readonly BugRow[], night: NightRecord): readonly BugRow[] {
  return all
    .filter(({ state }) => state !== 'other branch')
    .filter(({ fixedIn }) => fixedIn === null || fixedIn.startedAt === night.startedAt);
}

function describePlantedBug({ claims }: NightState): NightPage['plantedBug'] {
  const planted = claims.find(({ claim }) => claim.hasPlantedBug);
  return planted ? { isFound: planted.isSettled, runs: runsIn(planted.status.total) } : null;
}

function reviewKnownBugs(
  { bugs, doubts }: StoreState,
  { knownBugs }: StoreDeclarations,
): NightPage['knownBugs'] {
  const listed = [...knownBugs.keys()];
  const all = bugs.map(({ bug }) => bug);
  const findState = (name: string) =>
    bugs.find(({ bug }) => bug === findNamedBug(all, name))?.state;
  return {
    fixed: listed.filter((name) => findState(name) === 'fixed'),
    unseen: listed.filter(
      (name) => findState(name) === undefined && !doubts.some(({ doubt }) => doubt.name === name),
    ),
  };
}

function listFixedEarlier(all: readonly BugRow[], bugs: readonly BugRow[]): readonly BugRow[] {
  return all
    .filter((bug) => bug.state === 'fixed' && !bugs.some(({ name }) => name === bug.name))
    .sort((a, b) => b.lastSeen.localeCompare(a.lastSeen))
    .slice(0, MAX_FIXED);
}

function listTrend(
  { last, ledger }: NightsWithLast,
  claims: readonly Claim[],
  verdict: NightPage['verdict'],
  totals: Pick<TrendPoint, 'runs' | 'operations'>,
): readonly TrendPoint[] {
  const points = ledger.nights.map((night) => pointOf(night, claims, last));
  return [
    ...points.slice(0, -1),
    {
      ...(points.at(-1) as TrendPoint),
      verdict,
      href: NIGHT_PAGE,
      runs: totals.runs,
      operations: totals.operations,
    },
  ];
}

/**
 * What `repeat` found out about each bug, if the last version that it tested differs from the
 * night's.
 */
function describeLater(
  pastNights: NightsWithLast,
  store: StoreDeclarations,
): ReadonlyMap<string, string> {
  const { night, folder, repeats } = pastNights.last;
  const latest = repeats.at(-1);
  if (latest === undefined || latest.version === night.version) return new Map();
  const tried = repeats.filter(({ version }) => version === latest.version).map(({ bug }) => bug);
  const { bugs } = describeStore(pastNights, store, folder, pickVersion(latest));
  const word = (bug: BugRow) => (bug.state === 'open' ? 'it still occurs' : describeState(bug));
  return new Map(
    bugs.filter(({ name }) => tried.includes(name)).map((bug) => [bug.name, word(bug)]),
  );
}

/**
 * The runs that fit on the page: those that were kept, then those that were not valid, then the
 * latest.
 */
function selectRuns(lines: readonly RunLine[], folder: string): readonly RunRow[] {
  const rank = ({ run, verdict }: RunLine) => (run !== null ? 2 : verdict !== 'valid' ? 1 : 0);
  const chosen = new Set(lines.toSorted((a, b) => rank(a) - rank(b)).slice(-MAX_RUNS));
  return lines
    .filter((line) => chosen.has(line))
    .map(({ run, ...row }) => ({
      ...row,
      href: run && linkFrom(folder, folder, `${run}/${RUN_FILES.report}`),
    }));
}

/** How many runs a night made for claims that should hold, and how many of them had a violation. */
function countRuns({ night }: StoredNight, promised: readonly Tally[], lines: readonly RunLine[]) {
  return {
    hasRun: lines.length + night.tallies.length + night.counts.length + night.seeds > 0,
    promisedRuns: promised.reduce((sum, tally) => sum + runsIn(tally), 0),
    spoiledRuns: promised.reduce((sum, { runs }) => sum + runs.violation, 0),
  };
}

function errorRow(error: RunError, last: StoredNight): ErrorRow {
  const { status, since, night, lines, seeds, failed, runs } = error;
  const { claim, what, sentence, summary, command, run } =
    lines.find((line) => line.run) ?? lines[0];
  const href = run && linkFrom(last.folder, locate(last, night), `${run}/${RUN_FILES.report}`);
  return {
    claim,
    what,
    status,
    isNew: since === last.night.startedAt,
    since,
    sentence,
    summary,
    command,
    failed,
    runs,
    href: href ?? `${NIGHT_PAGE}#errors`,
    seeds,
  };
}

/** New errors come first, and fixed ones last. */
function rankError({ isNew, status }: ErrorRow): number {
  return (status === 'fixed' ? 2 : 0) + (isNew ? 0 : 1);
}

function inconclusiveRows({ claim, inconclusive = [] }: Tally): readonly InconclusiveRow[] {
  return inconclusive.map((group) => ({ claim, ...toGroupRow(group) }));
}

function toGroupRow({ run, ...group }: RunGroup): Omit<InconclusiveRow, 'claim'> {
  return { ...group, href: run === null ? null : `${run}/report.html` };
}

function pointOf(night: NightEntry, claims: readonly Claim[], last: StoredNight): TrendPoint {
  const { name, startedAt, verdict, version, commit, runs, operations } = night;
  const found = claims
    .filter(({ expect }) => expect === 'violation')
    .map((claim) => night.foundAfter[claim.name] ?? null);
  return {
    startedAt,
    verdict,
    version,
    commit,
    href: linkFrom(last.folder, locate(last, name), NIGHT_PAGE),
    runs,
    operations,
    withoutServicePercent: percent(night.withoutServiceMs, night.timeMs),
    foundAfter:
      found.length === 0 || found.includes(null)
        ? null
        : found.reduce<number>((total, count) => total + (count ?? 0), 0),
  };
}

function percent(part: number, whole: number): number {
  return whole === 0 ? 0 : Math.round((1000 * part) / whole) / 10;
}
