import type { Verdict } from '../../run/records/results.ts';
import { renderExplorer, STATIC_LAYOUT } from '../explorer/explorer.ts';
import type { View } from '../explorer/view.ts';
import { countNoun } from '../format.ts';
import { type Html, h } from '../html.ts';
import { badge, command } from '../sections/parts.ts';

/** The words of the first screen. They are plain HTML, so they need no script. */
export interface Brief {
  readonly verdict: Verdict;
  /** Such as `stale read`. */
  readonly kind: string;
  /** At most 20 words. */
  readonly headline: string;
  /** The blocks of each column. One without content is left out. */
  readonly columns: readonly (readonly Block[])[];
  readonly command: readonly [label: string, text: string] | undefined;
  /** What the verdict rests on. */
  readonly remarks: readonly Html[];
  /** A cycle of transactions, which comes before the explorer. */
  readonly figure?: Html;
}

export type Block = readonly [title: string, content: readonly Html[]];

export const RECORDS = 'What the records show';
export const CAUSE = 'Probable cause';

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

/**
 * The first screen: the brief, and the explorer below it.
 *
 * @param run names the run in the address, and is set for the second run of a page
 */
export function renderBrief(brief: Brief, view: View | null, run?: string): Html {
  const { verdict, kind, headline, remarks, figure } = brief;
  const columns = brief.columns
    .map((blocks) => blocks.filter(([, content]) => content.some(Boolean)))
    .filter((blocks) => blocks.length > 0);
  const renderBlock = ([title, content]: Block) => [h('h2', null, title), content];
  const shown = remarks.filter(Boolean);
  return h('div', { class: 'first-screen' }, [
    h('header', { class: 'brief' }, [
      h('div', { class: 'headline' }, [badge(verdict, kind), h(run ? 'h2' : 'h1', null, headline)]),
      h(
        'div',
        { class: 'columns' },
        columns.map((blocks) => h('div', null, blocks.map(renderBlock))),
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
          renderExplorer(view, view.initial, STATIC_LAYOUT),
        ),
  ]);
}
