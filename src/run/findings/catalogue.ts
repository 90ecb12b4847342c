/**
 * Every kind of failure, under the one name that all outputs call it by. The checks say which
 * kinds exist, so a new one does not compile until it has an entry here.
 */

import type { BrokenGuarantee } from '../../../checker/other-criteria/guarantees/guarantee-model.ts';
import type { AnomalyName } from '../../../checker/other-criteria/transactions/anomalies.ts';
import type { WrongEvent } from '../../../checker/other-criteria/watches/wrong-event.ts';
import type { InvariantName } from '../../invariants/finding.ts';

/**
 * Timing decides which wrong answer of a family a bug causes, so nights treat a family as one bug.
 * `missed`: a write is late, lost or out of order. `made up`: nobody wrote what was read.
 * `repeated`: a write took effect more often than its client was told.
 */
export const ANSWER_FAMILIES = ['missed', 'made up', 'repeated'] as const;
export type Family = (typeof ANSWER_FAMILIES)[number] | 'rule' | 'watch' | 'node' | 'service';

/** Which records hold the time and the operations of a failure. See `Failure`. */
export type Proof =
  | 'answer'
  | 'cited'
  | 'dispute'
  | 'event'
  | 'rule'
  | 'outage'
  | 'exit'
  | 'log'
  | 'end';

export interface FailureType {
  /** The key that nights store and name a bug after. It must never change. Default: the name */
  readonly key?: string;
  readonly family: Family;
  /** What went wrong. It names no node, key or value. `…` stands for the wrong operations. */
  readonly title: string;
  /** What to do next, in whole sentences. */
  readonly advice: string;
  readonly proofs: readonly Proof[];
  /** Set if other wrong answers can look like it, such as a loss that brings an old value back. */
  readonly isAmbiguous?: true;
}

const MISSED = {
  family: 'missed',
  proofs: ['answer'],
  advice: "Run 'doctor' to rule out a bug in your client, then follow the steps in the report.",
} as const;
const LOST = {
  ...MISSED,
  advice: 'Check that a majority has synced a write before it is acknowledged, and keeps it.',
} as const;
const MADE_UP = {
  ...MISSED,
  family: 'made up',
  advice: 'Check that the store was empty at the start, and that your client decodes its answers.',
} as const;
const REPEATED = {
  ...MISSED,
  family: 'repeated',
  advice:
    'Look for a request that is retried, or that gets a definite error while still in flight.',
} as const;
const UNISOLATED = {
  ...MISSED,
  advice: 'Check which isolation level your client requests, and which one the store promises.',
} as const;
export const CYCLE_TITLE = '… depend on each other in a cycle';
const CYCLE = { ...UNISOLATED, title: CYCLE_TITLE } as const;
const EVENT = {
  family: 'watch',
  proofs: ['event'],
  advice: 'Compare the event with the writes of its key, and check where the watch was resumed.',
} as const;
const RULE = {
  family: 'rule',
  proofs: ['rule'],
  advice: 'Follow the steps in the report, which show the events that break the rule.',
} as const;
const STOP = {
  family: 'node',
  proofs: ['rule'],
  advice: "Read the node's last message, and the events before it.",
} as const;

const OF_VALUES = {
  'not linearizable': {
    ...MISSED,
    title: '… got an answer that the earlier operations rule out',
    isAmbiguous: true,
  },
  'stale read': {
    ...MISSED,
    title: '… saw a stale value',
    advice: 'Look at how a node makes sure that its data are current before it serves a read.',
    proofs: ['answer', 'cited'],
  },
  'missed write': { ...MISSED, title: '… missed an earlier write' },
  'lost write': { ...LOST, title: 'An acknowledged write disappeared' },
  'lost write that clients had seen': {
    ...LOST,
    key: 'lost write',
    title: 'A write disappeared',
  },
  'lost write that nobody saw': {
    ...LOST,
    key: 'lost write',
    title: 'An acknowledged write disappeared',
  },
  'lost write of a cas': {
    ...LOST,
    key: 'lost write',
    title: 'The write of a successful cas disappeared',
  },
  'deleted value came back': { ...LOST, title: 'A deleted value came back' },
  'value never written': { ...MADE_UP, title: 'A client saw a value that nobody wrote' },
  'failed write took effect': {
    ...REPEATED,
    title: 'A write took effect although its client was told that it had failed',
  },
  'write executed twice': {
    ...REPEATED,
    title: 'A write seems to have taken effect twice',
    isAmbiguous: true,
  },
} as const;

const OF_TRANSACTIONS = {
  'aborted read': { ...REPEATED, title: '… saw a write that had failed' },
  'intermediate read': { ...UNISOLATED, title: '… saw the work of another one half done' },
  'dirty write': { ...UNISOLATED, title: "… saw another one's writes torn apart or reordered" },
  'unwritten value': { ...MADE_UP, title: '… saw a value that nobody wrote' },
  'duplicate append': { ...REPEATED, title: '… saw one append twice' },
  'incompatible orders': { ...LOST, title: 'Clients saw different pasts of one key' },
  'internal inconsistency': { ...UNISOLATED, title: '… saw what its own steps rule out' },
  'impossible answer': { ...UNISOLATED, title: '… got an answer that no allowed order explains' },
  'impossible read': { ...UNISOLATED, title: '… saw a state that no allowed order explains' },
  'non-repeatable read': { ...UNISOLATED, title: '… saw a key change between two of its reads' },
  'write cycle': CYCLE,
  'circular information flow': CYCLE,
  'reordered transactions': CYCLE,
  'lost update': CYCLE,
  'read skew': CYCLE,
  'fractured read': CYCLE,
  'causality violation': CYCLE,
  'long fork': CYCLE,
  'write skew': CYCLE,
  'anti-dependency cycle': CYCLE,
} as const;

const OF_GUARANTEES = {
  'lost element': { ...LOST, title: 'An element disappeared from a set' },
  'lost value': { ...LOST, title: 'An acknowledged value never came out of the queue' },
  'lost message': { ...LOST, title: 'An acknowledged message disappeared' },
  'made-up value': { ...MADE_UP, title: '… returned a value that no successful write explains' },
  'made-up message': { ...MADE_UP, title: '… returned a message that no successful send explains' },
  'made-up element': { ...MADE_UP, title: '… returned an element that no successful add explains' },
  'duplicate value': { ...REPEATED, title: 'A value came out of the queue too often' },
  'duplicate message': { ...REPEATED, title: 'A message was stored twice' },
  'duplicate element': { ...REPEATED, title: '… returned an element more often than it was added' },
  'wrong total': { ...UNISOLATED, title: 'The accounts did not add up to their total' },
  'missing balance': { ...UNISOLATED, title: '… was missing the balance of an account' },
  'negative balance': { ...UNISOLATED, title: 'An account had a negative balance' },
  'wrong sum': { ...MISSED, title: 'A counter showed a sum that its additions do not explain' },
  'repeated id': { ...MISSED, title: 'The same id was handed out twice' },
  'wrong echo': { ...MISSED, title: 'An echo differed from its request' },
  'inconsistent offsets': { ...MISSED, title: 'Two messages had the same offset' },
  'nonmonotonic send': { ...MISSED, title: 'A later message got an earlier offset' },
  'nonmonotonic poll': { ...MISSED, title: 'A consumer got an offset that it had already passed' },
  'skipped message': { ...MISSED, title: 'A consumer skipped a message' },
  'uncommitted offset': { ...MISSED, title: 'An offset was listed that nobody had committed' },
  'precommitted read': { ...UNISOLATED, title: '… saw a message that was not committed yet' },
  'read cycle': { ...UNISOLATED, title: "Transactions read each other's messages" },
} as const;

const OF_WATCHES = {
  'missing event': { ...EVENT, title: 'A watch skipped a write' },
  'repeated event': { ...EVENT, title: 'A watch got an event that it already had' },
  'misplaced event': { ...EVENT, title: 'A watch got an event out of order' },
  'made-up event': { ...EVENT, title: 'A watch got an event that no write explains' },
  'contradicted event': { ...EVENT, title: 'A watch got an event that a read contradicts' },
  'silent watch': {
    family: 'watch',
    title: 'A watch fell silent without an error',
    advice: 'Check that your client reports the end of a watch. Then read the log of its node.',
    proofs: ['end'],
  },
  'failed watch': {
    family: 'watch',
    title: 'No new watch could be opened',
    advice: 'Read the error of the watch, and the log of its node.',
    proofs: ['end'],
  },
} as const;

/** Their names begin with `broken rule: `, and their keys have at most four words. */
const OF_RULES = {
  'terms never decrease': { ...RULE, title: 'A node went back to an older term' },
  'one vote per term': { ...RULE, title: 'A node did not keep its vote' },
  'election safety': { ...RULE, title: 'An election went wrong' },
  'election restriction': { ...RULE, title: 'A node voted for a candidate whose log was behind' },
  'log matching': { ...RULE, title: 'Logs that should match were different' },
  'acknowledged entries stay': {
    ...RULE,
    title: 'A node lost log entries that it had acknowledged',
  },
  'committed on a majority': { ...RULE, title: 'An entry was committed without a majority' },
  'leader commits own term': { ...RULE, title: 'A leader committed an entry of an older term' },
  'leader completeness': { ...RULE, title: 'A new leader was missing a committed entry' },
  'committed entries never change': { ...RULE, title: 'A committed entry changed' },
  'state machine safety': { ...RULE, title: 'Nodes applied the log differently' },
  'leader append-only': { ...RULE, title: 'A leader removed entries from its own log' },
  'monotonic progress': { ...RULE, title: 'An index of a node moved backwards' },
  'durable entries survive': { ...RULE, title: 'A node lost log entries that it had synced' },
  'new incarnation after a restart': {
    ...RULE,
    key: 'new incarnations',
    title: 'A node restarted with its old incarnation number',
  },
  'disk not ahead of memory': {
    ...RULE,
    key: 'disk follows memory',
    title: 'A node reported entries as synced that it did not have',
  },
  'disjoint leases': {
    ...RULE,
    title: 'An old leader used its lease after a new leader was elected',
  },
  'configuration follows the log': {
    ...RULE,
    title: 'A node used a different membership than its log specifies',
  },
  'one change at a time': {
    ...RULE,
    key: 'one membership change',
    title: 'A membership change began before the last one had ended',
  },
  'overlapping majorities': {
    ...RULE,
    title: 'A membership change allowed two separate majorities',
  },
  'snapshot label equals state': {
    ...RULE,
    title: 'A snapshot did not match the state at its index',
  },
  'commands applied once': { ...RULE, title: 'A command was applied twice' },
  'acknowledged entries are on disk': {
    ...RULE,
    key: 'durable acknowledgements',
    title: 'A node acknowledged log entries before it had synced them',
  },
  'no vote during a lease': {
    ...RULE,
    key: 'no vote during leases',
    title: 'A node voted while a lease was still valid',
  },
} as const;

const OF_RUNS = {
  'broken rule': { ...RULE, title: 'A node broke a rule of its store' },
  'wrong answer': {
    family: 'made up',
    title: 'A client got an answer that no correct store gives',
    advice: 'Read the log of the node that gave the answer.',
    proofs: ['cited'],
  },
  'answers out of order': {
    family: 'missed',
    title: 'Answers contradicted the order of the log',
    advice: 'Look at when the store acknowledges a write.',
    proofs: ['cited'],
  },
  'diverged state': {
    family: 'missed',
    title: 'Nodes ended with different data',
    advice:
      'Read the log of the node with the wrong value, and look for a state machine that depends on time, chance or order.',
    proofs: ['dispute', 'end'],
    isAmbiguous: true,
  },
  outage: {
    family: 'service',
    title: 'The store accepted no writes',
    advice:
      "Read the nodes' logs, starting at the last fault. They may show what the nodes were waiting for.",
    proofs: ['outage'],
  },
  'unexpected exit': {
    family: 'node',
    title: 'A node exited unexpectedly',
    advice:
      "Read the end of the node's log. If your store exits there on purpose, list that exit in 'allowedExits'.",
    proofs: ['exit'],
  },
  'uncaught exception': {
    family: 'node',
    title: 'A node ended with an uncaught exception',
    advice: 'Read the stack trace in the report, and the faults before it.',
    proofs: ['exit'],
  },
  'failed restart': {
    family: 'node',
    title: 'A node could not start again',
    advice:
      "Read the end of the node's log, and check what state the last fault left its files in.",
    proofs: ['exit', 'rule'],
  },
  'log finding': {
    family: 'node',
    title: 'A node logged a line that counts as a failure',
    advice:
      "Read the log around that line. If the line is harmless, narrow its pattern in 'logFindings'.",
    proofs: ['log'],
  },
} as const;

const OF_STOPS = {
  'failed assertion': { ...STOP, title: 'A node stopped on a failed assertion' },
  'internal error': { ...STOP, title: 'A node stopped on an internal error' },
  'corrupted log': { ...STOP, title: 'A node found its log corrupted' },
} as const;

export const CATALOGUE = {
  ...OF_VALUES,
  ...OF_TRANSACTIONS,
  ...OF_GUARANTEES,
  ...OF_WATCHES,
  ...OF_RULES,
  ...OF_RUNS,
  ...OF_STOPS,
} satisfies Record<string, FailureType> &
  Record<AnomalyName | BrokenGuarantee | WrongEvent['kind'] | InvariantName, FailureType>;

type Catalogue = typeof CATALOGUE;
export type FailureKind = keyof Catalogue;
export type FailureKey = {
  [Kind in FailureKind]: Catalogue[Kind] extends { key: infer Key } ? Key : Kind;
}[FailureKind];

/** A name that comes from the store: the type of an exception, or a rule of its own. */
export type OwnName = string & { readonly isOwnName: true };

/** The names of the failures that can have this proof. */
export type NameWith<P extends Proof> = {
  [Kind in FailureKind]: P extends Catalogue[Kind]['proofs'][number]
    ? Kind extends keyof typeof OF_RULES | 'broken rule'
      ? `broken rule: ${string}`
      : Kind
    : never;
}[FailureKind];

const KINDS = Object.keys(CATALOGUE) as FailureKind[];

export function getName(kind: FailureKind): string {
  return Object.hasOwn(OF_RULES, kind) ? nameRule(kind) : kind;
}

export function getKey(kind: FailureKind): FailureKey {
  const type: FailureType = CATALOGUE[kind];
  return (type.key ?? kind) as FailureKey;
}

/** The name of what a trace shows: a broken rule, or the way in which a node stopped by itself. */
export function nameRule(rule: string): NameWith<'rule'> {
  return isStop(rule) ? rule : `broken rule: ${rule}`;
}

export function isStop(name: string): name is keyof typeof OF_STOPS {
  return Object.hasOwn(OF_STOPS, name);
}

/** The key under which nights store a rule. */
export function getRuleKey(rule: string): FailureKey | OwnName {
  const kind = KINDS.find((known) => known === rule);
  return kind === undefined ? (rule as OwnName) : getKey(kind);
}

/**
 * The kind that has this name. The code in `write skew (G2-item)` depends on the edges that a cycle
 * happens to have, so it does not count. Only an older run can have a name without a kind.
 */
export function findKind(name: string | undefined): FailureKind | undefined {
  if (name === undefined) return undefined;
  const findPlain = (suffix: RegExp) =>
    KINDS.find((kind) => [kind, getName(kind)].includes(name.replace(suffix, '')));
  return findPlain(/ \(.*/) ?? findPlain(/: .*/);
}

/** The first kind that is stored under this key. Undefined for a store's own name. */
export function findKindOfKey(key: string): FailureKind | undefined {
  return KINDS.find((kind) => getKey(kind) === key);
}
