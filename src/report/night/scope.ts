/** Describes what a night has and has not tested, in the same words for every output. */

import { inflect } from '../../../checker/plural.ts';
import { addCases, RULE_NAMES } from '../../contract/rule-cases.ts';
import { SITUATION_NAMES, SITUATIONS } from '../../contract/situations.ts';
import { isExcusedCrash } from '../../run/findings/incidents.ts';
import { listRulesWithoutCase } from '../../run/findings/rule-wording.ts';
import { describeLeftOut } from '../../run/findings/wording.ts';
import { count, countNoun, durationOfMs, joinWords } from '../format.ts';
import { listCells } from './grid.ts';
import { describeInconclusive } from './inconclusive.ts';
import type { CoverageRow, NightPage } from './night-page-data.ts';
import { listPromises } from './tally.ts';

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
