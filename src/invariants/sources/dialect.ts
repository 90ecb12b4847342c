import type { NodeId } from '../../base/network.ts';
import {
  getEntries,
  getLastIndex,
  getNumber,
  hasNumber,
  isPreVote,
  type ReadMessage,
} from './message-fields.ts';

/** A message, with who sent it to whom. */
export interface SampleMessage extends ReadMessage {
  readonly from: NodeId;
  readonly to: NodeId;
}

/** The property that numbers a request, and the one in which its reply repeats that number. */
export interface IdNames {
  readonly request: string;
  readonly reply: string;
}

/** How a program answers one kind of request. */
export interface ReplyForm {
  /** Of a reply that says yes. */
  readonly label: string;
  readonly kind: string;
  /** Null if the term of a reply, and for entries its `matchIndex`, say what it answers. */
  readonly ids: IdNames | null;
}

/** How a program speaks about its log. */
export interface LogDialect {
  readonly reply: ReplyForm;
  /** Whether `matchIndex` in a reply is the last entry that the follower acknowledges. */
  readonly hasMatchIndex: boolean;
  /** `prevLogIndex` for a log that has no entry yet. */
  readonly emptyIndex: number;
  /** How much larger `lastLogIndex` is than `prevLogIndex` for the same entry. */
  readonly lastIndexOffset: number;
  /** The same for `leaderCommit`; null if it is unknown. */
  readonly commitOffset: number | null;
}

/** How one program spells the messages of Figure 2. */
export interface Dialect {
  readonly voteLabel: string;
  readonly voteReply: ReplyForm;
  readonly appendKind: string;
  /** Null if the messages do not show which entries a node has. */
  readonly log: LogDialect | null;
  /** The labels of all messages in the sample. Others may be votes or entries in another form. */
  readonly labels: ReadonlySet<string>;
}

/** The first term in which entries were sent. */
export interface FirstTerm {
  readonly leader: NodeId;
  readonly term: number;
  /** Its AppendEntries requests. */
  readonly appends: readonly SampleMessage[];
}

/** Null if no message looks like AppendEntries. */
export function findFirstTerm(sample: readonly SampleMessage[]): FirstTerm | null {
  const kinds = new Set(
    sample
      .filter((one) => hasNumber(one, 'prevLogIndex') && hasNumber(one, 'prevLogTerm'))
      .map(({ kind }) => kind),
  );
  const first = sample.find(
    (one) => kinds.has(one.kind) && hasNumber(one, 'term') && getEntries(one).length > 0,
  );
  if (first === undefined) return null;
  const term = getNumber(first, 'term');
  const appends = sample.filter(
    (one) => one.kind === first.kind && getNumber(one, 'term') === term,
  );
  // Otherwise, requests cannot be distinguished from replies.
  const isOneWay = appends.every(({ from }) => from === first.from);
  return isOneWay ? { leader: first.from, term, appends } : null;
}

/**
 * Learns a program's messages from what they do, and not from their names: a vote request is what
 * a node sent last before it began to lead. That excludes pre-votes, however they are called.
 *
 * @param sample all messages of a new cluster that accepted a write, became quiet, and then lost its
 *   leader
 * @returns null if the program is not recognised as a Raft
 */
export function learnDialect(sample: readonly SampleMessage[]): Dialect | null {
  const first = findFirstTerm(sample);
  const firstAppend = first?.appends[0];
  if (!first || !firstAppend) return null;
  const { leader, term, appends } = first;
  const before = sample.slice(0, sample.indexOf(firstAppend));
  const replyKinds = new Set(sample.filter(({ isYes }) => isYes).map(({ kind }) => kind));
  const withLog = new Set(
    sample.filter((one) => hasNumber(one, 'lastLogIndex')).map(({ label }) => label),
  );
  const vote = before.findLast(
    (one) =>
      one.from === leader &&
      getNumber(one, 'term') === term &&
      withLog.has(one.label) &&
      !replyKinds.has(one.kind) &&
      !isPreVote(one),
  );
  const answers = sample.filter((one) => one.to === leader && one.isYes);
  const lastAnswer = answers.at(-1);
  if (vote === undefined || lastAnswer === undefined) return null;
  const acks = answers.filter((one) => one.label === lastAnswer.label && !before.includes(one));
  const ids = findIdNames(appends, acks);
  const votes = sample.filter((one) => one.from === leader && one.label === vote.label);
  const early = new Set(before.filter(({ isYes }) => isYes).map(({ label }) => label));
  const grants = answers.filter((one) => early.has(one.label) && !isPreVote(one));
  const byId = ids && grants.find((reply) => findRequests(votes, reply, ids).length > 0);
  const grant =
    byId ??
    grants.findLast((one) => one.label !== lastAnswer.label && getNumber(one, 'term') === term);
  if (grant === undefined) return null;
  const reply = { label: lastAnswer.label, kind: lastAnswer.kind, ids };
  return {
    voteLabel: vote.label,
    voteReply: { label: grant.label, kind: grant.kind, ids: byId ? ids : null },
    appendKind: firstAppend.kind,
    log: learnLog(sample, first, vote, reply, acks),
    labels: new Set(sample.map(({ label }) => label)),
  };
}

/** The first request for votes of another node, after the first leader's term. */
export function findNextCampaign(
  sample: readonly SampleMessage[],
  { leader, term }: FirstTerm,
  voteLabel: string,
): SampleMessage | undefined {
  return sample.find(
    (one) => one.label === voteLabel && one.from !== leader && getNumber(one, 'term') > term,
  );
}

/**
 * Programs count entries from 0 or from 1, and some send the length of a log for its last index.
 * Two elections show that: one with empty logs, and one with logs whose end is known.
 */
function learnLog(
  sample: readonly SampleMessage[],
  first: FirstTerm,
  vote: SampleMessage,
  reply: ReplyForm,
  acks: readonly SampleMessage[],
): LogDialect | null {
  const { appends } = first;
  const ends = appends.map(getLastIndex);
  // Some heartbeats name entry 0, whatever the log has.
  const withEntries = appends.filter((one) => getEntries(one).length > 0);
  const emptyIndex = Math.min(...withEntries.map((one) => getNumber(one, 'prevLogIndex')));
  const lastIndexOffset = getNumber(vote, 'lastLogIndex') - emptyIndex;
  const next = findNextCampaign(sample, first, vote.label);
  const isCalibrated =
    next !== undefined &&
    hasNumber(next, 'lastLogTerm') &&
    getNumber(next, 'lastLogIndex') - Math.max(...ends) === lastIndexOffset;
  const matches = acks.map((one) => getNumber(one, 'matchIndex'));
  const hasMatchIndex =
    acks.some((one) => hasNumber(one, 'matchIndex')) &&
    matches.every((index) => ends.includes(index)) &&
    matches.at(-1) === Math.max(...ends);
  if (!isCalibrated || (reply.ids === null && !hasMatchIndex)) return null;
  // A commit index that is too small does no harm, so the largest difference counts.
  const offset = Math.max(
    ...appends.map((one, i) => getNumber(one, 'leaderCommit') - Math.max(...ends.slice(0, i + 1))),
  );
  const hasCommit = appends.some((one) => hasNumber(one, 'leaderCommit'));
  const commitOffset = hasCommit && (offset === 0 || offset === 1) ? offset : null;
  return { reply, hasMatchIndex, emptyIndex, lastIndexOffset, commitOffset };
}

/** The properties by which each reply belongs to exactly one request; null if there are none. */
function findIdNames(
  requests: readonly SampleMessage[],
  replies: readonly SampleMessage[],
): IdNames | null {
  const candidates = [
    { request: 'msgid', reply: 'inreplyto' },
    ...Object.keys(replies[0]?.ids ?? {})
      .filter((name) => name !== 'msgid')
      .map((name) => ({ request: name, reply: name })),
  ];
  const fits = (ids: IdNames) =>
    new Set(replies.map((reply) => reply.ids[ids.reply])).size > 1 &&
    replies.every((reply) => findRequests(requests, reply, ids).length === 1);
  return candidates.find(fits) ?? null;
}

function findRequests(
  requests: readonly SampleMessage[],
  reply: SampleMessage,
  ids: IdNames,
): readonly SampleMessage[] {
  const id = reply.ids[ids.reply];
  return requests.filter(
    (one) => one.to === reply.from && id !== undefined && one.ids[ids.request] === id,
  );
}
