import type { HistoryEvent, Json } from '../../../core/history/event.ts';
import type { Chance } from '../../../testing/histories/chance.ts';

/** An operation as brute force sees it. `start` and `end` are the indices of its events. */
export interface Play {
  readonly process: number;
  readonly f: string;
  readonly input: Json;
  readonly type: 'ok' | 'fail' | 'info';
  readonly output: Json;
  readonly start: number;
  readonly end: number;
}

/** A store that is right most of the time. */
export interface ToyStore {
  draw(isLast: boolean): readonly [f: string, input: Json];
  apply(f: string, input: Json, process: number): Json;
}

const CLIENTS = 3;

/** Lets clients work on a store concurrently. Some operations fail, and some time out. */
export function play(
  chance: Chance,
  store: ToyStore,
  length: number,
): { events: HistoryEvent[]; plays: Play[] } {
  const events: HistoryEvent[] = [];
  const plays: Play[] = [];
  const processes = Array.from({ length: CLIENTS }, (_, client) => client);
  const open = new Map<number, Omit<Play, 'output' | 'end'> & { output?: Json }>();
  for (let begun = 0; begun < length || open.size > 0; ) {
    const client = chance.int(CLIENTS);
    const process = processes[client] as number;
    const pending = open.get(client);
    const index = events.length;
    if (pending === undefined) {
      // The last operation usually waits for the others, like a final read.
      const isLast = begun === length - 1;
      if (begun === length || (open.size > 0 && chance.percent(isLast ? 95 : 50))) continue;
      const [f, input] = store.draw(isLast);
      const type = chance.percent(82) ? 'ok' : chance.pick(['fail', 'info'] as const);
      open.set(client, { process, f, input, type, start: index });
      events.push({ index, process, type: 'invoke', f, value: input });
      begun += 1;
    } else if (pending.output === undefined) {
      const happens = chance.percent({ ok: 100, info: 50, fail: 10 }[pending.type]);
      pending.output = happens ? store.apply(pending.f, pending.input, process) : null;
    } else {
      const { f, type, input } = pending;
      const output = type === 'ok' ? pending.output : input;
      events.push({ index, process, type, f, value: output });
      plays.push({ ...pending, output, end: type === 'info' ? Infinity : index });
      open.delete(client);
      if (type === 'info') processes[client] = process + CLIENTS;
    }
  }
  return { events, plays: plays.sort((a, b) => a.start - b.start) };
}
