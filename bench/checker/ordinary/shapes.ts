import { writeFileSync } from 'node:fs';
import { gzipSync } from 'node:zlib';
import type { HistoryEvent, Json } from '../../../checker/core/history/event.ts';
import { isList } from '../../../checker/core/history/json.ts';
import {
  type SyntheticStore,
  syntheticHistory,
  type Turn,
} from '../../../checker/testing/histories/synthetic.ts';
import { CSV_COLUMNS, formatCsv, formatEdn, TIME_FACTOR, writeHistory } from '../source.ts';

export const CLIENTS = 10;
export const OPERATIONS_PER_KEY = 200;
export const TEXT_KEYS = 10;
/** A wrong read repeats the answer of one that was this many reads of its key earlier. */
const STALE_BY = 30;

/** One way to call `splitbrain check`. */
export interface Shape {
  readonly store: keyof typeof STORES;
  /** Default: JSON Lines. */
  readonly format?: keyof typeof FORMATS;
  /** Whether one late read returns an old value. */
  readonly isStale?: boolean;
  readonly flags?: string;
  /** The model in `bench/porcupine/whole.go` that decides the same question from the same file. */
  readonly peer?: 'registers' | 'texts';
}

const STORES = {
  numbers: () => createRegisters(({ number }) => number),
  UUIDs: () =>
    createRegisters(({ int }) => [0, 0, 0, 0].map(() => int(2 ** 31).toString(16)).join('-')),
  objects: () => createRegisters(({ number }) => ({ id: number, tags: ['a', `t${number % 7}`] })),
  'one key': () => createRegisters(({ number }) => number, 'k0'),
  texts: createTexts,
  transactions: createLists,
};

const FORMATS = {
  'JSON Lines': (file, events) => writeHistory(file, events),
  EDN: (file, events) => writeHistory(file, events, formatEdn),
  CSV: (file, events) => writeHistory(file, events, formatCsv, `${CSV_COLUMNS.join()}\n`),
  'indented JSON': (file, events) => writeFileSync(file, JSON.stringify(events, null, 2)),
  gzip: (file, events) =>
    writeFileSync(file, gzipSync(events.map((event) => `${JSON.stringify(event)}\n`).join(''))),
  'ISO dates': (file, events) =>
    writeHistory(file, events, (event) => JSON.stringify({ ...event, time: toDate(event.time) })),
} satisfies Record<string, (file: string, events: readonly HistoryEvent[]) => void>;

export const SHAPES: readonly Shape[] = [
  { store: 'numbers', peer: 'registers' },
  { store: 'numbers', isStale: true, peer: 'registers' },
  { store: 'numbers', flags: '--model ./own.mjs', peer: 'registers' },
  { store: 'numbers', isStale: true, flags: '--model ./own.mjs', peer: 'registers' },
  { store: 'numbers', flags: '--stream', peer: 'registers' },
  { store: 'UUIDs', peer: 'texts' },
  { store: 'one key', peer: 'registers' },
  { store: 'one key', isStale: true, peer: 'registers' },
  { store: 'texts', flags: '--model porcupine-kv', peer: 'texts' },
  { store: 'texts', isStale: true, flags: '--model porcupine-kv', peer: 'texts' },
  { store: 'objects' },
  { store: 'numbers', format: 'EDN' },
  { store: 'numbers', format: 'CSV' },
  { store: 'numbers', format: 'indented JSON' },
  { store: 'numbers', format: 'gzip' },
  { store: 'numbers', format: 'ISO dates' },
  { store: 'numbers', flags: '--report page.html' },
  { store: 'numbers', flags: '--consistency sequential' },
  { store: 'numbers', flags: '--consistency causal' },
  { store: 'transactions', format: 'EDN' },
  { store: 'transactions', format: 'EDN', isStale: true },
  { store: 'transactions', format: 'EDN', flags: '--consistency snapshot-isolation' },
  { store: 'transactions', format: 'EDN', isStale: true, flags: '--consistency all' },
];

/** A register as a user writes it. */
export const OWN_MODEL = `import { defineModel, REFUSED } from 'splitbrain/checker';
export default defineModel({
  name: 'own',
  init: () => null,
  isPure: ({ f }) => f === 'read',
  step: (state, { f, input, output }) => (f === 'write' ? input : output === state ? state : REFUSED),
});`;

export function nameShape({ store, format, isStale, flags }: Shape): string {
  return [store, format, isStale && 'one stale read', flags && `\`${flags}\``]
    .filter(Boolean)
    .join(', ');
}

export function createEvents({ store, isStale }: Shape, operations: number): HistoryEvent[] {
  const plan = { operations, clients: CLIENTS, keys: TEXT_KEYS, infoPerMille: 2, seed: 13 };
  const events = syntheticHistory(plan, STORES[store]()).map(
    ({ index, time = 0, process, type, f, key = '', value = null }): HistoryEvent =>
      f === 'txn'
        ? { index, time: time * TIME_FACTOR, process, type, f, value }
        : { index, time: time * TIME_FACTOR, process, type, f, key, value },
  );
  return isStale === true ? spoilLateRead(events) : events;
}

export function writeShape(file: string, shape: Shape, events: readonly HistoryEvent[]): void {
  FORMATS[shape.format ?? 'JSON Lines'](file, events);
}

/** Two keys are in use at a time, unless there is only one. */
function createRegisters(createValue: (turn: Turn) => Json, onlyKey?: string): SyntheticStore {
  const held = new Map<string, Json>();
  return {
    perform: (turn) => {
      const { int, number, takesEffect } = turn;
      const key = onlyKey ?? `k${2 * Math.floor(number / 2 / OPERATIONS_PER_KEY) + int(2)}`;
      if (int(2) === 0) return { f: 'read', key, output: held.get(key) ?? null };
      const input = createValue(turn);
      if (takesEffect()) held.set(key, input);
      return { f: 'write', key, input };
    },
  };
}

function createTexts(): SyntheticStore {
  const held = new Map<string, string>();
  return {
    perform: ({ int, number, key, takesEffect }) => {
      const kind = int(6);
      const text = held.get(key) ?? '';
      if (kind < 2) return { f: 'get', output: text };
      const input = `x ${number} y`;
      if (takesEffect()) held.set(key, kind === 2 ? input : text + input);
      return { f: kind === 2 ? 'put' : 'append', input };
    },
  };
}

/** One to four steps on four lists, which are replaced after 100 transactions. */
function createLists(): SyntheticStore {
  const held = new Map<number, readonly number[]>();
  return {
    perform: ({ int, number, takesEffect }) => {
      const isCommitted = takesEffect();
      const steps = Array.from({ length: 1 + int(4) }, (_, at) => {
        const key = 4 * Math.floor(number / 100) + int(4);
        const list = held.get(key) ?? [];
        if (int(2) === 0) return ['r', key, list] as const;
        if (isCommitted) held.set(key, [...list, 4 * number + at]);
        return ['append', key, 4 * number + at] as const;
      });
      const input = steps.map(([f, key, value]) => [f, key, f === 'r' ? null : value]);
      return { f: 'txn', input, output: steps };
    },
  };
}

function spoilLateRead(events: readonly HistoryEvent[]): HistoryEvent[] {
  const answers = new Map<unknown, Json[]>();
  for (const event of events.slice(0.9 * events.length)) {
    const { type, f, value = null } = event;
    const [step, other] = f === 'txn' && isList(value) ? value.filter(isList) : [];
    const isRead = f === 'read' || f === 'get' || (step?.[0] === 'r' && other === undefined);
    if (type !== 'ok' || !isRead) continue;
    const key = event.key ?? step?.[1];
    const earlier = answers.get(key) ?? [];
    // Few transactions only read.
    const old = earlier.at(step === undefined ? -STALE_BY : -STALE_BY / 6);
    if (old !== undefined) return events.with(event.index, { ...event, value: old });
    answers.set(key, [...earlier, value]);
  }
  throw new Error('the history is too short for a stale read');
}

function toDate(ns = 0): string {
  const date = new Date(Date.UTC(2026, 0) + Math.floor(ns / 1e6)).toISOString();
  return date.replace('Z', `${String(ns % 1e6).padStart(6, '0')}Z`);
}
