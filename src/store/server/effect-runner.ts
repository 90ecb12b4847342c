import type { Cause, Effect, Entry, NodeId, RaftMessage } from '../raft/index.ts';
import { ApplyQueue, SLICE_ENTRIES } from './applier.ts';
import type { Host } from './host.ts';
import { addAcknowledged, addCrc, type LinkTraffic, Outbox, SentVotes } from './peer-messages.ts';
import type { ServerConfig } from './protocol.ts';
import type { NodeRules } from './rules.ts';
import type { ServerParts } from './server-parts.ts';
import { type SnapshotOwner, Snapshots } from './snapshots/snapshots.ts';
import { summarizeState, type TraceEvent } from './trace.ts';
import type { WalRecord } from './wal/record-types.ts';

type PersistEffect = Extract<Effect, { readonly type: 'persist' }>;
type InstallEffect = Extract<Effect, { readonly type: 'install' }>;

/**
 * These effects must run in order, because each depends on the disk and the state as the one before
 * left them.
 */
const IN_ORDER: ReadonlySet<Effect['type']> = new Set(['persist', 'install', 'apply']);

/** Runs the effects that the Raft core returns. */
export class EffectRunner {
  readonly #server: ServerParts;
  readonly #host: Host;
  readonly #traffic: LinkTraffic;
  readonly #votes: SentVotes;
  readonly #snapshots: Snapshots;
  readonly #applying: ApplyQueue;
  readonly #outbox = new Outbox(({ to, message }) => this.#send(to, message));
  /** Effects that wait until a snapshot is installed; null if none is being installed. */
  #postponed: Effect[] | null = null;

  constructor(
    server: ServerParts,
    host: Host,
    config: ServerConfig,
    traffic: LinkTraffic,
    owner: Omit<SnapshotOwner, 'trace'>,
  ) {
    this.#server = server;
    this.#host = host;
    this.#traffic = traffic;
    this.#votes = new SentVotes(host.id);
    const trace = (event: TraceEvent) => this.trace(event);
    this.#snapshots = new Snapshots(server, host, config, { ...owner, trace });
    this.#applying = new ApplyQueue(
      config.entriesPerApplySlice ?? SLICE_ENTRIES,
      (entries) => this.#apply(entries),
      (then) => host.setTimer(0, () => owner.resume(then)),
    );
  }

  run(effect: Effect): void {
    if (this.#postponed !== null && IN_ORDER.has(effect.type)) {
      this.#postponed.push(effect);
      return;
    }
    const { wal, clients, rules } = this.#server;
    switch (effect.type) {
      case 'persist':
        wal.append(effect.seq, toRecords(effect, rules.node));
        break;
      case 'install':
        this.#install(effect);
        break;
      case 'send':
        this.#outbox.send(effect);
        break;
      case 'apply':
        this.#applying.add(effect.entries);
        break;
      case 'readReady':
        clients.onReadReady(effect.ids, effect.index, effect.term);
        break;
      case 'readRefused':
        clients.onReadRefused(effect.ids);
        break;
      case 'leadershipLost':
        clients.onLeadershipLost();
        break;
      case 'trace':
        this.trace(effect.event, effect.cause);
        break;
    }
  }

  /** All writes up to number `seq` are durable, so messages that waited for them are sent. */
  onDurable(seq: number): void {
    this.#outbox.onDurable(seq);
  }

  /** Traces what this server recovered from its disk. */
  traceStart(repairedBytes: number): void {
    const { raft, applier } = this.#server;
    const { lastIndex, lastTerm, votedFor } = raft;
    const { configuration } = raft.configuration;
    this.trace({ ev: 'start', lastIndex, lastTerm, votedFor, repairedBytes, configuration });
    const { appliedIndex: index, store } = applier;
    if (index > 0) this.trace({ ev: 'restore', index, ...summarizeState(store) });
  }

  trace(event: TraceEvent, cause?: Cause): void {
    const { incarnation, raft } = this.#server;
    const { term } = raft;
    const record =
      cause === undefined
        ? { incarnation, term, ...event }
        : { incarnation, term, cause, ...event };
    if (event.ev === 'start' || event.ev === 'snapshot' || event.ev === 'install') {
      this.#host.trace({ ...record, logBase: [raft.logBase.index, raft.logBase.term] });
    } else this.#host.trace(record);
  }

  /** Installs a snapshot. The log continues after it only once it is durable. */
  #install({ seq, snapshot, keepsSuffix }: InstallEffect): void {
    this.#postponed = [];
    // The snapshot covers the entries that are committed but not applied yet.
    this.#applying.clear();
    this.#snapshots.install(snapshot, () => {
      const { index, term } = snapshot;
      this.#server.wal.append(seq, [{ type: 'snapshot', index, term, keepsSuffix }]);
      const postponed = this.#postponed ?? [];
      this.#postponed = null;
      for (const effect of postponed) this.run(effect);
    });
  }

  #send(to: NodeId, message: RaftMessage): void {
    const vote = this.#votes.findNew(to, message);
    if (vote !== null) {
      this.trace({ ev: 'vote', voteTerm: vote.term, votedFor: vote.votedFor });
    }
    this.#traffic.countSent(to, message);
    this.#host.send(to, addAcknowledged(addCrc(message), to, this.#server.raft));
  }

  #apply(entries: readonly Entry[]): void {
    this.#server.clients.onCommitted(entries);
    this.#traceApplied();
    this.#snapshots.onApplied();
  }

  #traceApplied(): void {
    const { applier } = this.#server;
    const { appliedIndex: index, store } = applier;
    const applications = applier.takeFirstApplications();
    const extra = applications.length === 0 ? {} : { firstApplications: applications };
    this.trace({ ev: 'apply', index, ...summarizeState(store), ...extra });
  }
}

function toRecords(
  { hardState, truncateFrom, entries }: PersistEffect,
  { logsTruncation }: NodeRules,
): WalRecord[] {
  const records: WalRecord[] = [];
  if (hardState !== null) records.push({ type: 'hardState', hardState });
  if (truncateFrom !== null && logsTruncation)
    records.push({ type: 'truncate', from: truncateFrom });
  for (const entry of entries) records.push({ type: 'entry', entry });
  return records;
}
