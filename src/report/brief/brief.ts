/** The top of a page, above its tabs. It is plain HTML, so it needs no script. */
import type { Diagnosis, DiagnosisEvidence, DiagnosisStep } from '../../run/findings/diagnosis.ts';
import type { Verdict } from '../../run/records/results.ts';
import { type Html, h } from '../html.ts';
import { badge, command } from '../sections/parts.ts';

/** A longer operation gets a line of its own, without columns. */
const MAX_ALIGNED = 56;

/** A number that a page leads with, and what it means. */
export type Figure = readonly [figure: Html, meaning: string];

/** The top of a page that has no diagnosis. */
export interface Brief {
  readonly verdict: Verdict;
  /** At most 20 words. */
  readonly headline: string;
  readonly paragraphs: readonly Html[];
  readonly figures?: readonly Figure[];
  readonly command: readonly [label: string, text: string] | undefined;
}

/** A paragraph of sentences; nothing if there are none. */
export function paragraph(...sentences: readonly (string | undefined)[]): Html {
  const text = sentences.filter(Boolean).join(' ');
  return text !== '' && h('p', null, text);
}

/**
 * A link that selects an event in the timeline, or in another tab that follows the cursor.
 *
 * @param report the page with that tab: empty for this one, and null if it is gone
 */
export function linkEvent(
  event: string | undefined,
  content: Html,
  tab = 'timeline',
  report: string | null = '',
): Html {
  if (event === undefined || report === null) return content;
  return h('a', { href: `${report}#tab=${tab}&event=${event}` }, content);
}

/** @param caveat one line on what the verdict rests on */
export function renderBrief(brief: Brief, caveat: Html): Html {
  const { verdict, headline, paragraphs, figures = [] } = brief;
  const tiles = figures.map(([figure, meaning]) =>
    h('li', null, [h('strong', null, figure), ` ${meaning}`]),
  );
  return h('header', { class: 'brief' }, [
    h('div', { class: 'headline' }, [badge(verdict), h('h1', null, headline)]),
    paragraphs,
    caveat && h('p', { class: 'caveat' }, caveat),
    tiles.length > 0 && h('ul', { class: 'figures' }, tiles),
    brief.command && h('div', { class: 'next' }, command(...brief.command)),
  ]);
}

/** @param caveat one line on what the verdict rests on */
export function renderDiagnosis(diagnosis: Diagnosis, caveat: Html): Html {
  const { kind, title, needs, next } = diagnosis;
  return h('header', { class: 'brief' }, [
    h('div', { class: 'headline' }, [badge('violation', kind), h('h1', null, title)]),
    renderAccount(diagnosis, ''),
    h('div', { class: 'next' }, [
      needs && h('p', { class: 'needs' }, [h('span', null, 'Needs: '), needs]),
      next && command(next.label, next.command),
    ]),
    caveat && h('p', { class: 'caveat' }, caveat),
  ]);
}

/**
 * The cause, the steps and the evidence of a diagnosis.
 *
 * @param report as for `linkEvent`
 */
export function renderAccount({ cause, steps, evidence }: Diagnosis, report: string | null): Html {
  const why = report !== null && h('a', { href: `${report}#details` }, 'Details');
  const items = steps.map((step) => renderStep(step, report));
  const frames = evidence.map((item) => renderEvidence(item, report));
  return [
    cause &&
      h('p', { class: 'cause' }, [h('strong', null, `${cause.label}: `), cause.text, ' ', why]),
    h('div', { class: 'columns' }, [
      h('ol', { class: 'steps', 'aria-label': 'Steps' }, items),
      frames.length > 0 && h('div', { class: 'evidence' }, frames),
    ]),
  ];
}

function renderStep(step: DiagnosisStep, report: string | null): Html {
  const { number, time, what, answer, note, why, isWrong, group, event } = step;
  const names = [number === undefined && 'between', isWrong && 'wrong', group];
  const remark = note && h('span', { class: 'remark' }, note);
  return h('li', { class: names.filter(Boolean).join(' ') || undefined }, [
    h('span', { class: 'number' }, number),
    h('span', { class: 'time' }, linkEvent(event, time, 'timeline', report)),
    answer === undefined
      ? h('span', { class: 'event' }, [what, ' ', remark])
      : what.length + answer.length > MAX_ALIGNED
        ? h('span', { class: 'event' }, [h('code', null, `${what} → ${answer}`), ' ', remark])
        : [h('code', { class: 'call' }, what), h('code', { class: 'answer' }, answer), remark],
    why && h('span', { class: 'why' }, why),
  ]);
}

/** Also for the tab Details. */
export function renderEvidence(
  { title, isQuoted, lines }: DiagnosisEvidence,
  report: string | null = '',
): Html {
  if (!isQuoted)
    return h('div', { class: 'clues' }, [
      h('h2', null, title),
      lines.map(({ text }) => h('p', null, text)),
    ]);
  const width = Math.max(...lines.map(({ label = '' }) => label.length));
  return h('figure', { class: 'frame' }, [
    h('figcaption', null, title),
    lines.map(({ label, text, isMarked, event }) =>
      h('div', { class: isMarked ? 'marked' : undefined }, [
        label &&
          h('span', null, [
            ' '.repeat(width - label.length),
            linkEvent(event, label, 'logs', report),
          ]),
        h('code', null, text),
      ]),
    ),
  ]);
}
