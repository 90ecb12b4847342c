import type { VerdictFile } from '../../run/records/results.ts';
import { type ListedFinding, listDrawn } from '../data/findings.ts';
import type { Scene } from '../explorer/scene.ts';
import { capitalize, count, countNoun } from '../format.ts';
import { type Html, h } from '../html.ts';
import { details, yesNo } from './parts.ts';

/** The others of a kind are folded. */
const MAX_OPEN = 3;

/** Whether the store's invariants held, in a phrase. Only the tab Findings counts the failures. */
export function invariantsPhrase({ invariants }: VerdictFile): Html {
  if (invariants === null) return 'not checked: there are no traces';
  const events = `${count(invariants.events)} trace events`;
  const broken = new Set(invariants.findings.map(({ invariant }) => invariant));
  return broken.size === 0
    ? [yesNo(true, 'none broken'), ` in ${events}`]
    : [
        yesNo(false, '', 'failed'),
        ` in ${events}: `,
        h('a', { href: '#findings' }, [...broken].join(', ')),
      ];
}

/** Every finding in its full wording, grouped by kind. Each is a link that draws it. */
export function renderFindings(findings: readonly ListedFinding[], scene: Scene): Html {
  const numbers = new Map(listDrawn(findings).map((finding, at) => [finding, at + 1]));
  const renderRow = ({ atNs, text, more, traceEvents, drawn }: ListedFinding) => {
    const row = [
      h('span', { class: 'time' }, atNs === null ? '' : scene.formatTime(atNs)),
      h('span', null, text),
    ];
    const href = drawn && `#tab=timeline&finding=${drawn === 'first' ? 0 : numbers.get(drawn)}`;
    return h('li', null, [
      href ? h('a', { class: 'finding', href }, row) : h('div', { class: 'finding' }, row),
      more && h('p', { class: 'note' }, `${countNoun(more, 'later one')} like this`),
      traceEvents &&
        details(
          'Trace events',
          h('pre', null, traceEvents.map((event) => JSON.stringify(event)).join('\n')),
        ),
    ]);
  };
  const groups = new Map<string, ListedFinding[]>();
  for (const finding of findings)
    groups
      .set(finding.kind, groups.get(finding.kind) ?? [])
      .get(finding.kind)
      ?.push(finding);
  const list = (some: readonly ListedFinding[]) =>
    h('ul', { class: 'findings' }, some.map(renderRow));
  return [
    findings.some(({ drawn }) => drawn !== null) &&
      h('p', { class: 'note' }, 'Click a finding to see it in the timeline.'),
    [...groups].map(([kind, all]) => [
      h('h2', null, [capitalize(`${kind} `), h('small', null, count(all.length))]),
      list(all.slice(0, MAX_OPEN)),
      all.length > MAX_OPEN &&
        details(`${count(all.length - MAX_OPEN)} more`, list(all.slice(MAX_OPEN))),
    ]),
  ];
}
