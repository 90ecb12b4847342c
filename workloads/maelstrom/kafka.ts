import type { Json } from '../../checker/core/history/event.ts';
import { COMMIT, LIST_COMMITTED } from '../../checker/other-criteria/guarantees/kafka/commits.ts';
import { kafka as model } from '../../checker/other-criteria/guarantees/kafka/kafka.ts';
import type { PolledMessage } from '../../checker/other-criteria/guarantees/kafka/steps.ts';
import type { Random } from '../../src/base/random.ts';
import { SETTLE_MS, toGuarantee } from '../guarantee.ts';
import type { Completion, Generator, Invocation, Workload } from '../workload.ts';

/** After so many sends, a new key replaces a key. Some nodes need a round trip for each message. */
const MESSAGES_PER_KEY = 64;
const SEND_PERCENT = 50;
/** How often a consumer turns to other keys instead of polling. */
const ASSIGN_PERCENT = 10;
const MAX_ASSIGNED_KEYS = 3;
/** At the end, a log is given up after so many rounds of polls that brought nothing new. */
const MAX_IDLE_ROUNDS = 20;

/** Clients append to logs, poll them, and commit how far they got. */
export const kafka: Workload = {
  name: model.name,
  describe: 'Clients send messages to several logs, poll them, and commit their offsets.',
  model: model.name,
  guarantee: { ...toGuarantee(model), settleMs: SETTLE_MS },
  reads: ['poll', LIST_COMMITTED],
  writes: ['send', COMMIT],
  generator: (random, { keys }) => new KafkaGenerator(random, keys),
};

type Offsets = Record<string, number>;

/** What one process remembers between its polls and commits. */
interface Consumer {
  /** Where its next poll begins in each of its keys. Null if it has none yet. */
  next: Offsets | null;
  /** The highest offsets of its last poll. */
  uncommitted: Offsets | null;
}

/** What the generator knows about the log of one key. */
interface Log {
  readonly key: string;
  sends: number;
  /** The highest offset that was acknowledged. */
  highest: number;
  /** Where the next final poll begins, and how many rounds have not moved that. */
  unread: number;
  idleRounds: number;
}

/**
 * Makes processes send to logs, poll them and commit offsets, and polls all that is left at the
 * end.
 */
class KafkaGenerator implements Generator {
  readonly #random: Random;
  readonly #logs = new Map<string, Log>();
  readonly #live: Log[];
  readonly #consumers = new Map<number, Consumer>();
  /** Who waits for the answer to an operation. Final polls have no consumer. */
  readonly #askers = new WeakMap<Invocation, Consumer>();
  #messages = 0;

  constructor(random: Random, keys: number) {
    this.#random = random;
    this.#live = Array.from({ length: keys }, () => this.#freshLog());
  }

  next(process: number, only?: 'reads' | 'writes'): Invocation {
    const consumer = this.#consumers.get(process) ?? { next: null, uncommitted: null };
    this.#consumers.set(process, consumer);
    const { next, uncommitted } = consumer;
    consumer.uncommitted = null;
    if (uncommitted !== null && only !== 'reads') return { f: COMMIT, value: uncommitted };
    if (only === undefined ? this.#random.chance(SEND_PERCENT) : only === 'writes')
      return this.#send();
    const isAssign = next === null || this.#random.chance(ASSIGN_PERCENT);
    const operation = isAssign ? this.#assign() : pollFrom(next);
    this.#askers.set(operation, consumer);
    return operation;
  }

  completed(operation: Invocation, { type, value }: Completion): void {
    if (type !== 'ok') return;
    const consumer = this.#askers.get(operation);
    if (operation.f === 'send') {
      const [[, key, [offset]]] = value as readonly [readonly [string, string, PolledMessage]];
      const log = this.#logs.get(key) as Log;
      log.highest = Math.max(log.highest, offset);
    } else if (operation.f === LIST_COMMITTED && consumer !== undefined) {
      const committed = (key: string) => [key, Math.max(0, (value as Offsets)[key] ?? 0)];
      consumer.next = Object.fromEntries((operation.value as readonly string[]).map(committed));
    } else if (operation.f === 'poll') {
      for (const [key, offset] of listHighestOffsets(value)) this.#advance(consumer, key, offset);
    }
  }

  /** Polls each log from its beginning. */
  finalOperations(): readonly Invocation[] {
    return this.remainingOperations();
  }

  /** A poll may return only a few messages, so it takes several to reach the end of a log. */
  remainingOperations(): readonly Invocation[] {
    const logs = [...this.#logs.values()].filter(
      ({ unread, highest, idleRounds }) => unread <= highest && idleRounds < MAX_IDLE_ROUNDS,
    );
    for (const log of logs) log.idleRounds += 1;
    return logs.map(({ key, unread }) => pollFrom({ [key]: unread }));
  }

  #advance(consumer: Consumer | undefined, key: string, offset: number): void {
    const log = this.#logs.get(key);
    if (log === undefined) return;
    if (consumer === undefined) {
      if (offset >= log.unread) Object.assign(log, { unread: offset + 1, idleRounds: 0 });
    } else if (offset >= (consumer.next?.[key] ?? Infinity)) {
      consumer.next = { ...consumer.next, [key]: offset + 1 };
      consumer.uncommitted = { ...consumer.uncommitted, [key]: offset };
    }
  }

  #send(): Invocation {
    const slot = this.#random.int(this.#live.length);
    const log = this.#live[slot] as Log;
    if (++log.sends === MESSAGES_PER_KEY) this.#live[slot] = this.#freshLog();
    return { f: 'send', value: [['send', log.key, ++this.#messages]] };
  }

  /** The consumer continues at the committed offsets of some keys. */
  #assign(): Invocation {
    const length = this.#random.between(1, MAX_ASSIGNED_KEYS);
    const keys = Array.from({ length }, () => this.#random.pick(this.#live).key);
    return { f: LIST_COMMITTED, value: [...new Set(keys)] };
  }

  /** Maelstrom's keys are strings of digits, and some nodes parse them. */
  #freshLog(): Log {
    const key = String(this.#logs.size + 1);
    const log = { key, sends: 0, highest: -1, unread: 0, idleRounds: 0 };
    this.#logs.set(key, log);
    return log;
  }
}

function pollFrom(offsets: Offsets): Invocation {
  return { f: 'poll', value: [['poll', offsets]] };
}

function listHighestOffsets(answer: Json): (readonly [key: string, offset: number])[] {
  const [[, polled]] = answer as readonly [
    readonly [string, Record<string, PolledMessage[] | null>],
  ];
  return Object.entries(polled).map(([key, entries]) => [
    key,
    (entries ?? []).reduce((highest, [offset]) => Math.max(highest, offset), -1),
  ]);
}
