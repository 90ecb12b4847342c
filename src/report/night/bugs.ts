import { capitalize, countNoun, date } from '../format.ts';
import { type Html, h } from '../html.ts';
import { logExcerpt } from '../sections/headline.ts';
import { badge, command } from '../sections/parts.ts';
import { type BugBrief, type BugFact, briefBug, briefDoubt } from './briefing.ts';
import type { BugRow, DoubtRow, TrendPoint } from './night-page-data.ts';

/** So many nights fit on a narrow page. */
const MAX_NIGHTS = 28;

const BADGES = {
  new: 'violation',
  open: 'violation',
  known: 'inconclusive',
  'not reproduced': 'inconclusive',
  untested: 'inconclusive',
  'other branch': 'inconclusive',
  fixed: 'valid',
} as const satisfies Record<BugBrief['status'], string>;

const COMMAND_LABELS: Readonly<Record<string, string>> = {
  repeat: 'Run it against your code',
  bisect: 'Find the commit',
  shrink: 'Find a minimal scenario',
  share: "Make a report for the store's maintainers",
};

/** A card for each bug: what it does, since when, how often, and how to repeat it. */
export function bugCards(bugs: readonly BugRow[], nights: readonly TrendPoint[]): Html {
  return bugs.map((bug) => {
    const { status, example, facts, commands } = briefBug(bug);
    const links = [
      [bug.examples[0].href, 'See the report'],
      [bug.simplest?.href, 'See the minimal run'],
      [bug.proof?.scenario, 'Its scenario'],
    ].flatMap(([href, text]) => (href ? h('a', { href }, text) : []));
    const isKind = bug.name === bug.title.replaceAll(' ', '-');
    return h('article', { class: 'failure', id: `bug-${bug.name}` }, [
      h('h3', { class: 'bug-name' }, [
        badge(BADGES[status], status),
        h('code', null, bug.name),
        !isKind && h('span', null, bug.title),
      ]),
      status !== 'fixed' && [
        h('p', null, capitalize(example.split('\n')[0] ?? '')),
        logExcerpt(bug.examples[0]),
      ],
      h('dl', { class: 'bug-facts' }, [
        ...facts.map(factRow),
        nights.length > 1 && [h('dt', null, 'nights'), h('dd', null, nightStrip(bug, nights))],
      ]),
      links.length > 0 && h('p', { class: 'bug-links' }, links),
      ...commands.map(([label, text]) => command(COMMAND_LABELS[label] ?? label, text)),
    ]);
  });
}

/** A card for a stall that may be a bug: what happened, what else may explain it, and its run. */
export function doubtCard(doubt: DoubtRow): Html {
  const { name, href } = doubt;
  const { example, facts } = briefDoubt(doubt);
  return h('article', { class: 'failure', id: `doubt-${name}` }, [
    h('h3', { class: 'bug-name' }, [badge('inconclusive', 'in doubt'), h('code', null, name)]),
    h('p', null, capitalize(example.split('\n')[0] ?? '')),
    logExcerpt(doubt),
    h('dl', { class: 'bug-facts' }, facts.map(factRow)),
    href !== null && h('p', { class: 'bug-links' }, h('a', { href }, 'See the report')),
    command('Repeat the run', doubt.command),
  ]);
}

function factRow([label, text]: BugFact): Html {
  return [
    h('dt', null, label),
    h('dd', null, label === 'known' ? h('a', { href: text }, text) : text),
  ];
}

/** A cell for each night, oldest first, with the number of runs that showed the bug. */
function nightStrip(bug: BugRow, nights: readonly TrendPoint[]): Html {
  const cells = bug.nights.map(({ failed, state }, i) => {
    const { startedAt = '', commit = null } = nights[i] ?? {};
    const [kind, mark, text] = describeCell(failed, state);
    const title = `${date(startedAt).slice(0, 10)}${commit === null ? '' : `, commit ${commit}`}: ${text}`;
    return h('span', { class: kind, title, role: 'img', 'aria-label': title }, mark);
  });
  return h('div', { class: 'bug-nights' }, cells.slice(-MAX_NIGHTS));
}

function describeCell(
  failed: number,
  state: BugRow['state'] | null,
): readonly [kind: string, mark: string, text: string] {
  if (failed > 0) return ['seen', String(failed), `seen in ${countNoun(failed, 'run')}`];
  if (state === null) return ['before', '·', 'not seen'];
  if (state === 'fixed') return ['fixed', '✓', 'fixed'];
  return state === 'open'
    ? ['open', '0', 'open, but not seen']
    : ['unproven', '?', 'not reproduced'];
}
