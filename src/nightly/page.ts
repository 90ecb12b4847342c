import { join } from 'node:path';
import { packageVersion } from '../base/package-folder.ts';
import { describeProgress } from '../report/night/briefing.ts';
import type {
  BugRow,
  ClaimRow,
  FailureRow,
  InconclusiveRow,
  NightPage,
  TrendPoint,
} from '../report/night/night-page-data.ts';
import { renderNight } from '../report/night/render-night.ts';
import { wordVerdict } from '../run/findings/wording.ts';
import { RUN_FILES, writeWhole } from '../run/records/folder.ts';
import type { Bug } from './bugs/bug.ts';
import { collectBugs } from './bugs/collect.ts';
import { saveScenario } from './bugs/reproducers.ts';
import { makeBugRow, type Promises, type RowContext, sortBugRows } from './bugs/rows.ts';
import type { Claim } from './claims/claim.ts';
import { statusOf, tallyIn } from './claims/status.ts';
import { collectErrors, type RunError } from './errors.ts';
import { formatNightJunit } from './junit.ts';
import { linkFrom, NIGHT_PAGE, type StoredNight } from './night-folder.ts';
import type { Tally } from './records.ts';
import { countRefutations, refutesClaim, runsIn } from './tally.ts';
import { verdictOf } from './verdict.ts';

export type { Promises };

/** The page of a night, and its path. */
export interface WrittenPage {
  readonly index: string;
  readonly page: NightPage;
}

/**
 * Writes the page of the last of these nights into its folder, also as `junit.xml`. The scenarios
 * of its bugs go beside it, so that CI's artifact has them.
 */
export function writeIndex(
  nights: readonly [...StoredNight[], StoredNight],
  promises: Promises,
  failure: string | null = null,
  bugs: readonly Bug[] = collectBugs(nights),
): WrittenPage {
  const { folder } = nights[nights.length - 1] as StoredNight;
  const current = bugs.filter(({ fixedIn }) => fixedIn === null || fixedIn.folder === folder);
  for (const one of current.flatMap(({ reproducers }) => reproducers)) {
    if (one.file !== undefined) saveScenario(folder, one);
  }
  const page = pageOf(nights, promises, failure, bugs);
  const index = join(folder, NIGHT_PAGE);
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
  promises: Promises,
  failure: string | null = null,
  collected: readonly Bug[] = collectBugs(nights),
): NightPage {
  const last = nights[nights.length - 1] as StoredNight;
  const { night, folder } = last;
  const { claims, bugs: all } = describeStore({ ...promises, nights, from: folder }, collected);
  const bugs = all.filter(
    ({ fixedIn }) => fixedIn === null || fixedIn.startedAt === night.startedAt,
  );
  const errors = collectErrors(nights).map((error) => errorRow(error, last));
  const failures = [...bugs.flatMap(failureRows), ...errors].sort(
    (a, b) => urgencyOf(a) - urgencyOf(b),
  );
  const planted = promises.claims.find(({ hasPlantedBug }) => hasPlantedBug);
  const status = planted && statusOf(planted, nights);
  const plantedBug = status
    ? { isFound: status.state === 'refuted', runs: runsIn(status.total) }
    : null;
  const isOver = night.endedAt !== null;
  const verdict = verdictOf({ claims, plantedBug, bugs, errors, isOver, failure });
  const { system, version, commit, startedAt, endedAt, budgetMs, spentMs, busyMs } = night;
  const points = nights.map((one) => pointOf(one, promises.claims, folder));
  const listed = [...promises.knownBugs.keys()];
  const findState = (name: string) => all.find((bug) => bug.name === name)?.state;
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
    plantedBug,
    bugs,
    knownBugs: {
      fixed: listed.filter((name) => findState(name) === 'fixed'),
      unseen: listed.filter((name) => findState(name) === undefined),
    },
    failures,
    leftOut: night.leftOut,
    inconclusive: night.tallies.flatMap(inconclusiveRows),
    nights: [
      ...points.slice(0, -1),
      { ...(points.at(-1) as TrendPoint), verdict: verdict.verdict, href: NIGHT_PAGE },
    ],
  };
}

/** The user's claims, and all bugs that the nights of a store have found, also the fixed ones. */
export function describeStore(
  context: RowContext,
  collected: readonly Bug[] = collectBugs(context.nights),
): Pick<NightPage, 'claims' | 'bugs'> {
  const bugs = sortBugRows(collected.map((bug) => makeBugRow(bug, collected, context)));
  const own = context.claims.filter(({ hasPlantedBug }) => !hasPlantedBug);
  return { claims: own.map((claim) => claimRow(claim, bugs, context)), bugs };
}

/** A claim with its evidence. No evidence outweighs a bug whose fix is not proven. */
function claimRow(claim: Claim, all: readonly BugRow[], { nights, from }: RowContext): ClaimRow {
  const { state, missing, total, example } = statusOf(claim, nights);
  const bugs = all.filter(
    ({ state: one, claims, examples: [{ what }] }) =>
      one !== 'fixed' &&
      claims.includes(claim.name) &&
      refutesClaim({ verdict: 'violation', what }),
  );
  const refuting = bugs.filter((bug) => bug.state === 'open' || bug.link !== null);
  const isRefuted = state === 'refuted' || refuting.length > 0;
  const [unproven] = bugs;
  const before = nights.slice(0, -1);
  const shownBefore = before.at(-1)?.night.claims?.find(({ name }) => name === claim.name)?.state;
  const href = example && linkFrom(from, example.folder, `${example.run}/${RUN_FILES.report}`);
  return {
    name: claim.name,
    ...(claim.consistency && { consistency: claim.consistency }),
    ...(claim.guarantee && { guarantee: claim.guarantee }),
    isViolationExpected: claim.expect === 'violation',
    state: isRefuted ? 'refuted' : unproven ? 'not shown' : state,
    before: before.length === 0 ? null : (shownBefore ?? statusOf(claim, before).state),
    bugs: bugs.map(({ name }) => name),
    isRefutedByKnownBugs: refuting.length > 0 && bugs.every(({ link }) => link !== null),
    violations: countRefutations(total),
    missing: isRefuted
      ? null
      : unproven
        ? `${unproven.name} is ${describeProgress(unproven)}`
        : missing,
    runs: runsIn(total),
    inconclusiveRuns: total.runs.inconclusive,
    recoveryProblems: total.recoveryProblems ?? {},
    containerRuns: total.containerRuns,
    operations: total.operations,
    timeMs: total.timeMs,
    faults: total.faults,
    situations: total.situations,
    rules: total.rules,
    ...(total.crashPoints && { crashPoints: total.crashPoints }),
    href: refuting[0]?.examples[0].href ?? (isRefuted === (state === 'refuted') ? href : null),
  };
}

/** A bug in the form that scripts know from before there were bugs: one row for each claim. */
function failureRows(bug: BugRow): readonly FailureRow[] {
  const { name, state, isNew, since, rate, examples } = bug;
  return bug.claims.map((claim) => {
    const { what, sentence, summary, command, href } =
      examples.find((one) => one.claim === claim) ?? examples[0];
    return {
      claim,
      what,
      verdict: 'violation',
      bug: name,
      status: state === 'fixed' ? state : state === 'open' ? 'certain' : 'not tried',
      isNew: isNew && bug.link === null,
      since,
      sentence,
      summary,
      command,
      ...rate,
      href: href ?? `${NIGHT_PAGE}#bug-${name}`,
      seeds: bug.nights.reduce((sum, { failed }) => sum + failed, 0),
    };
  });
}

function errorRow(error: RunError, last: StoredNight): FailureRow {
  const { status, since, stored, lines, failed, runs } = error;
  const { claim, what, sentence, summary, command, run } = lines.find((one) => one.run) ?? lines[0];
  const href = run && linkFrom(last.folder, stored.folder, `${run}/${RUN_FILES.report}`);
  return {
    claim,
    what,
    verdict: 'error',
    status,
    isNew: since.folder === last.folder,
    since: since.night.startedAt,
    sentence,
    summary,
    command,
    failed,
    runs,
    href: href ?? `${NIGHT_PAGE}#errors`,
    seeds: lines.length,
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
    href: linkFrom(from, folder, NIGHT_PAGE),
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
