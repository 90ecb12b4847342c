import { type Html, h } from '../html.ts';
import { type Reach, renderEvents } from './panels/event-panel.ts';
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
  unusual: (_, state) => ({ ...state, isOnlyUnusual: !state.isOnlyUnusual }),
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
  const { scene } = view;
  const { focus, keys, operations, records } = scene.data;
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
        h('select', { name: 'key', 'aria-label': 'Key' }, [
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
      records.output.some(({ isUnusual }) => isUnusual) &&
        button('unusual', 'Unusual logs', {
          'aria-pressed': state.isOnlyUnusual,
          title: 'List only the first entry of each kind in the logs, and the faults',
        }),
      scene.nodes.length > 1 &&
        h('select', { name: 'node', 'aria-label': 'Events of a node' }, [
          h('option', { value: '', selected: state.node === null }, 'all nodes'),
          scene.nodes.map((node) =>
            h('option', { value: node, selected: node === state.node }, scene.nameNode(node)),
          ),
        ]),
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
      h('li', null, '→ message, × dropped, orange line: delivered twice'),
    h(
      'li',
      { class: 'keys' },
      '← → events, ↑ ↓ numbered steps, drag to move, Ctrl + wheel to zoom',
    ),
  ]);
}

/** What depends on the window, and on how far the reader has scrolled. */
export interface Layout {
  readonly pictureWidthPx: number;
  readonly reach: Reach;
}

/** For a window of 1,280 pixels. Without a script, the picture is scaled, and no list can scroll to the cursor. */
export const STATIC_LAYOUT: Layout = { pictureWidthPx: 800, reach: { before: 3, after: 10 } };

/**
 * The picture with the views that follow its cursor. The page holds its first state as plain HTML,
 * and the page's script renders each later one with this same function.
 */
export function renderExplorer(view: View, state: ViewState, layout: Layout): Html {
  return [
    renderToolbar(view, state),
    h('div', { class: 'panes' }, [
      h('div', { class: 'pane stage' }, [
        h(
          'div',
          { class: 'picture', tabIndex: 0, role: 'group', 'aria-label': 'Picture' },
          drawPicture(view, state, layout.pictureWidthPx),
        ),
        renderLegend(view, state),
        renderNodes(view.scene, state),
      ]),
      h('div', { class: 'pane side' }, [
        renderEvents(view, state, layout.reach),
        renderSelection(view, state),
      ]),
    ]),
  ];
}
