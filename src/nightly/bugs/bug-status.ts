/** Derives the state of a bug on one version from the counts of the ledger. */

import type { FindAncestry } from '../../base/commit.ts';
import { getTraits } from '../../contract/runtime.ts';
import type { Claim } from '../claims/claim.ts';
import { findSuccessors } from '../claims/claim.ts';
import { type ClaimSelection, skipsReproducer } from '../claims/only-claim.ts';
import { getCleanCommit, Lineage, type VersionVisit } from '../ledger/lineage.ts';
import type { Bug, KnownAtStart, Ledger, Version } from '../records.ts';
import { refutesClaim } from '../tally.ts';
import { type BugEvidence, gatherRuns } from './evidence.ts';
import { type BugState, type FixProof, judgeBug, listUnexplained } from './fix.ts';
import { isExcusedBy, listTriggers } from './identity.ts';
import type { KnownBugs } from './known-bugs.ts';
import { measureWait, type QuietWait } from './quiet.ts';

/** A bug on the current version of a lineage. */
export interface BugStatus {
  readonly bug: Bug;
  /** `other branch`: neither this version nor an ancestor has shown it. */
  readonly state: BugState | 'other branch';
  readonly proof: FixProof | null;
  readonly evidence: BugEvidence;
  /** The earlier visits in this lineage to versions that have the bug. */
  readonly bad: readonly VersionVisit[];
  /** Set if passing runs cannot verify a fix: the quiet nights on changed code so far. */
  readonly wait: QuietWait | null;
  /** The number of quiet nights since the bug last occurred, even if it has a proof. */
  readonly quietNights: number;
  /**
   * The settings that the bug's runs left at their default, and whose default has since changed,
   * such as `sync=on`.
   */
  readonly changedSettings: readonly string[];
}

/**
 * A version has a bug if the bug occurred on it. A version is free of the bug if enough runs have
 * passed on it and on its ancestors since the last version that had the bug.
 */
export function assessBug(bug: Bug, ledger: Ledger, lineage: Lineage): BugStatus {
  const { current, line } = lineage;
  const badVersions = listBadVersions(bug, lineage);
  const bad = line.filter(({ version }) => badVersions.has(version));
  // After a merge, each branch may have its own last version with the bug.
  const lasts: VersionVisit[] = [];
  for (const visit of bad.toReversed()) {
    if (!lasts.some((last) => lineage.precedes(visit, last))) lasts.push(visit);
  }
  // Changes that were not committed may have gone into any later commit.
  const follows = (visit: VersionVisit, last: VersionVisit) =>
    lineage.precedes(last, visit) && (getCleanCommit(last) !== null || last.at < visit.at);
  // Once a branch is squashed and deleted, only the records of nights show which versions lacked
  // that branch's changes.
  const foreign = new Set(
    line.flatMap(({ night }) => (night?.elsewhere?.includes(bug.id) ? night.version : [])),
  );
  const later = line.filter(
    (visit) =>
      lineage.isInherited(visit) &&
      !foreign.has(visit.version) &&
      lasts.every((last) => follows(visit, last)),
  );
  const versions = new Set(
    [...(bad.length === 0 ? [] : later), current].map(({ version }) => version),
  );
  const runs: BugEvidence = {
    // A version that has the bug can show whether the usual length is enough.
    ...gatherRuns(bug, ledger.counts, badVersions.has(current.version) ? 0 : undefined),
    ...(bug.fixedOn && { fixedOn: bug.fixedOn }),
    badVersions: [...badVersions],
    laterVersions: [...versions].filter((version) => !badVersions.has(version)),
    version: current.version,
    isAtBadCommit: bad.some((visit) => visit.commit === (getCleanCommit(current) ?? undefined)),
  };
  const unexplained = listUnexplained(bug, runs);
  const hasOtherSymptom =
    bug.symptoms.length > 1 && bug.symptoms.some(({ kind }) => !bug.inScenarios?.includes(kind));
  const evidence = { ...runs, unexplained, isMixed: hasOtherSymptom || unexplained.length > 0 };
  const { state, proof } = judgeBug(evidence);
  const isElsewhere = state !== 'open' && bad.length === 0;
  const changedSettings = listChangedSettings(bug, bad.at(-1), current);
  const isReal = bug.reproducers.every((reproducer) => !getTraits(reproducer).isRepeatable);
  const isWaiting = isReal && proof === null && state === 'not reproduced' && !isElsewhere;
  const nights = line.flatMap(({ night, version, at }) => {
    const isChanged = evidence.laterVersions.includes(version) && !evidence.isAtBadCommit;
    return night && isChanged && at > (bad.at(-1)?.at ?? 0) ? night : [];
  });
  const wait = measureWait(bug, nights, unexplained);
  return {
    bug,
    state: isElsewhere ? 'other branch' : state,
    proof,
    evidence,
    bad,
    wait: isWaiting ? wait : null,
    quietNights: state === 'not reproduced' ? wait.quietNights : 0,
    changedSettings,
  };
}

/** What a night on this version knows about the bugs before its first run. */
export function findKnownAtStart(
  ledger: Ledger,
  version: Version,
  store: Partial<ClaimSelection> & {
    readonly knownBugs: KnownBugs;
    readonly findAncestry?: FindAncestry | undefined;
    readonly mayNeedEachPeer?: boolean | undefined;
  },
): KnownAtStart {
  const lineage = new Lineage(ledger, version, store.findAncestry);
  const all = ledger.bugs.map((bug) => assessBug(bug, ledger, lineage));
  const listed = [...store.knownBugs.keys()];
  // A listed bug may have only a whole run as its scenario. That scenario can verify a fix, but
  // does not limit which failures the entry in `knownBugs` matches.
  const isLoose = (bug: Bug) =>
    listTriggers(bug).length === 0 && listed.some((name) => isExcusedBy(bug, name));
  const away = all.filter(
    ({ bug, wait, quietNights }) => quietNights > 0 && (wait || isLoose(bug)),
  );
  const elsewhere = all.filter(({ state }) => state === 'other branch').map(({ bug }) => bug.name);
  const skipped = [...ledger.bugs, ...ledger.doubts].filter(({ reproducers }) =>
    reproducers.every((reproducer) => skipsReproducer({ claims: [], ...store }, reproducer)),
  );
  return {
    listed,
    ...(store.onlyClaim !== undefined && { skipped: skipped.map(({ id }) => id) }),
    ...(store.mayNeedEachPeer && { mayNeedEachPeer: true }),
    ...(elsewhere.length > 0 && { elsewhere }),
    fixed: all.filter(({ state }) => state === 'fixed').map(({ bug }) => bug.name),
    quiet: Object.fromEntries(away.map(({ bug, quietNights }) => [bug.name, quietNights])),
  };
}

function listChangedSettings(
  { reproducers }: Bug,
  { defaults: before = {} }: Partial<Version> = {},
  { defaults = {} }: Version,
): readonly string[] {
  const isByDefault = (name: string) =>
    reproducers.some(({ conditions }) => JSON.parse(conditions).settings?.[name] === undefined);
  return Object.entries(defaults)
    .filter(([name, value]) => name in before && before[name] !== value && isByDefault(name))
    .map(([name, value]) => `${name}=${value}`);
}

/** Includes versions with the same code, because changing a checker setting fixes no bug. */
function listBadVersions(bug: Bug, { visits, current }: Lineage): ReadonlySet<string> {
  const versions = new Set(bug.showedOn);
  const all = [...visits, current];
  const codes = new Set(
    all.flatMap(({ version, code }) => (versions.has(version) ? (code ?? []) : [])),
  );
  for (const { version, code = '' } of all) if (codes.has(code)) versions.add(version);
  return versions;
}

/**
 * The claims under which a bug was found, even if they have since been renamed or given other
 * faults. If there are none, the bug breaks nothing that the store promises.
 */
export function findAffectedClaims(bug: Bug, claims: readonly Claim[]): readonly Claim[] {
  const isRefuting = refutesClaim({ verdict: 'violation', what: bug.what });
  const promises = claims.filter(({ expect }) => !isRefuting || expect === 'linearizable');
  const found = bug.reproducers.flatMap((reproducer) =>
    findSuccessors(promises, reproducer.claim, reproducer.conditions),
  );
  return claims.filter((claim) => found.includes(claim));
}
