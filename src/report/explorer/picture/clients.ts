import { getAt } from '../../data/get-at.ts';
import { circle, shorten } from '../../format.ts';
import { h } from '../../html.ts';
import { type BarStyle, countEarly } from '../scene.ts';
import { type Bar, round, type SvgPicture } from './drawing.ts';
import type { Extent } from './labels.ts';

/** The rows share this height, as far as they stay readable. */
const TOTAL_PX = 230;
const MIN_ROW_PX = 3;
const MAX_ROW_PX = 21;
const LABELLED_ROW_PX = 16;
/** Among more operations, hardly a label fits. */
const MAX_LABELLED = 600;
const MAX_NAMED = 3;
/** Rare outcomes come last, so that no other bar hides them. */
const STYLES: readonly BarStyle[] = ['ok-read', 'ok-write', 'fail', 'info', 'violation'];

/** A wrong answer must stand out among the bars of other operations. */
const MIN_WRONG_PX = 10;

/** Where the row of a client is. */
interface Row {
  readonly top: number;
  readonly rowPx: number;
  readonly barPx: number;
}

/**
 * Joins the bars of one style that touch, so that the size of a path depends on the screen alone.
 */
class BarPath {
  readonly #lefts: number[] = [];
  readonly #rights: number[] = [];
  readonly #done: [lane: number, left: number, right: number][] = [];

  /** The bars of a lane must come from left to right. */
  add(lane: number, left: number, right: number): void {
    const lastRight = this.#rights[lane];
    if (lastRight !== undefined && left <= lastRight) {
      this.#rights[lane] = Math.max(lastRight, right);
      return;
    }
    if (lastRight !== undefined) this.#done.push([lane, this.#lefts[lane] as number, lastRight]);
    this.#lefts[lane] = left;
    this.#rights[lane] = right;
  }

  format(rows: readonly Row[]): string {
    const open = this.#lefts.flatMap((left, lane) => [
      [lane, left, getAt(this.#rights, lane)] as const,
    ]);
    return [...this.#done, ...open]
      .map(([lane, left, right]) => {
        const { top, barPx } = getAt(rows, lane);
        return `M${round(left)} ${top}H${round(right)}v${barPx}H${round(left)}z`;
      })
      .join('');
  }
}

/** Stacks the rows of the clients. One that has a step is high enough for the step's number. */
function addRows(drawing: SvgPicture, steps: readonly number[]): readonly Row[] {
  const { laneCount, operations } = drawing.scene.data;
  const sharePx = Math.min(MAX_ROW_PX, Math.max(MIN_ROW_PX, Math.floor(TOTAL_PX / laneCount)));
  return Array.from({ length: laneCount }, (_, lane) => {
    const rowPx = steps.some((at) => operations.lane[at] === lane) ? MAX_ROW_PX : sharePx;
    const top = drawing.y;
    drawing.y += rowPx;
    return { top, rowPx, barPx: rowPx - (rowPx > 8 ? 3 : 1) };
  });
}

/** Draws a row for each client. Operations on other keys than the chosen one are pale. */
export function drawClients(drawing: SvgPicture): void {
  const { scene, state, plot } = drawing;
  const { operations, focus } = scene.data;
  const allSteps = (focus?.steps ?? []).flatMap((step) =>
    'operation' in step ? step.operation : [],
  );
  const rows = addRows(drawing, allSteps);
  const paths = new Map([...STYLES, 'other-key'].map((name) => [name, new BarPath()]));
  const processes = new Map<number, Set<number | string>>();
  const shown: number[] = [];
  const called = countEarly(operations.index.length, (at) => scene.getCallNs(at) <= state.toNs);
  for (let at = 0; at < called; at++) {
    const answerNs = scene.getAnswerNs(at);
    if (answerNs < state.fromNs) continue;
    const lane = getAt(operations.lane, at);
    const isOnKey = state.key === null || operations.key[at] === state.key;
    const style = isOnKey ? scene.getStyle(at) : 'other-key';
    const { left, right } = findExtent(drawing, at, style);
    paths.get(style)?.add(lane, left, right);
    if (!processes.has(lane)) processes.set(lane, new Set());
    processes.get(lane)?.add(operations.process[at] as number | string);
    if (isOnKey && shown.length <= MAX_LABELLED) shown.push(at);
  }
  for (const name of ['other-key', ...STYLES]) {
    drawing.path('marks', `bar ${name}`, paths.get(name)?.format(rows) ?? '');
  }
  const steps = allSteps
    .filter((at) => drawing.isVisible(scene.getCallNs(at), scene.getAnswerNs(at)))
    .sort((a, b) => a - b);
  for (const [lane, names] of processes) {
    const { top: y, rowPx, barPx } = getAt(rows, lane);
    const box = { x: plot.left, y, width: plot.right - plot.left, height: rowPx };
    drawing.add('back', h('rect', { ...box, class: 'client', 'data-lane': lane }));
    if (rowPx >= 14) drawing.nameRow(nameProcesses([...names]), y + barPx / 2, 'muted');
    if (rowPx < LABELLED_ROW_PX) continue;
    const isInLane = (at: number) => operations.lane[at] === lane;
    // Other labels would take the room of a step's number.
    const hasRoom = shown.length <= MAX_LABELLED && !steps.some(isInLane);
    const own = (hasRoom ? shown : steps).filter(isInLane);
    drawing.labelBars(
      own.map((at) => makeBar(drawing, at)),
      y + barPx / 2,
    );
  }
  const findRow = (at: number) => getAt(rows, getAt(operations.lane, at));
  if (shown.length <= MAX_LABELLED) drawPoints(drawing, findRow);
  const { kind, at = 0 } = state.selected ?? {};
  if (
    (kind === 'call' || kind === 'answer') &&
    drawing.isVisible(scene.getCallNs(at), scene.getAnswerNs(at))
  ) {
    const { top, barPx } = findRow(at);
    drawing.bar({ ...makeBar(drawing, at), class: 'chosen' }, top - 1, barPx + 2, 'cursor');
  }
  drawing.y += 2;
}

function findExtent(drawing: SvgPicture, operation: number, style: string): Extent {
  const { scene } = drawing;
  const minPx = style === 'violation' ? MIN_WRONG_PX : 1;
  return drawing.clip(scene.getCallNs(operation), scene.getAnswerNs(operation), minPx);
}

/** A client goes on as a new process after an unknown outcome, so one row can have several. */
function nameProcesses(processes: readonly (number | string)[]): readonly string[] {
  const names = processes.map((process) => (typeof process === 'number' ? `p${process}` : process));
  if (names.length === 1)
    return typeof processes[0] === 'number' ? [`process ${processes[0]}`, ...names] : names;
  const all = names.length <= MAX_NAMED ? [names.join(', ')] : [];
  return [...all, `${names[0]} … ${names.at(-1)}`, `${names[0]}…${processes.at(-1)}`];
}

function makeBar(drawing: SvgPicture, operation: number): Bar {
  const { scene } = drawing;
  const number = scene.findStepNumber(operation);
  const text = shorten(getAt(scene.data.operations.text, operation), 40);
  return {
    ...findExtent(drawing, operation, scene.getStyle(operation)),
    class: scene.getStyle(operation),
    texts: number === 0 ? [text] : [`${circle(number)} ${text}`, circle(number)],
  };
}

/** Marks the linearization points of the chosen key, and joins them in their order. */
function drawPoints(drawing: SvgPicture, findRow: (operation: number) => Row): void {
  const { scene, state } = drawing;
  const order = state.key === null ? undefined : scene.findOrder(state.key);
  const { pointsNs = [], operations = [] } = order ?? {};
  const points = pointsNs.flatMap((atNs, place) =>
    drawing.isVisible(atNs)
      ? { x: round(drawing.x(atNs)), ...findRow(getAt(operations, place)) }
      : [],
  );
  drawing.path(
    'cursor',
    'point',
    points.map(({ x, top, barPx }) => `M${x} ${top - 1}v${barPx + 2}`).join(''),
  );
  const line = points.map(
    ({ x, top, barPx }, at) => `${at === 0 ? 'M' : 'L'}${x} ${top + barPx / 2}`,
  );
  drawing.path('lines', 'link', line.join(''));
}
