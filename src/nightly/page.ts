import { basename, join } from 'node:path';
import { packageVersion } from '../base/package-folder.ts';
import { makeTried, nameCell, placeClassic, relinkTried, type Tried } from '../contract/tried.ts';
import { listClassics } from '../nemesis/classics/library.ts';
import { briefBug, nameSymptom } from '../report/night/briefing.ts';
import { describeProgress, describeState } from '../report/night/fix-wording.ts';
import { wordHeadline } from '../report/night/headline.ts';
import type {
  BugRow,
  ClaimRow,
  DoubtRow,
  ErrorRow,
  InconclusiveRow,
  ListedBug,
  NightPage,
  RunRow,
  TrendPoint,
} from '../report/night/night-page-data.ts';
import { renderNight } from '../report/night/render-night.ts';
import { getAmount, listMissing } from '../run/findings/coverage.ts';
import { RUN_FILES, writeWhole } from '../run/records/folder.ts';
import { findNamedBug } from './bugs/identity.ts';
import { selectDoubts } from './bugs/quiet.ts';
import { saveScenario } from './bugs/reproducers.ts';
import { makeBugRow, makeDoubtRow, type StoreDeclarations, sortBugRows } from './bugs/rows.ts';
import type { Claim } from './claims/claim.ts';
import { listAllClaims, selectClaim } from './claims/only-claim.ts';
import { inheritEvidence, statusOf, tallyIn } from './claims/status.ts';
import { formatNightJunit } from './junit.ts';
import { describeGaps, describeLosses } from './ledger/gaps.ts';
import { Lineage } from './ledger/lineage.ts';
import { findLastTest, findLatestVersion, locate, type PastNights } from './ledger/past-nights.ts';
import { linkFrom, NIGHT_PAGE, readNightFolder, type StoredNight } from './night-folder.ts';
import {
  type Bug,
  type NightEntry,
  type NightRecord,
  pickVersion,
  type RunError,
  type RunGroup,
  type Tally,
  type Version,
} from './records.ts';
import { countTotals, type RunLine, readRuns } from './run-list.ts';
import { countRefutations, refutesClaim, runsIn } from './tally.ts';
import { verdictOf } from './verdict.ts';

export type { StoreDeclarations };

/**
 * A page shows the states of a claim after so many nights, so many runs, and so many earlier fixes.
 */
const MAX_NIGHTS = 30;
const MAX_RUNS = 1000;
const MAX_FIXED = 10;

/** The page of a night, and its path. */
export interface WrittenPage {
  readonly index: string;
  readonly page: NightPage;
}

/** The past nights of a store that has at least one. */
type NightsWithLast = PastNights & { readonly last: StoredNight };

/**
 * Writes the page of the last night into its folder, also as `junit.xml`. The scenarios
 * of its bugs go beside it, so that CI's artifact has them.
 */
export function writeIndex(
  pastNights: NightsWithLast,
  promises: StoreDeclarations,
  failure: string | null = null,
): WrittenPage {
  const { folder } = pastNights.last;
  for (const reproducer of pastNights.ledger.bugs.flatMap(({ reproducers }) => reproducers)) {
    if (reproducer.file !== undefined) saveScenario(folder, reproducer);
  }
  const page = makePage(pastNights, promises, failure);
  const index = join(folder, NIGHT_PAGE);
  writeWhole(index, renderNight(page));
  writeWhole(join(folder, RUN_FILES.junit), formatNightJunit(page));
  return { index, page };
}

/** What the record of a night keeps of its page. */
export function recordResult(
  page: NightPage,
): Pick<
  NightRecord,
  'verdict' | 'sentence' | 'summary' | 'headline' | 'totals' | 'claims' | 'bugs'
> {
  const { verdict, sentence, summary, totals } = page;
  const claims = page.claims.map(({ tried: _, classics: _all, ...claim }) => claim);
  const pending = page.bugs.filter(({ state }) => state !== 'fixed');
  const bugs = Object.fromEntries(pending.map(({ name, state }) => [name, state]));
  return { verdict, sentence, summary, headline: wordHeadline(page), totals, claims, bugs };
}

/** The bugs of a store as of its latest results, without those that earlier nights saw fixed. */
export function listBugs(pastNights: NightsWithLast, declared: StoreDeclarations): ListedBug[] {
  const store = { ...declared, claims: listAllClaims(declared) };
  const { bugs } = describeStore(pastNights, store, '', findLatestVersion(pastNights));
  return selectCurrent(bugs, pastNights.last.night).map((bug) => ({
    name: bug.name,
    title: nameSymptom(bug),
    status: briefBug(bug).status,
  }));
}

/**
 * The page of the last night. It leaves out the claims that this night has skipped, and their bugs.
 *
 * @param failure why this night had to end early; null if it did not
 */
export function makePage(
  pastNights: NightsWithLast,
  declared: StoreDeclarations,
  failure: string | null = null,
): NightPage {
  const { last, ledger } = pastNights;
  const { night, folder } = last;
  const { onlyClaim } = night;
  const store = { ...declared, claims: listAllClaims(declared) };
  const promises = { ...declared, ...selectClaim(store.claims, onlyClaim) };
  const isTested = (claim: string) => onlyClaim === undefined || claim === onlyClaim;
  const skipped = ledger.nights.at(-1)?.skipped ?? [];
  const isShownFrom = (known: readonly Bug[]) => (row: Pick<Bug, 'name'>) =>
    !known.some(({ id, name }) => name === row.name && skipped.includes(id));
  const { claims: allClaims, bugs: all } = describeStore(pastNights, store, folder);
  const claims = allClaims.filter(({ name }) => isTested(name));
  const shown = all.filter(isShownFrom(ledger.bugs));
  const bugs = selectBugs(shown, pastNights, store);
  const allDoubts = selectDoubts(ledger.doubts, store.claims).map((doubt) =>
    makeDoubtRow(doubt, { ledger, last, knownBugs: promises.knownBugs, from: folder }),
  );
  const doubts = allDoubts.filter(isShownFrom(ledger.doubts));
  const errors = ledger.errors
    .filter((error) => isTested(error.lines[0].claim) || error.night === basename(folder))
    .map((error) => errorRow(error, last))
    .sort((a, b) => rankError(a) - rankError(b));
  const plantedBug = describePlantedBug(pastNights, promises);
  const isOver = night.endedAt !== null;
  const promised = promises.claims.flatMap((claim) =>
    claim.expect === 'violation' ? [] : (tallyIn(night.tallies, claim) ?? []),
  );
  const lines = readRuns(folder);
  const totals = countTotals(lines, promised);
  const verdict = verdictOf({
    claims,
    onlyClaim,
    plantedBug,
    bugs,
    doubts,
    errors,
    isOver,
    failure,
    losses: describeLosses(pastNights),
    ...countRuns(last, promised, lines),
  });
  const { system, version, commit, startedAt, endedAt, budgetMs, spentMs, busyMs } = night;
  const avoided = [...new Set(night.tallies.flatMap((tally) => tally.avoided ?? []))];
  return {
    ...verdict,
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
    claims,
    ...(onlyClaim !== undefined && {
      onlyClaim,
      skippedClaims: promises.skippedClaims?.map(({ name }) => name),
    }),
    plantedBug,
    bugs,
    doubts,
    knownBugs: reviewKnownBugs(all, allDoubts, pastNights, promises),
    gaps: describeGaps(pastNights),
    errors,
    leftOut: listMissing(night.coverage),
    undrawn: listUndrawn(night, promises),
    ...(avoided.length > 0 && { avoided }),
    inconclusive: night.tallies.flatMap(inconclusiveRows),
    incidents: night.incidents?.map(toGroupRow),
    logged: night.logged,
    totals,
    runs: selectRuns(lines, folder),
    fixedEarlier: listFixedEarlier(shown, bugs),
    nights: listTrend(pastNights, promises, verdict.verdict, totals),
  };
}

function selectBugs(
  all: readonly BugRow[],
  pastNights: NightsWithLast,
  promises: StoreDeclarations,
): readonly BugRow[] {
  const later = describeLater(pastNights, promises);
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

function describePlantedBug(
  { last, ledger }: NightsWithLast,
  promises: StoreDeclarations,
): NightPage['plantedBug'] {
  const planted = promises.claims.find(({ hasPlantedBug }) => hasPlantedBug);
  const status = planted && statusOf(planted, ledger.evidence, last);
  return status ? { isFound: status.state === 'refuted', runs: runsIn(status.total) } : null;
}

function reviewKnownBugs(
  all: readonly BugRow[],
  doubts: readonly DoubtRow[],
  { ledger }: NightsWithLast,
  promises: StoreDeclarations,
): NightPage['knownBugs'] {
  const listed = [...promises.knownBugs.keys()];
  const findState = (name: string) =>
    all.find((bug) => bug.name === findNamedBug(ledger.bugs, name)?.name)?.state;
  return {
    fixed: listed.filter((name) => findState(name) === 'fixed'),
    unseen: listed.filter(
      (name) => findState(name) === undefined && !doubts.some((doubt) => doubt.name === name),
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
  promises: StoreDeclarations,
  verdict: NightPage['verdict'],
  totals: Pick<TrendPoint, 'runs' | 'operations'>,
): readonly TrendPoint[] {
  const points = ledger.nights.map((night) => pointOf(night, promises.claims, last));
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
 * What `repeat` has found out about each bug, if it has last tested another version than the night.
 */
function describeLater(
  pastNights: NightsWithLast,
  promises: StoreDeclarations,
): ReadonlyMap<string, string> {
  const { night, folder, repeats } = pastNights.last;
  const latest = repeats.at(-1);
  if (latest === undefined || latest.version === night.version) return new Map();
  const tried = repeats.filter(({ version }) => version === latest.version).map(({ bug }) => bug);
  const { bugs } = describeStore(pastNights, promises, folder, pickVersion(latest));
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

/** The kinds of fault that seeds could have drawn, and that no run of the night has had. */
function listUndrawn(
  { kinds = [], tallies, coverage = {} }: NightRecord,
  { claims }: StoreDeclarations,
): readonly string[] {
  const promises = claims.filter(({ expect }) => expect === 'linearizable');
  const drawn = promises.flatMap((claim) => tallyIn(tallies, claim)?.drawn ?? []);
  return kinds.filter((kind) => !drawn.includes(kind) && !getAmount(coverage, kind));
}

/**
 * How many runs of claims a night has made, and how many of those with a promise had a violation.
 */
function countRuns({ night }: StoredNight, promised: readonly Tally[], lines: readonly RunLine[]) {
  return {
    hasRun: lines.length + night.tallies.length + night.counts.length + night.seeds > 0,
    promisedRuns: promised.reduce((sum, tally) => sum + runsIn(tally), 0),
    spoiledRuns: promised.reduce((sum, { runs }) => sum + runs.violation, 0),
  };
}

/**
 * The user's claims, and all bugs that the nights of a store have found, also the fixed ones.
 * Those that the last night has skipped are judged on the version that was last tested for them.
 *
 * @param from the folder from which links start
 * @param current the version for which claims and bugs are judged. Default: that of the last night
 */
export function describeStore(
  pastNights: PastNights,
  promises: StoreDeclarations,
  from: string,
  current?: Version,
): Pick<NightPage, 'claims' | 'bugs'> {
  const { last, ledger } = pastNights;
  const makeRows = (stored: StoredNight) => {
    const lineage = new Lineage(ledger, current ?? stored.night, promises.findAncestry);
    return ledger.bugs.map((bug) => {
      const earlier = findLastTest(ledger, ({ skipped }) => skipped?.includes(bug.id) === true);
      const own = earlier ? new Lineage(ledger, earlier.version, promises.findAncestry) : lineage;
      return makeBugRow(bug, { ...promises, ledger, last: stored, lineage: own, from });
    });
  };
  const bugs = last === null ? [] : sortBugRows(makeRows(last));
  const own = promises.claims.filter(({ hasPlantedBug }) => !hasPlantedBug);
  const claims = own.map((claim) => {
    const evidence = inheritEvidence(ledger.evidence, claim, own);
    const earlier = findLastTest(ledger, ({ onlyClaim = claim.name }) => onlyClaim !== claim.name);
    const tested = last && earlier ? readNightFolder(locate(last, earlier.night.name)) : last;
    const version = earlier?.version ?? current;
    const row = claimRow(claim, bugs, { ...pastNights, ledger: { ...ledger, evidence } }, from, {
      night: tested,
      version: version?.version,
    });
    const isBehind = earlier && earlier.version.version !== (current ?? last?.night)?.version;
    const history = ledger.nights.slice(-MAX_NIGHTS).map((night) => {
      const isNow = current === undefined && night === ledger.nights.at(-1);
      return [night.startedAt, isNow ? row.state : (night.claims?.[claim.name] ?? null)] as const;
    });
    return { ...row, history, ...(isBehind && { testedOn: earlier.version.version }) };
  });
  return { claims, bugs };
}

/**
 * A claim with its evidence. No evidence outweighs a bug whose fix is not verified.
 *
 * @param tested the last night that has tested the claim, and the version for which it is judged
 */
function claimRow(
  claim: Claim,
  all: readonly BugRow[],
  { last, ledger, before }: PastNights,
  from: string,
  tested: { readonly night: StoredNight | null; readonly version: string | undefined },
): ClaimRow {
  const status = statusOf(claim, ledger.evidence, tested.night, tested.version);
  const { state, missing, lacking, lacks, leftMs, doubt, total, example, requirements } = status;
  const bugs = all.filter(
    ({ state: bugState, claims, examples: [{ what }] }) =>
      bugState !== 'fixed' &&
      bugState !== 'other branch' &&
      claims.includes(claim.name) &&
      refutesClaim({ verdict: 'violation', what }),
  );
  const refuting = bugs.filter((bug) => bug.state === 'open' || bug.link !== null);
  const isRefuted = state === 'refuted' || refuting.length > 0;
  const deciding = bugs.filter(({ isQuiet }) => !isQuiet);
  const isRefutedByKnownBugs = refuting.length > 0 && deciding.every(({ link }) => link !== null);
  const [unverified] = deciding;
  const needsRuns = isRefuted ? isRefutedByKnownBugs : unverified === undefined;
  const quietBugs = all.flatMap(({ isQuiet, claims, name, lastSeen }) =>
    isQuiet && claims.includes(claim.name) ? { name, lastSeen } : [],
  );
  const link = (run: string | null = null) =>
    last && run && linkFrom(from, locate(last, run), RUN_FILES.report);
  const href = link(example);
  return {
    name: claim.name,
    ...(claim.consistency && { consistency: claim.consistency }),
    ...(claim.guarantee && { guarantee: claim.guarantee }),
    isViolationExpected: claim.expect === 'violation',
    state: isRefuted ? 'refuted' : unverified ? 'not shown' : state,
    before: before.claims === undefined ? null : (before.claims[claim.name] ?? 'not shown'),
    bugs: bugs.map(({ name }) => name),
    isRefutedByKnownBugs,
    violations: countRefutations(total),
    missing: isRefuted
      ? (doubt ?? (isRefutedByKnownBugs ? lacking : null))
      : unverified
        ? `${unverified.name} is ${describeProgress(unverified)}`
        : missing,
    progress: unverified && !isRefuted ? measureProof(unverified) : status.progress,
    requirements,
    ...(needsRuns && lacks !== null && { lacks, ...(leftMs !== null && { leftMs }) }),
    ...(quietBugs.length > 0 && { quietBugs }),
    runs: runsIn(total),
    inconclusiveRuns: total.runs.inconclusive,
    recoveryProblems: total.recoveryProblems ?? {},
    containerRuns: total.containerRuns,
    operations: total.operations,
    timeMs: total.timeMs,
    faults: total.faults,
    spoiledFaults: total.spoiled?.faults,
    situations: total.situations,
    rules: total.rules,
    ...(total.tried &&
      claim.expect !== 'violation' &&
      describeTried(relinkTried(total.tried, link))),
    ...(total.crashPoints && { crashPoints: total.crashPoints }),
    href: refuting[0]?.examples[0].href ?? (isRefuted === (state === 'refuted') ? href : null),
  };
}

/** How far a bug is from being verified as fixed, from 0 to 1. */
function measureProof({ proof }: BugRow): number {
  return proof === null || proof.passed >= proof.needed ? 0 : proof.passed / proof.needed;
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

/** The cells of the classics become rows, with what the library says about each. */
function describeTried(tried: Tried): Pick<ClaimRow, 'tried' | 'classics'> {
  const classics = listClassics().flatMap(({ name, about = '', sources = {} }) => {
    const { outcome, rounds = 0, why, run: href } = tried.cells[nameCell(placeClassic(name))] ?? {};
    return outcome ? { name, about, sources, outcome, rounds, why, href } : [];
  });
  const others = Object.values(tried.cells).filter(({ grid }) => grid !== 'classic');
  return {
    ...(others.length > 0 && { tried: { ...tried, cells: makeTried(others).cells } }),
    ...(classics.length > 0 && { classics }),
  };
}
