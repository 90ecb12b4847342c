import type { HistoryEvent, Json } from '../../checker/core/history/event.ts';
import { sameJson } from '../../checker/core/history/json.ts';
import { defineModel } from '../../checker/core/models/define-model.ts';
import { type Model, REFUSED } from '../../checker/core/models/model.ts';
import {
  type Synthetic,
  type SyntheticStore,
  syntheticHistory,
} from '../../checker/testing/histories/synthetic.ts';

/**
 * Generates a long, linearizable history of one of the stores below. Every written value is new.
 */
export function structureHistory(name: string, plan: Omit<Synthetic, 'keys'>): HistoryEvent[] {
  const store = stores[name]?.();
  if (store === undefined) throw new RangeError(`there is no store ${name}`);
  return syntheticHistory(
    { ...plan, keys: 1 },
    typeof store === 'function' ? { perform: store } : store,
  );
}

const ACCOUNTS = 5;
const FIRST_BALANCE = 100;

/** When a list has this many elements, the clients continue with the next key. */
const LIST_LENGTH = 64;

const stores: Readonly<Record<string, () => SyntheticStore | SyntheticStore['perform']>> = {
  'fifo-queue': () => {
    const queue: number[] = [];
    let gone = 0;
    return ({ int, number, takesEffect }) => {
      if (int(100) < 50) {
        if (takesEffect()) queue.push(number);
        return { f: 'enqueue', input: number };
      }
      const first = queue[gone] ?? null;
      if (takesEffect() && first !== null) gone += 1;
      return { f: 'dequeue', output: first };
    };
  },
  set: () => {
    const inside = new Set<number>();
    const recent: number[] = [];
    return ({ int, number, takesEffect }) => {
      const kind = int(10);
      const other = recent[recent.length - 1 - int(Math.min(recent.length, 50) || 1)];
      if (kind < 4 || other === undefined) {
        if (takesEffect()) inside.add(number);
        recent.push(number);
        return { f: 'add', input: number };
      }
      if (kind < 8) return { f: 'contains', input: other, output: inside.has(other) };
      const last = recent.splice(Math.max(0, recent.length - 50), 1)[0] ?? other;
      if (takesEffect()) inside.delete(last);
      return { f: 'remove', input: last };
    };
  },
  'list-append': () => {
    let list: number[] = [];
    let key = 0;
    return ({ int, number, takesEffect }) => {
      if (list.length === LIST_LENGTH) {
        list = [];
        key += 1;
      }
      if (int(100) < 50) return { f: 'read', key: `k${key}`, output: [...list] };
      if (takesEffect()) list.push(number);
      return { f: 'append', key: `k${key}`, input: number };
    };
  },
  lock: () => {
    let holder: number | null = null;
    return {
      nextClient: () => holder,
      perform: ({ client, isInfo }) => {
        const f = holder === null ? 'acquire' : 'release';
        // A client that crashed continues as a new process, which cannot release the lock.
        holder = f === 'acquire' && !isInfo ? client : null;
        return { f };
      },
    };
  },
  counter: () => {
    let sum = 0;
    return ({ int, takesEffect }) => {
      if (int(100) < 50) return { f: 'read', output: sum };
      if (takesEffect()) sum += 1;
      return { f: 'add', input: 1 };
    };
  },
  'counter of amounts': () => {
    let sum = 0;
    return ({ int, takesEffect }) => {
      if (int(100) < 50) return { f: 'read', output: sum };
      const input = 1 + int(5);
      if (takesEffect()) sum += input;
      return { f: 'add', input };
    };
  },
  'set read whole': () => {
    const inside: number[] = [];
    return ({ int, number, takesEffect }) => {
      if (int(50_000) === 0) return { f: 'read', output: [...inside] };
      if (takesEffect()) inside.push(number);
      return { f: 'add', input: number };
    };
  },
  'keys used once': () => {
    return ({ number }) => ({ f: 'write', key: `k${number}`, input: number });
  },
  kv: () => {
    let held: Json = null;
    return ({ int, number, takesEffect }) => {
      const kind = int(10);
      if (kind < 5) return { f: 'get', output: held };
      const isAppend = kind < 7 && (held === null || Array.isArray(held));
      // A delete keeps the list short.
      const [f, next] = isAppend
        ? ['append', [...(Array.isArray(held) ? held : []), number]]
        : ['put', kind < 9 ? null : number];
      if (takesEffect()) held = next;
      return { f, input: isAppend ? number : next };
    };
  },
  bank: () => {
    const balances = Array<number>(ACCOUNTS).fill(FIRST_BALANCE);
    return ({ int, takesEffect }) => {
      if (int(100) < 40) return { f: 'read', output: [...balances] };
      const from = balances.indexOf(Math.max(...balances));
      const to = (from + 1 + int(ACCOUNTS - 1)) % ACCOUNTS;
      const amount = 1 + int(5);
      if (takesEffect()) {
        balances[from] = (balances[from] ?? 0) - amount;
        balances[to] = (balances[to] ?? 0) + amount;
      }
      return { f: 'transfer', input: { from, to, amount } };
    };
  },
};

/** A model as users write it: transfers between accounts, and reads of all balances. */
export const bank: Model = defineModel<readonly number[]>({
  name: 'bank',
  perKey: false,
  init: () => Array<number>(ACCOUNTS).fill(FIRST_BALANCE),
  step: (balances, { f, input, output, outcome }) => {
    if (f === 'read')
      return outcome === 'info' || sameJson(balances, output ?? null) ? balances : REFUSED;
    const { from, to, amount } = input as unknown as Transfer;
    return balances.map((balance, account) => {
      return balance + (account === to ? amount : 0) - (account === from ? amount : 0);
    });
  },
  isPure: ({ f }) => f === 'read',
});

/** The input of a transfer between two accounts. */
interface Transfer {
  readonly from: number;
  readonly to: number;
  readonly amount: number;
}
