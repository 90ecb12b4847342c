import { SITUATION_NAMES, SITUATIONS, type SituationCounts } from '../../contract/situations.ts';
import { countNoun } from '../format.ts';
import { type Html, h } from '../html.ts';
import { table, yesNo } from './parts.ts';

const COLUMNS = [{ title: 'Reached' }, { title: 'Situation' }, { title: 'Name' }];

/** Which situations were reached. Those that never were come first. */
export function situationsTable(caption: string, counts: SituationCounts, isOneRun = false): Html {
  const unseen = SITUATION_NAMES.filter((name) => counts[name] === undefined);
  const rows = SITUATION_NAMES.filter((name) => !unseen.includes(name))
    .map((name) => ({ name, runs: counts[name] ?? 0 }))
    .sort((a, b) => a.runs - b.runs)
    .map(({ name, runs }) => ({
      cells: [
        yesNo(runs > 0, isOneRun ? 'yes' : `in ${countNoun(runs, 'run')}`, 'never'),
        SITUATIONS[name],
        h('code', null, name),
      ],
    }));
  return [
    rows.length > 0 && table(caption, COLUMNS, rows),
    unseen.length > 0 &&
      h('p', { class: 'note' }, `The records cannot show these situations: ${unseen.join(', ')}.`),
  ];
}
