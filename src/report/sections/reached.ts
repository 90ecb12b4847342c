import type { PointCounts } from '../../contract/crash-points.ts';
import { SITUATION_NAMES, SITUATIONS, type SituationCounts } from '../../contract/situations.ts';
import { describePoints } from '../../run/findings/point-wording.ts';
import { count, countNoun } from '../format.ts';
import { type Html, h } from '../html.ts';
import { table, yesNo } from './parts.ts';

const COLUMNS = [{ title: 'Reached' }, { title: 'What happened' }, { title: 'Name' }];

/** Which situations a run has reached. The others come first. */
export function situationsTable(caption: string, counts: SituationCounts): Html {
  const unseen = SITUATION_NAMES.filter((name) => counts[name] === undefined);
  const rows = SITUATION_NAMES.filter((name) => !unseen.includes(name))
    .map((name) => ({ name, runs: counts[name] ?? 0 }))
    .sort((a, b) => a.runs - b.runs)
    .map(({ name, runs }) => ({
      cells: [yesNo(runs > 0, 'yes', 'never'), SITUATIONS[name], h('code', null, name)],
    }));
  return [
    rows.length > 0 && table(caption, COLUMNS, rows),
    unseen.length > 0 &&
      h('p', { class: 'note' }, `This run cannot detect these situations: ${unseen.join(', ')}.`),
  ];
}

/** Which crash points were seen, and where an ambush has struck. The rare ones come first. */
export function pointsTable(caption: string, counts: PointCounts): Html {
  const rows = Object.entries(counts)
    .sort(([, a], [, b]) => a.calls - b.calls)
    .map(([point, { calls, strikes }]) => ({
      cells: [
        yesNo(strikes > 0, countNoun(strikes, 'time'), 'never'),
        h('code', null, point),
        count(calls),
      ],
    }));
  if (rows.length === 0)
    return h('p', { class: 'note' }, `Crash points: ${describePoints(counts)}.`);
  return table(
    caption,
    [{ title: 'Hit' }, { title: 'Crash point' }, { title: 'Calls', isNumber: true }],
    rows,
  );
}
