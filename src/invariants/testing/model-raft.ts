import type { NodeId } from '../../base/network.ts';
import type { Random } from '../../base/random.ts';
import type { RaftState } from '../sources/state-source.ts';

type Body = Readonly<Record<string, unknown>>;

/** A message between two nodes of the model. */
interface Message {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly body: Body;
  /** Does what the receiver does with it. */
  readonly handle: (receiver: ModelNode) => void;
}

/** Who watches the cluster. */
export interface ModelWatch {
  started(node: NodeId): void;
  /** Gets several messages if they leave together. */
  sent(from: NodeId, to: NodeId, bodies: readonly Body[]): () => void;
  saved(node: NodeId, state: RaftState): void;
}

const HABITS = [
  'threads',
  'sends before its sync',
  'appends an empty entry',
  'limits the commit index to the request',
  'cuts its log at a mismatch',
  'records the leader as its vote',
  'commits what all nodes have',
  'sends snapshots',
  'sends batches',
] as const;
/** Ways in which correct Rafts differ. */
type Habit = (typeof HABITS)[number];

/** Mistakes that people make in a Raft. */
export const MISTAKES = [
  'forgets its vote',
  'votes twice',
  'compares only the lengths of logs',
  'needs one vote too few',
  'obeys an old leader',
  'does not compare the previous entry',
  'cuts its log after every request',
  'loses its last entry in a crash',
  'needs one copy too few',
  'commits entries of old terms',
] as const;
export type Mistake = (typeof MISTAKES)[number];

/** What a node of the model keeps on its disk. */
interface Saved {
  readonly term: number;
  readonly votedFor: NodeId | null;
  /** The terms of the entries, after a 0 for index 0. */
  readonly log: readonly number[];
}

/** A Raft without timers: the caller decides what happens next. */
class ModelNode {
  readonly id: NodeId;
  state: Saved = { term: 0, votedFor: null, log: [0] };
  role: 'follower' | 'candidate' | 'leader' = 'follower';
  commitIndex = 0;
  inbox: Message[] = [];
  outbox: Message[] = [];
  #disk: Saved = this.state;
  #votes = new Set<NodeId>();
  #match = new Map<NodeId, number>();
  #lastId = 0;
  readonly #cluster: ModelCluster;

  constructor(id: NodeId, cluster: ModelCluster) {
    this.id = id;
    this.#cluster = cluster;
  }

  restart(): void {
    Object.assign(this, {
      state: this.#disk,
      role: 'follower',
      commitIndex: 0,
      inbox: [],
      outbox: [],
    });
    const { log } = this.state;
    if (this.#has('forgets its vote')) this.state = { ...this.state, votedFor: null };
    if (this.#has('loses its last entry in a crash') && log.length > 1)
      this.state = { ...this.state, log: log.slice(0, -1) };
    this.#lastId = 0;
    this.#cluster.watch.started(this.id);
    this.sync();
  }

  sync(): void {
    this.#disk = this.state;
    const { log, term, votedFor } = this.state;
    const { role, commitIndex } = this;
    const last = { lastIndex: log.length - 1, lastTerm: log.at(-1) ?? 0 };
    const commit = { commitIndex, commitTerm: log[commitIndex] ?? 0 };
    this.#cluster.watch.saved(this.id, { term, votedFor, role, ...last, ...commit });
  }

  campaign(): void {
    if (this.role === 'leader') return;
    const { log } = this.state;
    const term = this.state.term + 1;
    this.state = { term, votedFor: this.id, log };
    this.role = 'candidate';
    this.#votes = new Set([this.id]);
    if (!this.#has('sends before its sync')) this.sync();
    const lastLogIndex = log.length - 1;
    const lastLogTerm = log.at(-1) ?? 0;
    for (const { id } of this.#cluster.nodes.filter((node) => node !== this)) {
      this.#call(id, { type: 'RequestVote', term, lastLogIndex, lastLogTerm }, (voter) => {
        const { votedFor, log: own } = voter.state;
        const isFree = votedFor === null || votedFor === this.id || this.#has('votes twice');
        const lead = this.#has('compares only the lengths of logs')
          ? 0
          : lastLogTerm - (own.at(-1) ?? 0);
        const isUpToDate = (lead || log.length - own.length) >= 0;
        const voteGranted = voter.state.term === term && isFree && isUpToDate;
        if (voteGranted) voter.state = { ...voter.state, votedFor: this.id };
        return [{ voteGranted }, () => voteGranted && this.#count(id)];
      });
    }
  }

  propose(): void {
    if (this.role !== 'leader') return;
    this.state = { ...this.state, log: [...this.state.log, this.state.term] };
    if (!this.#has('sends before its sync')) this.sync();
  }

  /** Sends some entries from any position, as a leader does while it searches for a match. */
  replicate(to: NodeId, random: Random): void {
    if (this.role !== 'leader' || to === this.id) return;
    const { term, log } = this.state;
    if (this.#has('sends snapshots') && random.chance(10)) {
      this.#sendSnapshot(to);
      return;
    }
    const prev = random.pick([log.length - 1, this.#match.get(to) ?? 0, random.int(log.length)]);
    const next = log.slice(0, prev + 1 + random.int(5));
    const matchIndex = next.length - 1;
    const isLimited = this.#has('limits the commit index to the request');
    const leaderCommit = Math.min(this.commitIndex, isLimited ? matchIndex : this.commitIndex);
    const entries = next.slice(prev + 1).map((entryTerm) => ({ term: entryTerm }));
    const fields = { prevLogIndex: prev, prevLogTerm: log[prev], entries, leaderCommit };
    this.#call(to, { type: 'AppendEntries', term, ...fields }, (follower) => {
      const success = follower.#follow(this.id, term) && follower.#append(next, prev);
      if (success) follower.#commit(Math.min(leaderCommit, matchIndex));
      return [{ success, matchIndex }, () => success && this.#acknowledge(to, matchIndex)];
    });
  }

  #sendSnapshot(to: NodeId): void {
    const { term, log } = this.state;
    const covered = log.slice(0, this.commitIndex + 1);
    const last = { lastIncludedIndex: this.commitIndex, lastIncludedTerm: covered.at(-1) };
    this.#call(to, { type: 'InstallSnapshot', term, ...last }, (follower) => {
      if (follower.#follow(this.id, term)) follower.#append(covered, 0);
      return [{}, () => {}];
    });
  }

  #follow(leader: NodeId, term: number): boolean {
    if (term < this.state.term && !this.#has('obeys an old leader')) return false;
    this.role = 'follower';
    if (this.#has('records the leader as its vote'))
      this.state = { ...this.state, votedFor: leader };
    return true;
  }

  /** @param next the leader's log, up to the last entry of the request */
  #append(next: readonly number[], prev: number): boolean {
    const { log } = this.state;
    const isTrusted = this.#has('does not compare the previous entry') && prev < log.length;
    if (log[prev] !== next[prev] && !isTrusted) {
      if (this.#has('cuts its log at a mismatch'))
        this.state = { ...this.state, log: log.slice(0, prev) };
      return false;
    }
    const isNew = next.some((term, index) => index > prev && log[index] !== term);
    if (isNew || this.#has('cuts its log after every request'))
      this.state = { ...this.state, log: [...log.slice(0, prev + 1), ...next.slice(prev + 1)] };
    return true;
  }

  #count(voter: NodeId): void {
    const extra = Number(this.#has('needs one vote too few'));
    if (this.role !== 'candidate' || !this.#cluster.isMajority(this.#votes.add(voter).size + extra))
      return;
    this.role = 'leader';
    this.#match = new Map();
    this.sync();
    if (this.#has('appends an empty entry')) this.propose();
  }

  #acknowledge(follower: NodeId, index: number): void {
    if (this.role !== 'leader') return;
    this.#match.set(follower, Math.max(index, this.#match.get(follower) ?? 0));
    const copies = [...this.#match.values(), this.#disk.log.length - 1].filter(
      (last) => last >= index,
    );
    const isOnAll = copies.length === this.#cluster.nodes.length;
    const isOwn =
      this.state.log[index] === this.state.term || this.#has('commits entries of old terms');
    const isSafe = isOwn || (isOnAll && this.#has('commits what all nodes have'));
    const extra = Number(this.#has('needs one copy too few'));
    if (isSafe && this.#cluster.isMajority(copies.length + extra)) this.#commit(index);
  }

  #commit(index: number): void {
    this.commitIndex = Math.max(this.commitIndex, index);
  }

  /** @param serve returns the fields of the reply, and what the caller does with it */
  #call(to: NodeId, request: Body, serve: (node: ModelNode) => readonly [Body, () => void]): void {
    const id = ++this.#lastId;
    const term = Number(request.term);
    const handle = (server: ModelNode) => {
      server.#observe(term);
      const [fields, onReply] = serve(server);
      server.sync();
      const replyTerm = server.state.term;
      const body = { type: `${request.type}Reply`, term: replyTerm, in_reply_to: id, ...fields };
      const onArrival = () => {
        this.#observe(replyTerm);
        if (this.state.term === term && campaign === this.#votes) onReply();
      };
      server.outbox.push({ from: to, to: this.id, body, handle: onArrival });
    };
    // After a crash, a node may stand again in the same term, and must not count the old votes.
    const campaign = this.#votes;
    this.outbox.push({ from: this.id, to, body: { ...request, msg_id: id }, handle });
  }

  #observe(term: number): void {
    if (term <= this.state.term) return;
    this.state = { ...this.state, term, votedFor: null };
    this.role = 'follower';
    this.sync();
  }

  #has(habit: Habit | Mistake): boolean {
    return this.#cluster.habits.includes(habit);
  }
}

/** A Raft with random habits, on a network that loses, repeats and reorders messages. */
export class ModelCluster {
  readonly nodes: readonly ModelNode[];
  readonly habits: readonly (Habit | Mistake)[];
  readonly watch: ModelWatch;
  readonly #random: Random;
  /** How many of 1000 steps are crashes. Elections are three times as frequent. */
  readonly #turmoil: number;
  readonly #network: (() => void)[] = [];

  /** @param mistake without one, the Raft is correct */
  constructor(count: number, random: Random, watch: ModelWatch, mistake?: Mistake) {
    this.watch = watch;
    this.#random = random;
    this.#turmoil = random.pick([1, 2, 2, 3, 5]);
    this.habits = [...HABITS.filter(() => random.chance(50)), ...(mistake ? [mistake] : [])];
    this.nodes = Array.from({ length: count }, (_, i) => new ModelNode(i + 1, this));
    for (const node of this.nodes) node.restart();
  }

  isMajority(count: number): boolean {
    return 2 * count > this.nodes.length;
  }

  step(): void {
    const random = this.#random;
    const node = random.pick(this.nodes);
    const draw = random.int(1000);
    // An election takes more steps in a larger cluster.
    if (draw < 4 * this.#turmoil && random.int(this.nodes.length ** 2) >= 9) return;
    if (draw < this.#turmoil) node.restart();
    else if (draw < 4 * this.#turmoil) node.campaign();
    else if (draw < 40) node.sync();
    else if (draw < 80) node.propose();
    else if (draw < 200) node.replicate(random.pick(this.nodes).id, random);
    else if (draw < 500) this.#send(this.#take(node.outbox, this.habits.includes('threads')));
    else if (draw < 780) this.#take(node.inbox, this.habits.includes('threads'))?.handle(node);
    else this.#deliver();
  }

  #send(message: Message | undefined): void {
    if (message === undefined) return;
    const { from, to } = message;
    const sender = this.nodes[from - 1] as ModelNode;
    const others = sender.outbox.filter(
      (queued) => queued.to === to && this.habits.includes('sends batches'),
    );
    sender.outbox = sender.outbox.filter((queued) => !others.includes(queued));
    const batch = [message, ...others];
    const arrive = this.watch.sent(
      from,
      to,
      batch.map(({ body }) => body),
    );
    const copies = this.#random.pick([0, 1, 1, 1, 1, 1, 1, 2]);
    for (let copy = 0; copy < copies; copy++) {
      this.#network.push(() => {
        arrive();
        this.nodes[to - 1]?.inbox.push(...batch);
      });
    }
  }

  #deliver(): void {
    // Most messages arrive soon. The others may stay in the network for a long time.
    const network = this.#network;
    (this.#random.chance(80) ? network.pop() : this.#take(network, true))?.();
  }

  #take<T>(queue: T[], isAnyOrder: boolean): T | undefined {
    return queue.splice(isAnyOrder && queue.length > 0 ? this.#random.int(queue.length) : 0, 1)[0];
  }
}
