/** Derives the state of a store from its ledger, its repository and its `splitbrain.yaml`. */
import { basename } from 'node:path';
import { assessBug, findAffectedClaims } from '../bugs/bug-status.ts';
import { isExcusedBy } from '../bugs/identity.ts';
import { isQuiet, selectDoubts } from '../bugs/quiet.ts';
import type { Claim } from '../claims/claim.ts';
import { listAllClaims, selectClaim } from '../claims/only-claim.ts';
import { inheritEvidence, statusOf } from '../claims/status.ts';
import { listGoals } from '../goals/kinds.ts';
import { Lineage } from '../ledger/lineage.ts';
import {
  findLastTest,
  locate,
  type NightsWithLast,
  type PastNights,
} from '../ledger/past-nights.ts';
import { readNightFolder } from '../night-folder.ts';
import type { Bug, Version } from '../records.ts';
import { refutesClaim } from '../tally.ts';
import type {
  AssessedBug,
  AssessedClaim,
  AssessedDoubt,
  NightFacts,
  NightState,
  StoreDeclarations,
  StoreState,
} from './night-state.ts';

/**
 * The state of the last night, which may still be going on. With `--claim`, it leaves out the other
 * claims and their bugs, and so their goals.
 *
 * @param failure why this night had to end early; null if it did not
 */
export function assessNight(
  pastNights: NightsWithLast,
  store: StoreDeclarations,
  failure: string | null = null,
): NightState {
  const { last: current, ledger } = pastNights;
  const { onlyClaim } = current.night;
  const selection = selectClaim(listAllClaims(store), onlyClaim);
  const isSelected = ({ id }: Bug) => !ledger.nights.at(-1)?.skipped?.includes(id);
  const bugs = assessBugs(ledger.bugs.filter(isSelected), pastNights, store, current.night);
  const facts: NightFacts = {
    current,
    ledger,
    selection,
    failure,
    bugs,
    doubts: assessDoubts(ledger.doubts.filter(isSelected), store),
    claims: selection.claims.map((claim) => assessClaim(claim, bugs, pastNights, store)),
    errors: ledger.errors.filter(
      ({ lines: [{ claim }], night }) =>
        claim === (onlyClaim ?? claim) || night === basename(current.folder),
    ),
  };
  return { ...facts, goals: listGoals(facts) };
}

/**
 * All claims and bugs of a store. Those that the last night has skipped are judged on the version
 * that was last tested for them.
 *
 * @param version the version on which all others are judged. Default: the last night's
 */
export function assessStore(
  pastNights: PastNights,
  store: StoreDeclarations,
  version: Version | undefined = pastNights.last?.night,
): StoreState {
  const { ledger } = pastNights;
  const bugs = version ? assessBugs(ledger.bugs, pastNights, store, version) : [];
  return {
    bugs,
    doubts: assessDoubts(ledger.doubts, store),
    claims: listAllClaims(store).map((claim) =>
      assessClaim(claim, bugs, pastNights, store, version),
    ),
  };
}

function assessBugs(
  bugs: readonly Bug[],
  { ledger }: PastNights,
  store: StoreDeclarations,
  version: Version,
): readonly AssessedBug[] {
  const usual = new Lineage(ledger, version, store.findAncestry);
  return bugs.map((bug) => {
    const earlier = findLastTest(ledger, ({ skipped }) => skipped?.includes(bug.id) === true);
    const lineage = earlier ? new Lineage(ledger, earlier.version, store.findAncestry) : usual;
    const status = assessBug(bug, ledger, lineage);
    const claims = findAffectedClaims(bug, listAllClaims(store));
    const link = [...store.knownBugs].find(([name]) => isExcusedBy(bug, name))?.[1] ?? null;
    const isAccepted = link !== null || bug.isAllowed === true;
    return {
      ...status,
      lineage,
      claims,
      link,
      isAccepted,
      isFailing: status.state === 'open' && claims.length > 0 && !isAccepted,
      isQuiet: isQuiet(status.wait) && claims.length > 0,
    };
  });
}

function assessDoubts(doubts: readonly Bug[], store: StoreDeclarations): readonly AssessedDoubt[] {
  return selectDoubts(doubts, listAllClaims(store)).map((doubt) => ({
    doubt,
    link: store.knownBugs.get(doubt.name) ?? null,
  }));
}

function assessClaim(
  claim: Claim,
  all: readonly AssessedBug[],
  pastNights: PastNights,
  store: StoreDeclarations,
  version: Version | undefined = pastNights.last?.night,
): AssessedClaim {
  const { status, testedOn } = measureClaim(claim, pastNights, store, version);
  const bugs = all.filter(
    ({ state, claims, bug: { examples, what } }) =>
      (state === 'open' || state === 'not reproduced') &&
      claims.some(({ name }) => name === claim.name) &&
      refutesClaim({ verdict: 'violation', what: examples[0]?.what ?? what }),
  );
  const refuting = bugs.filter(({ state, link }) => state === 'open' || link !== null);
  const deciding = bugs.filter(({ isQuiet }) => !isQuiet);
  const isRefuted = status.state === 'refuted' || refuting.length > 0;
  const isRefutedByKnownBugs = refuting.length > 0 && deciding.every(({ link }) => link !== null);
  const state = isRefuted ? 'refuted' : deciding.length > 0 ? 'not shown' : status.state;
  const hasEvidence = status.doubt === null && status.lacking === null;
  return {
    claim,
    status,
    state,
    bugs,
    refuting,
    isRefutedByKnownBugs,
    isSettled:
      claim.expect === 'violation'
        ? isRefuted
        : state === 'upheld' || (isRefutedByKnownBugs && hasEvidence),
    needsRuns: isRefuted ? isRefutedByKnownBugs : deciding.length === 0,
    ...(testedOn !== undefined && { testedOn }),
  };
}

/** What the runs of a claim add up to, as of the last night that has tested it. */
function measureClaim(
  claim: Claim,
  { last, ledger }: PastNights,
  store: StoreDeclarations,
  version: Version | undefined,
): Pick<AssessedClaim, 'status'> & { readonly testedOn?: string | undefined } {
  // Each night plants its own bug, also with `--claim`.
  if (claim.hasPlantedBug) return { status: statusOf(claim, ledger.evidence, last) };
  const own = listAllClaims(store).filter(({ hasPlantedBug }) => !hasPlantedBug);
  const evidence = inheritEvidence(ledger.evidence, claim, own);
  const earlier = findLastTest(ledger, ({ onlyClaim = claim.name }) => onlyClaim !== claim.name);
  const night = last && earlier ? readNightFolder(locate(last, earlier.night.name)) : last;
  const judged = (earlier?.version ?? version)?.version;
  return {
    status: statusOf(claim, evidence, night, judged),
    testedOn: judged === version?.version ? undefined : judged,
  };
}
