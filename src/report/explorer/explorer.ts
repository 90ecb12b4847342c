import { type Html, h } from '../html.ts';
import { renderEvents } from './panels/event-panel.ts';
import { renderNodes } from './panels/node-panel.ts';
import { renderSelection } from './panels/selection-panel.ts';
import { drawPicture } from './picture/picture.ts';
import type { View, ViewState } from './view.ts';

/** What the buttons do. */
export const ACTIONS = {
  focus: (view) => view.initial,
  clients: (view, state) => {
    const { fromNs, toNs } = view.isWholeRun(state) ? view.initial : state;
    return { ...state, rows: 'clients', fromNs, toNs };
  },
  whole: (view, state) => view.showWholeRun(state),
  previous: (view, state) => view.step(state, -1),
  next: (view, state) => view.step(state, 1),
  out: (view, state) => view.zoom(state, 2),
  in: (view, state) => view.zoom(state, 0.5),
} as const satisfies Record<string, (view: View, state: ViewState) => ViewState>;

/** A list of more keys would be slow, and of no use. A search finds the others. */
const MAX_LISTED_KEYS = 500;

function button(action: keyof typeof ACTIONS, label: string, more: object): Html {
  return h('button', { type: 'button', 'data-action': action, ...more }, label);
}

function renderToolbar(view: View, state: ViewState): Html {
  const { focus, keys, operations } = view.scene.data;
  const isWhole = view.isWholeRun(state);
  const named = (title: string) => ({ title, 'aria-label': title });
  const { kind, at = 0 } = state.selected ?? {};
  const near = [state.key, kind === 'call' || kind === 'answer' ? operations.key[at] : null];
  const listed = new Set([...keys.slice(0, MAX_LISTED_KEYS).keys(), ...near]);
  const options = [...listed]
    .filter((key) => typeof key === 'number')
    .map((key) => h('option', { value: key, selected: key === state.key }, keys[key]));
  return h('div', { class: 'toolbar' }, [
    h('span', null, [
      focus && button('focus', focus.title, { 'aria-pressed': state.rows === 'steps' }),
      focus &&
        button('clients', 'All clients', { 'aria-pressed': state.rows === 'clients' && !isWhole }),
      button('whole', 'Whole run', { 'aria-pressed': isWhole }),
      keys.length > 1 &&
        h('select', { 'aria-label': 'Key' }, [
          h('option', { value: '', selected: state.key === null }, 'all keys'),
          options,
        ]),
    ]),
    h('span', null, [
      button('previous', '◀', named('Previous event (←)')),
      h('output', null, view.scene.formatTime(state.atNs)),
      button('next', '▶', named('Next event (→)')),
      button('out', '−', named('Zoom out (−)')),
      button('in', '+', named('Zoom in (+)')),
      h('input', {
        type: 'search',
        placeholder: 'Search /',
        'aria-label': 'Search the events',
        value: state.query,
      }),
    ]),
  ]);
}

function renderLegend({ scene }: View, state: ViewState): Html {
  const { records, orders, wrong, violationName } = scene.data;
  const swatch = (name: string, label: string) =>
    h('li', null, [h('span', { class: `swatch ${name}`, 'aria-hidden': 'true' }), label]);
  const hasClients = state.rows === 'clients';
  return h('ul', { class: 'legend' }, [
    hasClients && [
      swatch('ok-read', 'read'),
      swatch('ok-write', 'write'),
      swatch('fail', 'failed'),
      swatch('info', 'outcome unknown'),
      wrong.length > 0 && swatch('violation', violationName),
      orders.length > 0 && state.key !== null && swatch('point', 'linearization point'),
    ],
    records.messages.length > 0 &&
      h('li', null, '―• message, × dropped, orange line: delivered twice'),
    h(
      'li',
      { class: 'keys' },
      '← → events, ↑ ↓ numbered steps, drag to move, Ctrl + wheel to zoom',
    ),
  ]);
}

/**
 * The picture with the views that follow its cursor. The page holds its first state as plain HTML,
 * and the page's script renders each later one with this same function.
 */
export function renderExplorer(view: View, state: ViewState, widthPx: number): Html {
  return [
    renderToolbar(view, state),
    h(
      'div',
      { class: 'picture', tabIndex: 0, role: 'group', 'aria-label': 'Picture' },
      drawPicture(view, state, widthPx),
    ),
    renderLegend(view, state),
    h('div', { class: 'panels' }, [
      renderNodes(view.scene, state),
      renderEvents(view, state),
      renderSelection(view, state),
    ]),
  ];
}
