import { render } from 'preact';
import { formatEventId } from '../explorer/events.ts';
import { ACTIONS, renderExplorer } from '../explorer/explorer.ts';
import type { Reach } from '../explorer/panels/event-panel.ts';
import { findPlot } from '../explorer/picture/drawing.ts';
import type { View, ViewState } from '../explorer/view.ts';

/** A pointer that moves less has clicked. */
const DRAG_PX = 4;
/** A click this near to a short operation selects it. */
const NEAR_PX = 5;
/** Browsers limit how often a page may change its address. */
const ADDRESS_DELAY_MS = 150;

/** The list of events has so many on each side of the cursor, and gets as many more near its ends. */
const LISTED = 60;
const NEAR_END_PX = 200;

const KEYS: Readonly<Record<string, (view: View, state: ViewState) => ViewState>> = {
  ArrowLeft: ACTIONS.previous,
  ArrowRight: ACTIONS.next,
  'Shift ArrowLeft': (view, state) => view.pan(state, -0.25),
  'Shift ArrowRight': (view, state) => view.pan(state, 0.25),
  '+': ACTIONS.in,
  '=': ACTIONS.in,
  '-': ACTIONS.out,
  0: ACTIONS.whole,
};

/** Connects one explorer to the mouse, the keyboard and the address. */
export class ExplorerControls {
  readonly view: View;
  readonly element: HTMLElement;
  #state: ViewState;
  #widthPx = 0;
  #reach: Reach = { before: LISTED, after: LISTED };
  #addressTimer: ReturnType<typeof setTimeout> | undefined;
  #drag: { readonly x: number; readonly state: ViewState; isMoving: boolean } | null = null;
  readonly #listeners: (() => void)[] = [];

  constructor(element: HTMLElement, view: View) {
    this.view = view;
    this.element = element;
    this.#state = view.initial;
    element.addEventListener('click', (event) => this.#click(event));
    element.addEventListener('input', (event) => this.#edit(event.target));
    element.addEventListener('wheel', (event) => this.#turnWheel(event), { passive: false });
    element.addEventListener('pointerdown', (event) => {
      const isPicture = (event.target as Element).closest('.picture') !== null;
      this.#drag = isPicture ? { x: event.clientX, state: this.#state, isMoving: false } : null;
    });
    addEventListener('pointermove', (event) => this.#movePointer(event));
    element.addEventListener('scroll', ({ target }) => this.#scroll(target as HTMLElement), true);
    new ResizeObserver(() => {
      if (this.#measure() !== this.#widthPx) this.#render();
    }).observe(element);
  }

  get state(): ViewState {
    return this.#state;
  }

  onChange(listener: () => void): void {
    this.#listeners.push(listener);
  }

  /** Shows a state that the address names already. */
  restore(state: ViewState): void {
    clearTimeout(this.#addressTimer);
    this.#state = state;
    this.#reach = { before: LISTED, after: LISTED };
    this.#render();
  }

  show(state: ViewState): void {
    this.restore(state);
    this.#addressTimer = setTimeout(() => {
      const address = this.view.toAddress(state);
      const { run } = this.element.dataset;
      if (run !== undefined) address.set('run', run);
      history.replaceState(null, '', `#${address}`);
    }, ADDRESS_DELAY_MS);
  }

  pressKey(event: KeyboardEvent): void {
    const { key, shiftKey, ctrlKey, metaKey, altKey } = event;
    const target = event.target as Element;
    if (ctrlKey || metaKey || altKey) return;
    if (target.matches('input')) {
      if (key === 'Enter') this.show(this.view.step(this.#state, shiftKey ? -1 : 1));
      if (key === 'Escape') this.element.querySelector<HTMLElement>('.picture')?.focus();
      return;
    }
    // These use the arrow keys themselves.
    if (target.matches('select, pre, .table-scroll')) return;
    const action = (shiftKey ? KEYS[`Shift ${key}`] : undefined) ?? KEYS[key];
    const isVertical = (key === 'ArrowUp' || key === 'ArrowDown') && target.matches('.picture');
    if (key === '/') this.element.querySelector('input')?.focus();
    else if (isVertical) this.show(this.view.jump(this.#state, key === 'ArrowUp' ? -1 : 1));
    else if (action === undefined) return;
    else this.show(action(this.view, this.#state));
    event.preventDefault();
  }

  /** The width of the picture. A folded explorer has none. */
  #measure(): number {
    return this.element.querySelector('.picture')?.clientWidth ?? 0;
  }

  /** @param anchor the line of the list that must stay in its place. Default: that of the cursor */
  #render(anchor?: string): void {
    const { element, view, state } = this;
    const pictureWidthPx = this.#measure();
    if (pictureWidthPx === 0) return;
    if (this.#widthPx === 0) element.replaceChildren();
    this.#widthPx = pictureWidthPx;
    const name = anchor ?? (state.selected && formatEventId(state.selected));
    const findLine = () => element.querySelector<HTMLElement>(`.events [data-event="${name}"]`);
    const before = findLine();
    const oldTop = before && before.offsetTop - (before.parentElement?.scrollTop ?? 0);
    render(renderExplorer(view, state, { pictureWidthPx, reach: this.#reach }), element);
    element.classList.add('live');
    const list = element.querySelector('.events ol');
    const line =
      findLine() ?? element.querySelector<HTMLElement>('.events .later, .events li:last-child');
    if (list !== null && line !== null) {
      const room = list.clientHeight - line.offsetHeight;
      const stays = oldTop !== null && (anchor !== undefined || (oldTop >= 0 && oldTop <= room));
      list.scrollTop = line.offsetTop - (stays ? oldTop : 0.7 * room);
    }
    for (const listener of this.#listeners) listener();
  }

  /** Lists more events when the reader comes near an end of the list. */
  #scroll(list: HTMLElement): void {
    if (!list.matches('.events ol')) return;
    const { scrollTop, scrollHeight, clientHeight, children } = list;
    const { before, after } = this.#reach;
    const later = list.querySelectorAll('.later').length;
    if (scrollTop < NEAR_END_PX && children.length - later >= before) {
      this.#reach = { before: before + LISTED, after };
    } else if (scrollHeight - scrollTop - clientHeight < NEAR_END_PX && later >= after) {
      this.#reach = { before, after: after + LISTED };
    } else return;
    this.#render((children[0] as HTMLElement).dataset.event);
  }

  /** Where a pointer is along the time axis, from 0 to 1. */
  #findShare(clientX: number): number {
    const { left, right } = findPlot(this.#widthPx);
    const x = clientX - (this.element.querySelector('.picture')?.getBoundingClientRect().left ?? 0);
    return (x - left) / (right - left);
  }

  #click({ target, clientX }: MouseEvent): void {
    const { view, state } = this;
    const wasDragged = this.#drag?.isMoving === true;
    this.#drag = null;
    const clicked = (target as Element).closest<HTMLElement>(
      '[data-action], [data-event], [data-lane], .picture',
    );
    if (clicked === null || wasDragged) return;
    const { action, event = '', lane } = clicked.dataset;
    const id = view.events.parseId(event);
    const share = this.#findShare(clientX);
    if (action !== undefined) this.show(ACTIONS[action as keyof typeof ACTIONS](view, state));
    else if (id !== null) {
      // A long fault or operation may begin far outside the picture, which should stay in place.
      const kept = clicked.closest('.picture') && { fromNs: state.fromNs, toNs: state.toNs };
      this.show({ ...view.select(state, id), ...kept });
    } else if (share >= 0 && share <= 1) {
      const [fromNs, toNs] = [-NEAR_PX, NEAR_PX].map((px) =>
        view.findTime(state, this.#findShare(clientX + px)),
      );
      const hit =
        lane === undefined ? null : view.findOperation(Number(lane), fromNs ?? 0, toNs ?? 0);
      const moved = view.moveCursor(state, Math.round(view.findTime(state, share)));
      this.show(
        hit === null
          ? moved
          : { ...view.select(state, hit), fromNs: state.fromNs, toNs: state.toNs },
      );
    }
  }

  #edit(target: EventTarget | null): void {
    if (target instanceof HTMLInputElement) this.show({ ...this.#state, query: target.value });
    if (target instanceof HTMLSelectElement) {
      this.show({
        ...this.#state,
        [target.name]: target.value === '' ? null : Number(target.value),
      });
    }
  }

  #turnWheel(event: WheelEvent): void {
    const { target, ctrlKey, metaKey, deltaY, clientX } = event;
    if (!(ctrlKey || metaKey) || (target as Element).closest('.picture') === null) return;
    event.preventDefault();
    this.show(this.view.zoom(this.#state, Math.exp(deltaY / 300), this.#findShare(clientX)));
  }

  #movePointer({ buttons, clientX }: PointerEvent): void {
    const drag = this.#drag;
    if (drag === null || buttons === 0) return;
    drag.isMoving ||= Math.abs(clientX - drag.x) >= DRAG_PX;
    const share = this.#findShare(drag.x) - this.#findShare(clientX);
    if (drag.isMoving) this.show(this.view.pan(drag.state, share));
  }
}
