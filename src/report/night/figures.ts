/** Words the times and the totals of a night. */
import { countNoun } from '../format.ts';
import type { NightPage } from './night-page-data.ts';
import { hasPassedSelfCheck } from './tally.ts';

const MINUTE_MS = 60_000;

/** `about 12 more minutes`. */
export function describeTimeLeft(ms: number): string {
  const minutes = Math.ceil(ms / MINUTE_MS);
  return minutes < 120
    ? `about ${countNoun(minutes, 'more minute')}`
    : `about ${countNoun(Math.round(minutes / 60), 'more hour')}`;
}

/** What was tested, how much, and whether the test works. */
export function listFigures(page: NightPage): readonly string[] {
  const { commit, totals, spentMs, nights, gaps } = page;
  const { runs = 0, containerRuns = 0, operations = 0, faults = 0 } = totals ?? {};
  const time =
    spentMs < 2 * MINUTE_MS
      ? countNoun(Math.round(spentMs / 1000), 'second')
      : countNoun(Math.round(spentMs / MINUTE_MS), 'minute');
  const real = containerRuns > 0 && containerRuns < runs ? ` (${containerRuns} in containers)` : '';
  return [
    ...(commit === null ? [] : [`commit ${commit}`]),
    `${countNoun(runs, 'run')}${real} in ${time}`,
    countNoun(operations, 'operation'),
    countNoun(faults, 'fault'),
    ...(hasPassedSelfCheck(page) ? ['the self-check passed'] : []),
    // In CI, this shows that the earlier nights were lost.
    ...(nights.length === 1 && gaps.length === 0 ? ['first night in this folder'] : []),
  ];
}
