import { plural } from '../../../checker/plural.ts';
import { type NodeId, type NodeNames, nodeName } from '../../base/network.ts';
import { type Cause, findLogEnd, type LineOfKind, type TraceLine } from '../events.ts';

/**
 * What a node did, as the rest of a sentence that begins with its name. Null if it is not worth a
 * word.
 */
export function textOf(line: TraceLine, isNeeded: boolean, names: NodeNames): string | null {
  const name = (node: NodeId) => nodeName(node, names);
  switch (line.ev) {
    case 'start':
      if (line.incarnation <= 1 && !isNeeded) return null;
      if (line.source === 'messages' || line.source === 'logs') return restartText(line);
      return `${restartText(line)} in term ${line.term}${votedText(line.votedFor, names)}${logText(line)}`;
    case 'term':
      return isNeeded ? `${line.source === 'messages' ? 'acts' : 'is'} in term ${line.term}` : null;
    case 'log':
      return `has saved a log that ends with entry ${line.lastIndex} of term ${line.lastTerm}`;
    case 'acknowledge':
      return `acknowledges entries up to ${line.index} in term ${line.term}`;
    case 'snapshotSent':
      return `sends ${name(line.to)} a snapshot${line.index ? ` up to entry ${line.index}` : ''}`;
    case 'wrongTerm':
      return isNeeded
        ? `sends ${name(line.to)} ${line.field} ${line.namedTerm} for entry ${line.index}`
        : null;
    case 'unclear':
      return isNeeded ? `sends an unclear message in term ${line.term}` : null;
    case 'unread':
    case 'gap':
    case 'lostTrack':
      return null;
    case 'vote':
      // Messages show a node's own vote only when it begins to lead.
      if (line.source === 'messages' && line.votedFor === line.node && !isNeeded) return null;
      return `votes for ${line.votedFor === line.node ? 'itself' : name(line.votedFor)} in term ${line.voteTerm}`;
    case 'role':
      return roleText(line);
    case 'append': {
      const first = line.entries[0]?.[0] ?? 0;
      const last = line.entries.at(-1);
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
        ? `commits up to entry ${line.index}, after ${name(line.cause.from)} has acknowledged ${line.cause.index}`
        : `commits up to entry ${line.index}`;
    case 'transfer':
      return `hands leadership to ${name(line.to)}`;
    case 'snapshot':
      return `has a snapshot up to entry ${line.index} of term ${line.lastTerm}`;
    case 'install':
      return `takes a snapshot from ${line.cause ? name(line.cause.from) : 'the leader'}, up to entry ${line.index} of term ${line.lastTerm}`;
    case 'restore':
      return isNeeded ? `loads a snapshot up to entry ${line.index}` : null;
    case 'capture':
      return isNeeded ? `labels a snapshot with entry ${line.index}` : null;
    case 'apply':
      return isNeeded ? `applies up to entry ${line.index}` : null;
    case 'read':
      return isNeeded ? roundText(line, names) : null;
    case 'lease':
      return isNeeded ? `confirms reads at entry ${line.index} by its lease` : null;
    default:
      return `stops: ${line.message}`;
  }
}

/** Round numbers are huge, and only their differences matter. */
function roundText({ index, round, answers }: LineOfKind<'read'>, names: NodeNames): string {
  const nodesByAnswer = new Map<string, string[]>();
  for (const [node, answered] of answers.toSorted(([, a], [, b]) => b - a)) {
    const earlier =
      answered === 0 ? 'No answer yet' : `${plural(round - answered, 'round')} behind`;
    const which = answered >= round ? 'Answered' : earlier;
    nodesByAnswer.set(which, [...(nodesByAnswer.get(which) ?? []), nodeName(node, names)]);
  }
  const parts = [...nodesByAnswer].map(([which, nodes]) => `${which}: ${nodes.join(', ')}`);
  return [`confirms reads at entry ${index} by a round of heartbeats`, ...parts].join('. ');
}

function restartText({ hasLostPower }: LineOfKind<'start'>): string {
  if (hasLostPower === undefined) return 'restarts';
  return `restarts after a ${hasLostPower ? 'power cut' : 'crash'}`;
}

function votedText(votedFor: NodeId | null | undefined, names: NodeNames): string {
  if (votedFor === undefined) return '';
  return votedFor === null ? ', with no vote' : `, with its vote for ${nodeName(votedFor, names)}`;
}

function logText(line: Parameters<typeof findLogEnd>[0]): string {
  const end = findLogEnd(line);
  if (end === null) return '';
  return end.index <= 0
    ? ', with an empty log'
    : `, with a log up to entry ${end.index} of term ${end.term}`;
}

function roleText(line: Extract<TraceLine, { readonly ev: 'role' }>): string {
  const { role, term } = line;
  if (role === 'leader') return `leads term ${term}${logText(line)}`;
  if (role === 'follower' && line.source === 'messages' && findLogEnd(line)) {
    return `asks for pre-votes${logText(line)}`;
  }
  if (role === 'follower') return `follows in term ${term}`;
  return `stands for election in term ${term}${line.source === undefined ? '' : logText(line)}`;
}

const MESSAGES: Readonly<Record<Cause['type'], (cause: Cause) => string>> = {
  appendRequest: ({ index = 0, entryTerm, lastIndex, leaderCommit }) =>
    [
      `AppendEntries with prevLogIndex ${index}, prevLogTerm ${entryTerm}`,
      ...(lastIndex === undefined
        ? []
        : [lastIndex === index ? 'no entries' : `entries up to ${lastIndex}`]),
      ...(leaderCommit === undefined ? [] : [`leaderCommit ${leaderCommit}`]),
    ].join(', '),
  appendReply: ({ index }) =>
    index === 0 ? 'an answer to AppendEntries' : `it has entries up to ${index}`,
  voteRequest: ({ index = 0, entryTerm = 0 }) =>
    `RequestVote with lastLogIndex ${index}, lastLogTerm ${entryTerm}`,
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

export function nameMessage(cause: Cause): string {
  return MESSAGES[cause.type](cause);
}

export function messageText(cause: Cause, names: NodeNames): string {
  return `From ${nodeName(cause.from, names)} in term ${cause.term}: ${nameMessage(cause)}`;
}
