import type { RaftMessage } from '../../raft/messages.ts';
import { acceptedAppend } from '../../raft/testing/messages.ts';
import { TestServer } from '../../raft/testing/server.ts';
import { Applier } from '../applier.ts';
import { Clients } from '../clients/clients.ts';
import type { ClientReply, ClientRequest, ReadMode } from '../protocol.ts';
import { NODE_RULES, type NodeRules } from '../rules.ts';

/** Runs `Clients` for server 1 of three, on a Raft core that the test drives by hand. */
export class ClientsHarness {
  readonly core: TestServer = new TestServer();
  readonly applier: Applier = new Applier();
  /** The server's wall clock, in ms since 1970. */
  wallMs = 1_000_000_000_000;
  readonly #clients: Clients;

  constructor(reads: ReadMode, rules: Partial<NodeRules> = {}) {
    const members = [1, 2, 3];
    const config = { id: 1, members, electionTimeoutMs: 100, heartbeatMs: 30, reads };
    const { raft } = this.core;
    const wallMs = () => this.wallMs;
    this.#clients = new Clients(config, { ...NODE_RULES, ...rules }, raft, this.applier, wallMs);
  }

  /** Makes the server the leader, with its first entry committed. */
  lead(): this {
    this.core.lead();
    return this.settle();
  }

  /** Sends a request. @returns a list that receives the reply, now or later */
  ask(request: ClientRequest): ClientReply[] {
    const replies: ClientReply[] = [];
    this.#clients.onRequest(request, (reply) => replies.push(reply));
    return replies;
  }

  /** Sends a request and replicates it. @returns its reply */
  do(request: ClientRequest): ClientReply {
    const replies = this.ask(request);
    this.settle();
    const [reply, ...more] = replies;
    if (reply === undefined || more.length > 0) throw new Error('expected exactly one reply');
    return reply;
  }

  open(): number {
    const reply = this.do({ command: { op: 'open' } });
    if (!reply.ok || typeof reply.value !== 'number') throw new Error('expected a session');
    return reply.value;
  }

  receive(from: number, message: RaftMessage): void {
    this.core.receive(from, message);
    this.pump();
  }

  /** Tells the server that time has passed. */
  tick(): void {
    this.#clients.onTick();
  }

  /** Writes everything that was proposed, and commits it with the acknowledgement of server 2. */
  settle(): this {
    this.core.flush();
    this.core.sync();
    const { term, lastIndex } = this.core.raft;
    const request = this.core.sentTo(2).findLast(({ type }) => type === 'appendRequest');
    const round = request?.type === 'appendRequest' ? request.readRound : 0;
    this.core.receive(2, acceptedAppend(term, lastIndex, round));
    this.pump();
    return this;
  }

  /** Passes the core's effects to `Clients`, as the server does. */
  pump(): void {
    const { effects } = this.core;
    this.core.clearEffects();
    for (const effect of effects) {
      if (effect.type === 'apply') this.#clients.onCommitted(effect.entries);
      if (effect.type === 'readReady') {
        this.#clients.onReadReady(effect.ids, effect.index, effect.term);
      }
      if (effect.type === 'readRefused') this.#clients.onReadRefused(effect.ids);
      if (effect.type === 'leadershipLost') this.#clients.onLeadershipLost();
    }
  }
}
