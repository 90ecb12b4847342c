import { NS_PER_S } from '../../base/time.ts';
import {
  type Cursor,
  type EventFilter,
  type EventId,
  findStepEvent,
  formatEventId,
  isSameEvent,
  PageEvents,
} from './events.ts';
import { countEarly, type Scene } from './scene.ts';
import { TimeScale } from './time-scale.ts';
import { findTurningPoints, listTurningMoments, type TurningPoints } from './turning-points.ts';

/** The tabs that show the run at the cursor. */
export const EXPLORER_TABS = ['overview', 'timeline', 'events', 'logs'] as const;
export type ExplorerTab = (typeof EXPLORER_TABS)[number];

/** All that a reader can change. The address holds it, so that a link shows the same moment. */
export interface ViewState extends Cursor, Omit<EventFilter, 'isOnlyLogs'> {
  readonly tab: ExplorerTab;
  /**
   * Whether the reader has chosen the event or the moment of the cursor. Its details are then open.
   */
  readonly isInspecting: boolean;
  /** Whether the picture has a row for each step of the failure, or for each client. */
  readonly rows: 'steps' | 'clients';
  readonly fromNs: number;
  readonly toNs: number;
}

/** The share of the picture that stays free on each side of the steps. */
const MARGIN = 0.04;
/** Shorter spans could not be told apart in times since 1970. */
const MIN_RELATIVE_SPAN = 1e-14;

/** Turns what a reader does into the next state of the explorer. It keeps no state itself. */
export class View {
  readonly scene: Scene;
  readonly events: PageEvents;
  /** The number of the finding that it draws. */
  readonly finding: number;
  readonly turningPoints: TurningPoints | null;
  /** What the page opens on. */
  readonly initial: ViewState;
  readonly #stepScale: TimeScale;
  readonly #evenScale = new TimeScale([]);

  constructor(whole: Scene, finding = 0) {
    const scene = whole.showFinding(finding);
    this.scene = scene;
    this.finding = scene === whole ? 0 : finding;
    this.turningPoints = findTurningPoints(scene);
    this.events = new PageEvents(scene);
    const { focus, startNs, endNs, operations, keys } = scene.data;
    const steps = focus?.steps ?? [];
    const moments = [
      ...steps.flatMap((step) => scene.getStepTimes(step)),
      ...(focus?.momentsNs ?? []),
      ...listTurningMoments(scene, this.turningPoints),
    ];
    const scale = new TimeScale(moments);
    this.#stepScale = scale;
    const last = steps.findLast(({ isWrong }) => isWrong) ?? steps.at(-1);
    const selected = last === undefined ? null : findStepEvent(scene, last);
    const stepKeys = new Set(
      steps.map((step) => ('operation' in step ? operations.key[step.operation] : undefined)),
    );
    const [stepKey] = stepKeys.size === 1 && focus?.outageNs === undefined ? stepKeys : [];
    const common = {
      tab: 'timeline' as const,
      isInspecting: false,
      selected,
      query: '',
      isOnlyUnusual: false,
      node: null,
      key: keys.length === 1 ? 0 : (stepKey ?? null),
    };
    if (moments.length === 0) {
      this.initial = { ...common, rows: 'clients', fromNs: startNs, toNs: endNs, atNs: startNs };
      return;
    }
    const [firstNs, lastNs] = [Math.min(...moments), Math.max(...moments)];
    const [from, to] = [scale.toPosition(firstNs), scale.toPosition(lastNs)];
    const margin = (to - from) * MARGIN || (endNs - startNs) / 100;
    this.initial = {
      ...common,
      rows: 'steps',
      fromNs: scale.toTime(from - margin),
      toNs: scale.toTime(to + margin),
      atNs: selected === null ? lastNs : this.events.getTime(selected),
    };
  }

  getScale({ rows }: ViewState): TimeScale {
    return rows === 'steps' ? this.#stepScale : this.#evenScale;
  }

  /** The time at a share of the picture's width, from 0 to 1. */
  findTime(state: ViewState, share: number): number {
    const scale = this.getScale(state);
    const [from, to] = [scale.toPosition(state.fromNs), scale.toPosition(state.toNs)];
    return scale.toTime(from + share * (to - from));
  }

  findShare(state: ViewState, atNs: number): number {
    const scale = this.getScale(state);
    const [from, to] = [scale.toPosition(state.fromNs), scale.toPosition(state.toNs)];
    return (scale.toPosition(atNs) - from) / (to - from);
  }

  showWholeRun(state: ViewState): ViewState {
    const { startNs, endNs } = this.scene.data;
    return { ...state, rows: 'clients', fromNs: startNs, toNs: endNs };
  }

  /** Opens the timeline of all clients on this time. */
  showTime(state: ViewState, fromNs: number, toNs: number): ViewState {
    const cursor = { atNs: Math.round((fromNs + toNs) / 2), selected: null, isInspecting: false };
    return this.pan({ ...state, tab: 'timeline', ...cursor, rows: 'clients', fromNs, toNs }, 0);
  }

  /** A filter applies only in the tabs that show it. */
  getFilter(state: ViewState): EventFilter & Cursor {
    const isOnlyLogs = state.tab === 'logs';
    const isList = isOnlyLogs || state.tab === 'events';
    const isOnlyUnusual = state.isOnlyUnusual && isOnlyLogs;
    return { ...state, isOnlyLogs, isOnlyUnusual, ...(!isList && { query: '', node: null }) };
  }

  isWholeRun({ rows, fromNs, toNs }: ViewState): boolean {
    return rows === 'clients' && fromNs <= this.scene.data.startNs && toNs >= this.scene.data.endNs;
  }

  /** Shows `factor` times as much. The time at `share` stays in its place. */
  zoom(
    state: ViewState,
    factor: number,
    share: number = this.findShare(state, state.atNs),
  ): ViewState {
    const fixed = Math.min(1, Math.max(0, share));
    return this.#showShares(state, fixed - fixed * factor, fixed + (1 - fixed) * factor);
  }

  /** Moves the picture by a share of its width. */
  pan(state: ViewState, share: number): ViewState {
    return this.#showShares(state, share, 1 + share);
  }

  /** Moves the cursor, and the picture if the cursor would leave it. */
  moveCursor(state: ViewState, atNs: number, selected: EventId | null = null): ViewState {
    const share = this.findShare(state, atNs);
    const moved = { ...state, atNs, selected, isInspecting: true };
    return share >= 0 && share <= 1 ? moved : this.pan(moved, share - 0.5);
  }

  select(state: ViewState, id: EventId): ViewState {
    return this.moveCursor(state, this.events.getTime(id), { kind: id.kind, at: id.at });
  }

  /** The last operation in a client's row that was pending between two times. */
  findOperation(lane: number, fromNs: number, toNs: number): EventId | null {
    const { scene } = this;
    const { lane: lanes } = scene.data.operations;
    const called = countEarly(lanes.length, (at) => scene.getCallNs(at) <= toNs);
    // The operations of a row follow each other, so only its last one can be pending.
    const operation = called === 0 ? -1 : lanes.lastIndexOf(lane, called - 1);
    const isPending = operation >= 0 && scene.getAnswerNs(operation) >= fromNs;
    return isPending ? findStepEvent(scene, { operation }) : null;
  }

  /** Selects the next or the previous event that the list shows. */
  step(state: ViewState, direction: 1 | -1): ViewState {
    const [next] = this.events.list(state, direction, this.getFilter(state), 1);
    return next === undefined ? state : this.select(state, next);
  }

  /** Selects the next or the previous numbered step. */
  jump(state: ViewState, direction: 1 | -1): ViewState {
    const ids = (this.scene.data.focus?.steps ?? []).map((step) => findStepEvent(this.scene, step));
    const at = ids.findIndex((id) => isSameEvent(id, state.selected));
    const isOnStep = at >= 0 && state.isInspecting;
    const next = isOnStep ? ids[at + direction] : ids.at(direction === 1 ? 0 : -1);
    return next === undefined ? state : this.select(state, next);
  }

  /** The state as the parameters of an address. */
  toAddress(state: ViewState): URLSearchParams {
    const { tab, rows, fromNs, toNs, atNs, selected, key, node, query, isOnlyUnusual } = state;
    const inSeconds = (ns: number) => String(Math.round(ns) / NS_PER_S);
    return new URLSearchParams({
      tab,
      ...(this.finding > 0 && { finding: String(this.finding) }),
      ...(selected === null ? { at: inSeconds(atNs) } : { event: formatEventId(selected) }),
      ...(!state.isInspecting && { details: 'closed' }),
      rows,
      from: inSeconds(Math.floor(fromNs)),
      to: inSeconds(Math.ceil(toNs)),
      ...(key !== null && { key: this.scene.data.keys[key] ?? '' }),
      ...(node !== null && { node: this.scene.nameNode(node) }),
      ...(query !== '' && { search: query }),
      ...(isOnlyUnusual && { only: 'unusual' }),
    });
  }

  /** The state that an address names. What it lacks, or gets wrong, is as at first. */
  parseAddress(address: URLSearchParams): ViewState {
    const { initial, scene } = this;
    const readTime = (name: string) => {
      const ns = Math.round(Number.parseFloat(address.get(name) ?? '') * NS_PER_S);
      return Number.isFinite(ns) ? ns : null;
    };
    const [fromNs, toNs, atNs] = [readTime('from'), readTime('to'), readTime('at')];
    const key = scene.data.keys.indexOf(address.get('key') ?? '\n');
    const state: ViewState = {
      ...initial,
      tab: EXPLORER_TABS.find((tab) => tab === address.get('tab')) ?? 'timeline',
      ...(address.get('rows') === 'clients' && { rows: 'clients' }),
      ...(fromNs !== null && toNs !== null && fromNs < toNs && { fromNs, toNs }),
      ...(address.has('rows') && scene.data.keys.length > 1 && { key: null }),
      ...(key >= 0 && { key }),
      node: scene.nodes.find((node) => scene.nameNode(node) === address.get('node')) ?? null,
      query: address.get('search') ?? '',
      isOnlyUnusual: address.get('only') === 'unusual',
    };
    const selected = this.events.parseId(address.get('event') ?? '');
    if (selected === null && atNs === null) return state;
    const moved =
      selected === null ? this.moveCursor(state, atNs ?? 0) : this.select(state, selected);
    // The reader may have moved the picture away from the cursor.
    const kept = address.has('from') && { fromNs: state.fromNs, toNs: state.toNs };
    return { ...moved, ...kept, isInspecting: address.get('details') !== 'closed' };
  }

  /** Shows the time between two shares of the width, moved or shortened if it exceeds the run. */
  #showShares(state: ViewState, fromShare: number, toShare: number): ViewState {
    const { startNs, endNs } = this.scene.data;
    const first = this.findShare(state, Math.min(startNs, this.initial.fromNs));
    const last = this.findShare(state, Math.max(endNs, this.initial.toNs));
    const span = Math.min(toShare - fromShare, last - first);
    const from = Math.max(first, Math.min(fromShare, last - span));
    const [fromNs, toNs] = [this.findTime(state, from), this.findTime(state, from + span)];
    const isTooShort = toNs - fromNs < Math.max(1, Math.abs(toNs) * MIN_RELATIVE_SPAN);
    return isTooShort ? state : { ...state, fromNs, toNs };
  }
}
