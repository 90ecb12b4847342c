import { distance } from 'fastest-levenshtein';
import { listDecidableRules, MESSAGE_RULES } from '../rules.ts';
import {
  type Dialect,
  findLeaderTerms,
  findRest,
  isAsking,
  learnDialect,
  type MessageSample,
} from './dialect.ts';
import type { NodeDirectory, SentMessage } from './form.ts';
import {
  FIELDS,
  type Field,
  getEntries,
  getLastIndex,
  getNumber,
  hasField,
  isFlag,
  MessageReader,
  type RaftNames,
  simplifyName,
} from './message-fields.ts';

/** The messages of a new cluster, as they were sent. See `MessageSample`. */
export interface RawSample {
  readonly messages: readonly (Pick<SentMessage, 'from' | 'to'> & { readonly body: object })[];
  readonly calmLength: number;
  readonly roster: NodeDirectory;
}

/** How the messages of a program are read. */
export interface MessageReading {
  /** Null if they are not read at all. */
  readonly dialect: Dialect | null;
  /** Why some rules are not checked; null if all are, or if nothing looks like Raft. */
  readonly obstacle: string | null;
  /** The value of `raft` in splitbrain.yaml that turns them on; null if none was found. */
  readonly fix: string | null;
}

const RAFT_WORD = /vote|append.?entr|prev.?log|(^|[\s._])term$/i;
/** Another constant of the replies would make every refusal a yes. */
const CODE_NAME = /err|code|status|result|outcome|reason|info|success|granted|^ok$/i;
const REFUSAL_NAME = /err|code|status|reject|refus|den[iy]|fail/i;
const PLAIN_YAML = /^[^\s:,#{}[\]][^:,#{}[\]]*$/;
/** More missing fields have too many combinations of names to try. */
const MAX_GUESSED_FIELDS = 2;
const MAX_SPARE_NAMES = 12;

/** Learns how to read a program. If that works only in part, it says why, and what would help. */
export function learnReading(raw: RawSample, names: RaftNames): MessageReading {
  const sample = readSample(raw, names);
  const groups = findGroups(sample);
  if (groups !== null) {
    const obstacle = 'its messages belong to several Raft groups';
    return { dialect: null, obstacle, fix: groups.path && formatNames({ group: groups.path }) };
  }
  const dialect = learnDialect(sample);
  const words = sample.messages.flatMap(({ kind, values }) => [kind, ...values.keys()]);
  const isLikeRaft = dialect !== null || words.some((word) => RAFT_WORD.test(word));
  if (countRules(dialect) === MESSAGE_RULES.length || !isLikeRaft) {
    return { dialect, obstacle: null, fix: null };
  }
  const missing = FIELDS.filter(
    (field) =>
      field !== 'matchIndex' && !sample.messages.some((message) => hasField(message, field)),
  );
  if (missing.length === 0 || (dialect !== null && `${missing}` === 'voteGranted')) {
    return { dialect, obstacle: explainLimit(dialect), fix: null };
  }
  const obstacle = `no message has a field like ${missing.join(', ')}`;
  return { dialect, obstacle, fix: formatNames(guessNames(raw, names, missing, dialect)) };
}

/** How many rules the messages of this dialect can decide. */
export function countRules(dialect: Dialect | null): number {
  if (dialect === null) return 0;
  const { log, ack } = dialect;
  return listDecidableRules(
    new Set([
      ...(['term', 'vote', 'role', 'unclear'] as const),
      ...(ack === null ? [] : (['acknowledge'] as const)),
      ...((log?.commitOffset ?? null) === null ? [] : (['commit'] as const)),
    ]),
  ).length;
}

/** With several groups, only the one with the most entries is read. */
export function readSample(
  { messages, calmLength, roster }: RawSample,
  names: RaftNames,
): MessageSample {
  const reader = new MessageReader(names);
  const read = messages.map(({ from, to, body }) =>
    reader.read(body).map((message) => ({ ...message, from, to, roster })),
  );
  const { group } =
    read
      .slice(0, calmLength)
      .flat()
      .findLast((message) => getEntries(message).length > 0) ?? {};
  const own = read.map((parts) =>
    parts.filter((part) => group === undefined || part.group === group),
  );
  return { messages: own.flat(), calmLength: own.slice(0, calmLength).flat().length, reader };
}

function explainLimit(dialect: Dialect | null): string {
  if (dialect === null) {
    return 'its messages show no election with the requests and replies of Figure 2, followed by entries';
  }
  if (dialect.log === null) {
    return 'lastLogIndex, lastLogTerm, prevLogIndex and the number of entries do not add up after a lost leader';
  }
  return dialect.ack === null
    ? 'replies to AppendEntries have neither the id of the request nor the index of the last entry'
    : 'leaderCommit does not reach the last entry while all nodes have it';
}

/**
 * While nothing happens, one Raft sends one heartbeat again and again. Several groups send several.
 *
 * @returns the property that distinguishes them, if there is one; null for one group
 */
function findGroups(sample: MessageSample): { readonly path: string | null } | null {
  const [first] = findLeaderTerms(sample.messages);
  const rest = findRest(sample).filter(
    (message) => hasField(message, 'leaderCommit') && !message.isYes,
  );
  const beats = rest.filter(
    (message) => hasField(message, 'prevLogIndex') || message.kind === first?.appends[0]?.kind,
  );
  const describe = (message: SentMessage) =>
    `${message.from} ${getNumber(message, 'term')} ${getLastIndex(message)}`;
  const count = (some: readonly SentMessage[]) => new Set(some.map(describe)).size;
  const last = beats.slice(Math.floor(beats.length / 2));
  if (count(last) < 2) return null;
  const votes = sample.messages.filter(isAsking);
  const fieldPaths = last.flatMap(({ paths }) => Object.values(paths));
  const path = [...new Set(last.flatMap(({ values }) => [...values.keys()]))].find((path) => {
    const get = (message: SentMessage) => message.values.get(path) ?? 0;
    const classes = [...new Set(last.map(get))].map((value) =>
      last.filter((m) => get(m) === value),
    );
    return (
      !fieldPaths.includes(path) &&
      classes.every((members) => members.length > 1 && count(members) === 1) &&
      new Set(votes.map(get)).size > 1 &&
      !last.every((message) => message.roster.findNode(String(get(message))) === message.from)
    );
  });
  if (path !== undefined) return { path: path.split('.').slice(-2).join('.') };
  // Some heartbeats name entry 0, whatever the log has.
  const isOneLeader = new Set(last.map(({ from }) => from)).size === 1;
  return isOneLeader && count(last.filter((message) => getLastIndex(message) > 0)) < 2
    ? null
    : { path: null };
}

/** Tries the other properties of the messages as the missing fields, and returns the best. */
function guessNames(
  raw: RawSample,
  names: RaftNames,
  missing: readonly Field[],
  dialect: Dialect | null,
): RaftNames {
  const { messages, reader } = readSample(raw, names);
  const emptyNames = raw.messages.flatMap(({ body }) => reader.listEmptyNames(body));
  const placeholders = Object.fromEntries(missing.map((field) => [field, 'ITS_NAME']));
  if (missing.length > MAX_GUESSED_FIELDS) return placeholders;
  // Fewer names come first, and the first of the best guesses wins.
  let guesses: readonly RaftNames[] = [{}];
  for (const field of missing.toReversed()) {
    const more = guesses.flatMap((some) =>
      listCandidates(field, messages, emptyNames).map((name) => ({ [field]: name, ...some })),
    );
    guesses = guesses.concat(more);
  }
  const counts = guesses.map((guess) =>
    countRules(learnDialect(readSample(raw, { ...names, ...guess }))),
  );
  const best = Math.max(...counts);
  return (best > countRules(dialect) && guesses[counts.indexOf(best)]) || placeholders;
}

/**
 * What a program may call a field, the most similar name first. A code comes after all flags,
 * because it may be the same in a refusal.
 *
 * @param emptyNames of the properties that were 0, false or empty
 */
function listCandidates(
  field: Field,
  messages: readonly SentMessage[],
  emptyNames: readonly string[],
): readonly string[] {
  const taken = new Set(
    messages.flatMap(({ paths, ids }) => [...Object.values(paths), ...Object.keys(ids)]),
  );
  const spare = messages.flatMap(({ values }) =>
    [...values]
      .filter(([path]) => !taken.has(path))
      .map(([path, value]) => ({ name: nameProperty(path, taken), value })),
  );
  const measure = (name: string) => distance(simplifyName(name), simplifyName(field));
  const names = spare
    .filter(({ value }) => !isFlag(field) || value === true)
    .map(({ name }) => name)
    .sort((a, b) => measure(a) - measure(b));
  if (!isFlag(field)) return [...new Set(names)].slice(0, MAX_SPARE_NAMES);
  const opposites = emptyNames
    .filter((name) => REFUSAL_NAME.test(name))
    .map((name) => `not ${name}`);
  const codes = spare
    .filter(({ name, value }) => CODE_NAME.test(name) && PLAIN_YAML.test(String(value)))
    .map(({ name, value }) => `${name} = ${value}`);
  // Of two codes, the first is that of a vote.
  if (field === 'success') codes.reverse();
  return [...new Set([...names, ...opposites, ...codes])].slice(0, MAX_SPARE_NAMES);
}

/** A name that another field has too, such as `term` in `before.term`, needs that of its object. */
function nameProperty(path: string, taken: ReadonlySet<string | undefined>): string {
  const names = path.split('.');
  const isShared = (other: string | undefined) => other?.split('.').at(-1) === names.at(-1);
  return names
    .slice([...taken].some(isShared) || /^(index|idx)$/i.test(names.at(-1) ?? '') ? -2 : -1)
    .join('.');
}

function formatNames(names: RaftNames): string {
  return `{ ${Object.entries(names)
    .map(([field, name]) => `${field}: ${name}`)
    .join(', ')} }`;
}
