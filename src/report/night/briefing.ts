/**
 * What a night says about bugs, doubts and gaps. The log, GitHub's summary, JUnit and the page all
 * use these words.
 */

import { inflect } from '../../../checker/plural.ts';
import type { ListedBug, Subject } from '../../contract/night-terms.ts';
import { addCases, RULE_NAMES } from '../../contract/rule-cases.ts';
import { SITUATION_NAMES, SITUATIONS } from '../../contract/situations.ts';
import { formatAccount, formatHeadline } from '../../run/findings/diagnosis.ts';
import { findRecoveryProblem } from '../../run/findings/finding.ts';
import { isExcusedCrash } from '../../run/findings/incidents.ts';
import { describeKind } from '../../run/findings/kind-traits.ts';
import { adviseOn } from '../../run/findings/kinds/index.ts';
import { listRulesWithoutCase } from '../../run/findings/rule-wording.ts';
import { describeLeftOut } from '../../run/findings/wording.ts';
import { count, countNoun, durationOfMs, joinWords } from '../format.ts';
import {
  describeNightsLeft,
  describeProofTime,
  describeRates,
  describeState,
} from './fix-wording.ts';
import { listCells } from './grid.ts';
import { describeInconclusive } from './inconclusive.ts';
import type { BugRow, CoverageRow, DoubtRow, NightPage } from './night-page-data.ts';
import { listPromises } from './tally.ts';

/** A label and its text. */
export type BugFact = readonly [label: string, text: string];

/** One bug in words. */
export interface BugBrief {
  readonly status: ListedBug['status'];
  /** What its example did, without the verdict. Further lines are from a node's log. */
  readonly example: string;
  /**
   * The lines of that example's diagnosis, if the bug needs attention. They replace those of the
   * log.
   */
  readonly diagnosis?: readonly string[];
  readonly facts: readonly BugFact[];
  readonly commands: readonly BugFact[];
}

/** Whether somebody has to look at it today. */
export function isNewBug(bug: BugRow): boolean {
  return bug.isNew && bug.isFailing;
}

export function briefBug(bug: BugRow): BugBrief {
  const { state, link, simplest, examples, command, bisect, shrink, share } = bug;
  const { resembles, worseAs, proof } = bug;
  const isPending = state === 'open' || state === 'not reproduced';
  const time = proof && describeProofTime(proof, state === 'open');
  const isOver = state === 'fixed';
  const facts: readonly (BugFact | false)[] = [
    state !== 'open' && ['state', describeState(bug)],
    bug.later !== undefined && ['now', bug.later],
    bug.claims.length > 0 && !isOver && ['claim', describeClaims(bug)],
    ['since', describeSince(bug)],
    ['rate', describeRates(bug)],
    examples[0].speed !== undefined &&
      !isOver && ['speed', `in this example, all clocks ran ${examples[0].speed} times as fast`],
    simplest !== null && !isOver && ['faults', describeNeeds(simplest)],
    bug.variants.length > 0 && !isOver && ['also', bug.variants.join('; ')],
    resembles !== undefined &&
      !isOver && ['like', `${resembles}, but that bug had disappeared or needs different faults`],
    worseAs !== undefined &&
      link === null &&
      !isOver && [
        'worse',
        `it also leaves wrong data behind. To accept that, list ${worseAs} in knownBugs`,
      ],
    time !== null && isPending && !bug.isAccepted && ['estimate', time],
    link !== null && ['known', link],
    bug.isAllowed === true && !isOver && ['allowed', 'listed in allowedExits, so runs continue'],
  ];
  const commands: readonly (BugFact | false)[] = [
    state === 'open' && !bug.isAllowed && typeof shrink === 'string' && ['shrink', shrink],
    !isOver && ['repeat', command],
    state === 'open' && !bug.isAccepted && bisect !== null && ['bisect', bisect],
    state === 'open' && !bug.isAccepted && share !== undefined && ['share', share],
  ];
  const isKnown = bug.isAccepted && isPending;
  const diagnosis = state === 'open' && !isKnown ? bug.diagnosis : undefined;
  return {
    status: isNewBug(bug) ? 'new' : isKnown ? 'known' : state,
    example: diagnosis ? formatHeadline(diagnosis) : examples[0].summary,
    ...(diagnosis && { diagnosis: formatAccount(diagnosis) }),
    facts: facts.filter((fact) => fact !== false),
    commands: commands.filter((fact) => fact !== false),
  };
}

/**
 * What tells a bug from others in a list. The diagnosis of an exit does not say where the node
 * crashed, but its symptom does.
 */
export function nameSymptom({ diagnosis, title, examples }: BugRow): string {
  return diagnosis && findRecoveryProblem(examples[0].what) === null ? diagnosis.title : title;
}

/** Those of these bugs, doubts or claims that keep a night from passing. */
export function selectBlocking<Row extends { readonly name: string }>(
  rows: readonly Row[] | undefined = [],
  type: Subject['type'],
  { blockers }: Pick<NightPage, 'blockers'>,
): readonly Row[] {
  return rows.filter((row) => blockers.some((one) => one.type === type && one.name === row.name));
}

export function summarizeDoubt({ name, sentence, seed }: DoubtRow): string {
  return `${name} is in doubt (seed ${seed}): ${sentence.split('\n')[0]}`;
}

export function briefDoubt(row: DoubtRow): Omit<BugBrief, 'status'> {
  const { doubt, sentence, since, failed, runs, quietNights = 0, link, command } = row;
  const facts: readonly BugFact[] = [
    [
      'since',
      `the night of ${since.slice(0, 10)}, in ${count(failed)} of ${countNoun(runs, 'run')}`,
    ],
    ['state', `will be dismissed if it does not recur in ${describeNightsLeft(quietNights)}`],
    link === null ? ['next', adviseOn(doubt)] : ['known', link],
  ];
  return { example: sentence, facts, commands: [['run', command]] };
}

function describeClaims({ claims, settings = [] }: BugRow): string {
  const names = joinWords(
    claims.map((name) => `'${name}'`),
    'and',
  );
  return settings.length === 0 ? names : `${names}, with ${joinWords(settings, 'and')}`;
}

function describeSince({ since, firstBad, lastGood }: BugRow): string {
  const night = `the night of ${since.slice(0, 10)}`;
  if (firstBad === null) return night;
  if (lastGood === null || lastGood.runs === 0)
    return `commit ${firstBad} or earlier; first seen in ${night}`;
  const range = `${lastGood.commit}..${firstBad}`;
  const { runs, earlierRuns, isCertain } = lastGood;
  const doubt = isCertain ? '' : ' (too few to rule it out)';
  if (earlierRuns === runs)
    return `${range}; first seen in ${night}, after ${countNoun(runs, 'run')} without it${doubt}`;
  const earlier = earlierRuns === 0 ? '' : `, after ${countNoun(earlierRuns, 'run')} without it`;
  return `${range}${isCertain ? '' : ' or earlier'}; first seen in ${night}${earlier}`;
}

function describeNeeds({ faults, isMinimal }: NonNullable<BugRow['simplest']>): string {
  if (faults.length === 0) return 'none needed';
  const nouns = faults.map((kind) => describeKind(kind).noun);
  return `${joinWords(nouns, 'and')}${isMinimal ? '' : ' (shrinking did not finish)'}`;
}

/** The release, and for a night that has passed, how much all nights have tried on it. */
export function describeTested({ verdict, version, commit, claims }: NightPage): string {
  const release = `Tested: ${version}${commit === null ? '' : `, at commit ${commit}`}.`;
  const promises = listPromises(claims);
  const sum = (amounts: readonly number[]) => amounts.reduce((all, amount) => all + amount, 0);
  const timeMs = sum(promises.map((claim) => claim.timeMs));
  const runs = sum(promises.map((claim) => claim.runs));
  const faults = sum(promises.flatMap((claim) => Object.values(claim.faults)));
  const time = durationOfMs(timeMs);
  const real = sum(promises.map((claim) => claim.containerRuns));
  const split = (which: string) =>
    real > 0 && real < runs
      ? ` Of ${which} runs, ${count(runs - real)} ran in the simulator, and ${count(real)} in containers.`
      : '';
  if (verdict !== 'valid' || timeMs === 0) return release + split('its');
  return `${release} Across all nights on this version, the claims have had ${countNoun(runs, 'run')} with ${countNoun(faults, 'fault')}, and ${time} under test.${split('these')} A rare bug can take many nights to appear.`;
}

/** What a night does not know of earlier ones, and what the user should change in `knownBugs`. */
export function listNotices({ knownBugs, gaps }: NightPage): readonly string[] {
  return [
    ...gaps,
    ...knownBugs.fixed.map(
      (name) => `${name} is fixed. Remove it from knownBugs in splitbrain.yaml.`,
    ),
    ...knownBugs.unseen.map(
      (name) =>
        `knownBugs lists ${name}, but no night in this folder has found a bug with that name.`,
    ),
  ];
}

/** What the night says nothing about, each in a phrase. */
export function listUnchecked(page: NightPage): readonly string[] {
  const promises = listPromises(page.claims);
  const weak = promises.filter(
    ({ state, bugs = [] }) => state === 'not shown' && bugs.length === 0,
  );
  const stopped = promises.filter(({ isRefutedByKnownBugs }) => isRefutedByKnownBugs);
  const never = SITUATION_NAMES.filter((name) => {
    const counts = promises.flatMap(({ situations }) => situations?.[name] ?? []);
    return counts.length > 0 && counts.every((runs) => runs === 0);
  });
  const cases = addCases(promises.map(({ rules }) => rules));
  const idle = listRulesWithoutCase(cases);
  const { faults, classics } = page.coverage;
  const leftOut = Object.entries(page.leftOut ?? {})
    .filter(([name]) => !faults.some((fault) => fault.name === name))
    .map(([name, why]) => [describeSituation(name), why]);
  const partly = RULE_NAMES.filter((rule) => cases[rule]?.blind);
  const inconclusive = describeInconclusive(page);
  return [
    ...(page.skippedClaims ?? []).map((name) => `'${name}', because --claim chose another claim`),
    ...describeLeftOut(Object.fromEntries(leftOut)),
    ...describeUntested(faults, 'fault'),
    ...describeUntested(classics, 'classic'),
    ...(page.avoided
      ? [
          `after a bug was found, most runs skipped a fault that triggers it: ${page.avoided.join(', ')}`,
        ]
      : []),
    ...describeWaitingCells(promises),
    ...weak.map(({ name }) => `'${name}' needs more runs`),
    ...stopped.flatMap(({ name, violations = 0, runs }) =>
      violations === 0
        ? []
        : `'${name}' hit known bugs in ${count(violations)} of ${countNoun(runs, 'run')}, which may hide others`,
    ),
    ...(page.plantedBug?.isFound === false
      ? [
          `whether the test works: ${page.plantedBug.runs === 0 ? 'there was no time for the self-check' : 'the self-check did not find its planted bug'}`,
        ]
      : []),
    ...(inconclusive === null ? [] : [inconclusive]),
    ...never
      .filter((name) => page.leftOut?.[name] === undefined)
      .map((name) => `${describeSituation(name)}: no run reached this situation`),
    ...(idle.length === 0 ? [] : [`Raft rules that no run could check: ${idle.join(', ')}`]),
    ...(partly.length === 0
      ? []
      : [`Raft rules that could not always be checked: ${partly.join(', ')}`]),
  ];
}

/** What happens in a situation, without a period. Any other name stays as it is. */
function describeSituation(name: string): string {
  return new Map(Object.entries(SITUATIONS)).get(name)?.replace(/\.$/, '') ?? name;
}

/** `the faults slow and hold: not injected yet`, for each reason. */
function describeUntested(rows: readonly CoverageRow[], noun: string): readonly string[] {
  return [...new Set(rows.flatMap(({ why }) => why ?? []))].map((reason) => {
    const names = rows.filter(({ why }) => why === reason).map(({ name }) => name);
    return `the ${inflect(names.length, noun)} ${joinWords(names, 'and')}: ${reason}`;
  });
}

/** The cells that wait for their turn. */
function describeWaitingCells(claims: NightPage['claims']): readonly string[] {
  const nouns = { single: 'single faults', moment: 'combinations of a fault and a disk call' };
  const waiting = (['single', 'moment'] as const).flatMap((grid) => {
    const cells = claims.flatMap((claim) => listCells(claim, grid));
    const untried = cells.filter(({ tries }) => tries === 0).length;
    return untried === 0 ? [] : `${untried} of ${cells.length} ${nouns[grid]}`;
  });
  return waiting.length === 0
    ? []
    : [`${waiting.join(' and ')}, which later nights will try in turn`];
}

/** The incidents that a user can act on. An exit that a fault explains is only on the page. */
export function listWarnings({ incidents = [] }: NightPage): NonNullable<NightPage['incidents']> {
  return incidents.filter((incident) => !isExcusedCrash(incident));
}
