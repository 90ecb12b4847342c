import type { NodeId } from '../../base/network.ts';
import { Form, type SentMessage } from './form.ts';
import {
  FIELDS,
  type Field,
  getEntries,
  getLastIndex,
  getNumber,
  hasField,
  isBulky,
  type MessageReader,
  mayHoldMore,
  simplifyName,
} from './message-fields.ts';

/** The paths of the property that numbers a request, and of the one that repeats it in a reply. */
export interface IdPaths {
  readonly request: string;
  readonly reply: string;
  /** Whether the name says so. Otherwise, both sides may only have counted alike so far. */
  readonly isCertain: boolean;
}

/** Where a reply names the last entry that the follower has. */
export interface IndexPath {
  readonly path: string;
  /** How much larger its value is than the index of that entry. */
  readonly offset: number;
  /**
   * Whether it always named the last entry of the request. Otherwise, the follower may have more.
   */
  readonly isExact: boolean;
}

/** How a program says yes to one kind of request. */
export interface ReplyForm {
  readonly form: Form;
  /** Null if the term of a reply, and for entries its index, say what it answers. */
  readonly ids: IdPaths | null;
  readonly index: IndexPath | null;
  /** The path of the property that says yes, unless its absence does. */
  readonly flag: string | undefined;
  /**
   * Whether each example had the term of its request. Many programs reply with an old term, or 0.
   */
  readonly repeatsTerm: boolean;
}

/** How a program counts its entries. */
export interface LogDialect {
  /** `prevLogIndex` for a log that has no entry yet. */
  readonly emptyIndex: number;
  /** How much larger `lastLogIndex` is than `prevLogIndex` for the same entry. */
  readonly lastIndexOffset: number;
  /** The same for `leaderCommit`; null if it is unknown. */
  readonly commitOffset: number | null;
}

/** A request that changes neither a vote nor a log: a pre-vote, or a heartbeat of its own type. */
export interface HarmlessCall {
  readonly request: Pick<Form, 'kind' | 'has'>;
  /** Null if there is none, or if it looks like a vote or an acknowledgement. */
  readonly reply: Pick<Form, 'kind' | 'has'> | null;
  /** Whether the request names the sender's last entry, just as a request for a vote does. */
  readonly namesLog: boolean;
}

/** How one program spells the messages of Figure 2. */
export interface Dialect {
  readonly vote: Form;
  readonly grant: ReplyForm;
  readonly append: Form;
  /** Null if the replies do not show what they acknowledge. */
  readonly ack: ReplyForm | null;
  /** Null if the messages do not show where a log ends. */
  readonly log: LogDialect | null;
  readonly harmless: readonly HarmlessCall[];
  /** The kinds that only replies have. */
  readonly replyKinds: readonly string[];
  /** Whether the entries of a log show their terms. */
  readonly hasEntryTerms: boolean;
  /**
   * The properties in which an ordinary entry names a node, such as the one that got the request.
   */
  readonly origins: readonly string[];
  /** The term whose leader was chosen without an election, if there is one. */
  readonly unelectedTerm: number | null;
}

/**
 * The messages of a new cluster that accepted a write, became quiet, lost its leader, and went on.
 */
export interface MessageSample {
  readonly messages: readonly SentMessage[];
  /** How many of them were sent before it lost its leader. */
  readonly calmLength: number;
  readonly reader: MessageReader;
}

/** A term in which entries were sent. */
export interface LeaderTerm {
  readonly leader: NodeId;
  readonly term: number;
  /** Its AppendEntries requests. */
  readonly appends: readonly SentMessage[];
  /** The messages before the first of them. */
  readonly before: readonly SentMessage[];
}

const VOTE: readonly Field[] = ['term', 'lastLogIndex', 'lastLogTerm'];
const APPEND: readonly Field[] = ['term', 'prevLogIndex', 'prevLogTerm', 'entries', 'leaderCommit'];
const HEARTBEAT: readonly Field[] = ['prevLogIndex', 'prevLogTerm', 'leaderCommit'];
/** Maelstrom's reply to any request that has failed. */
const ERROR_KIND = 'error';

const getTerm = (message: SentMessage) => getNumber(message, 'term');

/** The terms that had a leader, earliest first. Empty if no message looks like AppendEntries. */
export function findLeaderTerms(messages: readonly SentMessage[]): readonly LeaderTerm[] {
  const withEntries = messages.filter(
    (message) => hasField(message, 'term') && getEntries(message).length > 0,
  );
  const { kind } = findMostCommon(withEntries, (message) => message.kind)[0] ?? {};
  // Replies may have the kind of their requests.
  const all = messages.filter((message) => message.kind === kind && !message.isYes);
  if (!all.some((message) => hasField(message, 'prevLogIndex') && hasField(message, 'prevLogTerm')))
    return [];
  return [...new Set(withEntries.map(getTerm))].flatMap((term) => {
    const leader = all.find(
      (message) => getTerm(message) === term && getEntries(message).length > 0,
    )?.from;
    const appends = all.filter(
      (message) =>
        message.from === leader &&
        getTerm(message) === term &&
        (hasField(message, 'prevLogIndex') ||
          hasField(message, 'entries') ||
          !hasField(message, 'lastLogIndex')),
    );
    const [first] = appends;
    const before = first && messages.slice(0, messages.indexOf(first));
    return before ? { leader: first.from, term, appends, before } : [];
  });
}

/**
 * Learns a program's messages from what they do, and not from their names: a request for a vote is
 * what a node sent last before it began to lead. That excludes pre-votes, however they are called.
 *
 * @returns null if the sample has no election with the messages of Figure 2
 */
export function learnDialect(sample: MessageSample): Dialect | null {
  const { messages, reader } = sample;
  const leaderTerms = findLeaderTerms(messages);
  const [first] = leaderTerms;
  const ballots = leaderTerms.map((leaderTerm) => findBallots(messages, leaderTerm));
  const votes = findMostCommon(ballots.flat(), label);
  const appends = leaderTerms.flatMap((leaderTerm) => leaderTerm.appends);
  const answers = messages.filter(
    (message) => message.isYes && leaderTerms.some(({ leader }) => leader === message.to),
  );
  const later = answers.filter((answer) =>
    leaderTerms.some(({ leader, before }) => leader === answer.to && !before.includes(answer)),
  );
  const beats = first ? findHeartbeats(sample, first) : [];
  const ack = findUsualAck(later, beats, appends, messages);
  if (first === undefined || votes.length === 0 || ack === undefined) return null;
  const isLikeAck = (message: SentMessage) =>
    message.kind === ack.kind && message.fields.success === ack.fields.success;
  const ids = findIds(appends, answers.filter(isLikeAck));
  const byId = ids ? findReplies(votes, answers, ids) : [];
  // Without ids, only a yes that came before the leader's first entries is certainly a vote.
  const others = answers.filter((answer) => !isLikeAck(answer) && !later.includes(answer));
  const grants = findMostCommon(byId.length > 0 ? byId : findReplies(votes, others, null), label);
  if (grants.length === 0) return null;
  const acks = findAcks(appends, answers.filter(isLikeAck), ids);
  const log = learnLog(sample, [first, ...leaderTerms.slice(1)], votes, beats);
  const index = findIndex(leaderTerms, acks);
  // Without its zeros, a request differs from other messages only by its kind.
  const kinds = [votes, appends, grants, acks].map(([first]) => first?.kind);
  const isShared = (kind: string | undefined) => kinds.filter((other) => other === kind).length > 1;
  const grant = learnReply(votes, grants, byId.length > 0 ? ids : null, null);
  const hasAck = log !== null && acks.length > 0 && (ids ?? index) !== null;
  const usual = [grant.form, ...(acks.length > 0 ? [new Form(acks, ['term'])] : [])];
  const harmless = [findPreVotes(leaderTerms, ballots), beats]
    .filter((requests) => requests.length > 0)
    .map((requests) => {
      const replies = findNextReplies(messages, requests, ids);
      const isOwn =
        replies.length > 0 && !replies.some((message) => usual.some((form) => form.has(message)));
      const request = learnHarmless(requests, kinds);
      const reply = isOwn ? learnHarmless(replies, [...kinds, request.kind]) : null;
      const namesLog = requests.every((message) =>
        votes.some((vote) => namesSameLog(message, vote)),
      );
      return { request, reply, namesLog: namesLog && requests.some(isAsking) };
    });
  const requestKinds = [kinds[0], kinds[1], ...harmless.map(({ request }) => request.kind)];
  // The first entries may list the voters. Those of later terms are writes.
  const writes = appends
    .flatMap(getEntries)
    .filter((entry) => (reader.readTerm(entry) ?? 0) > first.term);
  return {
    vote: new Form(votes, VOTE, isShared(kinds[0]) ? 'lastLogIndex' : 'term'),
    grant,
    append: new Form(appends, APPEND, isShared(kinds[1]) ? 'prevLogIndex' : 'term'),
    ack: hasAck ? learnReply(appends, acks, ids, index) : null,
    log,
    harmless,
    replyKinds: [...usual, ...harmless.flatMap(({ reply }) => reply ?? [])]
      .map(({ kind }) => kind)
      .concat(ERROR_KIND)
      .filter((kind) => !requestKinds.includes(kind)),
    hasEntryTerms: writes.length > 0,
    origins: findOrigins(writes, reader),
    unelectedTerm: ballots[0]?.length === 0 ? first.term : null,
  };
}

/**
 * An example of the usual yes to AppendEntries. A quiet cluster has more replies to heartbeats.
 *
 * @param replies each yes that a node got while it led
 */
function findUsualAck(
  replies: readonly SentMessage[],
  beats: readonly SentMessage[],
  appends: readonly SentMessage[],
  messages: readonly SentMessage[],
): SentMessage | undefined {
  const describe = (message: SentMessage) => `${message.kind} ${message.fields.success}`;
  const [toBeat] =
    beats[0]?.kind === appends[0]?.kind ? [] : findNextReplies(messages, beats, null);
  const others = replies.filter(
    (reply) => reply.kind !== toBeat?.kind && reply.fields.voteGranted !== true,
  );
  return findMostCommon(others.length > 0 ? others : replies, describe)[0];
}

/**
 * The properties in which most writes name one node. A change of the voters is rare, or names
 * several.
 */
function findOrigins(writes: readonly unknown[], reader: MessageReader): readonly string[] {
  const paths = writes.flatMap((entry) => {
    const named = reader.listNamedNodes(entry).map(({ path }) => path);
    return named.filter((path) => named.indexOf(path) === named.lastIndexOf(path));
  });
  const isCommon = (path: string) =>
    2 * paths.filter((other) => other === path).length >= writes.length;
  return [...new Set(paths)].filter(isCommon);
}

/** With a kind of its own, such a message stays harmless if it gets other numbers or flags. */
function learnHarmless(
  examples: readonly SentMessage[],
  otherKinds: readonly (string | undefined)[],
): HarmlessCall['request'] {
  const form = new Form(examples, [...VOTE, ...HEARTBEAT]);
  const { kind } = form;
  if (otherKinds.includes(kind)) return form;
  const describe = (message: SentMessage) =>
    `${FIELDS.filter((field) => hasField(message, field))} ${message.isYes}`;
  const known = new Set(examples.map(describe));
  const isAlike = (message: SentMessage) =>
    known.has(describe(message)) && getEntries(message).length === 0 && !mayHoldMore(message);
  return {
    kind,
    has: (message) => message.kind === kind && (form.has(message) || isAlike(message)),
  };
}

function learnReply(
  requests: readonly SentMessage[],
  replies: readonly SentMessage[],
  ids: IdPaths | null,
  index: IndexPath | null,
): ReplyForm {
  const { voteGranted, success } = replies[0]?.paths ?? {};
  const repeatsTerm = replies.every((reply) =>
    requests.some((request) => isReply(reply, request, ids) && hasSameTerm(reply, request)),
  );
  return {
    form: new Form(replies, ['term']),
    ids,
    index,
    flag: voteGranted ?? success,
    repeatsTerm,
  };
}

/** The last request for a vote that a leader sent to each node before it led. */
function findBallots(
  messages: readonly SentMessage[],
  leaderTerm: LeaderTerm,
): readonly SentMessage[] {
  const kinds = new Set(messages.filter(isAsking).map(({ kind }) => kind));
  const requests = leaderTerm.before.filter(
    (message) =>
      message.from === leaderTerm.leader &&
      getTerm(message) === leaderTerm.term &&
      kinds.has(message.kind) &&
      !message.isYes &&
      (isAsking(message) || !APPEND.slice(1).some((field) => hasField(message, field))),
  );
  return [...new Map(requests.map((request) => [request.to, request])).values()];
}

/** Whether a message looks like a request for a vote or a pre-vote. */
export function isAsking(message: SentMessage): boolean {
  return hasField(message, 'lastLogIndex') && !message.isYes;
}

/** What each winner had asked all voters just before it asked for their votes. */
function findPreVotes(
  leaderTerms: readonly LeaderTerm[],
  ballots: readonly (readonly SentMessage[])[],
): readonly SentMessage[] {
  const found = leaderTerms.flatMap(({ before }, i) =>
    (ballots[i] ?? []).map((ballot) => {
      const last = before
        .slice(0, before.indexOf(ballot))
        .findLast(
          (message) => message.from === ballot.from && message.to === ballot.to && !message.isYes,
        );
      return last && getTerm(last) >= getTerm(ballot) - 1 && hasField(last, 'term') ? last : null;
    }),
  );
  const preVotes = findMostCommon(
    found.filter((message) => message !== null),
    label,
  );
  return preVotes.length === found.length && preVotes.some(isAsking) ? preVotes : [];
}

function namesSameLog(message: SentMessage, other: SentMessage): boolean {
  const isSame = (field: Field) => getNumber(message, field) === getNumber(other, field);
  return message.from === other.from && isSame('lastLogIndex') && isSame('lastLogTerm');
}

/** What the leader keeps sending while nothing happens, if that has no room for entries. */
function findHeartbeats(
  sample: MessageSample,
  { leader, term, appends }: LeaderTerm,
): readonly SentMessage[] {
  const others = findRest(sample).filter(
    (message) =>
      message.from === leader &&
      hasField(message, 'term') &&
      getTerm(message) === term &&
      !message.isYes &&
      !appends.includes(message),
  );
  const beats = findMostCommon(others, ({ kind }) => kind);
  return beats.some(mayHoldMore) ? [] : beats;
}

/** The usual answer to these requests. Without ids, that is the next message in return. */
function findNextReplies(
  messages: readonly SentMessage[],
  requests: readonly SentMessage[],
  ids: IdPaths | null,
): readonly SentMessage[] {
  const replies = requests.flatMap((request) => {
    const later = messages.slice(messages.indexOf(request));
    const isBack = (message: SentMessage) =>
      message.from === request.to && message.to === request.from;
    return (
      later.find((message) =>
        ids && ids.request in request.ids ? isReply(message, request, ids) : isBack(message),
      ) ?? []
    );
  });
  const usual = findMostCommon([...new Set(replies)], label);
  return 2 * usual.length > requests.length && !usual.some(isBulky) ? usual : [];
}

/** The messages between the last entries and the loss of the leader. */
export function findRest({ messages, calmLength }: MessageSample): readonly SentMessage[] {
  const calm = messages.slice(0, calmLength);
  return calm.slice(calm.findLastIndex((message) => getEntries(message).length > 0) + 1);
}

/**
 * Programs count entries from 0 or from 1, and some send the length of a log for its last index. An
 * election with logs whose end is known shows that, and one with empty logs confirms it.
 */
function learnLog(
  sample: MessageSample,
  [first, ...later]: readonly [LeaderTerm, ...LeaderTerm[]],
  votes: readonly SentMessage[],
  beats: readonly SentMessage[],
): LogDialect | null {
  const calm = new Set(sample.messages.slice(0, sample.calmLength));
  const appends = first.appends.filter((append) => calm.has(append));
  const ends = appends.map(getLastIndex);
  // Some heartbeats name entry 0, whatever the log has.
  const withEntries = [first, ...later]
    .flatMap((leaderTerm) => leaderTerm.appends)
    .filter((message) => getEntries(message).length > 0);
  const starts = withEntries.map((append) => getNumber(append, 'prevLogIndex'));
  const emptyIndex = Math.min(...starts);
  const next = sample.messages
    .slice(sample.calmLength)
    .find(
      (message) =>
        message.kind === votes[0]?.kind && message.from !== first.leader && isAsking(message),
    );
  if (next === undefined || getNumber(next, 'lastLogTerm') !== first.term) return null;
  const lastIndexOffset = getNumber(next, 'lastLogIndex') - Math.max(...ends);
  const isConfirmed = votes
    .filter((vote) => getTerm(vote) === first.term)
    .every((vote) => getNumber(vote, 'lastLogIndex') === emptyIndex + lastIndexOffset);
  // Otherwise, one element of `entries` is not one entry.
  const hasNoHoles = starts.every(
    (start) =>
      start === emptyIndex ||
      withEntries.some((append, i) => (starts[i] ?? 0) < start && start <= getLastIndex(append)),
  );
  if (Math.abs(lastIndexOffset) > 1 || !isConfirmed || !hasNoHoles) return null;
  // A commit index that is too small does no harm, so the largest difference counts.
  const offset = Math.max(
    ...appends.map(
      (append, i) => getNumber(append, 'leaderCommit') - Math.max(...ends.slice(0, i + 1)),
    ),
    ...beats.map((beat) => getNumber(beat, 'leaderCommit') - Math.max(...ends)),
  );
  const hasCommit = appends.some((append) => hasField(append, 'leaderCommit'));
  const commitOffset = hasCommit && (offset === 0 || offset === 1) ? offset : null;
  return { emptyIndex, lastIndexOffset, commitOffset };
}

/** The property of the replies that follows the ends of the requests, whatever its name. */
function findIndex(
  leaderTerms: readonly LeaderTerm[],
  acks: readonly SentMessage[],
): IndexPath | null {
  const terms = leaderTerms.map(({ leader, term, appends }) => {
    const ends = appends.map(getLastIndex);
    const isOwn = (message: SentMessage) =>
      message.to === leader && (message.fields.term ?? term) === term;
    return { ends, top: Math.max(...ends), replies: acks.filter(isOwn) };
  });
  const last = terms.findLast(({ replies }) => replies.length > 0);
  const paths = new Set(acks.flatMap(({ values }) => [...values.keys()]));
  const found = [...paths].flatMap((path) => {
    const read = (replies: readonly SentMessage[] = [], offset = 0) =>
      replies.map((reply) => Number(reply.values.get(path) ?? 0) - offset);
    const offset = Math.max(...read(last?.replies)) - (last?.top ?? 0);
    const fits = terms.every(({ ends, replies }) =>
      read(replies, offset).every((index) => ends.includes(index)),
    );
    // The last requests may have had no reply yet.
    const isExact = terms.every(({ ends, top, replies }) => {
      const [asked, got] = [ends, read(replies, offset)].map((all) =>
        all.filter((index) => index < top),
      );
      return `${asked?.sort()}` === `${got?.sort()}`;
    });
    return fits && Math.abs(offset) <= 1 && new Set(read(acks)).size > 1
      ? { path, offset, isExact }
      : [];
  });
  const others = found.filter(({ path }) => path !== acks[0]?.paths.term);
  const named = others.find(({ path }) => path === acks.at(-1)?.paths.matchIndex);
  return named ?? others.find(({ isExact }) => isExact) ?? others[0] ?? null;
}

/** The properties by which each reply belongs to one request; null if there are none. */
function findIds(appends: readonly SentMessage[], replies: readonly SentMessage[]): IdPaths | null {
  const nameOf = (path: string) => simplifyName(path.split('.').at(-1) ?? '');
  const candidates = Object.keys(replies.at(-1)?.ids ?? {}).flatMap((reply) =>
    Object.keys(appends[0]?.ids ?? {}).flatMap((request) => {
      const isCertain = nameOf(reply) === 'inreplyto';
      const isPair = isCertain || (nameOf(reply) === nameOf(request) && nameOf(reply) !== 'msgid');
      return isPair ? { request, reply, isCertain } : [];
    }),
  );
  const fits = (ids: IdPaths) => {
    const key = ({ from, to, ids: own }: SentMessage) => `${from} ${to} ${own[ids.request]}`;
    // A request in another form may have got a reply in the usual one.
    const answered = replies.filter((reply) =>
      appends.some((append) => isReply(reply, append, ids)),
    );
    return (
      new Set(appends.map(key)).size === appends.length &&
      answered.length > (ids.isCertain ? 0 : replies.length / 2)
    );
  };
  return candidates.sort((a, b) => Number(b.isCertain) - Number(a.isCertain)).find(fits) ?? null;
}

/** Replies with other flags than those to requests with entries may promise less. */
function findAcks(
  appends: readonly SentMessage[],
  replies: readonly SentMessage[],
  ids: IdPaths | null,
): readonly SentMessage[] {
  const withEntries = appends.filter((append) => getEntries(append).length > 0);
  const [usual] = findMostCommon(ids ? findReplies(withEntries, replies, ids) : replies, label);
  const acks = ids ? findReplies(appends, replies, ids) : replies;
  return acks.filter((ack) => usual !== undefined && label(ack) === label(usual));
}

/** The last yes to each request, best in its term. An earlier one may be a promise of less. */
function findReplies(
  requests: readonly SentMessage[],
  replies: readonly SentMessage[],
  ids: IdPaths | null,
): readonly SentMessage[] {
  return requests.flatMap((request) => {
    const own = replies.filter((reply) => isReply(reply, request, ids));
    return own.findLast((reply) => hasSameTerm(reply, request)) ?? own.at(-1) ?? [];
  });
}

/** The id of a reply says what it answers, whatever its term. But no yes has a later term. */
function isReply(reply: SentMessage, request: SentMessage, ids: IdPaths | null): boolean {
  if (reply.from !== request.to || reply.to !== request.from) return false;
  if (ids === null) return hasSameTerm(reply, request);
  const id = request.ids[ids.request];
  return id !== undefined && id === reply.ids[ids.reply] && getTerm(reply) <= getTerm(request);
}

function hasSameTerm(reply: SentMessage, request: SentMessage): boolean {
  return hasField(reply, 'term') && getTerm(reply) === getTerm(request);
}

/** The kind of a message, and its flags. A flag may turn a vote into something else. */
function label({ kind, values }: SentMessage): string {
  return `${kind} ${[...values].flatMap(([path, value]) => (value === true ? path : [])).sort()}`;
}

/** The largest set of messages with one key. */
function findMostCommon(
  messages: readonly SentMessage[],
  getKey: (message: SentMessage) => string,
): readonly SentMessage[] {
  const keys = messages.map(getKey);
  const sets = [...new Set(keys)].map((key) => messages.filter((_, i) => keys[i] === key));
  return sets.reduce((best, set) => (set.length > best.length ? set : best), []);
}
