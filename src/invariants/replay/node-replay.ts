import type { TraceLine, VoterConfiguration } from '../events.ts';
import type { ClusterFacts } from '../facts/cluster-facts.ts';
import { LogEnds } from '../facts/vote-facts.ts';
import type { InvariantFindings, InvariantName } from '../finding.ts';
import { LogPosition } from './log-position.ts';
import { NodeConfiguration } from './node-configuration.ts';
import { NodeTerms } from './node-terms.ts';
import { TracedLog } from './traced-log.ts';

/**
 * Replays the trace of one node. Checks what concerns this node alone, and passes the rest on to
 * `ClusterFacts`.
 */
export class NodeReplay {
  readonly #findings: InvariantFindings;
  readonly #facts: ClusterFacts;
  readonly #log = new TracedLog();
  readonly #logEnds = new LogEnds();
  readonly #terms: NodeTerms;
  readonly #configuration: NodeConfiguration;
  #last: TraceLine | null = null;
  /** The last event that changed the log, and the last that reported how much of it is on disk. */
  #logLine: TraceLine | null = null;
  #durableLine: TraceLine | null = null;
  #committed = new LogPosition();
  #applied = new LogPosition();
  /** The newest snapshot, and the newest that is certainly on disk. */
  #snapshotted = new LogPosition();
  readonly #durableSnapshot = new LogPosition();

  /** @param configuration applies until the trace reports another one */
  constructor(findings: InvariantFindings, facts: ClusterFacts, configuration: VoterConfiguration) {
    this.#findings = findings;
    this.#facts = facts;
    this.#terms = new NodeTerms(findings);
    this.#configuration = new NodeConfiguration(findings, this.#log, configuration);
  }

  next(line: TraceLine): void {
    // A server that failed to start has no term.
    if (line.incarnation > 0) this.#terms.checkTerm(line);
    this.#logEnds.enter(line.term, this.#log.end);
    switch (line.ev) {
      case 'start':
        this.#facts.leases.addStart(line);
        this.#start(line);
        break;
      case 'role':
        this.#terms.role(line);
        this.#configuration.checkUse(line.configuration, this.#logLine, line);
        if (line.role === 'candidate') this.#facts.votes.addCandidate(line);
        if (line.role === 'leader') {
          this.#facts.addElection(this.#log.freeze(), line);
          this.#facts.configurations.addElection(this.#configuration.current, line);
        }
        break;
      case 'vote':
        this.#terms.vote(line);
        this.#facts.configurations.addVote(line);
        this.#facts.votes.addVote(line, this.#logEnds.at(line.voteTerm));
        break;
      case 'append':
        this.#append(line);
        break;
      case 'truncate':
        this.#truncate(line);
        break;
      case 'durable':
        this.#durable(line);
        break;
      case 'commit':
        this.#commit(line);
        break;
      case 'apply':
        this.#apply(line);
        break;
      case 'capture':
        this.#capture(line);
        break;
      case 'snapshot':
        this.#snapshot(line);
        break;
      case 'install':
        this.#install(line);
        break;
      case 'restore':
        this.#restore(line);
        break;
      case 'lease':
        this.#facts.leases.addUse(line);
        break;
      case 'brokenPromise':
        this.#findings.add(line.promise, `${this.#findings.name(line.node)} ${line.message}`, line);
        break;
      case 'assertion':
        this.#reportStop('failed assertion', line);
        break;
      case 'fatal':
        this.#reportStop('internal error', line);
        break;
      case 'corrupted':
        this.#reportStop('corrupted log', line);
        break;
    }
    this.#last = line;
  }

  /** A node that stops by itself, for one of these reasons, has found a bug in the store. */
  #reportStop(name: InvariantName, line: TraceLine & { readonly message: string }): void {
    const verb = line.incarnation > 0 ? 'stopped' : 'did not start';
    this.#findings.add(name, `${this.#findings.name(line.node)} ${verb}: ${line.message}`, line);
  }

  #start(line: TraceLine & { readonly ev: 'start' }): void {
    const { lastIndex = 0 } = line;
    const { durableIndex } = this.#log;
    this.#terms.start(line);
    this.#recoverDurableEntries(line);
    this.#logEnds.restart(line.term, this.#log.end);
    // Entries may have been written but not synced before the crash. A start syncs what it finds.
    this.#addSyncedEntries(durableIndex, lastIndex, line);
    this.#terms.durable(line.term, line);
    this.#configuration.start(line, this.#logLine);
    this.#logLine = line;
    this.#durableLine = line;
    this.#committed = new LogPosition();
    this.#applied = new LogPosition();
    // The crash may have undone a snapshot that a leader sent, but not one that was reported as
    // durable.
    this.#snapshotted = new LogPosition();
    const { line: snapshotLine, index } = this.#durableSnapshot;
    if (snapshotLine !== null) this.#snapshotted.set(index, snapshotLine);
  }

  /**
   * Restores the log after a restart, and checks the disk's promise: it keeps what was synced,
   * acknowledged or not. The trace shows each truncation, so nothing excuses a loss. The promise
   * to the leader is another rule, `acknowledged entries stay`.
   */
  #recoverDurableEntries(line: TraceLine & { readonly ev: 'start' }): void {
    const { node, lastIndex = 0, lastTerm = 0 } = line;
    const { durableIndex } = this.#log;
    if (durableIndex > 0) this.#findings.count('durable entries survive', line);
    if (this.#findings.hasForgotten(line)) {
      // Damage may bring back entries that the node had replaced. The replay does not keep those.
      if (!this.#log.restart(lastIndex, lastTerm)) this.#log.install(lastIndex, lastTerm, false);
    } else if (lastIndex < durableIndex) {
      const message = `${this.#findings.name(node)} restarted with a log up to entry ${lastIndex}, but it had reported entry ${durableIndex} as synced`;
      this.#findings.add('durable entries survive', message, this.#durableLine, line);
    } else if (!this.#log.restart(lastIndex, lastTerm)) {
      const message = `${this.#findings.name(node)} restarted with a log that its trace never had, up to entry ${lastIndex} of term ${lastTerm}`;
      this.#findings.add('durable entries survive', message, this.#logLine, line);
    } else {
      this.#checkEntryTerm(lastTerm, 'restarted with', line);
    }
  }

  /** A node has no entry of a later term than its own. */
  #checkEntryTerm(lastTerm: number, verb: string, line: TraceLine): void {
    if (lastTerm <= line.term) return;
    const message = `${this.#findings.name(line.node)} ${verb} an entry of term ${lastTerm} but is in term ${line.term}`;
    this.#findings.add('terms never decrease', message, line);
  }

  #append(line: TraceLine & { readonly ev: 'append' }): void {
    if (this.#terms.leadingSince !== null) this.#findings.count('leader append-only', line);
    for (const [index, term, hash, configuration] of line.entries) {
      const prevTerm = this.#log.termAt(index - 1);
      // `addEntry` compares logs entry by entry, which needs logs without gaps.
      if (index !== this.#log.lastIndex + 1 || prevTerm === undefined) {
        const message = `${this.#findings.name(line.node)} appended entry ${index} after entry ${this.#log.lastIndex}`;
        this.#findings.add('log matching', message, this.#logLine, line);
        return;
      }
      if (term < prevTerm || term > line.term) {
        const message = `${this.#findings.name(line.node)} appended an entry of term ${term} after one of term ${prevTerm}, in term ${line.term}`;
        this.#findings.add('terms never decrease', message, this.#logLine, line);
      }
      if (configuration !== undefined) this.#changeMembers(configuration, index, line);
      this.#logLine = line;
      this.#log.append({ term, hash, ...(configuration !== undefined && { configuration }) });
      this.#facts.addEntry(index, { term, hash }, prevTerm, line);
    }
  }

  #changeMembers(next: VoterConfiguration, index: number, line: TraceLine): void {
    const { leadingSince } = this.#terms;
    if (leadingSince !== null) this.#configuration.checkChange(next, index, this.#committed, line);
    this.#configuration.append(next);
  }

  #truncate(line: TraceLine & { readonly ev: 'truncate' }): void {
    const { leadingSince } = this.#terms;
    if (leadingSince !== null) {
      this.#findings.count('leader append-only', line);
      const message = `${this.#findings.name(line.node)} removed entry ${line.from} while it was the leader of term ${line.term}`;
      this.#findings.add('leader append-only', message, leadingSince, line);
    }
    if (line.from <= this.#committed.index) {
      const message = `${this.#findings.name(line.node)} removed entry ${line.from} after it had committed entry ${this.#committed.index}`;
      this.#findings.add('committed entries never change', message, this.#committed.line, line);
    }
    this.#log.truncateFrom(line.from);
    this.#logEnds.shorten(this.#log.end);
    this.#logLine = line;
    this.#configuration.truncate();
  }

  #durable(line: TraceLine & { readonly ev: 'durable' }): void {
    this.#findings.count('disk not ahead of memory', line);
    if (line.index > this.#log.lastIndex) {
      const message = `${this.#findings.name(line.node)} reported entry ${line.index} as synced, but its log ends at entry ${this.#log.lastIndex}`;
      this.#findings.add('disk not ahead of memory', message, this.#logLine, line);
    }
    this.#addSyncedEntries(this.#log.durableIndex, line.index, line);
    this.#log.durableIndex = line.index;
    this.#durableLine = line;
    this.#terms.durable(line.durableTerm, line);
  }

  /** From this event on, the entries after `after` and up to `upTo` are on the node's disk. */
  #addSyncedEntries(after: number, upTo: number, line: TraceLine): void {
    this.#facts.disks.addReport(line);
    for (let index = after + 1; index <= upTo; index++) {
      const term = this.#log.termAt(index);
      if (term !== undefined) this.#facts.disks.addSync(term, index, line);
    }
  }

  #commit(line: TraceLine & { readonly ev: 'commit' }): void {
    this.#findings.count('monotonic progress', line);
    if (line.index <= this.#committed.index)
      this.#reportDecrease('commit index', this.#committed, line);
    for (let index = this.#committed.index + 1; index <= line.index; index++) {
      const entry = this.#log.entryAt(index);
      if (entry !== undefined) this.#facts.addCommit(index, entry, line);
    }
    const entryTerm = this.#log.termAt(line.index);
    if (entryTerm === undefined) {
      const message = `${this.#findings.name(line.node)} committed entry ${line.index}, which is not in its log`;
      this.#findings.add('monotonic progress', message, this.#logLine, line);
    } else if (this.#terms.leadingSince !== null) {
      this.#facts.addLeaderCommit({
        line,
        index: line.index,
        entryTerm,
        syncTerm: entryTerm,
        configuration: this.#configuration.current,
        since: this.#terms.leadingSince,
      });
    }
    this.#committed.set(line.index, line);
  }

  #apply(line: TraceLine & { readonly ev: 'apply' }): void {
    this.#findings.count('monotonic progress', line);
    if (line.index <= this.#applied.index)
      this.#reportDecrease('applied index', this.#applied, line);
    if (line.index > this.#committed.index)
      this.#reportAhead('committed', this.#committed, 'applied entry', line);
    this.#applied.set(line.index, line);
    this.#facts.addState(line.index, line.stateHash, line);
    this.#facts.snapshots.addApplications(line.firstApplications ?? [], line);
  }

  /** A snapshot is labelled with the index that was applied when it was taken. */
  #capture(line: TraceLine & { readonly ev: 'capture' }): void {
    if (line.index !== this.#applied.index) {
      const message = `${this.#findings.name(line.node)} labelled a snapshot with entry ${line.index}, but had applied entry ${this.#applied.index}`;
      this.#findings.add('snapshot label equals state', message, this.#applied.line, line);
    }
    this.#facts.snapshots.addState(line.index, line.stateHash, line);
  }

  #snapshot(line: TraceLine & { readonly ev: 'snapshot' }): void {
    if (line.index > this.#applied.index)
      this.#reportAhead('applied', this.#applied, 'has a snapshot of entry', line);
    if (line.index < this.#snapshotted.index)
      this.#reportDecrease('snapshot', this.#snapshotted, line);
    this.#snapshotted.set(line.index, line);
    this.#durableSnapshot.set(line.index, line);
    this.#facts.snapshots.addLastTerm(line.index, line.lastTerm, line);
  }

  #install(line: TraceLine & { readonly ev: 'install' }): void {
    const { index, lastTerm, keepsSuffix, configuration } = line;
    if (index <= this.#committed.index) this.#reportDecrease('commit index', this.#committed, line);
    if (index < this.#snapshotted.index) this.#reportDecrease('snapshot', this.#snapshotted, line);
    this.#checkEntryTerm(lastTerm, 'received a snapshot with', line);
    this.#log.install(index, lastTerm, keepsSuffix);
    this.#logEnds.shorten(this.#log.end);
    if (!keepsSuffix) this.#configuration.install(configuration);
    this.#facts.configurations.addInstall(line);
    this.#committed.set(index, line);
    this.#snapshotted.set(index, line);
    this.#logLine = line;
    this.#facts.snapshots.addLastTerm(index, lastTerm, line);
  }

  /** After a start, everything in the snapshot counts as committed and applied. */
  #restore(line: TraceLine & { readonly ev: 'restore' }): void {
    if (line.index <= this.#applied.index)
      this.#reportDecrease('applied index', this.#applied, line);
    if (this.#last?.ev === 'start') {
      if (line.index < this.#snapshotted.index)
        this.#reportDecrease('snapshot', this.#snapshotted, line);
      this.#snapshotted.set(line.index, line);
      this.#committed.set(line.index, line);
    }
    if (line.index > this.#committed.index)
      this.#reportAhead('committed', this.#committed, 'restored the state of entry', line);
    this.#applied.set(line.index, line);
    this.#facts.snapshots.addState(line.index, line.stateHash, line);
  }

  #reportDecrease(what: string, from: LogPosition, line: TraceLine & { index: number }): void {
    const message = `the ${what} of ${this.#findings.name(line.node)} went from ${from.index} to ${line.index}`;
    this.#findings.add('monotonic progress', message, from.line, line);
  }

  /** @param did what the node did too early: `applied entry` */
  #reportAhead(
    limit: string,
    reached: LogPosition,
    did: string,
    line: TraceLine & { index: number },
  ) {
    const message = `${this.#findings.name(line.node)} ${did} ${line.index}, but had ${limit} only up to entry ${reached.index}`;
    this.#findings.add('monotonic progress', message, reached.line, line);
  }
}
