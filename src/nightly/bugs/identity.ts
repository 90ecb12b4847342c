/** Decides which bug a finding belongs to. */

import type { FaultKind } from '../../nemesis/faults/list.ts';
import { FAILED_RESTART, UNEXPECTED_EXIT } from '../../run/findings/finding.ts';
import {
  accountsFor,
  isLastingLoss,
  isSameFamily,
  isVague,
  mayBeSameAnswer,
  omitEchoes,
  type Sign,
} from '../../run/findings/same-failure.ts';
import {
  type FoundSymptom,
  isSameSymptom,
  type Symptom,
  toOwnKind,
} from '../../run/findings/symptom.ts';
import { wordVerdict } from '../../run/findings/wording.ts';
import { simplifySymptom } from '../../run/migration/migrate-verdict.ts';
import { type Bug, type FailureLine, isSameStore, type RunResult } from '../records.ts';
import { isCalled, nameSymptom, omitNumber } from './names.ts';

/** The fields of a failed run that identify its bugs. */
export type FailureTraits = Pick<FailureLine, 'what' | 'facts'> &
  Partial<Pick<FailureLine, 'claim' | 'scenario'>>;

/** The context that decides which bug gets a symptom that no bug has yet. */
export interface Surroundings<B extends Bug> {
  /** The bugs that earlier findings of the same run belong to. */
  readonly beside?: readonly B[];
  /** The version on which the symptom occurred. */
  readonly version?: Bug['firstOn'];
}

/** The symptoms of a failed run, each of which belongs to a bug. */
export function listSymptoms({ what, facts }: FailureTraits): readonly FoundSymptom[] {
  if (facts === undefined) return [{ kind: toOwnKind(what), what }];
  return omitEchoes(facts.symptoms ?? [simplifySymptom(facts.symptom, what)]);
}

/** The symptom of `found` with its details. A run records details for only one finding. */
export function findDetailed(failure: FailureTraits, found: FoundSymptom): Symptom | undefined {
  const { symptom } = failure.facts ?? {};
  const first = listSymptoms(failure).find(({ kind }) => kind === symptom?.kind);
  return first && isSameSymptom(first, found) ? symptom : undefined;
}

/**
 * Converts each allowed exit of a run into the violation that it would otherwise have been. Such an
 * exit still counts for a known bug.
 */
export function unmaskAllowedExits(result: RunResult): readonly RunResult[] {
  return (result.allowedExits ?? []).flatMap((facts) =>
    listSymptoms({ what: '', facts }).map(({ what, reason = what }) => ({
      ...result,
      ...wordVerdict('violation', reason),
      what,
      facts,
    })),
  );
}

/**
 * The bug that a finding belongs to; undefined for a new bug. A bug with the same symptom is
 * preferred to a bug of the same family. A fixed bug returns only with its own symptom, and then
 * takes precedence over a listed bug of the same family.
 */
export function findBug<B extends Bug>(
  all: readonly B[],
  failure: FailureTraits,
  found: FoundSymptom,
  surroundings: Surroundings<B> = {},
): B | undefined {
  const bugs = rankBugs(all, failure).filter((bug) => mayCover(bug, found));
  const pending = bugs.filter((bug) => !bug.isOver || surroundings.beside?.includes(bug));
  const returning = bugs.filter(({ isOver, isListed }) => isOver && !isListed);
  const relative = findByFamily(pending, found, surroundings);
  return (
    findBySymptom(pending, failure, found) ??
    (relative?.isListed ? undefined : relative) ??
    findBySymptom(returning, failure, found) ??
    relative
  );
}

/** The bug under which a night would file each finding of a run; undefined for a new one. */
export function identifyFindings(
  bugs: readonly Bug[],
  failure: FailureTraits,
  version: Bug['firstOn'],
): readonly (Bug | undefined)[] {
  const shown: (Bug | undefined)[] = [];
  for (const found of listSymptoms(failure)) {
    const beside = shown.filter((bug) => bug !== undefined);
    shown.push(findBug(bugs, failure, found, { beside, version }));
  }
  return shown;
}

/** Whether a night would file `found` under the unlisted bug that was opened for `first`. */
export function wouldShareBug(first: FoundSymptom, found: FoundSymptom): boolean {
  const areRules = first.group === 'rule' && found.group === 'rule';
  return (
    accountsFor(first, found, false) ||
    mayBeSameAnswer(first, found) ||
    areRules ||
    hasSameLastWords({ symptoms: [first] }, found)
  );
}

/** The kinds of fault in each of a bug's shrunk scenarios. */
export function listTriggers({ reproducers }: Bug): readonly (readonly FaultKind[])[] {
  return reproducers.flatMap(({ trigger }) => (trigger ? [trigger] : []));
}

/** Whether a run has had the faults of one of a bug's scenarios. */
export function isTriggered(bug: Bug, failure: FailureTraits): boolean {
  const hasCome = (kind: FaultKind) => failure.facts?.faults.includes(kind);
  return isOwnScenario(bug, failure) || listTriggers(bug).some((kinds) => kinds.every(hasCome));
}

function isOwnScenario({ reproducers }: Bug, { scenario }: FailureTraits): boolean {
  return reproducers.some(
    ({ id, source }) => id === scenario && (source === 'simplest' || source === 'own'),
  );
}

/**
 * Whether a bug's entry in `knownBugs` matches only failures that follow its trigger. An exit needs
 * no trigger, because its symptom names the cause.
 */
function isBoundToTrigger(bug: Bug): boolean {
  const namesCause = bug.group !== 'answer' && bug.symptoms[0]?.detail !== undefined;
  return bug.isListed === true && !namesCause && listTriggers(bug).length > 0;
}

/**
 * The bugs that a run may have shown, the likeliest first. A listed bug without a matching scenario
 * comes last, so that it cannot hide another bug.
 */
function rankBugs<B extends Bug>(bugs: readonly B[], failure: FailureTraits): readonly B[] {
  const rank = (bug: Bug) =>
    isOwnScenario(bug, failure) ? 0 : isTriggered(bug, failure) ? 1 : bug.isListed ? 3 : 2;
  return bugs
    .filter((bug) => !isBoundToTrigger(bug) || isTriggered(bug, failure))
    .sort((a, b) => rank(a) - rank(b) || b.lastSeen.localeCompare(a.lastSeen));
}

function findBySymptom<B extends Bug>(
  bugs: readonly B[],
  failure: FailureTraits,
  found: FoundSymptom,
): B | undefined {
  const detailed = nameSymptom(findDetailed(failure, found) ?? found);
  const having = bugs.filter((bug) => bug.symptoms.some((own) => accountsFor(own, found, false)));
  const hasKey = ({ symptoms, what, claim }: Bug) =>
    symptoms.length === 0 && what === found.what && (failure.claim ?? claim) === claim;
  const isExit = found.group === undefined && found.detail !== undefined;
  return (
    having.find(({ name }) => isExit && omitNumber(name) === detailed) ??
    having[0] ??
    bugs.find(hasKey)
  );
}

/**
 * An unlisted bug matches all symptoms of its family. A listed bug matches only symptoms that
 * appear on its first version, or wrong answers that follow its trigger. Broken rules form one
 * family, together with the wrong answers in the same run.
 */
function findByFamily<B extends Bug>(
  bugs: readonly B[],
  found: FoundSymptom,
  { beside = [], version }: Surroundings<B>,
): B | undefined {
  if (found.group === undefined)
    return bugs.find((bug) => !bug.isListed && hasSameLastWords(bug, found));
  const open = bugs.filter(
    (bug) =>
      bug.group !== undefined &&
      (!bug.isListed ||
        (isBoundToTrigger(bug) && bug.group === 'answer' && found.group === 'answer') ||
        (version && isSameStore(bug.firstOn, version))),
  );
  return beside.find((bug) => open.includes(bug)) ?? open.find((bug) => bug.group === found.group);
}

/** Whether two exits have the same detail, regardless of whether they came soon after a start. */
function hasSameLastWords({ symptoms }: Pick<Bug, 'symptoms'>, found: FoundSymptom): boolean {
  const isExit = ({ kind, detail }: Symptom) =>
    detail !== undefined && (kind === FAILED_RESTART || kind === UNEXPECTED_EXIT);
  return isExit(found) && symptoms.some((own) => isExit(own) && own.detail === found.detail);
}

/**
 * A wrong-answer bug covers only its own family. A finding that is only "not linearizable" may be
 * of any family, but a listed bug covers it only if the bug has had that symptom, or is about
 * missing writes. Lasting damage joins a listed bug of transient wrong answers only if it follows
 * the bug's trigger, and then needs its own entry in `knownBugs`. The bug's own symptom counts as
 * transient, because it may also affect a final read.
 */
function mayCover(bug: Bug, found: FoundSymptom): boolean {
  if (bug.group !== 'answer' || found.group !== 'answer') return true;
  const sign = toSign(bug);
  if (!bug.isListed) return mayBeSameAnswer(sign, found);
  const isWorse = isLastingLoss(found) && !sign.isLasting && !isSameSymptom(sign, found);
  if (isWorse && !isBoundToTrigger(bug)) return false;
  return isSameFamily(sign, found) || (isVague(found) && bug.symptoms.some(isVague));
}

/** Represents a bug by its first specific symptom, for comparison with other failures. */
function toSign({ symptoms, what, group, lastingNames }: Bug): Sign {
  return {
    ...(symptoms.find((symptom) => !isVague(symptom)) ?? symptoms[0] ?? { kind: toOwnKind(what) }),
    ...(group && { group }),
    ...(lastingNames && { isLasting: true }),
  };
}

/**
 * The listed bug that a finding would have joined if the bug's trigger had preceded the finding, or
 * if the bug were not already fixed or replaced.
 */
export function findLookalike(bugs: readonly Bug[], found: FoundSymptom): Bug | undefined {
  const isAlike = (bug: Bug) =>
    isSameFamily(toSign(bug), found) || bug.symptoms.some((own) => isSameSymptom(own, found));
  return bugs.find(
    (bug) => bug.isListed && (bug.isOver || listTriggers(bug).length > 0) && isAlike(bug),
  );
}

/**
 * Whether this name in `knownBugs` excuses a bug. The name of a transient wrong answer does not
 * excuse lasting damage.
 */
export function isExcusedBy(bug: Bug, name: string): boolean {
  const { lastingNames, answerNames = [] } = bug;
  const plain = omitNumber(name);
  const isTooMild = answerNames.includes(plain) && lastingNames?.includes(plain) === false;
  return name === bug.name ? !bug.hasGotWorse : isCalled(bug, name) && !isTooMild;
}

export function findNamedBug<B extends Bug>(bugs: readonly B[], name: string): B | undefined {
  return bugs.find((bug) => bug.name === name) ?? bugs.find((bug) => isCalled(bug, name));
}
