import { count, countNoun } from '../../format.ts';
import { type Html, h } from '../../html.ts';
import { type Cursor, type EventLine, formatEventId, isSameEvent } from '../events.ts';
import type { View, ViewState } from '../view.ts';

/** The part of all events that a list has. It stays in place while the cursor moves within it. */
export interface Reach {
  /** Default: the cursor */
  readonly around?: Cursor;
  readonly before: number;
  readonly after: number;
}

const QUIET: readonly EventLine['kind'][] = ['message', 'arrival', 'output'];

/** The events that match the filters, with buttons for earlier and later ones. */
export function renderEvents(view: View, state: ViewState, reach: Reach): Html {
  const { events, scene } = view;
  const filter = view.getFilter(state);
  const { around = state, before, after } = reach;
  const later = events.list(around, 1, filter, after + 1);
  const earlier = events.list(around, -1, filter, before + 1);
  const isListed =
    around.selected !== null && state.query.trim() === ''
      ? events.fits(around.selected, filter)
      : events.countMatches({ ...filter, ...around }).place !== null;
  const lines = [
    ...earlier.slice(0, before).reverse(),
    ...(isListed && around.selected ? [events.describe(around.selected)] : []),
    ...later.slice(0, after),
  ];
  const renderLine = (line: EventLine) => {
    const id = formatEventId(line);
    const names = [
      !QUIET.includes(line.kind) && 'told',
      isSameEvent(line, state.selected) && 'selected',
      line.atNs > state.atNs && (state.isInspecting || state.selected !== null) && 'later',
    ];
    return h('li', { key: id, class: names.filter(Boolean).join(' '), 'data-event': id }, [
      h('span', null, scene.formatTime(line.atNs)),
      h('span', null, line.who),
      h('span', null, line.text),
    ]);
  };
  const excerpts = (['messages', 'output'] as const).flatMap((name) => {
    const [from, to] = scene.data.records.excerpts[name]?.map((ns) => scene.formatTime(ns)) ?? [];
    return from === undefined ? [] : `This page has the ${name} from ${from} to ${to}.`;
  });
  const more = (side: string, label: string) =>
    h('button', { type: 'button', class: 'more', 'data-more': side }, label);
  return h('div', { class: 'events' }, [
    h(
      'h2',
      { 'aria-live': 'polite' },
      `${nameList(view, state)} around ${scene.formatTime(around.atNs)}`,
    ),
    earlier.length > before && more('before', 'Show earlier ones'),
    h('ol', null, lines.map(renderLine)),
    later.length > after && more('after', 'Show later ones'),
    excerpts.length > 0 && h('p', { class: 'note' }, excerpts.join(' ')),
  ]);
}

/** `Events`, `17 matches`, or `Match 3 of 17,`. */
function nameList(view: View, state: ViewState): string {
  if (state.query.trim() === '') {
    if (state.tab !== 'logs') return 'Events';
    return state.isOnlyUnusual ? 'Unusual log entries' : 'Log entries';
  }
  const { total, place } = view.events.countMatches(view.getFilter(state));
  return place === null
    ? countNoun(total, 'match', 'matches')
    : `Match ${count(place)} of ${count(total)},`;
}
