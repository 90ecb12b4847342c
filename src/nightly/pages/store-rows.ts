/** The state of a store as the rows that pages, `claims` and `bugs` show. */
import {
  type Cell,
  makeTried,
  nameCell,
  placeClassic,
  relinkTried,
  type Tried,
} from '../../contract/tried.ts';
import { listClassics } from '../../nemesis/classics/library.ts';
import { describeProgress } from '../../report/night/fix-wording.ts';
import type { BugRow, ClaimRow, DoubtRow } from '../../report/night/night-page-data.ts';
import { RUN_FILES } from '../../run/records/folder.ts';
import { measureUnmet } from '../goals/draft.ts';
import { locate, type PastNights } from '../ledger/past-nights.ts';
import { linkFrom } from '../night-folder.ts';
import type { Version } from '../records.ts';
import { assessStore } from '../state/assess.ts';
import type {
  AssessedBug,
  AssessedClaim,
  StoreDeclarations,
  StoreState,
} from '../state/night-state.ts';
import { countRefutations, runsIn } from '../tally.ts';
import { makeBugRow, makeDoubtRow, sortBugRows } from './bug-rows.ts';

/** A page shows the state of a claim for this many recent nights. */
const MAX_NIGHTS = 30;

/** The user's claims, and all bugs and doubts, also the fixed ones. */
interface StoreRows {
  readonly claims: readonly ClaimRow[];
  readonly bugs: readonly BugRow[];
  readonly doubts: readonly DoubtRow[];
}

/** The nights that rows link to. */
interface RowSource extends PastNights, Pick<StoreDeclarations, 'target' | 'formatClassic'> {
  /** The folder from which links start. */
  readonly from: string;
  /** Whether the state belongs to the last night, and so replaces what that night stored. */
  readonly isOfLastNight: boolean;
}

/**
 * The rows of a whole store.
 *
 * @param from the folder from which links start
 * @param version the version on which claims and bugs are judged. Default: the last night's
 */
export function describeStore(
  pastNights: PastNights,
  store: StoreDeclarations,
  from: string,
  version?: Version,
): StoreRows {
  const source = { ...pastNights, ...store, from, isOfLastNight: !version };
  return makeRows(assessStore(pastNights, store, version), source);
}

export function makeRows(state: StoreState, source: RowSource): StoreRows {
  const { last } = source;
  const bugs = last
    ? sortBugRows(state.bugs.map((bug) => makeBugRow(bug, { ...source, last })))
    : [];
  return {
    bugs,
    doubts: last ? state.doubts.map((doubt) => makeDoubtRow(doubt, { ...source, last })) : [],
    claims: state.claims
      .filter(({ claim }) => !claim.hasPlantedBug)
      .map((claim) => makeClaimRow(claim, bugs, source)),
  };
}

function makeClaimRow(
  assessed: AssessedClaim,
  all: readonly BugRow[],
  source: RowSource,
): ClaimRow {
  const { claim, status, state, isRefutedByKnownBugs, needsRuns, testedOn } = assessed;
  const { last, before, from } = source;
  const { lacks, leftMs, total, example, requirements } = status;
  const selectRows = (some: readonly AssessedBug[]) =>
    all.filter(({ name }) => some.some(({ bug }) => bug.name === name));
  const bugs = selectRows(assessed.bugs);
  const quietBugs = all.flatMap(({ isQuiet, claims, name, lastSeen }) =>
    isQuiet && claims.includes(claim.name) ? { name, lastSeen } : [],
  );
  const link = (run: string | null = null) =>
    last && run && linkFrom(from, locate(last, run), RUN_FILES.report);
  const isExampleTrue = (state === 'refuted') === (status.state === 'refuted');
  return {
    name: claim.name,
    ...(claim.consistency && { consistency: claim.consistency }),
    ...(claim.guarantee && { guarantee: claim.guarantee }),
    isViolationExpected: claim.expect === 'violation',
    state,
    before: before.claims === undefined ? null : (before.claims[claim.name] ?? 'not shown'),
    bugs: bugs.map(({ name }) => name),
    isRefutedByKnownBugs,
    violations: countRefutations(total),
    ...describeMissing(assessed, bugs),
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
      describeTried(relinkTried(total.tried, link), (name) => source.formatClassic?.(claim, name))),
    ...(total.crashPoints && { crashPoints: total.crashPoints }),
    href:
      selectRows(assessed.refuting)[0]?.examples[0].href ?? (isExampleTrue ? link(example) : null),
    history: listHistory(assessed, source),
    ...(testedOn !== undefined && { testedOn }),
  };
}

/** The largest gap of a claim: the proof of a fix, or else a part of its evidence. */
function describeMissing(
  { status, state, needsRuns }: AssessedClaim,
  bugs: readonly BugRow[],
): Pick<ClaimRow, 'missing' | 'progress'> {
  const { doubt, lacking, missing, progress } = status;
  if (state === 'refuted') return { missing: doubt ?? (needsRuns ? lacking : null), progress };
  const unverified = bugs.find(({ isQuiet }) => !isQuiet);
  if (unverified === undefined) return { missing, progress };
  const { name, proof } = unverified;
  return {
    missing: `${name} is ${describeProgress(unverified)}`,
    progress: proof === null ? 0 : measureUnmet(proof.passed, proof.needed),
  };
}

function listHistory(
  { claim, state }: AssessedClaim,
  { ledger: { nights }, isOfLastNight }: RowSource,
): NonNullable<ClaimRow['history']> {
  return nights.slice(-MAX_NIGHTS).map((night) => {
    const isNow = isOfLastNight && night === nights.at(-1);
    return [night.startedAt, isNow ? state : (night.claims?.[claim.name] ?? null)];
  });
}

/** The cells of the classics become rows, with what the library says about each. */
function describeTried(
  tried: Tried,
  formatCommand: (name: string) => string | undefined,
): Pick<ClaimRow, 'tried' | 'classics'> {
  const classics = listClassics().flatMap(({ name, about = '', sources = {} }) => {
    const { outcome, rounds = 0, why, run: href } = tried.cells[nameCell(placeClassic(name))] ?? {};
    const command = href || (outcome === 'not tried' && why) ? undefined : formatCommand(name);
    return outcome ? { name, about, sources, outcome, rounds, why, href, command } : [];
  });
  const rank = ({ outcome, href }: Pick<Cell, 'outcome'> & { href: string | undefined }) =>
    outcome === 'failed' ? Number(!href) : 2;
  const others = Object.values(tried.cells).filter(({ grid }) => grid !== 'classic');
  return {
    ...(others.length > 0 && { tried: { ...tried, cells: makeTried(others).cells } }),
    ...(classics.length > 0 && { classics: classics.sort((a, b) => rank(a) - rank(b)) }),
  };
}
