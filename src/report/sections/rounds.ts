/** The rounds of a scenario or of the classics, each with its result and its steps. */
import { describeSteps, STEP_COLUMNS } from '../../run/findings/step-wording.ts';
import type { VerdictFile } from '../../run/records/results.ts';
import { capitalize, count, moment } from '../format.ts';
import { type Html, h } from '../html.ts';
import { section, table } from './parts.ts';

type Round = NonNullable<VerdictFile['shownRound']>;

const RESULTS = {
  failed: '✗ failed',
  'played out': 'played out',
  blind: 'played blind',
  'went wrong': 'did not play out',
  'cut short': 'cut short by the end of the faults',
};
const CAPTION = 'Only reads and writes that succeeded during a step are counted';

/** The round that the verdict has chosen is open. */
export function renderRounds({ shownRound, otherRounds = [], rounds }: VerdictFile): Html {
  if (shownRound === undefined) return null;
  const listed = [shownRound, ...otherRounds].sort((a, b) => a.round - b.round);
  const share = `${count(listed.length)} of ${count(rounds.total)} rounds are listed.`;
  return section('rounds', 'Rounds', [
    listed.length < rounds.total && h('p', { class: 'muted' }, share),
    listed.map((round) => renderRound(round, round === shownRound)),
  ]);
}

function renderRound(round: Round, isOpen: boolean): Html {
  const { classic, result, problem, failedNs, steps } = round;
  const marked = steps.findLast(
    ({ startNs, endNs }) => failedNs !== undefined && startNs <= failedNs && failedNs <= endNs,
  );
  const rows = describeSteps(round).map(([number, ...cells], at) => {
    const isMarked = steps[at] === marked;
    const text = capitalize(cells.at(-1) ?? '');
    const mark = isMarked && h('div', { class: 'failure' }, describeFailure(round, 'in this step'));
    return {
      class: isMarked ? 'failed' : undefined,
      cells: [isMarked ? `✗ ${number}` : number, ...cells.slice(0, -1), [text, mark]],
    };
  });
  const side = (failedNs ?? 0) < (steps[0]?.startNs ?? 0) ? 'before' : 'after';
  const outside =
    failedNs !== undefined && !marked && describeFailure(round, `${side} these steps`);
  const columns = STEP_COLUMNS.map((title, at) => ({ title, isNumber: [1, 2, 4, 5].includes(at) }));
  return h('details', { class: 'round', open: isOpen }, [
    h('summary', null, [
      `Round ${round.round}`,
      classic && [', ', h('code', null, classic)],
      result && [
        ': ',
        h('span', { class: result === 'failed' ? 'failure' : undefined }, RESULTS[result]),
      ],
    ]),
    problem && h('p', null, capitalize(problem)),
    table(`The steps of round ${round.round}. ${CAPTION}`, columns, rows),
    outside && h('p', { class: 'failure' }, outside),
  ]);
}

function describeFailure({ failedNs = 0 }: Round, when: string): string {
  return `The failure came ${when}, at ${moment(failedNs)}.`;
}
