import type { Advice } from '../../contract/trace-check.ts';
import type { Verdict } from '../../run/records/results.ts';
import { renderExplorer } from '../explorer/explorer.ts';
import type { View } from '../explorer/view.ts';
import { countNoun } from '../format.ts';
import { type Html, h } from '../html.ts';
import { badge, command, details } from '../sections/parts.ts';
import { splitSentences } from './sentence.ts';

/** The words of the first screen. They are plain HTML, so they need no script. */
export interface Brief {
  readonly verdict: Verdict;
  /** Such as `stale read`. */
  readonly kind: string;
  /** At most 20 words. */
  readonly headline: string;
  /** A column without content is left out. */
  readonly columns: readonly Column[];
  readonly command: readonly [label: string, text: string] | undefined;
  /** What the verdict rests on. */
  readonly remarks: readonly Html[];
  /** A cycle of transactions, which comes before the explorer. */
  readonly figure?: Html;
}

export type Column = readonly [title: string, content: readonly Html[]];

export const RECORDS = 'What the records show';
export const CAUSE = 'Probable cause';

/** How much of a guess the first screen has room for. */
const MAX_GUESS_LENGTH = 300;
/** The width of the picture in a window of 1,280 pixels. Without a script, it is scaled. */
const STATIC_WIDTH_PX = 1230;

/** A paragraph of sentences; nothing if there are none. */
export function paragraph(...sentences: readonly (string | undefined)[]): Html {
  const text = sentences.filter(Boolean).join(' ');
  return text !== '' && h('p', null, text);
}

/** A link to the findings that the headline is not about; nothing if there are none. */
export function linkFindings(others: number, where = ''): Html {
  return (
    others > 0 &&
    h('p', null, h('a', { href: '#findings' }, countNoun(others, 'more finding') + where))
  );
}

/** The title of a guess. Questions alone name no cause. */
export function nameGuess(advice: Advice | undefined): string {
  const hasCause = splitSentences(advice?.look ?? '?').some((one) => !one.endsWith('?'));
  return hasCause ? CAUSE : 'Where to look';
}

/** The guess about a violation. What does not fit, the other guess and the rule are folded. */
export function renderGuess(advice: Advice | undefined, isFolded = false): readonly Html[] {
  if (advice === undefined) return [];
  const { look, alternative, contrast, rule } = advice;
  const sentences = splitSentences(look);
  const guessAt = sentences.findIndex((one) => /^So |\?$/.test(one));
  const isShown = (_: string, at: number) =>
    !isFolded &&
    (at <= Math.max(0, guessAt) || sentences.slice(0, at + 1).join(' ').length <= MAX_GUESS_LENGTH);
  const shown = sentences.filter(isShown);
  return [
    paragraph(...shown),
    details(
      alternative === undefined ? 'More, and the rule' : 'Another possible cause, and the rule',
      paragraph(...sentences.slice(shown.length), contrast),
      alternative !== undefined && h('p', null, [h('strong', null, 'If not: '), alternative]),
      h('p', null, [h('strong', null, 'The rule: '), rule]),
    ),
  ];
}

/**
 * The first screen: the brief, and the explorer below it.
 *
 * @param run names the run in the address, and is set for the second run of a page
 */
export function renderBrief(brief: Brief, view: View | null, run?: string): Html {
  const { verdict, kind, headline, remarks, figure } = brief;
  const columns = brief.columns.filter(([, content]) => content.some(Boolean));
  const shown = remarks.filter(Boolean);
  return [
    h('header', { class: 'brief' }, [
      h('div', { class: 'headline' }, [badge(verdict, kind), h(run ? 'h2' : 'h1', null, headline)]),
      h(
        'div',
        { class: 'columns' },
        columns.map(([title, content]) => h('div', null, [h('h2', null, title), content])),
      ),
      brief.command && command(...brief.command),
      shown.length > 0 &&
        h(
          'ul',
          { class: 'remarks' },
          shown.map((one) => h('li', null, one)),
        ),
    ]),
    figure,
    view === null
      ? h('p', null, 'No operation was recorded.')
      : h(
          'div',
          { class: 'explorer', 'data-run': run },
          renderExplorer(view, view.initial, STATIC_WIDTH_PX),
        ),
  ];
}
