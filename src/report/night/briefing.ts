/**
 * What a night says about its bugs and doubts. The log, GitHub's summary, JUnit and the page all
 * use these words.
 */

import type { ListedBug, Subject } from '../../contract/night-terms.ts';
import { formatAccount, formatHeadline } from '../../run/findings/diagnosis.ts';
import { findRecoveryProblem } from '../../run/findings/finding.ts';
import { describeKind } from '../../run/findings/kind-traits.ts';
import { adviseOn } from '../../run/findings/kinds/index.ts';
import { count, countNoun, joinWords } from '../format.ts';
import {
  describeNightsLeft,
  describeProofTime,
  describeRates,
  describeState,
} from './fix-wording.ts';
import type { BugRow, DoubtRow, NightPage } from './night-page-data.ts';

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
