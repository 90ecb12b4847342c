import type { RaftConfig } from '../config.ts';
import type { Effect, RaftEvent } from '../effects.ts';
import type { Entry, NodeId, RaftMessage, Snapshot } from '../messages.ts';
import { Raft } from '../raft.ts';
import { RULES, type Rules } from '../rules.ts';
import { voteReply } from './messages.ts';

/** Settings for Raft as in the paper, without the extensions of the thesis. */
export const PLAIN_RAFT: Pick<
  RaftConfig,
  | 'preVote'
  | 'checkQuorum'
  | 'leaderStickiness'
  | 'lease'
  | 'incarnation'
  | 'maxInflightRequests'
  | 'maxInflightLength'
  | 'maxUncommittedLength'
  | 'maxLaggingLength'
> = {
  preVote: false,
  checkQuorum: false,
  leaderStickiness: false,
  lease: null,
  incarnation: 0,
  maxInflightRequests: 1,
  maxInflightLength: 1e6,
  maxUncommittedLength: 1e6,
  maxLaggingLength: 0,
};

/** The state and the settings with which a test's server starts. */
export interface TestServerOptions extends Partial<Pick<RaftConfig, keyof typeof PLAIN_RAFT>> {
  readonly id?: NodeId;
  readonly members?: readonly NodeId[];
  readonly term?: number;
  readonly votedFor?: NodeId | null;
  readonly removedAtIndex?: number;
  readonly entries?: readonly Entry[];
  readonly snapshot?: Snapshot;
  readonly rules?: Partial<Rules>;
  readonly maxEntriesPerAppend?: number;
  readonly maxCommandLengthPerAppend?: number;
  readonly randomInt?: (limit: number) => number;
}

export const ELECTION_TIMEOUT_MS = 100;
export const HEARTBEAT_MS = 30;

/** The core's settings for a test server. */
export function configOf(options: TestServerOptions): RaftConfig {
  const { id = 1, members = [1, 2, 3], maxEntriesPerAppend = 100 } = options;
  const { maxCommandLengthPerAppend = 1000, randomInt = () => 0 } = options;
  return {
    id,
    members,
    electionTimeoutMs: ELECTION_TIMEOUT_MS,
    heartbeatMs: HEARTBEAT_MS,
    ...PLAIN_RAFT,
    ...options,
    maxEntriesPerAppend,
    maxCommandLengthPerAppend,
    rules: { ...RULES, ...options.rules },
    randomInt,
  };
}

type EffectOf<T extends Effect['type']> = Extract<Effect, { readonly type: T }>;

/**
 * One server of a cluster that a test drives event by event. Its clock stands still until the test
 * moves it, and no write completes until the test says so. The server has id 1 by default.
 */
export class TestServer {
  readonly raft: Raft;
  nowMs = 0;
  /** All effects since the last `clearEffects()`. */
  effects: Effect[] = [];
  #lastPersist = 0;

  constructor(options: TestServerOptions = {}) {
    const { entries = [], votedFor = null } = options;
    const term = options.term ?? entries.at(-1)?.term ?? 0;
    this.raft = new Raft(
      configOf(options),
      {
        hardState: {
          term,
          votedFor,
          ...(options.removedAtIndex !== undefined && { removedAtIndex: options.removedAtIndex }),
        },
        entries,
        ...(options.snapshot !== undefined && { snapshot: options.snapshot }),
      },
      0,
    );
  }

  receive(from: NodeId, message: RaftMessage): Effect[] {
    return this.step({ type: 'message', nowMs: this.nowMs, from, message });
  }

  flush(): Effect[] {
    return this.step({ type: 'flush', nowMs: this.nowMs });
  }

  /** Moves the clock to the server's next deadline and wakes it. */
  wake(): Effect[] {
    this.nowMs = Math.max(this.nowMs, this.raft.wakeAtMs);
    return this.step({ type: 'tick', nowMs: this.nowMs });
  }

  /** Completes all writes, or all up to persist number `seq`. */
  sync(seq: number = this.#lastPersist): Effect[] {
    return this.step({ type: 'persisted', nowMs: this.nowMs, seq });
  }

  /** Elects this server in the next term, with votes of as many others as needed. */
  lead(): this {
    this.wake();
    this.sync();
    for (const voter of [2, 3, 4, 5, 6, 7]) {
      if (this.raft.role === 'leader') break;
      this.receive(voter, voteReply(this.raft.term));
    }
    return this;
  }

  clearEffects(): this {
    this.effects = [];
    return this;
  }

  /** The effects of one type since the last `clearEffects()`. */
  effectsOf<T extends Effect['type']>(type: T): EffectOf<T>[] {
    return this.effects.filter((effect): effect is EffectOf<T> => effect.type === type);
  }

  /**
   * The messages to one server since the last `clearEffects()`, including those that wait for the
   * disk.
   */
  sentTo(to: NodeId): RaftMessage[] {
    return this.effectsOf('send').flatMap((effect) => (effect.to === to ? [effect.message] : []));
  }

  /** The terms of the log that results from all writes, starting from `before`. */
  logTerms(before: readonly Entry[] = []): number[] {
    const log = [...before];
    for (const { truncateFrom, entries } of this.effectsOf('persist')) {
      if (truncateFrom !== null) log.length = truncateFrom - 1;
      log.push(...entries);
    }
    return log.map((entry) => entry.term);
  }

  step(event: RaftEvent): Effect[] {
    const effects = this.raft.step(event);
    for (const effect of effects) {
      if (effect.type === 'persist') this.#lastPersist = effect.seq;
    }
    this.effects.push(...effects);
    return effects;
  }
}
