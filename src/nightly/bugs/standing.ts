/** Derives the state of a bug on one version from the counts of the ledger. */

import type { Claim } from '../claims/claim.ts';
import { findSuccessors } from '../claims/claim.ts';
import { getCleanCommit, type Lineage, type Visit } from '../ledger/lineage.ts';
import type { Bug, Ledger, Reproducer, Sample, Version } from '../records.ts';
import { refutesClaim } from '../tally.ts';
import { findPrerequisites, toSample } from './exposure.ts';
import { type BugEvidence, type BugState, judgeBug, type Proof } from './measure.ts';
import { addSamples, findClaimId, makeClaimReproducer } from './reproducers.ts';

/** A bug on the current version of a lineage. */
export interface Standing {
  readonly bug: Bug;
  /** `other branch`: neither this version nor an ancestor has shown it. */
  readonly state: BugState | 'other branch';
  readonly proof: Proof | null;
  readonly evidence: BugEvidence;
  /** The earlier visits of the line to versions that have it. */
  readonly bad: readonly Visit[];
  /** The settings that its runs had by default, and that have another default now, such as `sync=on`. */
  readonly changedSettings: readonly string[];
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
  const { minDurationMs = 0 } = bug;
  // A version that has the bug can show whether the usual length is enough.
  const reproducers = joinLengths(bug, badVersions.has(current.version) ? 0 : minDurationMs);
  const evidence: BugEvidence = {
    ...findPrerequisites(bug),
    minDurationMs,
    reproducers,
    samples: listSamples(bug, reproducers, ledger),
    badVersions: [...badVersions],
    laterVersions: [...versions].filter((version) => !badVersions.has(version)),
    version: current.version,
    isAtBadCommit: bad.some((one) => one.commit === (getCleanCommit(current) ?? undefined)),
  };
  const { state, proof } = judgeBug(evidence);
  const isElsewhere = state !== 'open' && bad.length === 0;
  const changedSettings = listChangedSettings(bug, bad.at(-1), current);
  return {
    bug,
    state: isElsewhere ? 'other branch' : state,
    proof,
    evidence,
    bad,
    changedSettings,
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

/** The reproducers of a bug, with one for each claim. That has the claim's usual length, or `minMs`. */
function joinLengths({ reproducers }: Bug, minMs: number): readonly Reproducer[] {
  const joined = new Map<string, Reproducer>();
  for (const one of reproducers) {
    const key = findSharedId(one);
    const usualMs = Math.min(
      one.usualMs ?? one.durationMs,
      joined.get(key)?.durationMs ?? Infinity,
    );
    const durationMs = Math.max(minMs, usualMs);
    joined.set(key, one.source === 'claim' ? makeClaimReproducer({ ...one, durationMs }) : one);
  }
  return [...joined.values()];
}

function findSharedId(reproducer: Reproducer): string {
  return reproducer.source === 'claim' ? findClaimId(reproducer) : reproducer.id;
}

/** All runs of a bug's reproducers, under the ids of the joined ones. */
function listSamples(
  bug: Bug,
  joined: readonly Reproducer[],
  { trials }: Ledger,
): readonly Sample[] {
  const stored = new Map(bug.reproducers.map((one) => [one.id, one]));
  const ids = new Map(joined.map((one) => [findSharedId(one), one.id]));
  const needs = findPrerequisites(bug);
  const ofNights = Object.entries(trials).flatMap(([version, all]) =>
    all
      .filter(({ reproducer, claimId = '' }) => stored.has(reproducer) || ids.has(claimId))
      .filter(({ avoided = [] }) => !avoided.some((kind) => bug.faults?.includes(kind)))
      .map((one) => toSample(one, version, needs)),
  );
  return addSamples([...bug.samples, ...ofNights]).map((one) => {
    const own = stored.get(one.reproducer);
    return {
      ...(own?.source === 'claim' && { durationMs: own.durationMs }),
      ...one,
      reproducer: ids.get(own ? findSharedId(own) : (one.claimId ?? '')) ?? one.reproducer,
      // A night may have been killed between the record of a failure and its count.
      runs: Math.max(one.runs, one.passed + one.failed),
    };
  });
}

/**
 * The claims under which a bug was found, also if they were renamed or got other faults. If there is
 * none, the bug breaks nothing that the store promises.
 */
export function findAffectedClaims(bug: Bug, claims: readonly Claim[]): readonly Claim[] {
  const isRefuting = refutesClaim({ verdict: 'violation', what: bug.what });
  const promises = claims.filter(({ expect }) => !isRefuting || expect === 'linearizable');
  const found = bug.reproducers.flatMap((one) =>
    findSuccessors(promises, one.claim, one.conditions),
  );
  return claims.filter((claim) => found.includes(claim));
}
