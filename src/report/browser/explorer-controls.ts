import { render } from 'preact';
import { type EventId, formatEventId } from '../explorer/events.ts';
import { ACTIONS, renderExplorer, STATIC_LAYOUT } from '../explorer/explorer.ts';
import type { Reach } from '../explorer/panels/event-panel.ts';
import { renderHover } from '../explorer/panels/selection-panel.ts';
import { findPlot } from '../explorer/picture/drawing.ts';
import type { Scene } from '../explorer/scene.ts';
import { type ExplorerTab, View, type ViewState } from '../explorer/view.ts';
import { describeMoment } from '../explorer/whole-run/overview.ts';
import { completeAddress, moveFocus, pushAddress, replaceAddress, showTab } from './address.ts';
import { HoverCard } from './hover-card.ts';
import { addReach, readReach } from './list-address.ts';

/** A pointer that moves less has clicked. */
const DRAG_PX = 4;
/** A pointer this near to a short operation points at it. */
const NEAR_PX = 5;
/** A click on a picture of the whole run opens this share of it. */
const CLICKED_SHARE = 1 / 60;
/** A button adds so many events to a list. */
const MORE_EVENTS = 100;

const KEYS: Readonly<Record<string, (view: View, state: ViewState) => ViewState>> = {
  ArrowLeft: ACTIONS.previous,
  ArrowRight: ACTIONS.next,
  'Shift ArrowLeft': (view, state) => view.pan(state, -0.25),
  'Shift ArrowRight': (view, state) => view.pan(state, 0.25),
  '+': ACTIONS.in,
  '=': ACTIONS.in,
  '-': ACTIONS.out,
  0: ACTIONS.whole,
  Escape: ACTIONS.close,
};

/** The pointer is down in a picture. */
interface Drag {
  readonly x: number;
  readonly state: ViewState;
  /** Set in a picture of the whole run, in which dragging chooses a time. */
  readonly wholeRun: HTMLElement | null;
  isMoving: boolean;
}

/** Connects the tabs that follow the cursor to the mouse, the keyboard and the address. */
export class ExplorerControls {
  readonly #scene: Scene;
  readonly #card = new HoverCard();
  #view: View;
  #state: ViewState;
  /** False while another tab is shown. */
  #isShown = false;
  #widthPx = 0;
  #reach: Reach = STATIC_LAYOUT.reach;
  #drag: Drag | null = null;

  constructor(scene: Scene) {
    this.#scene = scene;
    this.#view = new View(scene);
    this.#state = this.#view.initial;
    const resizes = new ResizeObserver(() => {
      if (this.#measure() !== this.#widthPx) this.#render();
    });
    for (const element of document.querySelectorAll<HTMLElement>('.explorer')) {
      element.addEventListener('click', (event) => this.#click(event));
      element.addEventListener('input', (event) => this.#edit(event.target));
      element.addEventListener('wheel', (event) => this.#turnWheel(event), { passive: false });
      element.addEventListener('pointerdown', (event) => this.#press(event));
      resizes.observe(element);
    }
    addEventListener('pointermove', (event) => this.#movePointer(event));
    addEventListener('pointerup', (event) => this.#release(event));
    addEventListener('pointercancel', () => this.#drag?.wholeRun?.classList.remove('choosing'));
    addEventListener('keydown', (event) => this.#pressKey(event));
  }

  /**
   * Takes the state that an address names.
   *
   * @param tab undefined if the tab that is shown has no explorer
   */
  open(address: URLSearchParams, tab: ExplorerTab | undefined): void {
    const finding = Number(address.get('finding'));
    if (finding !== this.#view.finding) this.#view = new View(this.#scene, finding);
    // The steps above the tabs belong to the first finding, and so does the Details tab.
    const isOther = this.#view.finding > 0 && document.querySelector('#details.shown') === null;
    document.body.classList.toggle('other-finding', isOther);
    const state = this.#view.parseAddress(address);
    this.#isShown = false;
    if (tab === undefined) this.#state = state;
    else this.#restore({ ...state, tab }, readReach(address, tab, this.#view));
  }

  get #element(): HTMLElement | null {
    const selector = `.explorer[data-tab="${this.#state.tab}"]`;
    return this.#isShown ? document.querySelector<HTMLElement>(selector) : null;
  }

  #findLine({ selected }: ViewState): Element | null | undefined {
    return selected && this.#element?.querySelector(`li[data-event="${formatEventId(selected)}"]`);
  }

  /** A list stays in place while the cursor moves within it. */
  #findReach(state: ViewState): Reach {
    const isSameList = (['tab', 'key', 'node', 'query', 'isOnlyUnusual'] as const).every(
      (name) => state[name] === this.#state[name],
    );
    const { atNs, selected } = state;
    if (isSameList && this.#findLine(state)) return this.#reach;
    return { ...STATIC_LAYOUT.reach, around: { atNs, selected } };
  }

  #restore(state: ViewState, reach = this.#findReach(state)): void {
    this.#reach = reach;
    this.#state = state;
    this.#isShown = true;
    this.#card.hide();
    this.#render();
  }

  #show(state: ViewState, reach = this.#findReach(state)): void {
    const isOtherTab = state.tab !== this.#state.tab || !this.#isShown;
    const hasMoved = state.selected !== this.#state.selected;
    const hasOpened = state.isInspecting && !this.#state.isInspecting;
    const focused = document.activeElement?.closest('.explorer') ? document.activeElement : null;
    const address = completeAddress(this.#view.toAddress(state));
    addReach(address, state, reach);
    if (isOtherTab) {
      pushAddress(address);
      showTab(document.getElementById(state.tab));
    } else replaceAddress(address);
    this.#restore(state, reach);
    if (focused?.getClientRects().length === 0 && this.#element) moveFocus(this.#element);
    if (hasMoved || hasOpened || isOtherTab) this.#revealSelection();
  }

  /** Scrolls to the line or the bar that is selected. The details may have covered it. */
  #revealSelection(): void {
    const bar = this.#state.isInspecting && this.#element?.querySelector('.step.selected, .chosen');
    (this.#findLine(this.#state) ?? (bar || null))?.scrollIntoView({ block: 'nearest' });
  }

  #pressKey(event: KeyboardEvent): void {
    const { key, shiftKey, ctrlKey, metaKey, altKey } = event;
    const target = event.target as HTMLElement;
    const [view, state] = [this.#view, this.#state];
    if (ctrlKey || metaKey || altKey) return;
    if (target.matches('input')) {
      if (key === 'Enter') this.#show(view.step(state, shiftKey ? -1 : 1));
      if (key === 'Escape') target.blur();
      return;
    }
    if (key === '/') {
      if (!this.#element?.querySelector('input')) this.#show(ACTIONS.list(view, state));
      this.#element?.querySelector('input')?.focus();
      event.preventDefault();
      return;
    }
    // A list of options uses the arrow keys itself.
    if (!this.#isShown || target.matches('select, .table-scroll')) return;
    const action = (shiftKey ? KEYS[`Shift ${key}`] : undefined) ?? KEYS[key];
    const isVertical = (key === 'ArrowUp' || key === 'ArrowDown') && target.matches('.picture');
    // The overview has no cursor, and does not zoom.
    const from = state.tab === 'overview' && key !== 'Escape' ? ACTIONS.locate(view, state) : state;
    if (isVertical) this.#show(view.jump(state, key === 'ArrowUp' ? -1 : 1));
    else if (action === undefined) return;
    else this.#show(action(view, from));
    event.preventDefault();
  }

  #measure(): number {
    const element = this.#element;
    return (element?.querySelector('.stage') ?? element)?.clientWidth ?? 0;
  }

  #render(): void {
    const element = this.#element;
    if (element === null) return;
    if (!element.classList.contains('live')) element.replaceChildren();
    element.classList.add('live');
    // The details take their room first, so that the pictures are drawn only once.
    element.classList.toggle(
      'has-side',
      this.#state.isInspecting && this.#state.tab !== 'overview',
    );
    const [stagePx = ''] = getComputedStyle(element).gridTemplateColumns.split(' ');
    this.#widthPx = Math.round(Number.parseFloat(stagePx)) || STATIC_LAYOUT.widthPx;
    render(
      renderExplorer(this.#view, this.#state, { widthPx: this.#widthPx, reach: this.#reach }),
      element,
    );
  }

  /** Where a pointer is along the time axis, from 0 to 1. */
  #findShare(clientX: number): number {
    const { left, right } = findPlot(this.#widthPx);
    const x = clientX - (this.#element?.getBoundingClientRect().left ?? 0);
    return (x - left) / (right - left);
  }

  #findTimeOfRun(clientX: number): number {
    const share = Math.min(1, Math.max(0, this.#findShare(clientX)));
    return this.#view.findTime(this.#view.showWholeRun(this.#state), share);
  }

  /** The event of an element, or the operation of a client that is near the pointer. */
  #findEvent({ target, clientX }: MouseEvent): EventId | null {
    const { event, lane } =
      (target as Element).closest<HTMLElement>('[data-event], [data-lane]')?.dataset ?? {};
    if (lane === undefined) return event === undefined ? null : this.#view.events.parseId(event);
    const [fromNs = 0, toNs = 0] = [-NEAR_PX, NEAR_PX].map((px) =>
      this.#view.findTime(this.#state, this.#findShare(clientX + px)),
    );
    return this.#view.findOperation(Number(lane), fromNs, toNs);
  }

  #click(event: MouseEvent): void {
    const [view, state] = [this.#view, this.#state];
    const target = event.target as Element;
    // A drag that ends elsewhere causes no click here. The click of a key has no count.
    const wasDragged = this.#drag?.isMoving === true && event.detail > 0;
    this.#drag = null;
    if (wasDragged) return;
    const { action, more } = target.closest('button')?.dataset ?? {};
    const id = this.#findEvent(event);
    const share = this.#findShare(event.clientX);
    const isPicture = target.closest('.picture.timeline') !== null;
    if (action !== undefined) this.#show(ACTIONS[action as keyof typeof ACTIONS](view, state));
    else if (more === 'before' || more === 'after') {
      this.#show(state, { ...this.#reach, [more]: this.#reach[more] + MORE_EVENTS });
    } else if (id !== null) {
      // A long fault or operation may begin far outside the picture, which should stay in place.
      this.#show({
        ...view.select(state, id),
        ...(isPicture && { fromNs: state.fromNs, toNs: state.toNs }),
      });
      const drawn = `.timeline .bar[data-event="${formatEventId(id)}"]`;
      this.#element
        ?.querySelector(isPicture ? drawn : '.side')
        ?.scrollIntoView({ block: 'nearest' });
    } else if (isPicture && share >= 0 && share <= 1)
      this.#show(view.moveCursor(state, Math.round(view.findTime(state, share))));
  }

  #edit(target: EventTarget | null): void {
    if (target instanceof HTMLInputElement) this.#show({ ...this.#state, query: target.value });
    if (target instanceof HTMLSelectElement)
      this.#show({
        ...this.#state,
        [target.name]: target.value === '' ? null : Number(target.value),
      });
  }

  #turnWheel(event: WheelEvent): void {
    const { target, ctrlKey, metaKey, deltaY, clientX } = event;
    if (!(ctrlKey || metaKey) || (target as Element).closest('.picture.timeline') === null) return;
    event.preventDefault();
    this.#show(this.#view.zoom(this.#state, Math.exp(deltaY / 300), this.#findShare(clientX)));
  }

  #press({ target, clientX, button }: PointerEvent): void {
    const picture = button === 0 ? (target as Element).closest<HTMLElement>('.picture') : null;
    const wholeRun = picture?.matches('.whole-run') ? picture : null;
    this.#drag = picture && { x: clientX, state: this.#state, wholeRun, isMoving: false };
  }

  #movePointer(event: PointerEvent): void {
    const { buttons, clientX } = event;
    const drag = this.#drag;
    if (drag === null || buttons === 0) {
      this.#hover(event);
      return;
    }
    drag.isMoving ||= Math.abs(clientX - drag.x) >= DRAG_PX;
    if (!drag.isMoving) return;
    this.#card.hide();
    if (drag.wholeRun === null) {
      this.#show(this.#view.pan(drag.state, this.#findShare(drag.x) - this.#findShare(clientX)));
      return;
    }
    const { left, right } = drag.wholeRun.getBoundingClientRect();
    const [from, to] = [
      Math.max(left, Math.min(drag.x, clientX)),
      Math.min(right, Math.max(drag.x, clientX)),
    ];
    drag.wholeRun.classList.add('choosing');
    drag.wholeRun.style.setProperty('--from', `${from - left}px`);
    drag.wholeRun.style.setProperty('--width', `${to - from}px`);
  }

  /** Opens the time that was chosen in a picture of the whole run. */
  #release({ clientX }: PointerEvent): void {
    const { wholeRun, x, isMoving } = this.#drag ?? {};
    if (!wholeRun || x === undefined) return;
    wholeRun.classList.remove('choosing');
    this.#drag = null;
    const { startNs, endNs } = this.#scene.data;
    const [a, b] = [this.#findTimeOfRun(x), this.#findTimeOfRun(clientX)];
    const aroundNs = isMoving && a !== b ? 0 : ((endNs - startNs) * CLICKED_SHARE) / 2;
    this.#show(
      this.#view.showTime(this.#state, Math.min(a, b) - aroundNs, Math.max(a, b) + aroundNs),
    );
  }

  #hover(event: PointerEvent): void {
    const picture = event.target instanceof Element ? event.target.closest('.picture') : null;
    const { scene } = this.#view;
    const id = picture?.matches('.timeline') ? this.#findEvent(event) : null;
    if (id?.kind === 'call' || id?.kind === 'answer')
      this.#card.show(renderHover(scene, id.at), event);
    else if (picture?.matches('.overview') && this.#findShare(event.clientX) >= 0)
      this.#card.show(describeMoment(scene, this.#findTimeOfRun(event.clientX)), event);
    else this.#card.hide();
  }
}
