import type { Random } from '../../src/base/random.ts';
import { drawSlot } from '../draw-slot.ts';
import type {
  Completion,
  Generator,
  GeneratorOptions,
  Invocation,
  Session,
  Workload,
} from '../workload.ts';

/** The error if a process releases a lock that it has acquired, but another process holds it. */
const LOCK_LOST = 'lock_lost';

/**
 * Percentage of releases among the operations of a process that holds a lock. The others acquire
 * another lock.
 */
const RELEASE_PERCENT = 80;
/**
 * If the holder of a lock is gone, the lock never becomes free. So it is replaced after this many
 * failed attempts to acquire it.
 */
const MAX_REFUSALS = 20;
/** A lock is used for this many operations. Short histories are faster to check. */
const OPERATIONS_PER_LOCK = 200;

/**
 * Clients acquire and release locks. A process holds a lock once it has written itself as the
 * owner.
 */
export const lock: Workload = {
  name: 'lock',
  describe: 'Clients acquire and release several locks with compare-and-set.',
  model: 'lock',
  needs: 'cas',
  reads: [],
  writes: ['acquire', 'release'],
  impossibleErrors: {
    [LOCK_LOST]: 'it had acquired the lock, and only the holder may release a lock',
  },
  generator: (random, options) => new LockGenerator(random, options),
  client: (store, process) => ({ invoke: (operation) => perform(store, process, operation) }),
};

async function perform(
  store: Session,
  process: number,
  { f, key = '' }: Invocation,
): Promise<Completion> {
  const change = f === 'acquire' ? [null, process] : [process, null];
  const answer = { ...(await store.invoke({ f: 'cas', key, value: change })), value: null };
  const isLost = f === 'release' && answer.error === 'mismatch';
  return isLost ? { ...answer, error: LOCK_LOST } : answer;
}

/** A lock in use, with the counts that decide when it is replaced. */
interface Lock {
  readonly name: string;
  operations: number;
  refusals: number;
}

/** Makes processes acquire several locks, and release only those that they hold. */
class LockGenerator implements Generator {
  readonly #random: Random;
  readonly #options: GeneratorOptions;
  readonly #locks: Lock[];
  /** The locks that each process holds and is not releasing. */
  readonly #held = new Map<number, string[]>();
  readonly #processOf = new WeakMap<Invocation, number>();
  #made = 0;

  constructor(random: Random, options: GeneratorOptions) {
    this.#options = options;
    this.#random = random;
    this.#locks = Array.from({ length: options.keys }, () => this.#newLock());
  }

  next(process: number): Invocation {
    const operation = { ...this.#draw(this.#held.get(process) ?? []), value: null };
    this.#processOf.set(operation, process);
    return operation;
  }

  completed(operation: Invocation, { type, error }: Completion): void {
    const { f, key = '' } = operation;
    const process = this.#processOf.get(operation) ?? 0;
    const isHeld = f === 'acquire' ? type === 'ok' : type === 'fail' && error !== LOCK_LOST;
    if (isHeld) this.#held.set(process, [...(this.#held.get(process) ?? []), key]);
    // After an unknown outcome, the client continues as a new process, which does not hold the old
    // locks.
    if (type === 'info') this.#held.delete(process);
    const at = this.#locks.findIndex(({ name }) => name === key);
    const lock = this.#locks[at];
    if (lock === undefined) return;
    lock.refusals = type === 'fail' && f === 'acquire' ? lock.refusals + 1 : 0;
    if (type === 'info' || lock.refusals >= MAX_REFUSALS) this.#replace(at);
  }

  /** Locks cannot be read. */
  finalOperations(): readonly Invocation[] {
    return [];
  }

  #draw(held: string[]): { readonly f: string; readonly key: string } {
    if (held.length > 0 && this.#random.chance(RELEASE_PERCENT)) {
      return { f: 'release', key: held.shift() as string };
    }
    const at = this.#options.hasColdKeys
      ? drawSlot(this.#random, this.#options)
      : this.#random.int(this.#locks.length);
    const lock = this.#locks[at] as Lock;
    // A process must not acquire a lock that it already holds.
    if (held.includes(lock.name)) {
      held.splice(held.indexOf(lock.name), 1);
      return { f: 'release', key: lock.name };
    }
    lock.operations += 1;
    if (lock.operations >= OPERATIONS_PER_LOCK) this.#replace(at);
    return { f: 'acquire', key: lock.name };
  }

  #replace(at: number): void {
    this.#locks[at] = this.#newLock();
  }

  #newLock(): Lock {
    this.#made += 1;
    return { name: `lock${this.#made}`, operations: 0, refusals: 0 };
  }
}
