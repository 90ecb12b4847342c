import { type Html, h } from '../../html.ts';
import { type EventLine, formatEventId, isSameEvent } from '../events.ts';
import type { View, ViewState } from '../view.ts';

const BEFORE = 9;
const SHOWN = 14;

/** The events before and after the cursor that match the search. */
export function renderEvents({ events, scene }: View, state: ViewState): Html {
  const later = events.list(state, 1, state, SHOWN);
  const earlier = events.list(state, -1, state, Math.max(BEFORE, SHOWN - later.length));
  const selected = state.selected === null ? [] : [events.describe(state.selected)];
  const lines = [...earlier.reverse(), ...selected, ...later.slice(0, SHOWN - earlier.length)];
  const renderLine = (line: EventLine) => {
    const isSelected = isSameEvent(line, state.selected);
    const isLater = later.includes(line);
    const name = `${['message', 'output'].includes(line.kind) ? '' : 'told'}${isSelected ? ' selected' : ''}${isLater ? ' later' : ''}`;
    return h('li', { class: name, 'data-event': formatEventId(line), title: line.text }, [
      h('span', null, scene.formatTime(line.atNs)),
      h('span', null, line.who),
      h('span', null, line.text),
    ]);
  };
  const excerpts = (['messages', 'output'] as const).flatMap((name) => {
    const [from, to] = scene.data.records.excerpts[name]?.map((ns) => scene.formatTime(ns)) ?? [];
    return from === undefined ? [] : `This page has the ${name} from ${from} to ${to}.`;
  });
  const isSearching = state.query.trim() !== '';
  const isEmpty = earlier.length + later.length === 0;
  const remarks = [
    ...(isSearching && isEmpty ? ['No other event has these words.'] : []),
    ...excerpts,
  ];
  return h('div', { class: 'panel events' }, [
    h('h2', null, `${isSearching ? 'Matches' : 'Events'} around ${scene.formatTime(state.atNs)}`),
    h('ol', null, lines.map(renderLine)),
    remarks.length > 0 && h('p', { class: 'note' }, remarks.join(' ')),
  ]);
}
