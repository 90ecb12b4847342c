/**
 * Files the failures of older nights by the rules of their time, so that their bugs keep their
 * names and stay separate. Some nights recorded only the key of a run's first finding (format 2),
 * or only its symptom. All of them used triggers to distinguish bugs, whether listed or not.
 */

import { FAILED_RESTART, findRecoveryProblem, UNCAUGHT } from '../../run/findings/finding.ts';
import { accountsFor, isSameFamily, type Sign } from '../../run/findings/same-failure.ts';
import {
  type FoundSymptom,
  formatSymptom,
  isSameSymptom,
  type Symptom,
  toOwnKind,
} from '../../run/findings/symptom.ts';
import { readStoredEnd } from '../../run/migration/migrate-verdict.ts';
import { nameCrash } from '../../run/verdict/symptom/crash-symptom.ts';
import { type FailureTraits, findDetailed, isTriggered, listTriggers } from '../bugs/identity.ts';
import { addSample, learnSymptom, type Sighting } from '../bugs/learn.ts';
import { findFreeName, isCalled, nameBug, nameSymptom, omitNumber } from '../bugs/names.ts';
import { findReproducerId } from '../bugs/reproducers.ts';
import type { Filing } from '../ledger/ledger-writer.ts';
import {
  type Bug,
  type FailureLine,
  isSameStore,
  type NightRecord,
  type OpenBug,
  seedKey,
} from '../records.ts';
import type { OlderBug, OlderFacts, OlderSample } from './older-records.ts';

type OpenOlderBug = { -readonly [Field in keyof OlderBug]: OlderBug[Field] };

export const OLDER_FILING: Filing = {
  findBug: (sighting, all, beside) => {
    const { line } = sighting;
    const confirmed = all.filter((bug) => hasTrigger(bug) && isTriggered(bug, line));
    const bugs = [
      ...confirmed.sort((a, b) => b.lastSeen.localeCompare(a.lastSeen)),
      ...all.filter((bug) => !hasTrigger(bug)),
    ];
    return (
      findBySymptom(bugs, sighting) ??
      (isTerse(line) ? findHost(all, sighting) : findByFamily(bugs, sighting, beside))
    );
  },
  nameBug: ({ line, found }, bugs) => {
    if (isTerse(line)) return { name: nameSymptom(line.facts?.symptom ?? found) };
    const isAlike = (bug: Bug) =>
      isSameFamily(toSign(bug), found) || bug.symptoms.some((own) => isSameSymptom(own, found));
    const resembles = bugs.find((bug) => hasTrigger(bug) && isAlike(bug))?.name;
    const name = nameBug(found);
    return resembles ? { name: findFreeName(name, bugs), resembles } : { name };
  },
  learnSymptom: (bug: OpenOlderBug, sighting, bugs) => {
    const { line, found, night } = sighting;
    addRetiredCounts(bug, sighting);
    if (isTerse(line)) return learnTerseSymptom(bug, sighting);
    const isWorse = found.isLasting && !bug.lastingNames && bug.symptoms[0]?.kind !== found.kind;
    if (isWorse && hasTrigger(bug)) bug.hasGotWorse = true;
    if (isUpgradedOn(bug, night)) bug.upgradedOn = night.version;
    learnSymptom(bug, sighting, bugs);
  },
};

/** Counts for `wasFixedOn` how soon a run has failed. A run counts once, whatever its findings. */
function addRetiredCounts(bug: OpenOlderBug, { line, night }: Sighting): void {
  if (line.isRepeated || bug.lastCounted === seedKey(line)) return;
  bug.lastCounted = seedKey(line);
  const { time, tries }: Partial<OlderFacts> = line.facts ?? {};
  const sample: OlderSample = {
    reproducer: findReproducerId(line),
    version: night.version,
    runs: 0,
    passed: 0,
    failed: 0,
    unusedMs: time ? time.ofMs - time.atMs : 0,
    failedTries: tries?.count ?? 0,
    usedFailures: Number(tries?.isOnUsedCluster ?? false),
  };
  addSample(bug, sample);
}

/** Whether only the first finding of a run was recorded. Such runs, nights and bugs are "terse". */
function isTerse({ facts }: FailureTraits): boolean {
  return facts?.symptoms === undefined;
}

function hasTrigger(bug: Bug): boolean {
  return listTriggers(bug).length > 0;
}

function toSign({ symptoms, what, group, lastingNames }: Bug): Sign {
  return {
    ...(symptoms[0] ?? { kind: toOwnKind(what) }),
    ...(group && { group }),
    ...(lastingNames && { isLasting: true }),
  };
}

function mayCover(bug: Bug, found: FoundSymptom): boolean {
  if (bug.group !== 'answer' || found.group !== 'answer') return true;
  return (
    isSameFamily(toSign(bug), found) &&
    (!found.isLasting || hasTrigger(bug) || accountsFor(toSign(bug), found, true))
  );
}

function findBySymptom(
  all: readonly OpenOlderBug[],
  { line, found }: Sighting,
): OpenBug | undefined {
  const bugs = all.filter((bug) => mayCover(bug, found));
  const hasKey = (bug: Bug) => bug.what === found.what && bug.claim === line.claim;
  if (line.facts === undefined) return bugs.find(hasKey);
  const detailed = findDetailed(line, found);
  const byDetails =
    detailed && bugs.find((bug) => bug.olderSymptoms?.some((own) => isSameSymptom(own, detailed)));
  const byKey = bugs.find((bug) => bug.symptoms.length === 0 && hasKey(bug));
  if (isTerse(line)) return byDetails ?? byKey;
  const has = (symptoms: readonly Symptom[]) =>
    symptoms.some((own) => accountsFor(own, found, false));
  return (
    byDetails ??
    bugs.find((bug) => has(bug.symptoms)) ??
    byKey ??
    bugs.find((bug) => has(renameCrashes(bug)))
  );
}

/**
 * Wrong answers of one family that first showed on the same version were one bug. So were broken
 * rules.
 */
function findByFamily(
  bugs: readonly OpenBug[],
  { found, night }: Sighting,
  beside: readonly OpenBug[],
): OpenBug | undefined {
  if (found.group === undefined) return undefined;
  const isBornHere = (bug: Bug) => isSameStore(bug.firstOn, night);
  const takesFollowers = (bug: Bug) => isBornHere(bug) || isUpgradedOn(bug, night);
  const isAlike = (bug: Bug) =>
    found.group === 'rule'
      ? bug.group === 'rule' && isBornHere(bug)
      : isSameFamily(toSign(bug), found) &&
        (hasTrigger(bug) || accountsFor(toSign(bug), found, isBornHere(bug)));
  return (
    beside.find((bug) => bug.group !== undefined && takesFollowers(bug) && mayCover(bug, found)) ??
    bugs.find(isAlike)
  );
}

/** Whether this is the first changed version on which all findings of a terse bug are recorded. */
function isUpgradedOn(bug: OlderBug, version: Bug['firstOn']): boolean {
  if (bug.upgradedOn !== undefined) return bug.upgradedOn === version.version;
  return bug.olderSymptoms !== undefined && !isSameStore(bug.firstOn, version);
}

/**
 * Older versions gave all crashes through a logger the same symptom. Such a bug keeps its name, but
 * only for the crashes that it has stored, so the current symptoms of those crashes are added.
 */
export function renameCrashes({ symptoms, examples }: Bug): readonly Symptom[] {
  const renamed = examples
    .filter(({ what }) => symptoms.length > 0 && (what === UNCAUGHT || what === FAILED_RESTART))
    .map(({ what, sentence }) =>
      nameCrash(toOwnKind(what), readStoredEnd(sentence), undefined, true),
    );
  return listUnique([...symptoms, ...renamed]);
}

function listUnique(symptoms: readonly Symptom[]): readonly Symptom[] {
  const plain = symptoms.map(({ kind, detail }) => ({
    kind,
    ...(detail !== undefined && { detail }),
  }));
  return [...new Map(plain.map((symptom) => [formatSymptom(symptom), symptom])).values()];
}

/**
 * In a terse night, runs whose bug has a name come first, so that other runs can join those bugs.
 */
export function orderFailures(
  lines: readonly FailureLine[],
  night: NightRecord,
): readonly FailureLine[] {
  const isNamed = (line: FailureLine) =>
    !isTerse(line) || findListedName(line, night) !== undefined;
  return [...lines.filter(isNamed), ...lines.filter((line) => !isNamed(line))];
}

/** Notes the symptom of a terse run, and what its night called the bug. */
function learnTerseSymptom(bug: OpenOlderBug, { line, found, night }: Sighting): void {
  if (bug.showedOn.length === 0) bug.olderSymptoms ??= [];
  if (line.facts === undefined) return;
  bug.symptoms = listUnique([...bug.symptoms, found]);
  bug.olderSymptoms = listUnique([...(bug.olderSymptoms ?? []), line.facts.symptom]);
  const name = findListedName(line, night);
  if (name === undefined || name === bug.name) return;
  // Terse nights added a number to the name of a symptom that came back.
  const isRenamed = !bug.aliases.includes(name) && isCalled(bug, name);
  bug.aliases = [...new Set([...bug.aliases, isRenamed ? bug.name : name])];
  if (isRenamed) bug.name = name;
}

/** The names that a terse night has listed under its claims. */
function listNames({ claims = [] }: Sighting['night']): readonly string[] {
  return claims.flatMap(({ bugs = [] }) => bugs);
}

/** The name that a terse night gave the bug of a run. Undefined if the night listed none. */
function findListedName(
  { facts, what }: FailureTraits,
  night: Sighting['night'],
): string | undefined {
  const name = nameSymptom(facts?.symptom ?? { kind: toOwnKind(what) });
  const listed = listNames(night);
  return listed.includes(name)
    ? name
    : listed.findLast((listedName) => omitNumber(listedName) === name);
}

/** A terse night listed no bug for a wrong answer that it treated as a rare form of another bug. */
function findHost(bugs: readonly OpenBug[], { line, night }: Sighting): OpenBug | undefined {
  const listed = listNames(night);
  const isRefuting = line.facts !== undefined && findRecoveryProblem(line.what) === null;
  if (!isRefuting || night.endedAt === null || findListedName(line, night)) return undefined;
  return bugs.find((bug) => listed.includes(bug.name) && bug.lastSeen === night.startedAt);
}

/** A night of format 2 closed a failure when one of its seeds passed with another version. */
export function wasClosed(
  bug: Bug,
  { format, version }: NightRecord,
  lines: readonly FailureLine[],
): boolean {
  if (format !== 2) return false;
  const seeds = new Set(bug.examples.map(seedKey));
  const hasPassed = (line: FailureLine) =>
    line.verdict === 'valid' || line.verdict === 'inconclusive';
  return (
    bug.showedOn.at(-1) !== version &&
    lines.some((line) => hasPassed(line) && seeds.has(seedKey(line)))
  );
}
