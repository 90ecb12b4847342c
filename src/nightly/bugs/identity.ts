/** Decides which bug a finding belongs to, and what it is called. */

import { FAILED_RESTART, findRecoveryProblem, UNCAUGHT } from '../../run/findings/finding.ts';
import { readStoredEnd, simplifySymptom } from '../../run/findings/stored-findings.ts';
import { type FoundSymptom, isSameSymptom, type Symptom } from '../../run/findings/symptom.ts';
import { nameCrash } from '../../run/verdict/symptom/crash-symptom.ts';
import type { Bug, FailureLine, NightRecord, Version } from '../records.ts';
import { makeShortHash } from './reproducers.ts';

const MAX_NAME = 32;
const NUMBER = /-\d{1,2}$/;

/** What the records of any version have of a failed run. */
type Failure = Pick<FailureLine, 'what' | 'facts'> & Partial<Pick<FailureLine, 'claim'>>;

/** The symptom of each finding. Older versions have recorded only the first, or only its key. */
export function listSymptoms({ what, facts }: Failure): readonly FoundSymptom[] {
  if (facts === undefined) return [{ kind: what, what }];
  return facts.symptoms ?? [simplifySymptom(facts.symptom, what)];
}

/** The same symptom with its details. A run records those of one finding only. */
export function findDetailed(failure: Failure, found: FoundSymptom): Symptom | undefined {
  const { symptom } = failure.facts ?? {};
  const first = listSymptoms(failure).find(({ kind }) => kind === symptom?.kind);
  return first && isSameSymptom(first, found) ? symptom : undefined;
}

/** The bug that has shown this symptom before. */
export function findBug<B extends Bug>(
  all: readonly B[],
  failure: Failure,
  found: FoundSymptom,
): B | undefined {
  const { claim, facts } = failure;
  const bugs = all.filter((bug) => mayCover(bug, found));
  const detailed = findDetailed(failure, found);
  const hasLabel = (bug: Bug) => bug.what === found.what && (claim ?? bug.claim) === bug.claim;
  if (facts === undefined) return bugs.find(hasLabel);
  // Older versions told bugs apart by details, and those bugs stay apart.
  const isOlder = (one: Symptom) => detailed !== undefined && isSameSymptom(one, detailed);
  const isShown = (one: Symptom) => facts.symptoms !== undefined && isSameSymptom(one, found);
  return (
    bugs.find((bug) => bug.olderSymptoms?.some(isOlder)) ??
    bugs.find((bug) => bug.symptoms.some(isShown)) ??
    bugs.find((bug) => bug.symptoms.length === 0 && hasLabel(bug)) ??
    bugs.find((bug) => renameCrashes(bug).some(isShown))
  );
}

/** Data that stay wrong never join a bug of passing wrong answers, unless it is named after them. */
function mayCover(
  { group, symptoms, lastingNames }: Bug,
  { kind, isLasting }: FoundSymptom,
): boolean {
  return (
    !isLasting || group !== 'answer' || lastingNames !== undefined || symptoms[0]?.kind === kind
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

/** What decides whether a new symptom is a bug of its own. */
interface Surroundings<B> {
  readonly bugs: readonly B[];
  /** Those that earlier findings of the same run belong to. */
  readonly beside: readonly B[];
  readonly night: NightRecord;
}

/**
 * The bug that a new symptom joins. Kinds of wrong answer that first show on the same version are one
 * bug. So are broken rules, with the wrong answers that follow them.
 */
export function findGroupOf<B extends Bug>(
  found: FoundSymptom,
  line: FailureLine,
  { bugs, beside, night }: Surroundings<B>,
): B | undefined {
  if (line.facts?.symptoms === undefined) return findOlderHost(line, bugs, night);
  const { group } = found;
  if (group === undefined) return undefined;
  const isBornHere = (bug: Bug) => isSameStore(bug.firstOn, night);
  // An older version has not recorded the further findings of its bugs.
  const takesFollowers = (bug: Bug) => isBornHere(bug) || bug.upgradedOn === night.version;
  return (
    beside.find((bug) => bug.group !== undefined && takesFollowers(bug) && mayCover(bug, found)) ??
    bugs.find((bug) => bug.group === group && isBornHere(bug) && mayCover(bug, found))
  );
}

/** Whether two versions differ at most in the settings of the checker. */
export function isSameStore(a: Omit<Version, 'commit'>, b: Omit<Version, 'commit'>): boolean {
  return a.version === b.version || (a.code !== undefined && a.code === b.code);
}

/** Such as `stale-read`, or `typeerror-3f2a`. */
export function nameSymptom({ kind, detail }: Symptom): string {
  const words = kind.toLowerCase().match(/[a-z\d]+/g) ?? ['bug'];
  const start = words.join('-').slice(0, MAX_NAME).replace(/-$/, '');
  return detail === undefined ? start : `${start}-${makeShortHash(detail, 4)}`;
}

/** Whether users may know a bug by this name. Older versions added a number if a symptom came back. */
export function isCalled(bug: Bug, name: string): boolean {
  const names = [bug.name, ...bug.aliases];
  return names.includes(name) || names.includes(name.replace(NUMBER, ''));
}

/** Whether this name in `knownBugs` excuses a bug. That of a passing answer excuses no lasting damage. */
export function isExcusedBy(bug: Bug, name: string): boolean {
  const { lastingNames, answerNames = [] } = bug;
  const plain = name.replace(NUMBER, '');
  const isTooMild = answerNames.includes(plain) && lastingNames?.includes(plain) === false;
  return name === bug.name || (isCalled(bug, name) && !isTooMild);
}

export function findNamedBug<B extends Bug>(bugs: readonly B[], name: string): B | undefined {
  return bugs.find((bug) => bug.name === name) ?? bugs.find((bug) => isCalled(bug, name));
}

/** The names that a night of an older version has listed under its claims. */
function listOlderNames({ claims = [] }: NightRecord): readonly string[] {
  return claims.flatMap(({ bugs = [] }) => bugs);
}

/** What such a night called the bug of a run. Undefined if it has not listed one. */
export function findOlderName({ facts, what }: Failure, night: NightRecord): string | undefined {
  const name = nameSymptom(facts?.symptom ?? { kind: what });
  const listed = listOlderNames(night);
  return listed.includes(name) ? name : listed.findLast((one) => one.replace(NUMBER, '') === name);
}

/** Such a night listed no bug for a wrong answer that it took for a rare form of another one. */
function findOlderHost<B extends Bug>(line: FailureLine, bugs: readonly B[], night: NightRecord) {
  const listed = listOlderNames(night);
  const isRefuting = line.facts !== undefined && findRecoveryProblem(line.what) === null;
  if (!isRefuting || night.endedAt === null || findOlderName(line, night)) return undefined;
  return bugs.find((bug) => listed.includes(bug.name) && bug.lastSeen === night.startedAt);
}

/** The rule of Raft whose break has first shown a bug, if it was one. */
export function findRuleOf({ group, symptoms }: Bug): string | undefined {
  return group === 'rule' ? symptoms[0]?.kind : undefined;
}
