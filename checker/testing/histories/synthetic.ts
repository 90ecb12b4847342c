import type { HistoryEvent, Json } from '../../core/history/event.ts';

/** The parameters of `syntheticHistory`. */
export interface Synthetic {
  readonly operations: number;
  readonly clients: number;
  readonly keys: number;
  /** The number of info operations per 1000. Half of the info operations take effect. */
  readonly infoPerMille: number;
  readonly seed: number;
}

/** The input from which a `SyntheticStore` chooses and performs one operation. */
export interface Turn {
  /** Draws an integer from 0 to `limit - 1`. */
  readonly int: (limit: number) => number;
  /** The operation's sequence number, which can serve as a unique value. */
  readonly number: number;
  readonly client: number;
  readonly key: string;
  readonly isInfo: boolean;
  /** Whether the operation takes effect: a coin flip if it is info, and otherwise always true. */
  readonly takesEffect: () => boolean;
}

/** A store that chooses each operation and performs it at once. */
export interface SyntheticStore {
  /** Returns the client that must run the next operation, or null if any client may run it. */
  nextClient?(): number | null;
  perform(turn: Turn): { f: string; input?: Json; output?: Json; key?: string };
}

type Moment = Pick<HistoryEvent, 'process' | 'f' | 'type'> & {
  readonly key: string;
  readonly time: number;
  readonly value: Json;
};

/**
 * Generates a history that is linearizable by construction: each operation takes effect at one
 * point within its interval. A client whose operation is info continues as a new process.
 *
 * Use this for long histories. `randomRun` has more variety, but copies the whole state in each
 * step.
 */
export function syntheticHistory(
  plan: Synthetic,
  store: SyntheticStore = createRegisters(),
): HistoryEvent[] {
  const int = integers(plan.seed);
  const freeAt = Array<number>(plan.clients).fill(0);
  const processOfClient = freeAt.map((_, client) => client);
  let processes = plan.clients;
  let now = 0;
  const moments: Moment[] = [];
  for (let number = 1; number <= plan.operations; number++) {
    const client = store.nextClient?.() ?? freeAt.indexOf(Math.min(...freeAt));
    const earliest = (freeAt[client] as number) + 1;
    now = Math.max(now + 1 + int(200), earliest);
    const callAt = Math.max(earliest, now - int(100 * plan.clients));
    const returnAt = now + int(100 * plan.clients);
    freeAt[client] = returnAt;
    const drawnKey = `k${int(plan.keys)}`;
    const isInfo = int(1000) < plan.infoPerMille;
    const takesEffect = () => !(isInfo && int(2) === 0);
    const turn = { int, number, client, key: drawnKey, isInfo, takesEffect };
    const { f, input = null, output = input, key = drawnKey } = store.perform(turn);
    const about = { process: processOfClient[client] as number, f, key };
    moments.push(
      momentOf(about, callAt, 'invoke', input),
      momentOf(about, returnAt, isInfo ? 'info' : 'ok', isInfo ? input : output),
    );
    if (isInfo) processOfClient[client] = processes++;
  }
  moments.sort((a, b) => a.time - b.time);
  return moments.map(({ process, f, key, time, type, value }, index) => {
    return { index, process, f, key, time, type, value };
  });
}

/**
 * Creates a store of registers that runs 50 % reads, 40 % writes and 10 % cas. Written values are
 * unique.
 */
function createRegisters(): SyntheticStore {
  const registers = new Map<string, Json>();
  return {
    perform: ({ int, number, key, takesEffect }) => {
      const held = registers.get(key) ?? null;
      const kind = int(10);
      if (kind < 5) return { f: 'read', output: held };
      if (takesEffect()) registers.set(key, number);
      return kind < 9 ? { f: 'write', input: number } : { f: 'cas', input: [held, number] };
    },
  };
}

/**
 * Builds one event. It lists the fields one by one, so that V8 stores benchmark events in the same
 * layout as events from a file.
 */
function momentOf(
  { process, f, key }: Pick<Moment, 'process' | 'f' | 'key'>,
  time: number,
  type: Moment['type'],
  value: Json,
): Moment {
  return { process, f, key, time, type, value };
}

/**
 * Adds a violation: one read in the second half returns the first value ever written to its key.
 */
export function withStaleRead(history: readonly HistoryEvent[]): HistoryEvent[] {
  const half = history.length / 2;
  const stale = history.find(({ index, type, f }) => index > half && type === 'ok' && f === 'read');
  const first = history.find(
    ({ type, f, key }) => type === 'ok' && f === 'write' && key === stale?.key,
  );
  if (stale === undefined || first?.value === undefined)
    throw new Error('the history is too short');
  const value = first.value;
  return history.map((event) => (event === stale ? { ...event, value } : event));
}

/** Returns a seeded generator (xorshift) of integers from 0 to `limit - 1`. */
function integers(seed: number): (limit: number) => number {
  let state = seed | 1;
  return (limit) => {
    state ^= state << 13;
    state ^= state >>> 17;
    state ^= state << 5;
    return (state >>> 0) % limit;
  };
}

/**
 * Makes a history too hard for the fast engines, which need unique values. Every cas becomes a
 * write, and every number is taken modulo `values`.
 */
export function withFewValues(history: readonly HistoryEvent[], values: number): HistoryEvent[] {
  return history.map((event) => {
    const f = event.f === 'cas' ? 'write' : event.f;
    const { value } = event;
    const last = Array.isArray(value) ? (value[1] ?? null) : (value ?? null);
    return { ...event, f, value: typeof last === 'number' ? last % values : last };
  });
}
