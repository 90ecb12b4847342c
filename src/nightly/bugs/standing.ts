/** Derives the state of a bug on one version from the counts of the ledger. */
import type { Claim } from '../claims/claim.ts';
import { getCleanCommit, type Lineage, type Visit } from '../ledger/lineage.ts';
import type { Bug, Ledger, Sample } from '../records.ts';
import { refutesClaim } from '../tally.ts';
import { findRuleOf } from './identity.ts';
import { type BugEvidence, type BugState, judgeBug, type Proof } from './measure.ts';

/** A bug on the current version of a lineage. */
export interface Standing {
  readonly bug: Bug;
  /** `other branch`: neither this version nor an ancestor has shown it. */
  readonly state: BugState | 'other branch';
  readonly proof: Proof | null;
  readonly evidence: BugEvidence;
  /** The earlier visits of the line to versions that have it. */
  readonly bad: readonly Visit[];
}

/**
 * A version has a bug if it showed there. It is free of it if enough runs have passed there, together
 * with those of its ancestors since the last one that had the bug.
 */
export function assessBug(bug: Bug, ledger: Ledger, lineage: Lineage): Standing {
  const { current, line } = lineage;
  const badVersions = listBadVersions(bug, lineage);
  const bad = line.filter(({ version }) => badVersions.has(version));
  // With branches that were merged, there may be several last ones.
  const lasts: Visit[] = [];
  for (const one of bad.toReversed()) {
    if (!lasts.some((last) => lineage.precedes(one, last))) lasts.push(one);
  }
  // Changes that were not committed may have gone into any later commit.
  const follows = (one: Visit, last: Visit) =>
    lineage.precedes(last, one) && (getCleanCommit(last) !== null || last.at < one.at);
  const later = line.filter(
    (one) => lineage.isInherited(one) && lasts.every((last) => follows(one, last)),
  );
  const versions = new Set(
    [...(bad.length === 0 ? [] : later), current].map(({ version }) => version),
  );
  const evidence: BugEvidence = {
    reproducers: bug.reproducers,
    samples: listSamples(bug, ledger),
    badVersions: [...badVersions],
    laterVersions: [...versions].filter((version) => !badVersions.has(version)),
    version: current.version,
    isAtBadCommit: bad.some((one) => one.commit === (getCleanCommit(current) ?? undefined)),
  };
  const { state, proof } = judgeBug(evidence);
  const isElsewhere = state !== 'open' && bad.length === 0;
  return { bug, state: isElsewhere ? 'other branch' : state, proof, evidence, bad };
}

/** Another setting of the checker fixes nothing. */
function listBadVersions(bug: Bug, { visits, current }: Lineage): ReadonlySet<string> {
  const versions = new Set(bug.showedOn);
  const all = [...visits, current];
  const codes = new Set(
    all.flatMap(({ version, code }) => (versions.has(version) ? (code ?? []) : [])),
  );
  for (const { version, code = '' } of all) if (codes.has(code)) versions.add(version);
  return versions;
}

/** The runs that could have shown a bug, and those that did. */
function listSamples(bug: Bug, { trials }: Ledger): readonly Sample[] {
  const ids = new Set(bug.reproducers.map(({ id }) => id));
  const rule = findRuleOf(bug);
  const samples = new Map(bug.samples.map((one) => [`${one.reproducer} ${one.version}`, one]));
  for (const [version, ofVersion] of Object.entries(trials)) {
    for (const { reproducer, runs, passed, costMs, withoutRule } of ofVersion) {
      if (!ids.has(reproducer)) continue;
      const own = samples.get(`${reproducer} ${version}`);
      samples.set(`${reproducer} ${version}`, {
        reproducer,
        version,
        runs: runs + (own?.runs ?? 0),
        passed: passed - (rule === undefined ? 0 : (withoutRule?.[rule] ?? 0)) + (own?.passed ?? 0),
        failed: own?.failed ?? 0,
        costMs: costMs + (own?.costMs ?? 0),
      });
    }
  }
  // A night may have been killed between the record of a failure and its count.
  return [...samples.values()].map((one) => ({
    ...one,
    runs: Math.max(one.runs, one.passed + one.failed),
  }));
}

/**
 * The claims under which a bug was found, also if they were renamed or got other faults. If there is
 * none, the bug breaks nothing that the store promises.
 */
export function findAffectedClaims(bug: Bug, claims: readonly Claim[]): readonly Claim[] {
  const isRefuting = refutesClaim({ verdict: 'violation', what: bug.what });
  const promises = claims.filter(({ expect }) => !isRefuting || expect === 'linearizable');
  const describe = ({ settings, consistency, workload }: Partial<Claim>) =>
    JSON.stringify([Object.entries(settings ?? {}).sort(), consistency, workload]);
  const found = bug.reproducers.flatMap(({ claim: name, conditions }) => {
    const alike = promises.filter((claim) => describe(claim) === describe(JSON.parse(conditions)));
    return alike.find((claim) => claim.name === name) ?? alike;
  });
  return claims.filter((claim) => found.includes(claim));
}
