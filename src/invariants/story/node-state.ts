import { isJoint, type Role } from '../../raft/index.ts';
import type { TraceLine } from '../finding.ts';
import { TracedLog } from '../replay/traced-log.ts';

/** What one node has in memory and on disk, according to its trace so far. */
export class NodeState {
  readonly log: TracedLog = new TracedLog();
  role: Role = 'follower';
  term = 0;
  commitIndex = 0;
  appliedIndex = 0;
  /** Since the node last started: how often each kind of event happened. */
  sinceStart: Partial<Record<TraceLine['ev'], number>> = {};
  termsLed = 0;
  isJoint = false;
  #vote: { readonly term: number; readonly node: number | null } = { term: 0, node: null };
  #durableTerm = 0;
  #logBase: readonly [index: number, term: number] = [0, 0];

  /** In its current term. */
  get votedFor(): number | null {
    return this.#vote.term === this.term ? this.#vote.node : null;
  }

  add(line: TraceLine): void {
    // A server that failed to start has no term.
    if (line.incarnation > 0) this.term = line.term;
    if ('logBase' in line) this.#logBase = line.logBase;
    if ('configuration' in line) this.isJoint = isJoint(line.configuration);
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
          if (configuration !== undefined) this.isJoint = isJoint(configuration);
        }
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
  describe(): readonly string[] {
    const vote = this.votedFor === null ? '' : `, voted for n${this.votedFor}`;
    const [baseIndex, baseTerm] = this.#logBase;
    const { index, term } = this.log.end;
    const start = baseIndex === 0 ? '' : `after ${baseIndex} (term ${baseTerm}) `;
    return [
      `${this.role} in term ${this.term}${vote}`,
      index === 0 ? 'log: empty' : `log: ${start}up to ${index} (term ${term})`,
      `reported as synced: term ${this.#durableTerm}, log up to ${this.log.durableIndex}`,
      `committed ${this.commitIndex}, applied ${this.appliedIndex}`,
    ];
  }

  #start({ term, votedFor, lastIndex, lastTerm }: TraceLine & { readonly ev: 'start' }): void {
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
