/**
 * The consistency levels. A level comes before all weaker ones, but not all levels are comparable.
 */
export const CONSISTENCIES = [
  'strict-serializable',
  'strong-session-serializable',
  'sequential',
  'serializable',
  'strong-snapshot-isolation',
  'strong-session-snapshot-isolation',
  'snapshot-isolation',
  'causal',
  'read-atomic',
  'read-committed',
  'read-uncommitted',
] as const;

/** What a database promises about its transactions, or about its single reads and writes. */
export type Consistency = (typeof CONSISTENCIES)[number];

export const DEFAULT_CONSISTENCY: Consistency = 'strict-serializable';

/** What a read must see, weakest first. */
const READS = ['uncommitted', 'committed', 'atomic', 'causal', 'snapshot', 'latest'] as const;
/** Which earlier transactions a transaction must come after, weakest first. */
const ORDERS = ['none', 'session', 'real time'] as const;

/** A level as two independent promises. */
export interface ConsistencyRules {
  readonly reads: (typeof READS)[number];
  readonly order: (typeof ORDERS)[number];
}

export const RULES: Readonly<Record<Consistency, ConsistencyRules>> = {
  'strict-serializable': { reads: 'latest', order: 'real time' },
  'strong-session-serializable': { reads: 'latest', order: 'session' },
  sequential: { reads: 'latest', order: 'session' },
  serializable: { reads: 'latest', order: 'none' },
  'strong-snapshot-isolation': { reads: 'snapshot', order: 'real time' },
  'strong-session-snapshot-isolation': { reads: 'snapshot', order: 'session' },
  'snapshot-isolation': { reads: 'snapshot', order: 'none' },
  causal: { reads: 'causal', order: 'session' },
  'read-atomic': { reads: 'atomic', order: 'none' },
  'read-committed': { reads: 'committed', order: 'none' },
  'read-uncommitted': { reads: 'uncommitted', order: 'none' },
};

/** The adjective for each level, for messages such as "The transactions are serializable". */
export const ADJECTIVES: Readonly<Record<Consistency, string>> = {
  'strict-serializable': 'strictly serializable',
  'strong-session-serializable': 'strong session serializable',
  sequential: 'sequentially consistent',
  serializable: 'serializable',
  'strong-snapshot-isolation': 'strong snapshot isolated',
  'strong-session-snapshot-isolation': 'strong session snapshot isolated',
  'snapshot-isolation': 'snapshot isolated',
  causal: 'causally consistent',
  'read-atomic': 'read atomic',
  'read-committed': 'read committed',
  'read-uncommitted': 'read uncommitted',
};

/** The levels to name after a check of all, without second names for the same level. */
export function listLevels(areSingleOperations: boolean): readonly Consistency[] {
  return areSingleOperations
    ? ['strict-serializable', 'sequential', 'causal', 'read-committed', 'read-uncommitted']
    : CONSISTENCIES.filter((level) => level !== 'sequential');
}

/** True for the levels that a store without transactions can promise in a run. */
export function isForSingleOperations(consistency: string | undefined): boolean {
  return consistency === 'sequential' || consistency === 'causal';
}

/** True if every history that satisfies `consistency` also satisfies `other`. */
export function implies(consistency: Consistency, other: Consistency): boolean {
  const own = RULES[consistency];
  const two = RULES[other];
  return readsAtLeast(own, two.reads) && ORDERS.indexOf(own.order) >= ORDERS.indexOf(two.order);
}

export function readsAtLeast(
  { reads }: ConsistencyRules,
  least: ConsistencyRules['reads'],
): boolean {
  return READS.indexOf(reads) >= READS.indexOf(least);
}
