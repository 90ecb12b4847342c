import type { HistoryEvent, Json } from '../checker/core/history/event.ts';
import { onlyReads, TXN } from '../checker/core/history/steps.ts';
import type { OperationSpec } from '../checker/core/models/operation-table.ts';
import type { WrongAnswer } from '../checker/other-criteria/guarantees/guarantee-model.ts';
import type { WatchEnd, WatchItem } from '../checker/other-criteria/watches/records.ts';
import type { Random } from '../src/base/random.ts';

export type { WrongAnswer };

/** An operation that a process invokes. Its fields go into the history. */
export interface Invocation {
  readonly f: string;
  readonly key?: string;
  readonly value: Json;
  /** False for a drain after which values may still come out. @internal */
  readonly 'final?'?: false;
  /** Set for the store if the operation means what the models of queues say. @internal */
  readonly isForQueue?: true;
  /**
   * The optional method of a user's client that does it, such as `delete` for a write of null.
   * @internal
   */
  readonly method?: OptionalMethod;
  /** What the built-in model of the user's own operations says about it. @internal */
  readonly spec?: OperationSpec | undefined;
}

/** What the workload `register` also uses if a client has it. */
export const OPTIONAL_METHODS = ['delete', 'watch'] as const;

/** @internal */
export type OptionalMethod = (typeof OPTIONAL_METHODS)[number];

/** An open watch. @internal */
export interface WatchStream {
  /**
   * Waits for as long as it takes. The first item is `ready`, unless the watch ends or has a gap.
   *
   * @throws UsageError if the client violates its contract
   */
  next(): Promise<WatchItem | WatchEnd>;
  /** Also ends a `next` that waits. */
  close(): void;
}

/** The error of an operation that the store does not support, such as `cas`. */
export const NOT_SUPPORTED = 'not supported';

/** How an operation ended. The fields go into the history. */
export interface Completion {
  readonly type: 'ok' | 'fail' | 'info';
  /** The value that was read. For other operations, the value of the invocation. */
  readonly value: Json;
  readonly error?: string;
  /** Whether the node refuses such operations, as replicas of some stores do. */
  readonly isRefused?: boolean;
  readonly node?: number;
  readonly logIndex?: number;
  readonly term?: number;
  /**
   * After the timeout of a dequeue or a drain: what the client still returns, or null if it fails.
   * It may never settle.
   * @internal
   */
  readonly lateAnswer?: Promise<Completion | null>;
  /** The answer to the method `watch`. @internal */
  readonly stream?: WatchStream;
}

/** What the clients know about one queue. @internal */
export interface QueueBalance {
  /** Acknowledged values that have not come out. */
  readonly missing: number;
  /** How many may stay missing, because a dequeue with an unknown outcome may have taken them. */
  readonly excused: number;
}

/**
 * Chooses random operations from a seed. It receives their outcomes, so that it can replace keys.
 * @internal
 */
export interface Generator {
  /**
   * The next operation for this process. There always is one.
   *
   * @param only restricts the process to reads or to writes, if the workload allows that. Default:
   *   both
   */
  next(process: number, only?: 'reads' | 'writes'): Invocation;
  completed(operation: Invocation, outcome: Completion): void;
  /**
   * Gives this key no more work, so that its final read shows whether a late change took effect.
   * @internal
   */
  retireKeyOf?(change: Invocation): void;
  /** The same for all keys that clients have changed. @internal */
  retireKeys?(): void;
  /** A read of this key, if the workload has such reads. */
  readOf?(key: string): Invocation;
  /**
   * Writes this number to a new key, which only a final read uses again. Null if the values of the
   * workload cannot hold it.
   */
  keep?(number: number): Invocation | null;
  /**
   * The reads that are repeated after the faults until they succeed: one for each object that a
   * write may have changed.
   */
  finalOperations(): readonly Invocation[];
  /** For a guarantee: more final operations, if the answers so far left something unread. */
  remainingOperations?(): readonly Invocation[];
  /** Where reads may be stale: whether an acknowledged write has replaced this answer. @internal */
  isStale?(read: Invocation, value: Json): boolean;
  /** Only if the final operations are drains that must be repeated while values are missing. */
  findBalance?(key: string): QueueBalance;
}

/** The connection of one process, with one operation at a time. After an `info`, it is replaced. */
export interface Session {
  invoke(operation: Invocation): Promise<Completion>;
}

/** How a process uses the nodes. */
export interface SessionOptions {
  /**
   * The only node that this process reads from. It also tries this node first for everything else.
   * Undefined if it may use any node.
   */
  readonly pinnedTo?: number;
  /** The first node that a process uses if it is not pinned. */
  readonly home: number;
  /** The time for one operation, including retries. */
  readonly timeoutMs: number;
  /**
   * Asked when that time is over, and then again and again. The operation goes on as long as it
   * says so.
   * @internal
   */
  readonly keepsWaiting?: (() => boolean) | undefined;
  readonly random: Random;
}

/**
 * The property that is checked instead of linearizability. At the end of the run, each node is
 * queried once more.
 * @internal
 */
export interface Guarantee {
  /** What holds, for the verdict: `all ids are unique`. */
  readonly describe: string;
  /** What the store holds before the first operation, such as the total of all accounts. */
  readonly initialValue?: Json;
  /**
   * How long the nodes have to exchange their data after the last operation, before they are asked
   * for the last time. Default: 0
   */
  readonly settleMs?: number;
  /**
   * Finds wrong answers in the history of a run. Several of one kind from one node are reported
   * once.
   *
   * @param nameOf what users call a node
   */
  check(history: readonly HistoryEvent[], nameOf: (node: number) => string): readonly WrongAnswer[];
  /** Why the history of a finished run is not valid, even if no answer is wrong. Null if it is. */
  findDoubt?(history: readonly HistoryEvent[]): string | null;
  /** For workloads that spread elements: how long each took to reach all nodes. */
  measureLatenciesMs?(history: readonly HistoryEvent[]): readonly number[];
}

/** What a run tells its generator. @internal */
export interface GeneratorOptions {
  /** How many keys are in use at any time, at least 1. */
  readonly keys: number;
  /** Whether most of them are there to reach all shards, so that only a few are contended. */
  readonly hasColdKeys?: boolean | undefined;
  /** Whether the store's client has the method `delete`. */
  readonly mayDelete?: boolean | undefined;
  /** The percentage of deletes that the scenario asks for at the moment. @internal */
  readonly getDeletePercent?: (() => number | undefined) | undefined;
  /** Whether the scenario only wants the log filled at the moment. @internal */
  readonly isFilling?: (() => boolean) | undefined;
  /** Operations a second before and after the faults. */
  readonly rate?: number;
  /** For a store that may be too slow for that rate: the time in ns. */
  readonly nowNs?: (() => number) | undefined;
}

/** What clients do, and the model that the history must satisfy. */
export interface Workload {
  readonly name: string;
  /** One sentence for `--help` and the report. */
  readonly describe: string;
  /** The checker's model, by name. */
  readonly model: string;
  /** What must hold instead of linearizability. */
  readonly guarantee?: Guarantee;
  /**
   * What a store must support. Default: reads and writes, or for a guarantee its own operations.
   */
  readonly needs?: 'write' | 'cas' | 'append' | 'transact' | 'perform' | 'enqueue';
  /**
   * The operations (`f`) that count as reads. Each phase needs a minimum of successful reads,
   * unless this list is empty.
   */
  readonly reads: readonly string[];
  /** The operations (`f`) that count as writes. Each phase needs a minimum of successful writes. */
  readonly writes: readonly string[];
  /**
   * Whether correct nodes may answer a final read differently, so only the model judges.
   * @internal
   */
  readonly mayNodesDiffer?: boolean;
  /** Whether further clients watch its keys. @internal */
  readonly hasWatches?: boolean;
  /** Errors that a correct store never causes, with the reason. */
  readonly impossibleErrors?: Readonly<Record<string, string>>;
  generator(random: Random, options: GeneratorOptions): Generator;
  /**
   * Implements the operations of this workload with those of the store. Default: the store gets the
   * operations as they are.
   */
  client?(store: Session, process: number): Session;
}

/**
 * Whether an operation only reads, which is also true of a transaction without a write.
 *
 * @param reads the `reads` of its workload
 */
export function isRead(
  { f, value }: { readonly f: string; readonly value?: Json | undefined },
  reads: readonly string[],
): boolean {
  return f === TXN ? onlyReads(value) : reads.includes(f);
}
