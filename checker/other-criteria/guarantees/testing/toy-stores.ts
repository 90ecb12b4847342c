import type { Json } from '../../../core/history/event.ts';
import type { Chance } from '../../../testing/histories/chance.ts';
import type { ToyStore } from './plays.ts';

/** Sometimes drops, repeats or invents one item. */
function spoil<T>(chance: Chance, items: readonly T[], invent: () => T): T[] {
  const spoiled = [...items];
  if (chance.percent(12)) spoiled.splice(chance.int(items.length), 1);
  if (chance.percent(4) && items.length > 0) spoiled.push(chance.pick(items));
  if (chance.percent(3)) spoiled.push(invent());
  return spoiled;
}

export function toySet(chance: Chance): ToyStore {
  const rows: Json[] = [];
  return {
    draw: (isLast) => (chance.percent(isLast ? 90 : 35) ? ['read', null] : ['add', chance.int(5)]),
    apply: (f, input) => {
      if (f === 'read') return spoil(chance, rows, () => chance.int(5));
      if (!rows.includes(input) || chance.percent(50)) rows.push(input);
      return input;
    },
  };
}

export function toyRegister(chance: Chance): ToyStore {
  const values: Json[] = [null];
  return {
    draw: (isLast) =>
      chance.percent(isLast ? 90 : 35) ? ['read', null] : ['write', chance.int(5)],
    apply: (f, input) => {
      if (f === 'read')
        return chance.percent(25)
          ? chance.pick(values)
          : (spoil(chance, values, () => chance.int(5)).at(-1) ?? null);
      values.push(input);
      return input;
    },
  };
}

export function toyQueue(chance: Chance): ToyStore {
  const items: Json[] = [];
  return {
    draw: (isLast) => {
      if (chance.percent(isLast ? 80 : 5)) return ['drain', null];
      return chance.percent(55) ? ['enqueue', chance.int(4)] : ['dequeue', null];
    },
    apply: (f, input) => {
      if (f === 'enqueue') {
        items.push(input);
        return input;
      }
      const taken = f === 'drain' ? items.splice(0) : items.splice(chance.int(items.length), 1);
      const answer = spoil(chance, taken, () => chance.int(4));
      return f === 'drain' ? answer : (answer.at(-1) ?? null);
    },
  };
}

export const TOY_TOTAL = 9;

export function toyBank(chance: Chance): ToyStore {
  const balances = [3, 3, 3];
  const add = (account: number, amount: number) => {
    if (chance.percent(96)) balances[account] = (balances[account] ?? 0) + amount;
  };
  return {
    draw: () =>
      chance.percent(55)
        ? ['read', null]
        : ['transfer', { from: chance.int(3), to: chance.int(3), amount: 1 + chance.int(3) }],
    apply: (f, input) => {
      if (f === 'read') {
        if (chance.percent(2)) return chance.pick([{}, { ...balances, 1: null }]) as Json;
        return chance.percent(50) ? [...balances] : Object.fromEntries(balances.entries());
      }
      const { from, to, amount } = input as { from: number; to: number; amount: number };
      add(from, -amount);
      add(to, amount);
      return input;
    },
  };
}

export function toyKafka(chance: Chance): ToyStore {
  const logs: Record<string, [number, number][]> = { a: [], b: [] };
  const committed: Record<string, number> = {};
  const positions = new Map<string, number>();
  const drawKey = () => (chance.percent(80) ? 'a' : 'b');
  let messages = 0;
  const drawStep = (isPoll: boolean): Json => {
    if (!isPoll) return ['send', drawKey(), ++messages];
    return chance.percent(70) ? ['poll'] : ['poll', { a: chance.int(3), b: 0 }];
  };
  const send = (key: string, message: number): Json => {
    const log = logs[key] ?? [];
    const step = chance.percent(92) ? 1 + chance.int(2) : -chance.int(2);
    const offset = Math.max(0, (log.at(-1)?.[0] ?? -1) + step);
    log.push([offset, message]);
    if (chance.percent(3)) log.push([offset + 1, message]);
    return ['send', key, [chance.percent(95) ? offset : null, message]];
  };
  const poll = (process: number, from?: Record<string, number>): Json => {
    const polled = Object.entries(logs).map(([key, log]) => {
      const position = chance.percent(95) ? positions.get(`${process} ${key}`) : chance.int(4);
      const found = log.filter(([offset]) => offset >= (from?.[key] ?? position ?? 0));
      const last = found.at(-1);
      if (last && !from) positions.set(`${process} ${key}`, last[0] + 1);
      const invent = () => [chance.int(5), 1 + chance.int(4)];
      return [key, chance.percent(60) ? found : spoil<Json>(chance, found, invent)];
    });
    return ['poll', Object.fromEntries(polled)];
  };
  return {
    draw: (isLast) => {
      if (isLast || chance.percent(25)) return ['poll', [drawStep(true)]];
      if (chance.percent(55)) return ['send', [drawStep(false)]];
      return chance.pick<() => readonly [string, Json]>([
        () => ['txn', [drawStep(chance.percent(50)), drawStep(chance.percent(50))]],
        () => [chance.pick(['assign', 'subscribe']), ['a', 'b']],
        () => ['commit_offsets', { [drawKey()]: chance.int(4) }],
        () => ['list_committed_offsets', ['a', 'b']],
      ])();
    },
    apply: (f, input, process) => {
      if (f === 'commit_offsets') Object.assign(committed, input);
      if (f === 'list_committed_offsets')
        return { ...committed, ...(chance.percent(25) && { a: chance.int(5) }) };
      if (!['send', 'poll', 'txn'].includes(f)) return input;
      return (input as readonly (readonly [string, never, number])[]).map(([step, key, message]) =>
        step === 'send' ? send(key, message) : poll(process, key),
      );
    },
  };
}
