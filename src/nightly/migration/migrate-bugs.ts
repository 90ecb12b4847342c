/**
 * Carries the bugs of older versions into the ledger. Their nights recorded only the key of a run's first
 * finding (format 2), or only its symptom. Such bugs keep their names, and stay apart as they were.
 */
import { FAILED_RESTART, findRecoveryProblem, UNCAUGHT } from '../../run/findings/finding.ts';
import { accountsFor } from '../../run/findings/same-failure.ts';
import { readStoredEnd, simplifySymptom } from '../../run/findings/stored-findings.ts';
import {
  type FoundSymptom,
  formatSymptom,
  isSameSymptom,
  type Symptom,
} from '../../run/findings/symptom.ts';
import { nameCrash } from '../../run/verdict/symptom/crash-symptom.ts';
import { isCalled, nameSymptom, omitNumber } from '../bugs/names.ts';
import {
  type Bug,
  type FailureLine,
  isSameStore,
  type Ledger,
  type NightRecord,
  type OpenBug,
  seedKey,
} from '../records.ts';

/** What the records of any version have of a failed run. */
export type Failure = Pick<FailureLine, 'what' | 'facts'> &
  Partial<Pick<FailureLine, 'claim' | 'scenario'>>;

/** The symptom of each finding. Older versions have recorded only the first, or only its key. */
export function listRecordedSymptoms({ what, facts }: Failure): readonly FoundSymptom[] {
  if (facts === undefined) return [{ kind: what, what }];
  return facts.symptoms ?? [simplifySymptom(facts.symptom, what)];
}

/** The same symptom with its details. A run records those of one finding only. */
export function findDetailed(failure: Failure, found: FoundSymptom): Symptom | undefined {
  const { symptom } = failure.facts ?? {};
  const first = listRecordedSymptoms(failure).find(({ kind }) => kind === symptom?.kind);
  return first && isSameSymptom(first, found) ? symptom : undefined;
}

/** Whether an older version has recorded it. */
export function isOlder({ facts }: Failure): boolean {
  return facts?.symptoms === undefined;
}

/**
 * The bug of a finding, if the bug or the finding may be older.
 *
 * @param usual the one that today's rule gives
 */
export function matchOlderBug<B extends Bug>(
  bugs: readonly B[],
  failure: Failure,
  found: FoundSymptom,
  usual: B | undefined,
): B | undefined {
  const hasLabel = (bug: Bug) =>
    bug.what === found.what && (failure.claim ?? bug.claim) === bug.claim;
  if (failure.facts === undefined) return bugs.find(hasLabel);
  const detailed = findDetailed(failure, found);
  const byDetails =
    detailed && bugs.find((bug) => bug.olderSymptoms?.some((one) => isSameSymptom(one, detailed)));
  const byLabel = bugs.find((bug) => bug.symptoms.length === 0 && hasLabel(bug));
  if (isOlder(failure)) return byDetails ?? byLabel;
  return (
    byDetails ??
    usual ??
    byLabel ??
    bugs.find((bug) => renameCrashes(bug).some((one) => accountsFor(one, found, false)))
  );
}

/**
 * Older versions gave one symptom to all crashes through a logger. Such a bug keeps its name, but only
 * for the crashes that it has stored. These are their symptoms of today.
 */
function renameCrashes({ examples }: Bug): readonly Symptom[] {
  return examples
    .filter(({ what }) => what === UNCAUGHT || what === FAILED_RESTART)
    .map(({ what, sentence }) => nameCrash(what, readStoredEnd(sentence), undefined, true));
}

/** Versions of format 2 cannot be compared with later ones, so the store counts as unchanged. */
export function carryBugsOver({ bugs, nights }: Ledger, night: NightRecord): readonly Bug[] {
  if (nights.at(-1)?.format !== 2 || night.format === 2) return bugs;
  return bugs.map((bug) => ({ ...bug, showedOn: [...new Set([...bug.showedOn, night.version])] }));
}

/** In an older night, the runs of bugs with a name come first. Others may join those. */
export function orderFailures(
  lines: readonly FailureLine[],
  night: NightRecord,
): readonly FailureLine[] {
  const isNamed = (line: FailureLine) => !isOlder(line) || findOlderName(line, night) !== undefined;
  return [...lines.filter(isNamed), ...lines.filter((line) => !isNamed(line))];
}

/** How a new bug differs if an older night has found it. */
export function describeOlderBug(line: FailureLine, found: FoundSymptom): Partial<Bug> {
  return isOlder(line)
    ? { name: nameSymptom(line.facts?.symptom ?? found), olderSymptoms: [] }
    : {};
}

/** Notes the symptom of an older run, and what its night called the bug. */
export function learnOlderSymptom(
  bug: OpenBug,
  line: FailureLine,
  { kind, detail }: FoundSymptom,
  night: NightRecord,
): void {
  if (line.facts === undefined) return;
  const unique = (all: readonly Symptom[]) => [
    ...new Map(all.map((one) => [formatSymptom(one), one])).values(),
  ];
  bug.symptoms = unique([...bug.symptoms, { kind, ...(detail !== undefined && { detail }) }]);
  bug.olderSymptoms = unique([...(bug.olderSymptoms ?? []), line.facts.symptom]);
  const name = findOlderName(line, night);
  if (name === undefined || name === bug.name) return;
  // Such a night has given a symptom that came back a name with a number.
  const isRenamed = !bug.aliases.includes(name) && isCalled(bug, name);
  bug.aliases = [...new Set([...bug.aliases, isRenamed ? bug.name : name])];
  if (isRenamed) bug.name = name;
}

/** Whether this is the first changed version on which all findings of an older bug are recorded. */
export function isUpgradedOn(bug: Bug, version: Bug['firstOn']): boolean {
  if (bug.upgradedOn !== undefined) return bug.upgradedOn === version.version;
  return bug.olderSymptoms !== undefined && !isSameStore(bug.firstOn, version);
}

/** Adds which bugs the last night has left pending, if an older version has not recorded that. */
export function addPending(
  ledger: Ledger,
  night: NightRecord,
  isPending: (bug: Bug) => boolean,
): Ledger {
  const entry = ledger.nights.at(-1);
  if (night.bugs !== undefined || night.endedAt === null || entry === undefined) return ledger;
  const pending = ledger.bugs.filter(isPending).map(({ id }) => id);
  return { ...ledger, nights: ledger.nights.with(-1, { ...entry, pending }) };
}

/** The names that a night of an older version has listed under its claims. */
function listOlderNames({ claims = [] }: NightRecord): readonly string[] {
  return claims.flatMap(({ bugs = [] }) => bugs);
}

/** What such a night called the bug of a run. Undefined if it has not listed one. */
function findOlderName({ facts, what }: Failure, night: NightRecord): string | undefined {
  const name = nameSymptom(facts?.symptom ?? { kind: what });
  const listed = listOlderNames(night);
  return listed.includes(name) ? name : listed.findLast((one) => omitNumber(one) === name);
}

/** Such a night listed no bug for a wrong answer that it took for a rare form of another one. */
export function findOlderHost<B extends Bug>(
  line: FailureLine,
  bugs: readonly B[],
  night: NightRecord,
): B | undefined {
  const listed = listOlderNames(night);
  const isRefuting = line.facts !== undefined && findRecoveryProblem(line.what) === null;
  if (!isRefuting || night.endedAt === null || findOlderName(line, night)) return undefined;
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
