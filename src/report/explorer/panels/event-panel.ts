import { count, countNoun } from '../../format.ts';
import { type Html, h } from '../../html.ts';
import { type EventLine, formatEventId, isSameEvent } from '../events.ts';
import type { View, ViewState } from '../view.ts';

/** How many events the list has on each side of the cursor. */
export interface Reach {
  readonly before: number;
  readonly after: number;
}

const QUIET: readonly EventLine['kind'][] = ['message', 'arrival', 'output'];

/** The events before and after the cursor that match the filters. */
export function renderEvents({ events, scene }: View, state: ViewState, reach: Reach): Html {
  const later = events.list(state, 1, state, reach.after);
  const earlier = events.list(state, -1, state, reach.before).reverse();
  const selected = state.selected === null ? [] : [events.describe(state.selected)];
  const renderLine = (line: EventLine, isLater: boolean) => {
    const id = formatEventId(line);
    const isSelected = isSameEvent(line, state.selected);
    const name = `${QUIET.includes(line.kind) ? '' : 'told'}${isSelected ? ' selected' : ''}${isLater ? ' later' : ''}`;
    return h('li', { key: id, class: name, 'data-event': id, title: line.text }, [
      h('span', null, scene.formatTime(line.atNs)),
      h('span', null, line.who),
      h('span', null, line.text),
    ]);
  };
  const excerpts = (['messages', 'output'] as const).flatMap((name) => {
    const [from, to] = scene.data.records.excerpts[name]?.map((ns) => scene.formatTime(ns)) ?? [];
    return from === undefined ? [] : `This page has the ${name} from ${from} to ${to}.`;
  });
  return h('div', { class: 'panel events' }, [
    h(
      'h2',
      { 'aria-live': 'polite' },
      `${nameList({ events }, state)} around ${scene.formatTime(state.atNs)}`,
    ),
    h('ol', { tabIndex: 0, 'aria-label': 'Events' }, [
      ...[...earlier, ...selected].map((line) => renderLine(line, false)),
      ...later.map((line) => renderLine(line, true)),
    ]),
    excerpts.length > 0 && h('p', { class: 'note' }, excerpts.join(' ')),
  ]);
}

/** `Events`, `17 matches`, or `Match 3 of 17,`. */
function nameList({ events }: Pick<View, 'events'>, state: ViewState): string {
  if (state.query.trim() === '') return state.isOnlyUnusual ? 'Unusual log entries' : 'Events';
  const { total, place } = events.countMatches(state);
  return place === null
    ? countNoun(total, 'match', 'matches')
    : `Match ${count(place)} of ${count(total)},`;
}
