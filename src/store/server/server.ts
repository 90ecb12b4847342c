import { messageOf } from '../../base/errors.ts';
import {
  type NodeId,
  type Raft,
  RaftAssertionError,
  type RaftEvent,
  type RaftMessage,
} from '../raft/index.ts';
import { executeOrder } from './admin/admin.ts';
import { EffectRunner } from './effect-runner.ts';
import type { Host, Timer } from './host.ts';
import { checkAcknowledged, isIntact, LinkTraffic } from './peer-messages.ts';
import type {
  AdminOrder,
  AdminReply,
  ClientReply,
  ClientRequest,
  ServerConfig,
  Status,
} from './protocol.ts';
import { type RecoveredNode, recover } from './recovery/recovery.ts';
import { type AllRules, type ServerRules, withDefaults } from './rules.ts';
import { assembleServer, collectStatus, type ServerParts } from './server-parts.ts';
import { CorruptionError } from './wal/corruption.ts';

export type { ServerRules };

/**
 * One server: connects the Raft core and the store to a Host. Events come in through methods. After
 * each batch of them, `flush` sends and writes the results.
 */
export class Server {
  readonly #host: Host;
  readonly #config: ServerConfig;
  readonly #rules: AllRules;
  readonly #nodes: readonly NodeId[];
  readonly #traffic: LinkTraffic;
  readonly #alarm: Alarm;
  readonly #clientRequests: Record<string, number> = {};
  #parts: (ServerParts & { readonly effects: EffectRunner }) | null = null;
  #isStopped = false;

  constructor(host: Host, config: ServerConfig, rules: ServerRules = {}) {
    this.#host = host;
    this.#config = config;
    this.#rules = withDefaults(rules);
    this.#nodes = config.nodes ?? config.members;
    this.#traffic = new LinkTraffic(this.#nodes.filter((node) => node !== config.id));
    this.#alarm = new Alarm(
      host,
      () => this.#nowMs(),
      () => this.#onWakeUp(),
    );
  }

  /**
   * Recovers from disk and then joins the cluster.
   *
   * @param done gets an error if the disk is corrupted. Nothing was changed then.
   */
  start(done: (error: Error | null) => void): void {
    const onRecovered = (error: Error | null, recovered?: RecoveredNode) => {
      if (recovered === undefined) {
        const ev = error instanceof CorruptionError ? 'corrupted' : 'diskFailed';
        return this.#refuseToStart(ev, error ?? new Error('nothing recovered'), done);
      }
      try {
        this.#assemble(recovered, () => done(null));
      } catch (startError) {
        const isCorrupt = startError instanceof RaftAssertionError;
        const message = `${isCorrupt ? 'the log is corrupted: ' : ''}${messageOf(startError)}`;
        this.#refuseToStart(isCorrupt ? 'corrupted' : 'fatal', new Error(message), done);
      }
    };
    recover(this.#host.disk, onRecovered, this.#rules);
  }

  /** Traces the reason. A server that never started has neither a term nor an incarnation. */
  #refuseToStart(
    ev: 'corrupted' | 'diskFailed' | 'fatal',
    error: Error,
    done: (error: Error) => void,
  ): void {
    this.#host.trace({ incarnation: 0, term: 0, ev, message: error.message });
    done(error);
  }

  /** Stops immediately. Disk calls in progress may still finish. */
  stop(): void {
    this.#isStopped = true;
    this.#alarm.cancel();
  }

  onPeerMessage(from: NodeId, message: RaftMessage): void {
    if (this.#parts === null || !this.#traffic.countReceived(from, message)) return;
    if (!isIntact(message)) return;
    const { raft } = this.#parts;
    this.#guard(() => checkAcknowledged(message, raft));
    this.#step({ type: 'message', nowMs: this.#nowMs(), from, message });
  }

  /** @param clientHost the name that the client's machine gave itself */
  onClientRequest(
    clientHost: string,
    request: ClientRequest,
    reply: (reply: ClientReply) => void,
  ): void {
    this.#clientRequests[clientHost] = (this.#clientRequests[clientHost] ?? 0) + 1;
    if (this.#parts === null) return;
    this.#guard(() => this.#parts?.clients.onRequest(request, reply));
  }

  /** Executes an operator's order. It takes effect with the next `flush`. */
  order(order: AdminOrder): AdminReply {
    const executeOn = (raft: Raft | null) =>
      executeOrder(order, raft, this.#config.id, (node) => this.#nodes.includes(node));
    let reply: AdminReply | null = null;
    this.#guard(() => {
      reply = executeOn(this.#parts?.raft ?? null);
    });
    return reply ?? executeOn(null);
  }

  /**
   * Sends and writes everything queued. Must be called once after each batch of messages or
   * requests.
   */
  flush(): void {
    const parts = this.#parts;
    if (parts === null) return;
    this.#step({ type: 'flush', nowMs: this.#nowMs() });
    parts.wal.flush();
    if (!this.#isStopped) this.#alarm.set(parts.raft.wakeAtMs);
  }

  /**
   * Null until the disk was read.
   *
   * @param hasTraffic whether to include the counters for links and clients
   */
  status(hasTraffic = true): Status | null {
    if (this.#parts === null) return null;
    const links = hasTraffic ? this.#traffic.copy() : {};
    const clients = hasTraffic ? { ...this.#clientRequests } : {};
    return collectStatus(this.#parts, this.#host, links, clients);
  }

  /** The time for the Raft core. */
  #nowMs(): number {
    return this.#rules.node.timeMs(this.#host);
  }

  #assemble(recovered: RecoveredNode, done: () => void): void {
    assembleServer(recovered, this.#host, this.#config, this.#rules, {
      onStarted: (parts) => {
        if (this.#isStopped) return;
        const effects = new EffectRunner(parts, this.#host, this.#config, this.#traffic, {
          resume: (action) => this.#resume(action),
          diskFailed: (error) => this.#onDiskFailed(error),
        });
        this.#parts = { ...parts, effects };
        effects.traceStart(recovered.repairedBytes);
        this.#alarm.set(parts.raft.wakeAtMs);
        done();
      },
      onDurable: (seq) => this.#onDurable(seq),
      onDiskFailed: (error) => this.#onDiskFailed(error),
    });
  }

  #onDurable(seq: number): void {
    if (this.#isStopped) return;
    this.#parts?.effects.onDurable(seq);
    this.#step({ type: 'persisted', nowMs: this.#nowMs(), seq });
    this.flush();
  }

  /**
   * Traces the failure and ends the process. Without a disk, no answer of this server would be
   * reliable.
   */
  #onDiskFailed({ message }: Error): void {
    if (this.#isStopped) return;
    this.stop();
    this.#parts?.effects.trace({ ev: 'diskFailed', message });
    this.#host.fatal(`the disk failed: ${message}`);
  }

  /** Continues with an action that waited for the disk. */
  #resume(action: () => void): void {
    this.#guard(action);
    if (!this.#isStopped) this.flush();
  }

  #onWakeUp(): void {
    if (this.#isStopped) return;
    this.#step({ type: 'tick', nowMs: this.#nowMs() });
    this.#guard(() => this.#parts?.clients.onTick());
    this.flush();
  }

  #step(event: RaftEvent): void {
    this.#guard(() => {
      const parts = this.#parts;
      if (parts === null) return;
      for (const effect of parts.raft.step(event)) parts.effects.run(effect);
    });
  }

  /** If the action throws, stops the server before it sends anything else. */
  #guard(action: () => void): void {
    if (this.#isStopped) return;
    try {
      action();
    } catch (error) {
      this.stop();
      const message = messageOf(error);
      const other = error instanceof CorruptionError ? 'corrupted' : 'fatal';
      const ev = error instanceof RaftAssertionError ? 'assertion' : other;
      this.#parts?.effects.trace({ ev, message });
      this.#host.fatal(message);
    }
  }
}

/** Wakes the server up at the time that the Raft core asks for. */
class Alarm {
  readonly #host: Host;
  readonly #nowMs: () => number;
  readonly #onWakeUp: () => void;
  #timer: Timer | null = null;
  #dueMs = Number.POSITIVE_INFINITY;

  /**
   * @param nowMs the clock that the deadlines refer to
   * @param onWakeUp may be called earlier than requested, and must then set the alarm again
   */
  constructor(host: Host, nowMs: () => number, onWakeUp: () => void) {
    this.#host = host;
    this.#nowMs = nowMs;
    this.#onWakeUp = onWakeUp;
  }

  set(dueMs: number): void {
    // Keep the timer for a later deadline: it fires early and is then set again.
    if (dueMs >= this.#dueMs) return;
    this.#timer?.cancel();
    this.#dueMs = dueMs;
    const delayMs = Math.max(0, dueMs - this.#nowMs());
    this.#timer = this.#host.setTimer(delayMs, () => {
      this.#dueMs = Number.POSITIVE_INFINITY;
      this.#onWakeUp();
    });
  }

  cancel(): void {
    this.#timer?.cancel();
  }
}
