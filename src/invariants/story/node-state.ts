import { type NodeNames, nodeName } from '../../base/network.ts';
import type { TraceSource } from '../../contract/trace-check.ts';
import { findLogEnd, isUnclear, type LogEnd, type RaftRole, type TraceLine } from '../events.ts';
import { TracedLog } from '../replay/traced-log.ts';

/** What one node has in memory and on disk, according to its trace so far. */
export class TracedNodeState {
  readonly log: TracedLog = new TracedLog();
  role: RaftRole = 'follower';
  term = 0;
  commitIndex = 0;
  appliedIndex = 0;
  /** Since the node last started: how often each kind of event happened. */
  sinceStart: Partial<Record<TraceLine['ev'], number>> = {};
  termsLed = 0;
  isJoint = false;
  /** The last end of its log that an observed event showed, or what it acknowledged in a term. */
  shownEnd: LogEnd = { index: 0, term: 0 };
  #source: TraceSource | undefined;
  #vote: { readonly term: number; readonly node: number | null } = { term: 0, node: null };
  #durableTerm = 0;
  #logBase: readonly [index: number, term: number] = [0, 0];

  /** In its current term. */
  get votedFor(): number | null {
    return this.#vote.term === this.term ? this.#vote.node : null;
  }

  add(line: TraceLine): void {
    // A server that failed to start has no term.
    if (line.incarnation > 0 && !isUnclear(line)) this.term = line.term;
    if ('logBase' in line) this.#logBase = line.logBase;
    if ('configuration' in line) this.isJoint = line.configuration.outgoing.length > 0;
    this.#source = line.source;
    this.sinceStart[line.ev] = (this.sinceStart[line.ev] ?? 0) + 1;
    switch (line.ev) {
      case 'start':
        this.#start(line);
        break;
      case 'role':
        this.role = line.role;
        if (line.role === 'leader') this.termsLed += 1;
        break;
      case 'vote':
        this.#vote = { term: line.voteTerm, node: line.votedFor };
        break;
      case 'append':
        for (const [, term, hash, configuration] of line.entries) {
          this.log.append({ term, hash });
          if (configuration !== undefined) this.isJoint = configuration.outgoing.length > 0;
        }
        break;
      case 'log':
        this.shownEnd = { index: line.lastIndex, term: line.lastTerm };
        break;
      case 'acknowledge':
        this.shownEnd = { index: line.index, term: line.term };
        break;
      case 'truncate':
        this.log.truncateFrom(line.from);
        break;
      case 'durable':
        this.log.durableIndex = line.index;
        this.#durableTerm = line.durableTerm;
        break;
      case 'install':
        this.log.install(line.index, line.lastTerm, line.keepsSuffix);
        this.commitIndex = line.index;
        break;
      case 'commit':
        this.commitIndex = line.index;
        break;
      case 'restore':
        this.commitIndex = Math.max(this.commitIndex, line.index);
        this.appliedIndex = line.index;
        break;
      case 'apply':
        this.appliedIndex = line.index;
        break;
    }
  }

  /** In a few short lines. */
  describe(names: NodeNames): readonly string[] {
    const vote = this.votedFor === null ? '' : `, voted for ${nodeName(this.votedFor, names)}`;
    const role = `${this.role} in term ${this.term}${vote}`;
    if (this.#source !== undefined) return [`last seen as ${role}`, ...this.#describeShown()];
    const [baseIndex, baseTerm] = this.#logBase;
    const { index, term } = this.log.end;
    const start = baseIndex === 0 ? '' : `after ${baseIndex} (term ${baseTerm}) `;
    return [
      role,
      index === 0 ? 'log: empty' : `log: ${start}up to ${index} (term ${term})`,
      `reported as synced: term ${this.#durableTerm}, log up to ${this.log.durableIndex}`,
      `committed ${this.commitIndex}, applied ${this.appliedIndex}`,
    ];
  }

  #describeShown(): readonly string[] {
    const { index, term } = this.shownEnd;
    const log =
      this.#source === 'messages'
        ? `last acknowledged up to ${index} in term ${term}`
        : `log: up to ${index} (term ${term})`;
    return [
      ...(index > 0 ? [log] : []),
      ...(this.commitIndex > 0 ? [`committed ${this.commitIndex}`] : []),
    ];
  }

  #start(line: TraceLine & { readonly ev: 'start' }): void {
    const { term, votedFor = this.votedFor, lastIndex = 0, lastTerm = 0 } = line;
    this.shownEnd = findLogEnd(line) ?? this.shownEnd;
    // Of a log that the node never had, only the end is known.
    if (!this.log.restart(lastIndex, lastTerm)) this.log.install(lastIndex, lastTerm, false);
    this.role = 'follower';
    this.#vote = { term, node: votedFor };
    this.#durableTerm = term;
    this.commitIndex = 0;
    this.appliedIndex = 0;
    this.sinceStart = {};
  }
}
