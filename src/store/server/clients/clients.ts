import type { KvResult, SessionCommand } from '../../kv/index.ts';
import type { Entry, NodeId, Raft } from '../../raft/index.ts';
import type { Applier } from '../applier.ts';
import {
  CLIENT_ERRORS,
  type ClientErrorCode,
  type ClientReply,
  type ClientRequest,
  type ServerConfig,
} from '../protocol.ts';
import type { NodeRules } from '../rules.ts';
import { checkRequest, MAX_REQUEST_BYTES } from './request-check.ts';

/** Maximum number of commands and reads in progress. Further ones are refused as `busy`. */
const MAX_PENDING = 10_000;
/** Much longer than any client keeps retrying a request. */
const SESSION_TIMEOUT_MS = 3_600_000;

type Reply = (reply: ClientReply) => void;

/** A read that waits until the server may answer it. */
interface PendingRead {
  readonly key: string;
  readonly reply: Reply;
  /** Null until a majority has confirmed the leadership. */
  readIndex: number | null;
  term: number;
}

/**
 * Handles client requests from arrival to reply: proposes commands, serves reads, and refuses what
 * it cannot do.
 */
export class Clients {
  readonly #config: ServerConfig;
  readonly #rules: NodeRules;
  readonly #raft: Raft;
  readonly #applier: Applier;
  readonly #commands: PendingCommands<Reply>;
  readonly #reads = new Map<number, PendingRead>();
  readonly #sessionTimeoutMs: number;
  readonly #wallMs: () => number;
  #readId = 0;

  /** @param wallMs this machine's wall clock */
  constructor(
    config: ServerConfig,
    rules: NodeRules,
    raft: Raft,
    applier: Applier,
    wallMs: () => number,
  ) {
    this.#config = config;
    this.#sessionTimeoutMs = config.sessionTimeoutMs ?? SESSION_TIMEOUT_MS;
    this.#wallMs = wallMs;
    this.#rules = rules;
    this.#raft = raft;
    this.#applier = applier;
    this.#commands = new PendingCommands(rules);
  }

  onRequest(request: ClientRequest, reply: Reply): void {
    const refusal = checkRequest(request);
    if (refusal !== null) return this.#refuse(reply, ...refusal);
    if (this.#commands.size + this.#reads.size >= MAX_PENDING) return this.#refuse(reply, 'busy');
    const { command } = request;
    if (command.op === 'get' && this.#config.reads !== 'log') {
      return this.#read(command.key, reply);
    }
    const text = JSON.stringify(this.#makeProposal(request));
    if (isTooLarge(text)) return this.#refuse(reply, 'too_large');
    const { index, term, leads } = this.#raft.start(text);
    if (!leads) return this.#refuse(reply, this.#raft.role === 'leader' ? 'busy' : 'not_leader');
    const early = this.#rules.earlyAnswer(command, index);
    if (early === null) this.#commands.add(index, term, reply);
    else this.#answer(reply, early, index, term);
  }

  /** Applies committed entries and replies to the clients that wait for them. */
  onCommitted(entries: readonly Entry[]): void {
    for (const entry of entries) {
      const result = this.#applier.apply(entry);
      const pending = this.#commands.complete(entry);
      if (pending === null) continue;
      if (pending.isSuperseded || result === null) this.#refuse(pending.reply, 'superseded');
      else this.#answer(pending.reply, result, entry.index, entry.term);
    }
    this.#serveReads();
  }

  /** The state was replaced by a snapshot. Reads may have waited for it. */
  onRestored(): void {
    this.#serveReads();
  }

  onReadReady(ids: readonly number[], index: number, term: number): void {
    for (const id of ids) {
      const read = this.#reads.get(id);
      if (read !== undefined) {
        read.readIndex = index;
        read.term = term;
      }
    }
    this.#serveReads();
  }

  /** Refuses reads. That is always definite, because reads have no effect. */
  onReadRefused(ids: readonly number[]): void {
    for (const id of ids) {
      const read = this.#reads.get(id);
      this.#reads.delete(id);
      if (read !== undefined) this.#refuse(read.reply, 'not_leader');
    }
  }

  /**
   * Must be called when time has passed. Without a leader, refuses reads that wait for entries that
   * are not committed: those may never arrive, and a removed node may not learn of its removal.
   * Reads whose entries are committed only wait for them to be applied.
   */
  onTick(): void {
    const { leader, commitIndex } = this.#raft;
    if (leader !== null) return;
    const waiting = [...this.#reads].filter(
      ([, { readIndex }]) => readIndex === null || readIndex > commitIndex,
    );
    this.onReadRefused(waiting.map(([id]) => id));
  }

  onLeadershipLost(): void {
    for (const answer of this.#commands.removeAll()) {
      this.#refuse(answer, 'leadership_lost', undefined, this.#rules.leadershipLossIsDefinite);
    }
  }

  /**
   * Thesis 6.3: the leader puts its wall clock time into the entry, and all servers use that time
   * to expire sessions.
   */
  #makeProposal({ command: requested, session, seq }: ClientRequest): SessionCommand {
    const command = this.#rules.proposedCommand(requested, this.#applier.store);
    const at = Math.round(this.#wallMs());
    if (command.op === 'open') return { command, at, timeoutMs: this.#sessionTimeoutMs };
    if (session === undefined || seq === undefined) return { command, at };
    return { session, seq, command, at };
  }

  #read(key: string, reply: Reply): void {
    if (this.#config.reads === 'stale') {
      const { appliedIndex, store } = this.#applier;
      const result = { ok: true, value: store.get(key) } as const;
      return this.#answer(reply, result, appliedIndex, this.#raft.term);
    }
    const id = ++this.#readId;
    if (this.#raft.read(id)) this.#reads.set(id, { key, reply, readIndex: null, term: 0 });
    else this.#refuse(reply, 'not_leader');
  }

  #serveReads(): void {
    const { appliedIndex, store } = this.#applier;
    for (const [id, read] of this.#reads) {
      if (read.readIndex === null) continue;
      if (!this.#rules.mayServeRead(appliedIndex, read.readIndex)) continue;
      this.#reads.delete(id);
      const result = { ok: true, value: store.get(read.key) } as const;
      this.#answer(read.reply, result, read.readIndex, read.term);
    }
  }

  #answer(reply: Reply, result: KvResult, logIndex: number, term: number): void {
    const node = this.#config.id;
    if (result.ok) return reply({ ok: true, node, value: result.value, logIndex, term });
    const { definite, message } = CLIENT_ERRORS[result.error];
    reply({ ok: false, node, error: result.error, definite, message, logIndex, term });
  }

  #refuse(reply: Reply, error: ClientErrorCode, message?: string, isDefinite?: boolean): void {
    const entry = CLIENT_ERRORS[error];
    const leader: NodeId | null = this.#raft.leader;
    reply({
      ok: false,
      node: this.#config.id,
      error,
      definite: isDefinite ?? entry.definite,
      message: message ?? entry.message,
      ...(leader !== null && { leader }),
    });
  }
}

/** A character takes at most three bytes, so most texts need not be counted. */
function isTooLarge(text: string): boolean {
  return 3 * text.length > MAX_REQUEST_BYTES && Buffer.byteLength(text) > MAX_REQUEST_BYTES;
}

/** Client commands that were proposed by this server and wait for their entry to be applied. */
export class PendingCommands<Reply> {
  readonly #byIndex = new Map<number, { readonly term: number; readonly reply: Reply }>();
  readonly #rules: NodeRules;

  constructor(rules: NodeRules) {
    this.#rules = rules;
  }

  get size(): number {
    return this.#byIndex.size;
  }

  add(index: number, term: number, reply: Reply): void {
    this.#byIndex.set(index, { term, reply });
  }

  /**
   * Removes and returns the command that waits at the index of this entry. It is superseded if
   * another leader's entry replaced it.
   */
  complete(entry: Entry): { readonly reply: Reply; readonly isSuperseded: boolean } | null {
    const pending = this.#byIndex.get(entry.index);
    if (pending === undefined) return null;
    this.#byIndex.delete(entry.index);
    const isSuperseded = !this.#rules.completesCommand(pending.term, entry);
    return { reply: pending.reply, isSuperseded };
  }

  removeAll(): Reply[] {
    const replies = [...this.#byIndex.values()].map((pending) => pending.reply);
    this.#byIndex.clear();
    return replies;
  }
}
