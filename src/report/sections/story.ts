import { findCertainSpan } from '../../base/fault-times.ts';
import type { StoryLine, VerdictFile } from '../../run/records/results.ts';
import { moment } from '../format.ts';
import { type Html, h } from '../html.ts';

type Fault = VerdictFile['faults'][number];

/** What happened at a moment: nodes did something, or a fault began or ended. */
interface Row {
  readonly atNs: number;
  readonly group: StoryGroup | null;
  readonly fault: string;
  /** Nodes that the fault stopped, and those that went on after it. */
  readonly stopped: readonly number[];
  readonly back: readonly number[];
}

/** During these faults, a node does nothing. */
const STOPPING: readonly string[] = ['crash', 'power-cut', 'damage', 'pause'];
const MAX_EARLIER_FAULTS = 5;
/** Nodes that do the same within this time share a row. */
const TOGETHER_NS = 20e6;

/** Nodes that did the same at about the same time, in one row. */
type StoryGroup = readonly [StoryLine, ...StoryLine[]];

/**
 * What led to the first violation: a lane for each node, from top to bottom. Nothing if that is
 * unknown.
 */
export function storyTable(
  { story = [], faults }: Pick<VerdictFile, 'story' | 'faults'>,
  nameOf: (node: number) => string,
): Html {
  const last = story.at(-1);
  if (last === undefined) return null;
  const involved = story.flatMap(({ node, from, to }) => [node, from ?? node, to ?? node]);
  const nodes = [...new Set(involved)].sort((a, b) =>
    nameOf(a).localeCompare(nameOf(b), 'en', { numeric: true }),
  );
  const rows = groupSimilarLines([
    ...story.map(
      (line): Row => ({ atNs: line.atNs, group: [line], fault: '', stopped: [], back: [] }),
    ),
    ...chooseFaults(faults, story).flatMap((fault) => listFaultRows(fault, story, last.atNs)),
  ]);
  const leading = new Set<number>();
  const away = new Set<number>();
  const detailed = rows.filter(({ group }) => group?.[0].states !== undefined);
  const opened = detailed.find(({ group }) => group?.[0].isWrong) ?? detailed.at(-1);
  const body = rows.map((row) => {
    for (const node of row.stopped) away.add(node);
    for (const node of row.back) away.delete(node);
    for (const { node, leads } of row.group ?? []) {
      // It runs again just before the fault is recorded as over.
      away.delete(node);
      if (leads === true) leading.add(node);
      if (leads === false) leading.delete(node);
    }
    const step = { tabIndex: 0, 'data-ns': row.atNs };
    const stateOf = (node: number) =>
      away.has(node) ? 'away' : leading.has(node) ? 'leads' : null;
    return [renderRow(row, nodes, step, stateOf), renderStates(row, nodes, row === opened)];
  });
  const head = ['Time', ...nodes.map(nameOf)].map((name) => h('th', { scope: 'col' }, name));
  return h('div', { class: 'story' }, [
    h('p', { class: 'table-title' }, 'What happened before'),
    h(
      'div',
      { class: 'table-scroll', tabIndex: 0, role: 'region', 'aria-label': 'What happened before' },
      h('table', null, [h('thead', null, h('tr', null, head)), h('tbody', null, body)]),
    ),
    h('p', { class: 'note' }, [
      story.some(({ leads }) => leads === true) &&
        'A lane is blue while its node says that it leads. ',
      rows.some(({ stopped }) => stopped.length > 0) && 'Stripes: a fault has stopped the node. ',
      opened !== undefined &&
        'Click a row to see its messages, and what each node had reported of its log and disk by then. ',
      'The timeline follows the row that you click. The arrow keys go on from there. ',
      h('span', { class: 'wrong' }, 'Red'),
      ' must not happen',
      story.some(({ isPremise }) => isPremise === true) && [
        ' after what is ',
        h('span', { class: 'premise' }, 'framed'),
      ],
      '.',
    ]),
  ]);
}

/** If many faults came before the failure, only those that were in force during the story. */
function chooseFaults(faults: readonly Fault[], story: readonly StoryLine[]): readonly Fault[] {
  const fromNs = story[0]?.atNs ?? 0;
  const toNs = story.at(-1)?.atNs ?? 0;
  const before = faults.filter(({ startNs }) => startNs !== null && startNs <= toNs);
  return before.filter(
    ({ endNs }) => before.length <= MAX_EARLIER_FAULTS || (endNs ?? toNs) >= fromNs,
  );
}

/** In the order of time. Nodes that do the same at about the same time share a row. */
function groupSimilarLines(rows: readonly Row[]): readonly Row[] {
  const joined: Row[] = [];
  for (const row of rows.toSorted((a, b) => a.atNs - b.atNs)) {
    const before = joined.at(-1);
    if (before?.group && row.group && isSame(before.group, row.group[0])) {
      joined[joined.length - 1] = { ...before, group: [...before.group, row.group[0]] };
    } else joined.push(row);
  }
  return joined;
}

function isSame(group: StoryGroup, next: StoryLine): boolean {
  const [first] = group;
  return (
    next.text === first.text &&
    next.atNs - first.atNs <= TOGETHER_NS &&
    group.every(({ node }) => node !== next.node) &&
    [...group, next].every(({ isWrong, isPremise }) => !isWrong && !isPremise)
  );
}

/**
 * When a fault was certainly in force, and certainly over. The requests before these moments get a
 * row only if something happened in between.
 */
function listFaultRows(fault: Fault, story: readonly StoryLine[], untilNs: number): Row[] {
  const { what, startNs, endNs, state, kind, nodes } = fault;
  if (state !== 'done') return [];
  const hit = STOPPING.includes(kind) ? nodes : [];
  const { fromNs = null, toNs = null } = findCertainSpan(fault) ?? {};
  const request = (atNs: number | null, doneNs: number | null, text: string) => {
    const isNeeded = story.some(
      (line) => line.atNs > (atNs ?? Infinity) && line.atNs < (doneNs ?? Infinity),
    );
    return { atNs: isNeeded ? atNs : null, fault: `${text}: ${what}`, stopped: [], back: [] };
  };
  const begin = { atNs: fromNs, fault: `Fault: ${what}`, stopped: hit, back: [] };
  const end = { atNs: endNs, fault: `End of the fault: ${what}`, stopped: [], back: hit };
  return [
    request(startNs, fromNs, 'Fault requested'),
    begin,
    request(toNs, endNs, 'Healing requested'),
    end,
  ].flatMap(({ atNs, ...rest }) =>
    atNs === null || atNs > untilNs ? [] : [{ atNs, group: null, ...rest }],
  );
}

function renderRow(
  { atNs, group, fault }: Row,
  nodes: readonly number[],
  step: object,
  stateOf: (node: number) => 'away' | 'leads' | null,
): Html {
  const time = h('td', { class: 'number' }, moment(atNs));
  if (group === null) {
    return h('tr', { ...step, class: 'fault' }, [time, h('td', { colSpan: nodes.length }, fault)]);
  }
  const cells = renderLanes(group, nodes).map((lane, index) => {
    const node = nodes[index] as number;
    const line = group.find((each) => each.node === node);
    const classes = [
      stateOf(node),
      line?.isWrong === true && 'wrong',
      line?.isPremise === true && 'premise',
    ];
    return h(
      'td',
      { class: classes.filter(Boolean).join(' ') || undefined, title: line?.message },
      lane,
    );
  });
  const isSent = group.some(({ from, to }) => from !== undefined || to !== undefined);
  return h('tr', { ...step, class: isSent ? 'sent' : undefined }, [time, ...cells]);
}

/**
 * What each node had after a row, and the message that it had just received. One such row is open
 * at a time.
 */
function renderStates({ group }: Row, nodes: readonly number[], isOpen: boolean): Html {
  const states = group?.at(-1)?.states;
  if (states === undefined) return null;
  const cells = nodes.map((node) => {
    const message = group?.find((line) => line.node === node)?.message;
    const lines = (states[node] ?? []).map((line) => h('div', null, line));
    return h('td', null, [lines, message !== undefined && h('em', null, message)]);
  });
  return h('tr', { class: 'states', hidden: !isOpen }, [
    h('td', { class: 'number' }, 'state'),
    cells,
  ]);
}

/** What a lane shows of the arrows in its row. */
interface Wire {
  /** Whether a line goes on to the lane on this side. */
  readonly left: boolean;
  readonly right: boolean;
  readonly mark: '●' | '▶' | '◀' | '';
}

/**
 * The contents of a row's lanes: what the nodes did, above arrows for what they sent each other.
 */
function renderLanes(group: StoryGroup, nodes: readonly number[]): readonly Html[] {
  const arrows = group.flatMap(({ node, from, to }) => {
    const start = nodes.indexOf(from ?? node);
    const end = nodes.indexOf(to ?? node);
    return start === end || start < 0 || end < 0 ? [] : [{ start, end }];
  });
  const crosses = (edge: number) =>
    arrows.some(({ start, end }) => Math.min(start, end) < edge && edge <= Math.max(start, end));
  const chooseMark = (lane: number): Wire['mark'] => {
    const arriving = arrows.find(({ end }) => end === lane);
    if (arriving !== undefined) return arriving.start < lane ? '▶' : '◀';
    return arrows.some(({ start }) => start === lane) ? '●' : '';
  };
  return nodes.map((node, lane) => {
    const text = group.find((line) => line.node === node)?.text ?? '';
    const wire = { left: crosses(lane), right: crosses(lane + 1), mark: chooseMark(lane) };
    return wire.left || wire.right ? [text, renderWire(wire)] : text;
  });
}

/** The texts name the nodes, so screen readers do not need the arrows. */
function renderWire({ left, right, mark }: Wire): Html {
  return h('div', { class: 'wire', 'aria-hidden': 'true' }, [
    h('span', { class: left ? 'line' : 'gap' }),
    mark === '' ? null : mark,
    h('span', { class: right ? 'line' : 'gap' }),
  ]);
}
