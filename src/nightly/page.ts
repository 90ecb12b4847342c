import { createHash } from 'node:crypto';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { packageVersion } from '../base/package-folder.ts';
import type {
  ClaimRow,
  FailureRow,
  InconclusiveRow,
  NightPage,
  TrendPoint,
} from '../report/night/night-page-data.ts';
import { renderFailure, renderNight } from '../report/night/render-night.ts';
import { wordVerdict } from '../run/findings/wording.ts';
import { RUN_FILES, writeWhole } from '../run/records/folder.ts';
import type { Claim } from './claims/claim.ts';
import { statusOf, tallyIn } from './claims/status.ts';
import { type Failure, failureKey, failuresOf } from './failures.ts';
import { formatNightJunit } from './junit.ts';
import { NIGHT_PAGE, pathFrom, type StoredNight } from './night-folder.ts';
import type { Tally } from './records.ts';
import { runsIn } from './tally.ts';
import { verdictOf } from './verdict.ts';

/**
 * Writes the page of a night into its folder, also as `junit.xml`. Returns its path, and the page
 * with all its links.
 */
export function writeIndex(
  folder: string,
  given: NightPage,
): { readonly index: string; readonly page: NightPage } {
  const index = join(folder, NIGHT_PAGE);
  const page = writeMissingReports(folder, given);
  writeWhole(index, renderNight(page));
  writeWhole(join(folder, RUN_FILES.junit), formatNightJunit(page));
  return { index, page };
}

/**
 * The page of the last of these nights.
 *
 * @param failure why this night had to end early; null if it did not
 */
export function pageOf(
  nights: readonly [...StoredNight[], StoredNight],
  claims: readonly Claim[],
  failure: string | null = null,
): NightPage {
  const { night, folder } = nights[nights.length - 1] as StoredNight;
  const rows = claims.map((claim) => claimRow(claim, nights, folder));
  const failures = failuresOf(nights)
    .map((one) => failureRow(one, folder))
    .sort((a, b) => urgencyOf(a) - urgencyOf(b));
  const isOver = night.endedAt !== null;
  const verdict = verdictOf({ claims: rows, failures, isOver, failure });
  const { system, version, commit, startedAt, endedAt, budgetMs, spentMs, busyMs } = night;
  const points = nights.map((one) => pointOf(one, claims, folder));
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
    claims: rows,
    failures,
    inconclusive: night.tallies.flatMap(inconclusiveRows),
    nights: [
      ...points.slice(0, -1),
      { ...(points.at(-1) as TrendPoint), verdict: verdict.verdict },
    ],
  };
}

/**
 * What a page shows about one claim.
 *
 * @param from the folder of the page
 */
export function claimRow(claim: Claim, nights: readonly StoredNight[], from: string): ClaimRow {
  const { state, missing, total, example } = statusOf(claim, nights);
  const before = nights.slice(0, -1);
  return {
    name: claim.name,
    ...(claim.consistency && { consistency: claim.consistency }),
    ...(claim.guarantee && { guarantee: claim.guarantee }),
    isViolationExpected: claim.expect === 'violation',
    state,
    before: before.length === 0 ? null : statusOf(claim, before).state,
    missing,
    runs: runsIn(total),
    inconclusiveRuns: total.runs.inconclusive,
    recoveryProblems: total.recoveryProblems ?? {},
    containerRuns: total.containerRuns,
    operations: total.operations,
    timeMs: total.timeMs,
    faults: total.faults,
    situations: total.situations,
    rules: total.rules,
    href: example === null ? null : pathFrom(from, example.folder, `${example.run}/report.html`),
  };
}

function failureRow(failure: Failure, from: string): FailureRow {
  const { claim, what, verdict, status, isNew, since, seeds } = failure;
  const reported = seeds.filter(({ line }) => line.run !== null);
  // The reports of earlier nights may be gone.
  const best = reported.find(({ folder }) => folder === from) ?? reported[0] ?? seeds[0];
  if (best === undefined) throw new Error(`the failure '${what}' has no seed`);
  const { run, sentence, summary, command } = best.line;
  return {
    claim,
    what,
    verdict,
    status,
    isNew,
    since: since.startedAt,
    sentence,
    summary,
    command,
    failed: seeds.reduce((sum, seed) => sum + seed.failed, 0),
    runs: seeds.reduce((sum, seed) => sum + seed.runs, 0),
    href: run === null ? null : pathFrom(from, best.folder, `${run}/report.html`),
    seeds: seeds.length,
  };
}

function inconclusiveRows({ claim, runs, inconclusive = [] }: Tally): readonly InconclusiveRow[] {
  const rows = inconclusive.map(({ run, ...group }) => {
    return { claim, ...group, href: run === null ? null : `${run}/report.html` };
  });
  const unexplained = rows.reduce((rest, row) => rest - row.runs, runs.inconclusive);
  if (unexplained === 0) return rows;
  const { sentence, summary } = wordVerdict(
    'inconclusive',
    'an older version of splitbrain did not record why',
  );
  return [
    ...rows,
    { claim, what: '', sentence, summary, runs: unexplained, seeds: [], command: null, href: null },
  ];
}

/** New failures come first, violations before errors, and fixed ones last. */
function urgencyOf({ isNew, verdict, status }: FailureRow): number {
  return (status === 'fixed' ? 4 : 0) + (isNew ? 0 : 2) + (verdict === 'violation' ? 0 : 1);
}

function pointOf(
  { folder, night }: StoredNight,
  claims: readonly Claim[],
  from: string,
): TrendPoint {
  const { startedAt, verdict, version, commit, tallies } = night;
  const sum = (pick: (tally: (typeof tallies)[number]) => number) =>
    tallies.reduce((total, tally) => total + pick(tally), 0);
  const found = claims
    .filter(({ expect }) => expect === 'violation')
    .map((claim) => tallyIn(tallies, claim)?.foundAfter ?? null);
  return {
    startedAt,
    verdict,
    version,
    commit,
    href: pathFrom(from, folder, NIGHT_PAGE),
    runs: sum(runsIn),
    operations: sum(({ operations }) => operations),
    withoutServicePercent: percent(
      sum(({ withoutServiceMs }) => withoutServiceMs),
      sum(({ timeMs }) => timeMs),
    ),
    foundAfter:
      found.length === 0 || found.includes(null)
        ? null
        : found.reduce<number>((total, one) => total + (one ?? 0), 0),
  };
}

function percent(part: number, whole: number): number {
  return whole === 0 ? 0 : Math.round((1000 * part) / whole) / 10;
}

/**
 * Gives each failure a page. Most have the report of a run. But a run may have failed before it
 * recorded anything, and the reports of earlier nights may have been deleted.
 *
 * @param folder that of the night
 */
function writeMissingReports(folder: string, page: NightPage): NightPage {
  const complete = (failure: FailureRow): FailureRow => {
    if (failure.href !== null && existsSync(join(folder, failure.href))) return failure;
    const hash = createHash('sha256').update(failureKey(failure)).digest('hex');
    const href = `failure-${hash.slice(0, 8)}.html`;
    writeWhole(join(folder, href), renderFailure(page.system, failure));
    return { ...failure, href };
  };
  return { ...page, failures: page.failures.map(complete) };
}
