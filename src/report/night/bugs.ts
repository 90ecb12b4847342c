/** The bugs of a night: a card for each that needs attention, and a row for each other one. */
import { renderAccount } from '../brief/brief.ts';
import { capitalize, countNoun, shortDate } from '../format.ts';
import { type Html, h } from '../html.ts';
import { logExcerpt } from '../sections/headline.ts';
import { badge, command, details } from '../sections/parts.ts';
import { type BugFact, briefBug, briefDoubt, nameSymptom } from './briefing.ts';
import { renderStrip } from './claims.ts';
import type { BugRow, DoubtRow, TrendPoint } from './night-page-data.ts';

const COMMAND_LABELS: Readonly<Record<string, string>> = {
  repeat: 'Run it against your code',
  bisect: 'Find the commit',
  shrink: 'Find a smaller scenario',
  share: "Create a report for the store's maintainers",
};

/** The facts that a card shows at once. The others are folded. */
const MAIN_FACTS = ['now', 'claim', 'faults', 'rate', 'since', 'worse', 'like'];

/** A bug that fails the night: its diagnosis, since when and how often, and how to repeat it. */
export function bugCard(bug: BugRow, nights: readonly TrendPoint[]): Html {
  const { status, facts, commands } = briefBug(bug);
  const { name, diagnosis, examples } = bug;
  const isMain = ([label]: BugFact) => MAIN_FACTS.includes(label);
  const isRepeat = ([label]: BugFact) => label === 'repeat';
  return h('article', { class: 'card', id: `bug-${name}` }, [
    renderTitle(badge('violation', status), diagnosis?.title ?? capitalize(bug.title), name),
    diagnosis ? renderAccount(diagnosis, examples[0].href) : renderExample(examples[0]),
    renderFacts(facts.filter(isMain)),
    h('div', { class: 'next' }, [renderLinks(bug), renderCommands(commands.filter(isRepeat))]),
    details('More', [
      diagnosis && renderExample(examples[0]),
      renderFacts(
        facts.filter((fact) => !isMain(fact)),
        renderNights(bug, nights),
      ),
      renderCommands(commands.filter((fact) => !isRepeat(fact))),
    ]),
  ]);
}

/** A stall that may be a bug: what happened, what else may explain it, and its run. */
export function doubtCard(doubt: DoubtRow): Html {
  const { name, href, sentence } = doubt;
  const mark = badge('inconclusive', doubt.link === null ? 'in doubt' : 'known');
  return h('article', { class: 'card', id: `doubt-${name}` }, [
    renderTitle(mark, 'The store failed, but may not be to blame', name),
    renderExample({ sentence, summary: sentence }),
    renderFacts(briefDoubt(doubt).facts),
    h('div', { class: 'next' }, [
      h('p', null, href !== null && h('a', { href }, 'Open the report')),
      command('Repeat the run', doubt.command),
    ]),
  ]);
}

/** The bugs that are known, fixed or not seen any more. Each row unfolds. */
export function earlierBugs(bugs: readonly BugRow[], nights: readonly TrendPoint[]): Html {
  const firstFixed = bugs.find(({ state }) => state === 'fixed');
  const rows = bugs.map((bug) => {
    const { facts, commands } = briefBug(bug);
    const [example] = bug.examples;
    const tonight = bug.nights.at(-1)?.failed ?? 0;
    const seen =
      tonight > 0 ? `this night, ${countNoun(tonight, 'time')}` : shortDate(bug.lastSeen);
    return h('li', { id: bug === firstFixed ? 'fixed' : undefined }, [
      h('details', { id: `bug-${bug.name}` }, [
        h('summary', null, [capitalize(nameSymptom(bug)), ' ', h('code', null, bug.name)]),
        renderExample(example),
        renderFacts(facts, renderNights(bug, nights)),
        renderLinks(bug),
        renderCommands(commands),
      ]),
      renderState(bug),
      h('span', { class: 'seen' }, seen),
      example.href !== null && h('a', { href: example.href }, 'Report'),
    ]);
  });
  const titles = ['State', 'Last seen'].map((title) => h('span', null, title));
  return h('div', { class: 'card earlier' }, [
    h('header', null, [h('h2', null, 'Earlier bugs'), titles]),
    h('ul', null, rows),
  ]);
}

function renderTitle(mark: Html, title: string, name: string): Html {
  return h('div', { class: 'headline' }, [
    mark,
    h('h2', null, [title, ' ', h('code', null, name)]),
  ]);
}

function renderState(bug: BugRow): Html {
  const { state, link, fixedIn } = bug;
  if (state === 'fixed') {
    const commit = fixedIn?.commit && [' in ', h('code', null, fixedIn.commit)];
    return h('span', { class: 'state valid' }, ['fixed', commit]);
  }
  const known = link === null ? 'known' : h('a', { href: link }, 'known');
  return h('span', { class: 'state inconclusive' }, bug.isAccepted ? known : state);
}

function renderExample(example: { readonly sentence: string; readonly summary: string }): Html {
  return [h('p', null, capitalize(example.summary.split('\n')[0] ?? '')), logExcerpt(example)];
}

function renderFacts(facts: readonly BugFact[], nights: Html = null): Html {
  const rows = facts.map(([label, text]) => [
    h('dt', null, label),
    h('dd', null, label === 'known' ? h('a', { href: text }, text) : text),
  ]);
  return (
    (rows.length > 0 || nights) &&
    h('dl', { class: 'bug-facts' }, [
      rows,
      nights && [h('dt', null, 'nights'), h('dd', null, nights)],
    ])
  );
}

function renderLinks({ examples, simplest, proof }: BugRow): Html {
  const links = [
    [examples[0].href, 'Open the report'],
    [simplest?.href, 'The run with the fewest faults'],
    [proof?.scenario, 'Its scenario'],
  ].flatMap(([href, text]) => (href ? h('a', { href }, text) : []));
  return links.length > 0 && h('p', { class: 'bug-links' }, links);
}

function renderCommands(commands: readonly BugFact[]): Html {
  return commands.map(([label, text]) => command(COMMAND_LABELS[label] ?? label, text));
}

function renderNights(bug: BugRow, nights: readonly TrendPoint[]): Html {
  const ticks = bug.nights.map(({ failed, state }, at) => {
    const { startedAt = '', commit = null } = nights[at] ?? {};
    const [tone, text] = describeNight(failed, state);
    return { startedAt, tone, text: commit === null ? text : `${text}, commit ${commit}` };
  });
  return ticks.length > 1 && renderStrip(ticks);
}

function describeNight(failed: number, state: BugRow['state'] | null) {
  if (failed > 0) return ['violation', `seen in ${countNoun(failed, 'run')}`] as const;
  if (state === null) return [undefined, 'not seen'] as const;
  if (state === 'fixed') return ['valid', 'fixed'] as const;
  return ['inconclusive', state === 'open' ? 'open, but not seen' : 'not reproduced'] as const;
}
