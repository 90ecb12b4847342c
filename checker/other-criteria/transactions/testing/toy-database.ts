import type { EventType, Json, RecordedEvent } from '../../../core/history/event.ts';
import type { TransactionStep } from '../../../core/history/steps.ts';
import type { Chance } from '../../../testing/histories/chance.ts';

/** The size of a toy database's history, and how weak its isolation is. */
export interface Plan {
  readonly transactions: number;
  readonly clients: number;
  /** The number of keys in use at a time. Each is replaced after `writesPerKey` writes. */
  readonly keys: number;
  readonly writesPerKey: number;
  readonly isRegister: (key: Json) => boolean;
  /** The maximum age of a snapshot, in commits. With 0, the database is strictly serializable. */
  readonly lag: number;
  /**
   * How the database uses stale snapshots:
   * - `readers`: only read-only transactions get one. The database is serializable.
   * - `checked`: every transaction gets one, and aborts on a write conflict (snapshot isolation).
   * - `unchecked`: every transaction gets one, and write conflicts are ignored.
   * - `steps`: every read gets its own snapshot.
   * - `gaps`: a transaction misses some of the commits that are younger than its snapshot.
   */
  readonly lagging: 'readers' | 'checked' | 'unchecked' | 'steps' | 'gaps';
  /** The maximum number of steps of a transaction. Default: 4. */
  readonly maxSteps?: number;
  readonly unknownPercent: number;
}

/**
 * A key is replaced after `writesPerKey` writes, but a slow transaction may still access the old
 * key. So the database keeps this many predecessors of each key in use.
 */
const KEPT_GENERATIONS = 1000;

/** A transaction that a client has begun. */
interface Running {
  readonly process: number;
  readonly steps: readonly TransactionStep[];
  /** The steps with their read results. Null if the transaction failed; undefined until it runs. */
  answer?: readonly TransactionStep[] | null;
}

/** Generates the history of clients that run random transactions on a simulated database. */
export function* toyHistory(chance: Chance, plan: Plan): Generator<RecordedEvent> {
  const database = new ToyDatabase(chance, plan);
  const processes = Array.from({ length: plan.clients }, (_, client) => client);
  let events = 0;
  const event = (process: number, type: EventType, value: Json) => ({
    index: events++,
    process,
    type,
    f: 'txn',
    value,
  });
  const running = new Map<number, Running>();
  for (let begun = 0; begun < plan.transactions || running.size > 0; ) {
    const client = chance.int(plan.clients);
    const transaction = running.get(client);
    if (transaction === undefined) {
      if (begun++ >= plan.transactions) continue;
      const process = processes[client] as number;
      const steps = database.draw();
      running.set(client, { process, steps });
      yield event(process, 'invoke', steps);
    } else if (chance.percent(plan.unknownPercent)) {
      running.delete(client);
      processes[client] = transaction.process + plan.clients;
      yield event(transaction.process, 'info', transaction.steps);
    } else if (transaction.answer === undefined) {
      transaction.answer = database.run(transaction.steps);
    } else {
      running.delete(client);
      yield event(
        transaction.process,
        transaction.answer ? 'ok' : 'fail',
        transaction.answer ?? transaction.steps,
      );
    }
  }
}

/** An in-memory database with a chosen isolation, which produces histories for tests. */
class ToyDatabase {
  readonly #chance: Chance;
  readonly #plan: Plan;
  /**
   * The number of writes drawn so far for each slot. A slot is a series of keys that replace each
   * other: with `keys: 3`, slot 0 uses key 0, then key 3, then key 6.
   */
  readonly #drawn: number[] = [];
  readonly #writes = new Map<Json, { readonly value: Json; readonly commit: number }[]>();
  #commits = 0;

  constructor(chance: Chance, plan: Plan) {
    this.#chance = chance;
    this.#plan = plan;
  }

  draw(): TransactionStep[] {
    const { keys, writesPerKey, isRegister, maxSteps = 4 } = this.#plan;
    return Array.from({ length: 1 + this.#chance.int(maxSteps) }, (): TransactionStep => {
      const slot = this.#chance.int(keys);
      const drawn = this.#drawn[slot] ?? 0;
      const key = slot + keys * Math.floor(drawn / writesPerKey);
      if (this.#chance.percent(50)) return ['r', key, null];
      this.#drawn[slot] = drawn + 1;
      this.#writes.delete(key - keys * KEPT_GENERATIONS);
      return [isRegister(key) ? 'w' : 'append', key, 1 + (drawn % writesPerKey)];
    });
  }

  run(steps: readonly TransactionStep[]): TransactionStep[] | null {
    const { lag, lagging, isRegister } = this.#plan;
    const changes = steps.filter(([f]) => f !== 'r');
    const commit = ++this.#commits;
    const drawSnapshot = () => commit - this.#chance.int(lag + 1);
    const snapshot = lagging === 'readers' && changes.length > 0 ? commit : drawSnapshot();
    const hasConflict = changes.some(([, key]) =>
      this.#writesTo(key)
        .slice(-1)
        .some((last) => last.commit >= snapshot),
    );
    if (hasConflict && lagging === 'checked') return null;
    const extra = lagging === 'gaps' ? this.#chance.int(2 ** lag) : 0;
    return steps.map((step): TransactionStep => {
      const [f, key, value] = step;
      const writes = this.#writesTo(key);
      if (f !== 'r') {
        writes.push({ value, commit });
        return step;
      }
      const before = lagging === 'steps' ? drawSnapshot() : snapshot;
      const isVisible = (write: { readonly commit: number }) =>
        write.commit < before || write.commit === commit || (extra >> (write.commit - before)) & 1;
      if (isRegister(key)) return [f, key, writes.findLast(isVisible)?.value ?? null];
      return [f, key, writes.filter(isVisible).map((write) => write.value)];
    });
  }

  #writesTo(key: Json) {
    const writes = this.#writes.get(key) ?? [];
    this.#writes.set(key, writes);
    return writes;
  }
}
