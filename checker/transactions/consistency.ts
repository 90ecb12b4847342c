/** The consistency levels for transactions, strongest first. Each implies all later ones. */
export const CONSISTENCIES = [
  'strict-serializable',
  'strong-session-serializable',
  'serializable',
  'snapshot-isolation',
  'read-committed',
] as const;

/** What a database promises about its transactions. */
export type Consistency = (typeof CONSISTENCIES)[number];

export const DEFAULT_CONSISTENCY: Consistency = 'strict-serializable';

/** The adjective for each level, for messages such as "The transactions are serializable". */
export const ADJECTIVES: Readonly<Record<Consistency, string>> = {
  'strict-serializable': 'strictly serializable',
  'strong-session-serializable': 'strong session serializable',
  serializable: 'serializable',
  'snapshot-isolation': 'snapshot isolated',
  'read-committed': 'read committed',
};

export function isAtLeast(consistency: Consistency, other: Consistency): boolean {
  return CONSISTENCIES.indexOf(consistency) <= CONSISTENCIES.indexOf(other);
}
