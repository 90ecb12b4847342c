import type { Band } from '../data/page-data.ts';
import { countNoun, endSentence } from '../format.ts';
import { type Html, h } from '../html.ts';
import { type Reach, renderEvents } from './panels/event-panel.ts';
import { renderNodes } from './panels/node-panel.ts';
import { renderSelection } from './panels/selection-panel.ts';
import { drawPicture } from './picture/picture.ts';
import type { ExplorerTab, View, ViewState } from './view.ts';
import { drawOverview } from './whole-run/overview.ts';
import { drawStrip } from './whole-run/strip.ts';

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
  close: (_, state) => ({ ...state, isInspecting: false }),
  locate: (_, state) => ({ ...state, tab: 'timeline' }),
  list: (_, state) => ({ ...state, tab: 'events' }),
  allKeys: (_, state) => ({ ...state, key: null }),
} as const satisfies Record<string, (view: View, state: ViewState) => ViewState>;

/** What depends on the window, and on how many events the reader has asked for. */
export interface ExplorerLayout {
  /** Of the pictures. */
  readonly widthPx: number;
  readonly reach: Reach;
}

/** For a window of 1,280 pixels. Without a script, a picture is scaled. */
export const STATIC_LAYOUT: ExplorerLayout = { widthPx: 1224, reach: { before: 8, after: 40 } };

/** A list of more keys would be slow, and of no use. A search finds the others. */
const MAX_LISTED_KEYS = 500;

/**
 * The place of an explorer in its tab, with its first state. Without `isDrawn`, only the script
 * draws it.
 */
export function placeExplorer(view: View, tab: ExplorerTab, isDrawn = true): Html {
  const content = isDrawn
    ? renderExplorer(view, { ...view.initial, tab }, STATIC_LAYOUT)
    : h('p', null, 'This picture needs JavaScript.');
  return h('div', { class: 'explorer', 'data-tab': tab }, content);
}

/**
 * One of the tabs that follow the cursor. The page holds its first state as plain HTML, and the
 * page's script renders each later one with this same function.
 */
export function renderExplorer(view: View, state: ViewState, layout: ExplorerLayout): Html {
  const stage = {
    overview: renderOverview,
    timeline: renderTimeline,
    events: renderList,
    logs: renderList,
  };
  return [
    h('div', { class: 'stage' }, stage[state.tab](view, state, layout)),
    state.isInspecting && state.tab !== 'overview' && renderDetails(view, state),
  ];
}

function button(action: keyof typeof ACTIONS, label: string, more: object = {}): Html {
  return h('button', { type: 'button', 'data-action': action, ...more }, label);
}

function named(title: string): object {
  return { title, 'aria-label': title };
}

function swatch(name: string, label: string): Html {
  return h('li', null, [h('span', { class: `swatch ${name}`, 'aria-hidden': 'true' }), label]);
}

function listFaultSwatches({ scene }: View): Html {
  const groups = [...new Set(scene.data.bands.map(({ group }) => group))].sort();
  return groups.map((group) => swatch(group, `${group} fault`));
}

function isUncertain({ startNs, inForceNs }: Band): boolean {
  return inForceNs?.[0] !== startNs;
}

function renderOverview(view: View, state: ViewState, { widthPx }: ExplorerLayout): Html {
  const { wrong, violationName } = view.scene.data;
  return [
    h('div', { class: 'picture whole-run overview' }, drawOverview(view, state, widthPx)),
    h('ul', { class: 'legend' }, [
      listFaultSwatches(view),
      swatch('ok-write', 'ok'),
      swatch('fail', 'failed'),
      swatch('info', 'outcome unknown'),
      wrong.length > 0 && swatch('violation', violationName),
      h('li', { class: 'keys' }, 'Drag to open a part in the timeline'),
    ]),
  ];
}

function renderTimeline(view: View, state: ViewState, { widthPx }: ExplorerLayout): Html {
  const { focus, others, bands, records, orders, wrong, violationName } = view.scene.data;
  const isWhole = view.isWholeRun(state);
  const other = others[view.finding - 1];
  return [
    other &&
      h('p', { class: 'caption' }, [
        h('strong', null, 'Another finding: '),
        endSentence(other.caption),
        ' ',
        h('a', { href: '#tab=timeline&finding=0' }, 'Back to the first'),
      ]),
    h('div', { class: 'picture whole-run strip' }, drawStrip(view, state, widthPx)),
    h(
      'div',
      { class: 'picture timeline', tabIndex: 0, role: 'group', 'aria-label': 'Picture' },
      drawPicture(view, state, widthPx),
    ),
    h('div', { class: 'toolbar below' }, [
      focus && button('focus', focus.title, { 'aria-pressed': state.rows === 'steps' }),
      focus &&
        button('clients', 'All clients', { 'aria-pressed': state.rows === 'clients' && !isWhole }),
      button('whole', 'Whole run', { 'aria-pressed': isWhole }),
      chooseKey(view, state),
      button('out', '−', named('Zoom out (−)')),
      button('in', '+', named('Zoom in (+)')),
      h('span', { class: 'keys' }, '← → events, ↑ ↓ steps, drag to move, Ctrl + wheel to zoom'),
    ]),
    h('ul', { class: 'legend' }, [
      listFaultSwatches(view),
      bands.some(isUncertain) && h('li', null, 'filled: certainly in force'),
      state.rows === 'clients' && [
        swatch('ok-read', 'read'),
        swatch('ok-write', 'write'),
        swatch('fail', 'failed'),
        swatch('info', 'outcome unknown'),
        wrong.length > 0 && swatch('violation', violationName),
        orders.length > 0 && state.key !== null && swatch('point', 'linearization point'),
      ],
      records.messages.length > 0 && h('li', null, '→ message, × dropped, dashed: delivered twice'),
    ]),
  ];
}

function chooseKey({ scene }: View, state: ViewState): Html {
  const { keys, operations } = scene.data;
  if (keys.length < 2) return null;
  const { kind, at = 0 } = state.selected ?? {};
  const near = [state.key, kind === 'call' || kind === 'answer' ? operations.key[at] : null];
  const options = [...new Set([...keys.slice(0, MAX_LISTED_KEYS).keys(), ...near])]
    .filter((key) => typeof key === 'number')
    .map((key) => h('option', { value: key, selected: key === state.key }, keys[key]));
  return h('select', { name: 'key', 'aria-label': 'Key' }, [
    h('option', { value: '', selected: state.key === null }, 'all keys'),
    options,
  ]);
}

function renderList(view: View, state: ViewState, { reach }: ExplorerLayout): Html {
  const { scene } = view;
  const isLogs = state.tab === 'logs';
  return [
    h('div', { class: 'toolbar' }, [
      h('input', {
        type: 'search',
        placeholder: 'Search /',
        'aria-label': `Search the ${state.tab}`,
        value: state.query,
      }),
      scene.nodes.length > 1 &&
        h('select', { name: 'node', 'aria-label': isLogs ? 'Log of a node' : 'Events of a node' }, [
          h('option', { value: '', selected: state.node === null }, 'all nodes'),
          scene.nodes.map((node) =>
            h('option', { value: node, selected: node === state.node }, scene.nameNode(node)),
          ),
        ]),
      !isLogs && chooseKey(view, state),
      isLogs &&
        scene.data.records.output.some(({ isUnusual }) => isUnusual) &&
        button('unusual', 'Only unusual entries', {
          'aria-pressed': state.isOnlyUnusual,
          title: 'List only the first entry of each kind, and the faults',
        }),
    ]),
    !isLogs && noteOtherKeys(view, state),
    renderEvents(view, state, reach),
  ];
}

/** The list opens on the key of the failure, so a search must say what that hides. */
function noteOtherKeys(view: View, state: ViewState): Html {
  if (state.key === null) return null;
  const filter = view.getFilter(state);
  const all = view.events.countMatches({ ...filter, key: null }).total;
  const hidden = all - view.events.countMatches(filter).total;
  return (
    hidden > 0 &&
    h('p', { class: 'note' }, [
      `Other keys have ${countNoun(hidden, 'more match', 'more matches')}. `,
      button('allKeys', 'Search all keys'),
    ])
  );
}

function renderDetails(view: View, state: ViewState): Html {
  return h('div', { class: 'side', role: 'group', 'aria-label': 'Selection' }, [
    h('div', { class: 'toolbar' }, [
      button('previous', '◀', named('Previous event (←)')),
      h('output', null, view.scene.formatTime(state.atNs)),
      button('next', '▶', named('Next event (→)')),
      state.tab === 'timeline'
        ? button('list', 'In the list')
        : button('locate', 'In the timeline'),
      button('close', '×', named('Close the details (Esc)')),
    ]),
    renderSelection(view, state),
    renderNodes(view.scene, state),
  ]);
}
