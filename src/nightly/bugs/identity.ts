/** Decides which bug a finding belongs to. */

import {
  accountsFor,
  isSameFamily,
  omitEchoes,
  type Sign,
} from '../../run/findings/same-failure.ts';
import { type FoundSymptom, isSameSymptom } from '../../run/findings/symptom.ts';
import { wordVerdict } from '../../run/findings/wording.ts';
import {
  type Failure,
  isUpgradedOn,
  listRecordedSymptoms,
  matchOlderBug,
} from '../migration/migrate-bugs.ts';
import { type Bug, isSameStore, type Reproducer, type RunResult } from '../records.ts';
import { isCalled, omitNumber } from './names.ts';

/** The symptoms of a failed run, each of which belongs to a bug. */
export function listSymptoms(failure: Failure): readonly FoundSymptom[] {
  return omitEchoes(listRecordedSymptoms(failure));
}

/** A run as the violation that each of its allowed exits would have been. Such an exit counts for a known bug. */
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

/** The bug that has shown this symptom before, and whose trigger came before it. */
export function findBug<B extends Bug>(
  all: readonly B[],
  failure: Failure,
  found: FoundSymptom,
): B | undefined {
  const bugs = selectTriggered(all, failure).filter((bug) => mayCover(bug, found));
  const usual = bugs.find((bug) => bug.symptoms.some((one) => accountsFor(one, found, false)));
  return matchOlderBug(bugs, failure, found, usual);
}

/**
 * The bugs that the faults of a run could have triggered. A bug without a confirmed chain fits any run, so it comes
 * last. Of two that fit, the one that has shown later is the likelier.
 */
export function selectTriggered<B extends Bug>(
  bugs: readonly B[],
  { facts, scenario }: Failure,
): readonly B[] {
  const isOwnScenario = ({ id, source }: Reproducer) =>
    id === scenario && (source === 'simplest' || source === 'own');
  const fits = ({ simplest, reproducers }: Bug) =>
    simplest?.trigger?.every((kind) => facts?.faults.includes(kind)) ||
    reproducers.some(isOwnScenario);
  const confirmed = bugs.filter((bug) => hasTrigger(bug) && fits(bug));
  return [
    ...confirmed.sort((a, b) => b.lastSeen.localeCompare(a.lastSeen)),
    ...bugs.filter((bug) => !hasTrigger(bug)),
  ];
}

function hasTrigger({ simplest }: Bug): boolean {
  return simplest?.trigger !== undefined;
}

/** The bug that a finding would have joined, if its run had had that bug's trigger. */
export function findLookalike(bugs: readonly Bug[], found: FoundSymptom): Bug | undefined {
  const isAlike = (bug: Bug) =>
    isSameFamily(toSign(bug), found) || bug.symptoms.some((one) => isSameSymptom(one, found));
  return bugs.find((bug) => hasTrigger(bug) && isAlike(bug));
}

/** A bug as the rule for the same failure sees it: by the symptom that it is named after. */
function toSign({ symptoms, what, group, lastingNames }: Bug): Sign {
  return {
    ...(symptoms[0] ?? { kind: what }),
    ...(group && { group }),
    ...(lastingNames && { isLasting: true }),
  };
}

/**
 * A bug of wrong answers covers only its own family, even if an older version has filed others under it. Data that
 * stay wrong never join a bug of passing wrong answers, unless it is named after them, or has the same trigger.
 */
function mayCover(bug: Bug, found: FoundSymptom): boolean {
  if (bug.group !== 'answer' || found.group !== 'answer') return true;
  const sign = toSign(bug);
  return found.isLasting && !hasTrigger(bug)
    ? accountsFor(sign, found, true)
    : isSameFamily(sign, found);
}

/** What decides whether a new symptom is a bug of its own. */
interface Surroundings<B> {
  /** As `selectTriggered` returns them. */
  readonly bugs: readonly B[];
  /** Those that earlier findings of the same run belong to. */
  readonly beside: readonly B[];
  /** The one on which it has shown. */
  readonly version: Bug['firstOn'];
}

/**
 * The bug that a new symptom joins. Wrong answers of one family that first show on the same version are one
 * bug. So are broken rules, with the wrong answers that follow them.
 */
export function findGroupOf<B extends Bug>(
  found: FoundSymptom,
  { bugs, beside, version }: Surroundings<B>,
): B | undefined {
  if (found.group === undefined) return undefined;
  const isBornHere = (bug: Bug) => isSameStore(bug.firstOn, version);
  const takesFollowers = (bug: Bug) => isBornHere(bug) || isUpgradedOn(bug, version);
  const isAlike = (bug: Bug) =>
    found.group === 'rule'
      ? bug.group === 'rule' && isBornHere(bug)
      : accountsFor(toSign(bug), found, isBornHere(bug)) ||
        (hasTrigger(bug) && isSameFamily(toSign(bug), found));
  return (
    beside.find((bug) => bug.group !== undefined && takesFollowers(bug) && mayCover(bug, found)) ??
    bugs.find(isAlike)
  );
}

/** The bug under which a night would file each finding of a run; undefined for a new one. */
export function identifyFindings(
  all: readonly Bug[],
  failure: Failure,
  version: Bug['firstOn'],
): readonly (Bug | undefined)[] {
  const bugs = selectTriggered(all, failure);
  const shown: (Bug | undefined)[] = [];
  for (const found of listSymptoms(failure)) {
    const beside = shown.filter((bug) => bug !== undefined);
    shown.push(findBug(bugs, failure, found) ?? findGroupOf(found, { bugs, beside, version }));
  }
  return shown;
}

/** Whether this name in `knownBugs` excuses a bug. That of a passing answer excuses no lasting damage. */
export function isExcusedBy(bug: Bug, name: string): boolean {
  const { lastingNames, answerNames = [] } = bug;
  const plain = omitNumber(name);
  const isTooMild = answerNames.includes(plain) && lastingNames?.includes(plain) === false;
  return name === bug.name ? !bug.hasGotWorse : isCalled(bug, name) && !isTooMild;
}

export function findNamedBug<B extends Bug>(bugs: readonly B[], name: string): B | undefined {
  return bugs.find((bug) => bug.name === name) ?? bugs.find((bug) => isCalled(bug, name));
}
