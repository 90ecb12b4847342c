import { nodeName } from '../../../base/network.ts';
import type { Band, PageData } from '../../data/page-data.ts';
import { duration, moment } from '../../format.ts';
import { cell, element, make } from '../data.ts';
import type { View } from '../view.ts';
import { nsAt } from './axis.ts';
import type { TimelinePainter } from './timeline-painter.ts';

/** A pointer that moves less than this between press and release makes a click. */
const MAX_CLICK_PX = 4;

/** In the order of `OUTCOMES`. Violations have another name on each page. */
const OUTCOME_TEXTS = ['ok', 'fail: did not take effect', 'info: unknown, may have taken effect'];

/** Shows the details of what is at a point; returns false if there is nothing. */
function showAt(
  painter: TimelinePainter,
  data: PageData,
  canvas: HTMLElement,
  event: MouseEvent,
): boolean {
  const tip = element('timeline-tip');
  const operation = painter.operationAt(event.offsetX, event.offsetY);
  const band = data.bands[painter.bandAt(event.offsetX, event.offsetY)];
  const facts =
    operation !== -1 ? factsOfOperation(data, operation) : band ? factsOfBand(band) : null;
  tip.hidden = facts === null;
  if (facts)
    showTip(tip, facts, canvas.offsetLeft + event.offsetX, canvas.offsetTop + event.offsetY);
  return facts !== null;
}

function listenToWheel(canvas: HTMLElement, painter: TimelinePainter, view: View): void {
  const onWheel = (event: WheelEvent): void => {
    // A plain wheel scrolls the page, as usual. Browsers report a pinch as Ctrl and wheel.
    if (event.ctrlKey || event.metaKey) {
      view.zoom(Math.exp(event.deltaY / 300), nsAt(view, painter.layout, event.offsetX));
    } else if (Math.abs(event.deltaX) > Math.abs(event.deltaY)) {
      view.pan((event.deltaX / canvas.clientWidth) * view.spanNs);
    } else {
      return;
    }
    event.preventDefault();
  };
  canvas.addEventListener('wheel', onWheel, { passive: false });
}

/** Dragging pans, Ctrl and wheel zoom, hovering shows details, and a click keeps them open. */
export function listenToPointer(
  canvas: HTMLElement,
  painter: TimelinePainter,
  data: PageData,
  view: View,
): void {
  const tip = element('timeline-tip');
  let pressX: number | null = null;
  let lastX = 0;
  const setPinned = (isPinned: boolean): void => {
    tip.classList.toggle('pinned', isPinned);
    if (!isPinned) tip.hidden = true;
  };
  canvas.addEventListener('pointerdown', (event) => {
    pressX = lastX = event.offsetX;
    canvas.setPointerCapture(event.pointerId);
  });
  canvas.addEventListener('pointermove', (event) => {
    if (pressX !== null && Math.abs(event.offsetX - pressX) > MAX_CLICK_PX) {
      canvas.classList.add('dragging');
      setPinned(false);
      const { width, gutter } = painter.layout;
      view.pan(((lastX - event.offsetX) / (width - gutter)) * view.spanNs);
      lastX = event.offsetX;
    } else if (pressX === null && !tip.classList.contains('pinned')) {
      canvas.classList.toggle('on-bar', showAt(painter, data, canvas, event));
    }
  });
  canvas.addEventListener('pointerup', (event) => {
    const isClick = pressX !== null && Math.abs(event.offsetX - pressX) <= MAX_CLICK_PX;
    pressX = null;
    canvas.classList.remove('dragging');
    if (isClick) setPinned(showAt(painter, data, canvas, event));
  });
  canvas.addEventListener('pointercancel', () => {
    pressX = null;
    canvas.classList.remove('dragging');
  });
  canvas.addEventListener('pointerleave', () => {
    if (!tip.classList.contains('pinned')) tip.hidden = true;
  });
  canvas.addEventListener('dblclick', (event) => {
    view.zoom(0.4, nsAt(view, painter.layout, event.offsetX));
  });
  document.addEventListener('keydown', (event) => {
    if (event.key === 'Escape') setPinned(false);
  });
  view.onChange(() => setPinned(false));
  listenToWheel(canvas, painter, view);
}

type Fact = readonly [string, string | number | null | undefined];

/** A title, and everything known about an operation. */
function factsOfOperation(data: PageData, i: number): [string, Fact[]] {
  const { operations: ops } = data;
  const startNs = cell(ops.startNs, i);
  const lengthNs = ops.lengthNs[i] ?? null;
  const node = ops.node[i] ?? null;
  const key = data.isKeyless === true ? '' : `${data.keys[cell(ops.key, i)]}: `;
  return [
    `${key}${ops.text[i]}`,
    [
      ['outcome', OUTCOME_TEXTS[cell(ops.outcome, i)] ?? data.violationName],
      ['error', data.errors[ops.error[i] ?? -1]],
      ['process', ops.process[i]],
      ['called', moment(startNs, data.areEvents)],
      [
        'ended',
        lengthNs === null
          ? 'no answer'
          : data.areEvents === true
            ? moment(startNs + lengthNs, true)
            : `${moment(startNs + lengthNs)}, after ${duration(lengthNs)}`,
      ],
      ['node', node === null ? null : nodeName(node, data.nodeNames)],
      ['log index', ops.logIndex[i]],
      ['term', ops.term[i]],
      ['place in the order', ops.place[i]],
      ['state after it', ops.state[i]],
      ['history index', cell(ops.index, i)],
    ],
  ];
}

/** A title, and everything known about a fault. */
function factsOfBand(band: Band): [string, Fact[]] {
  return [
    `${band.id} ${band.kind}`,
    [
      ['what', band.what],
      ['had an effect', band.hadEffect === null ? 'not measured' : band.hadEffect ? 'yes' : 'no'],
      ...listBandTimes(band),
    ],
  ];
}

function listBandTimes({ startNs, endNs, inForceNs }: Band): Fact[] {
  const listSpan = (fromNs: number, toNs: number): Fact[] => [
    ['from', moment(fromNs)],
    ['to', `${moment(toNs)}, after ${duration(toNs - fromNs)}`],
  ];
  if (inForceNs === undefined) return listSpan(startNs, endNs);
  const certain = inForceNs === null ? [] : listSpan(...inForceNs);
  return [['requested', moment(startNs)], ...certain, ['over by', moment(endNs)]];
}

/** Shows facts next to a point, without leaving the timeline. */
function showTip(tip: HTMLElement, [title, facts]: [string, Fact[]], x: number, y: number): void {
  const list = document.createElement('dl');
  for (const [name, value] of facts) {
    if (value === null || value === undefined) continue;
    list.append(make('dt', name), make('dd', String(value)));
  }
  tip.replaceChildren(make('strong', title), list);
  tip.hidden = false;
  const frame = tip.parentElement;
  const room = (frame?.clientWidth ?? 0) - tip.offsetWidth;
  const isLeft = x + 14 > room;
  tip.style.left = `${Math.max(0, Math.min(room, isLeft ? x - tip.offsetWidth - 14 : x + 14))}px`;
  tip.style.top = `${y + 14}px`;
}
