import type { Cause } from '../../raft/index.ts';
import type { TraceLine } from '../finding.ts';

/**
 * What a node did, as the rest of a sentence that begins with its name. Null if it is not worth a
 * word.
 */
export function textOf(line: TraceLine, isNeeded: boolean): string | null {
  switch (line.ev) {
    case 'start':
      if (line.incarnation <= 1 && !isNeeded) return null;
      return `restarts in term ${line.term}, ${votedText(line.votedFor)}, ${logText(line)}`;
    case 'vote':
      return `votes for ${line.votedFor === line.node ? 'itself' : `n${line.votedFor}`} in term ${line.voteTerm}`;
    case 'role':
      return roleText(line);
    case 'append': {
      const [[first] = [0], last] = [line.entries[0], line.entries.at(-1)];
      const range = first === last?.[0] ? `entry ${first}` : `entries ${first} to ${last?.[0]}`;
      return `appends ${range} of term ${last?.[1]}`;
    }
    case 'truncate':
      return `removes its entries from ${line.from} on`;
    case 'durable':
      return isNeeded
        ? `reports term ${line.durableTerm} and entries up to ${line.index} as synced`
        : `reports entries up to ${line.index} as synced`;
    case 'commit':
      return line.cause?.type === 'appendReply'
        ? `commits up to entry ${line.index}, after n${line.cause.from} has acknowledged ${line.cause.index}`
        : `commits up to entry ${line.index}`;
    case 'transfer':
      return `hands leadership to n${line.to}`;
    case 'snapshot':
      return `has a snapshot up to entry ${line.index}`;
    case 'install':
      return `takes a snapshot from ${line.cause ? `n${line.cause.from}` : 'the leader'}, up to entry ${line.index} of term ${line.lastTerm}`;
    case 'restore':
      return isNeeded ? `loads a snapshot up to entry ${line.index}` : null;
    case 'capture':
      return isNeeded ? `labels a snapshot with entry ${line.index}` : null;
    case 'apply':
      return isNeeded ? `applies up to entry ${line.index}` : null;
    case 'lease':
      return isNeeded ? `answers reads by its lease, up to entry ${line.index}` : null;
    default:
      return `stops: ${line.message}`;
  }
}

function votedText(votedFor: number | null): string {
  return votedFor === null ? 'with no vote' : `with its vote for n${votedFor}`;
}

function logText({
  lastIndex,
  lastTerm,
}: {
  readonly lastIndex: number;
  readonly lastTerm: number;
}): string {
  return lastIndex === 0
    ? 'with an empty log'
    : `with a log up to entry ${lastIndex} of term ${lastTerm}`;
}

function roleText(line: Extract<TraceLine, { readonly ev: 'role' }>): string {
  const { role, term } = line;
  if (role === 'leader') return `leads term ${term}, ${logText(line)}`;
  return role === 'candidate' ? `stands for election in term ${term}` : `follows in term ${term}`;
}

const MESSAGES: Readonly<Record<Cause['type'], (cause: Cause) => string>> = {
  appendRequest: ({ index, entryTerm, leaderCommit }) =>
    `AppendEntries after entry ${index} of term ${entryTerm}, with commit index ${leaderCommit}`,
  appendReply: ({ index }) =>
    index === 0 ? 'an answer to AppendEntries' : `it has entries up to ${index}`,
  voteRequest: ({ index = 0, entryTerm = 0 }) =>
    `RequestVote, ${logText({ lastIndex: index, lastTerm: entryTerm })}`,
  voteReply: () => 'an answer to RequestVote',
  preVoteRequest: () => 'a request for a pre-vote',
  preVoteReply: () => 'an answer to a request for a pre-vote',
  snapshotRequest: ({ index, entryTerm }) =>
    `InstallSnapshot up to entry ${index} of term ${entryTerm}`,
  snapshotReply: ({ index }) => `an answer to the snapshot up to entry ${index}`,
  timeoutNow: () => 'TimeoutNow',
  readIndexRequest: () => 'a request for a read index',
  readIndexReply: () => 'an answer to a request for a read index',
};

export function messageText(cause: Cause): string {
  return `From n${cause.from} in term ${cause.term}: ${MESSAGES[cause.type](cause)}`;
}
