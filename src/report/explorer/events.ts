import { getAt } from '../data/get-at.ts';
import type { NumberedRow } from '../data/page-data.ts';
import { duration, formatBody, PROCESS_PHRASES } from '../format.ts';
import type { NodeMessage } from '../records/node-records.ts';
import { type Arrival, countEarly, type Scene } from './scene.ts';
import { compileSearch } from './search.ts';

/** Events at the same time are listed in this order. */
const KINDS = [
  'moment',
  'fault',
  'call',
  'arrival',
  'output',
  'note',
  'message',
  'process',
  'answer',
  'heal',
] as const;
const LOG_KINDS: readonly string[] = ['output', 'fault', 'process'];
export type EventKind = (typeof KINDS)[number];

/**
 * One event of a page. `at` is its position in its list of the data, such as that of an operation.
 */
export interface EventId {
  readonly kind: EventKind;
  readonly at: number;
}

/** An event in words. */
export interface EventLine extends EventId {
  readonly atNs: number;
  readonly who: string;
  readonly text: string;
}

/** Which events are listed. */
export interface EventFilter {
  /** Null for the operations on all keys. */
  readonly key: number | null;
  /** Null for all nodes and clients. */
  readonly node: number | null;
  /** Words, and fields with their values, that must all appear, in any case. */
  readonly query: string;
  /** Whether the list has only the entries of the logs, with the faults between them. */
  readonly isOnlyLogs?: boolean;
  /** The same for only the unusual entries. */
  readonly isOnlyUnusual: boolean;
}

/** A place in the list of all events: at an event, or else just after all events of a time. */
export interface Cursor {
  readonly atNs: number;
  readonly selected: EventId | null;
}

export function isSameEvent(a: EventId | null, b: EventId | null): boolean {
  return a?.kind === b?.kind && a?.at === b?.at;
}

/** Such as `answer-85`, as in the address. */
export function formatEventId({ kind, at }: EventId): string {
  return `${kind}-${at}`;
}

/** The event at which a step is decided. */
export function findStepEvent(scene: Scene, step: NumberedRow): EventId {
  if ('note' in step) return { kind: 'note', at: step.note };
  const hasEnded = scene.data.operations.lengthNs[step.operation] !== null;
  return { kind: hasEnded ? 'answer' : 'call', at: step.operation };
}

function hasKind({ isOnlyLogs, isOnlyUnusual }: EventFilter, kind: EventKind): boolean {
  return !(isOnlyLogs || isOnlyUnusual) || LOG_KINDS.includes(kind);
}

/** `dropped`, `delivered 2 times`; empty if it arrived once, or if that is unknown. */
function describeFate({ arrivalsNs }: NodeMessage): string {
  if (arrivalsNs === null || arrivalsNs.length === 1) return '';
  return arrivalsNs.length === 0 ? 'dropped' : `delivered ${arrivalsNs.length} times`;
}

/**
 * The calls, answers, messages, arrivals, output and faults of a page, as one list in the order of
 * time.
 */
export class PageEvents {
  readonly #scene: Scene;
  readonly #healed: readonly number[];
  /** The places of the events that match the last search, for each kind. */
  #matches: { readonly name: string; readonly places: readonly (readonly number[])[] } | undefined;
  readonly #texts = new Map<EventKind, string[]>();

  constructor(scene: Scene) {
    this.#scene = scene;
    const endsNs = scene.data.bands.map(({ endNs }) => endNs);
    this.#healed = [...endsNs.keys()]
      .filter((at) => (endsNs[at] as number) < scene.data.endNs)
      .sort((a, b) => (endsNs[a] as number) - (endsNs[b] as number));
  }

  /** Null if the page has no such event. */
  parseId(text: string): EventId | null {
    const [, name, digits = ''] = /^([a-z]+)-(\d+)$/.exec(text) ?? [];
    const kind = KINDS.find((known) => known === name);
    const all = kind === 'answer' ? 'call' : kind === 'heal' ? 'fault' : kind;
    return kind && all && +digits < this.#count(all) ? { kind, at: +digits } : null;
  }

  getTime({ kind, at }: EventId): number {
    const { records, bands, notes, moments } = this.#scene.data;
    switch (kind) {
      case 'call':
        return this.#scene.getCallNs(at);
      case 'answer':
        return this.#scene.getAnswerNs(at);
      case 'fault':
        return getAt(bands, at).startNs;
      case 'heal':
        return getAt(bands, at).endNs;
      case 'arrival':
        return getAt(this.#scene.arrivals, at).atNs;
      default: {
        const { messages: message, processes: process, output } = records;
        const lists = { message, process, output, note: notes, moment: moments };
        return getAt<{ readonly atNs: number }>(lists[kind], at).atNs;
      }
    }
  }

  describe(id: EventId): EventLine {
    const [who, text] = this.#word(id);
    return { ...id, atNs: this.getTime(id), who, text };
  }

  /**
   * Up to `limit` events next to the cursor, the nearest first. The selected one is not among them.
   */
  list(cursor: Cursor, direction: 1 | -1, filter: EventFilter, limit: number): EventLine[] {
    const matches = this.#search(filter);
    const lines = KINDS.flatMap((kind, at) => {
      if (!hasKind(filter, kind)) return [];
      const places = matches?.[at];
      const length = places?.length ?? this.#count(kind);
      const get = (place: number) => this.#get(kind, places?.[place] ?? place);
      const before = countEarly(length, (place) => this.#compare(get(place), cursor) < 0);
      const found: (EventId & { readonly atNs: number })[] = [];
      let place = direction === 1 ? before : before - 1;
      for (; place >= 0 && place < length && found.length < limit; place += direction) {
        const id = get(place);
        if (!isSameEvent(id, cursor.selected) && this.fits(id, filter))
          found.push({ ...id, atNs: this.getTime(id) });
      }
      return found;
    });
    return lines
      .sort((a, b) => direction * this.#compare(a, { atNs: b.atNs, selected: b }))
      .slice(0, limit)
      .map(({ kind, at }) => this.describe({ kind, at }));
  }

  /** How many events match a search, and which of them is selected, counted from 1. */
  countMatches(state: Cursor & EventFilter): {
    readonly total: number;
    readonly place: number | null;
  } {
    let [total, before, isMatch] = [0, 0, false];
    for (const [at, places] of (this.#search(state) ?? []).entries()) {
      const get = (place: number) => this.#get(KINDS[at] as EventKind, getAt(places, place));
      const earlier = countEarly(places.length, (place) => this.#compare(get(place), state) < 0);
      isMatch ||= earlier < places.length && isSameEvent(get(earlier), state.selected);
      total += places.length;
      before += earlier;
    }
    return { total, place: isMatch ? before + 1 : null };
  }

  /** Undefined without a search. */
  #search(filter: EventFilter): readonly (readonly number[])[] | undefined {
    const query = filter.query.trim();
    if (query === '') return undefined;
    const name = JSON.stringify([
      query,
      filter.key,
      filter.node,
      filter.isOnlyLogs,
      filter.isOnlyUnusual,
    ]);
    if (this.#matches?.name === name) return this.#matches.places;
    const isFound = compileSearch(
      query,
      KINDS.map((kind) => this.#listTexts(kind)),
    );
    const places = KINDS.map((kind) => {
      const texts = this.#listTexts(kind);
      const isMatch = (place: number) =>
        isFound(getAt(texts, place)) && this.fits(this.#get(kind, place), filter);
      return [...texts.keys()].filter(isMatch);
    });
    this.#matches = { name, places };
    return places;
  }

  /**
   * What a search reads. A message also has its JSON, with the ids that its line leaves out, and
   * the entry of a log has all its parts.
   */
  #listTexts(kind: EventKind): readonly string[] {
    const texts =
      this.#texts.get(kind) ??
      Array.from({ length: this.#count(kind) }, (_, place) => {
        const id = this.#get(kind, place);
        const body = kind === 'message' ? this.#scene.getMessage(id.at).body : '';
        const entry = kind === 'output' ? this.#scene.data.records.output[id.at] : undefined;
        const rest = [entry?.prefix, entry?.fields, ...(entry?.stack ?? [])];
        return [...this.#word(id), body, ...rest].join(' ').toLowerCase();
      });
    this.#texts.set(kind, texts);
    return texts;
  }

  #compare(id: EventId, { atNs, selected }: Cursor): number {
    const laterNs = this.getTime(id) - atNs;
    if (laterNs !== 0 || selected === null) return laterNs || -1;
    return KINDS.indexOf(id.kind) - KINDS.indexOf(selected.kind) || id.at - selected.at;
  }

  /** Whether a filter lets an event through, apart from its search. */
  fits({ kind, at }: EventId, filter: EventFilter): boolean {
    const { key, node, isOnlyUnusual } = filter;
    const { operations, records, bands, notes } = this.#scene.data;
    if (!hasKind(filter, kind)) return false;
    if (isOnlyUnusual && kind === 'output' && !records.output[at]?.isUnusual) return false;
    if (kind === 'call' && this.#scene.isWatchEvent(at)) return false;
    if (kind === 'call' || kind === 'answer') {
      return (
        (key === null || operations.key[at] === key) &&
        (node === null || operations.node[at] === node)
      );
    }
    if (node === null || kind === 'moment') return true;
    if (kind === 'fault' || kind === 'heal') {
      const { nodes = [] } = bands[at] ?? {};
      return nodes.length === 0 || nodes.includes(node);
    }
    if (kind === 'message') return records.messages[at]?.from === node;
    const lists = {
      arrival: this.#scene.arrivals,
      process: records.processes,
      output: records.output,
      note: notes,
    };
    return lists[kind][at]?.node === node;
  }

  #count(kind: EventKind): number {
    const { records, bands, notes, moments, operations } = this.#scene.data;
    if (kind === 'answer') return this.#scene.answered.length;
    if (kind === 'arrival') return this.#scene.arrivals.length;
    const { messages: message, processes: process, output } = records;
    const lists = { moment: moments, fault: bands, call: operations.index, note: notes };
    return { ...lists, message, process, output, heal: this.#healed }[kind].length;
  }

  /** The event of a kind that has this place in the order of time. */
  #get(kind: EventKind, place: number): EventId {
    if (kind === 'answer') return { kind, at: this.#scene.answered[place] as number };
    return { kind, at: kind === 'heal' ? (this.#healed[place] as number) : place };
  }

  #word({ kind, at }: EventId): readonly [who: string, text: string] {
    const scene = this.#scene;
    const { records, bands, notes, moments, operations, isKeyless } = scene.data;
    switch (kind) {
      case 'call':
      case 'answer': {
        const on = isKeyless ? '' : ` on ${scene.getKey(at)}`;
        const node = operations.node[at] ?? null;
        const from = node === null ? '' : ` via ${scene.nameNode(node)}`;
        const text =
          kind === 'call'
            ? `calls ${scene.getFunction(at)}${on}`
            : scene.describeOperation(at, on + from);
        return [scene.nameProcess(at), text];
      }
      case 'message': {
        const message = records.messages[at] as NodeMessage;
        const fate = describeFate(message);
        const link = `${scene.nameNode(message.from)} → ${scene.nameNode(message.to)}`;
        return [link, `${fate && `(${fate}) `}${formatBody(message.body)}`];
      }
      case 'arrival': {
        const { atNs, node, message } = scene.arrivals[at] as Arrival;
        const { from, atNs: sentNs, body, arrivalsNs } = scene.getMessage(message);
        const again = arrivalsNs?.[0] === atNs ? '' : ' again';
        const age = `${duration(atNs - sentNs)} old`;
        return [
          scene.nameNode(node),
          `gets${again} from ${scene.nameNode(from)}, ${age}: ${formatBody(body)}`,
        ];
      }
      case 'process': {
        const { node = 0, event = 'start' } = records.processes[at] ?? {};
        return [scene.nameNode(node), PROCESS_PHRASES[event]];
      }
      case 'output':
      case 'note': {
        const { node = 0, text = '' } = (kind === 'note' ? notes : records.output)[at] ?? {};
        return [scene.nameNode(node), kind === 'note' ? text : `prints: ${text}`];
      }
      case 'moment':
        return [scene.nodes.length > 0 ? 'phase' : 'nemesis', getAt(moments, at).name];
      default:
        return [kind === 'fault' ? 'fault' : 'fault ends', getAt(bands, at).what];
    }
  }
}
