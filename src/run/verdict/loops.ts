/**
 * Finds the exchange that two nodes repeat without progress. It reads the messages of any program,
 * also of one that is not recognised as a Raft, so it relies only on the usual words in them.
 */

/** A line of `nodes/messages.jsonl`, on the run's clock. */
export interface LoggedMessage {
  readonly atNs: number;
  readonly from: string;
  readonly to: string;
  readonly id?: number | undefined;
  readonly body: unknown;
}

/**
 * What can repeat, in order of preference. Snapshots come first, because a snapshot that has no
 * effect often comes with refusals.
 */
const KINDS = ['snapshot', 'refused request', 'same refusal', 'entries'] as const;

/** An exchange that repeats. */
export interface Loop {
  readonly kind: (typeof KINDS)[number];
  readonly type: string;
  readonly isVote: boolean;
  /** The entry that the request builds on, if it names one as Raft does. */
  readonly previousIndex: number | undefined;
  readonly count: number;
  readonly firstNs: number;
  /** The last request of the loop, and its reply. The reply is missing if none was seen. */
  readonly request: LoggedMessage;
  readonly reply: LoggedMessage | undefined;
  /** Whether that reply accepts the request. */
  readonly isAccepted: boolean;
}

/** A working store gets past a refusal in fewer attempts than this. */
const MIN_COUNT = 10;
const MIN_LASTED_NS = 2e9;
const MAX_DEPTH = 4;

/** The names of fields that change between attempts, even without progress. */
const VOLATILE = /id$|^inreplyto$|seq|nonce|round|time|commit|^(current|leader|candidate)?term$/;
const YES = /success|^(is)?(ok|yes)$|granted|accepted/;
const NO = /reject|refuse|nack|^error$/;
const SNAPSHOT = /snap|lastincluded/;
/** A forwarded client request fails because of an outage, so it is never the cause. */
const OF_CLIENT = /^(read|write|cas|txn)$|forward|proxy/i;

/** The parts of a message that matter here. */
interface LoopMessage {
  readonly message: LoggedMessage;
  readonly type: string;
  readonly values: ReadonlyMap<string, unknown>;
  /** Its numbers and flags, as far as they show progress. */
  readonly position: string;
  readonly isYes: boolean | undefined;
}

/**
 * Of the exchanges that repeat often, the one whose kind comes first in `KINDS`; null if none does.
 *
 * @param healedNs the time after which no fault can explain a missing reply
 */
export function findLoop(messages: Iterable<LoggedMessage>, healedNs: number): Loop | null {
  const loops = new Map<string, Loop>();
  /** For each link, what was last accepted, and how often that changed. Progress ends a loop. */
  const progress = new Map<string, { readonly position: string; readonly steps: number }>();
  for (const [request, reply] of pairMessages(messages)) {
    const { message, type, position } = request;
    if (OF_CLIENT.test(type) || (reply === undefined && message.atNs < healedNs)) continue;
    const link = `${message.from} ${message.to}`;
    const kinds = listKinds(request, reply);
    const last = progress.get(link);
    if (reply?.isYes && hasEntries(request) && last?.position !== position) {
      progress.set(link, { position, steps: (last?.steps ?? 0) + 1 });
    }
    for (const kind of kinds) {
      const same = kind === 'same refusal' ? reply?.position : position;
      const key = `${link} ${progress.get(link)?.steps} ${kind} ${type} ${same}`;
      const { count = 0, firstNs = message.atNs } = loops.get(key) ?? {};
      const facts = { kind, type, isVote: /vote/i.test(type), count: count + 1, firstNs };
      const previousIndex = findPreviousIndex(request);
      loops.set(key, {
        ...facts,
        previousIndex,
        request: message,
        reply: reply?.message,
        isAccepted: reply?.isYes === true,
      });
    }
  }
  const long = [...loops.values()]
    .filter(({ count }) => count >= MIN_COUNT)
    .filter(({ firstNs, request }) => request.atNs - firstNs >= MIN_LASTED_NS)
    .sort((a, b) => b.count - a.count);
  const most = long[0]?.count ?? 0;
  const isFrequent = ({ kind, count }: Loop) => kind === 'snapshot' || 2 * count >= most;
  const frequent = long.filter(isFrequent);
  return KINDS.flatMap((kind) => frequent.find((loop) => loop.kind === kind) ?? [])[0] ?? null;
}

function listKinds(request: LoopMessage, reply: LoopMessage | undefined): readonly Loop['kind'][] {
  const isSnapshot = ([name, value]: readonly [string, unknown]) =>
    SNAPSHOT.test(name) && typeof value === 'string' && value !== '';
  if (SNAPSHOT.test(request.type.toLowerCase()) || [...request.values].some(isSnapshot)) {
    return ['snapshot'];
  }
  if (reply?.isYes === false) return ['refused request', 'same refusal'];
  return hasEntries(request) ? ['entries'] : [];
}

function findPreviousIndex({ values }: LoopMessage): number | undefined {
  const index = values.get('prevlogindex') ?? values.get('previndex');
  return typeof index === 'number' ? index : undefined;
}

function hasEntries({ values }: LoopMessage): boolean {
  return [...values].some(
    ([name, value]) => /entries|log/.test(name) && Array.isArray(value) && value.length > 0,
  );
}

/**
 * Pairs each request, in sending order, with its reply. A reply without an id belongs to the last
 * request on its link.
 */
function pairMessages(messages: Iterable<LoggedMessage>): readonly [LoopMessage, LoopMessage?][] {
  const pairs: [LoopMessage, LoopMessage?][] = [];
  const open = new Map<string, [LoopMessage, LoopMessage?]>();
  for (const message of messages) {
    const reading = readMessage(message);
    const { from, to } = message;
    const { type, values, isYes } = reading;
    const id = values.get('inreplyto');
    if (id !== undefined || isYes !== undefined || /re(ply|sp|s$|sult)|_ok$/i.test(type)) {
      const pair = open.get(`${to} ${from} ${id ?? ''}`);
      if (pair !== undefined) pair[1] ??= reading;
    } else {
      const pair: [LoopMessage, LoopMessage?] = [reading];
      pairs.push(pair);
      open.set(`${from} ${to} `, pair).set(`${from} ${to} ${values.get('msgid') ?? ''}`, pair);
    }
  }
  return pairs;
}

function readMessage(message: LoggedMessage): LoopMessage {
  const leaves = listLeaves(message.body, '', 0);
  const type = leaves.flatMap(([name, value]) =>
    /^(type|method|rpc)$/.test(name) && typeof value === 'string' ? value : [],
  )[0];
  const flags = leaves.flatMap(([name, value]) => {
    if (typeof value !== 'boolean') return [];
    return YES.test(name) ? value : NO.test(name) ? !value : [];
  });
  const position = leaves
    .filter(([name, value]) => ['number', 'boolean'].includes(typeof value) && !VOLATILE.test(name))
    .join(' ');
  const isYes = type !== undefined && NO.test(type.toLowerCase()) ? false : flags[0];
  return { message, type: type ?? 'request', values: new Map(leaves), position, isYes };
}

/** The values in nested objects, by their names in lower case and without separators. */
function listLeaves(value: unknown, name: string, depth: number): (readonly [string, unknown])[] {
  if (typeof value !== 'object' || value === null || Array.isArray(value) || depth === MAX_DEPTH) {
    return [[name.toLowerCase().replaceAll(/[-_]/g, ''), value]];
  }
  return Object.entries(value).flatMap(([key, inner]) => listLeaves(inner, key, depth + 1));
}
