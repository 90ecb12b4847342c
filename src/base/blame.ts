/**
 * The one table that says whether a store is to blame. docs/reference/blame.md shows it to users.
 */

/**
 * From the mildest to the worst. A cause that can explain one of them can also explain the milder
 * ones.
 */
const HARMS = [
  /** A stall that has ended, or during which the store did some of its work. */
  'partial stall',
  /** A store or a watch does nothing for a whole wait, or a node exits on purpose. */
  'stall',
  /**
   * An exception, a panic or an abort during a start. Many programs give up their start in this
   * way.
   */
  'crash at start',
  'crash',
  /** A wrong access to memory. Unlike a panic or an abort, it is no way to stop on purpose. */
  'segfault',
  'wrong answer',
] as const;

/** What went wrong in a store. @internal */
export type Harm = (typeof HARMS)[number];

/**
 * Each cause with the worst harm that it can explain, and what follows: a correct store may behave
 * so (`excused`), the test has failed (`error`), or nobody knows (`doubt`). The first row that
 * applies counts.
 */
const CAUSES = [
  { why: 'memory', upTo: 'segfault', kind: 'error' },
  { why: 'outside', upTo: 'segfault', kind: 'error' },
  { why: 'damage', upTo: 'segfault', kind: 'excused' },
  { why: 'trace', upTo: 'segfault', kind: 'excused' },
  { why: 'disk', upTo: 'crash', kind: 'excused' },
  { why: 'allowed', upTo: 'segfault', kind: 'excused' },
  { why: 'killed', upTo: 'segfault', kind: 'error' },
  { why: 'resources', upTo: 'segfault', kind: 'error' },
  { why: 'removal', upTo: 'crash at start', kind: 'error' },
  { why: 'peers', upTo: 'crash at start', kind: 'excused' },
  { why: 'restart policy', upTo: 'crash at start', kind: 'excused' },
  { why: 'other tool', upTo: 'crash at start', kind: 'error' },
  { why: 'listener', upTo: 'segfault', kind: 'error' },
  { why: 'unclear exit', upTo: 'crash', kind: 'doubt' },
  { why: 'interrupted call', upTo: 'crash', kind: 'doubt' },
  { why: 'unknown quorum', upTo: 'stall', kind: 'doubt' },
  { why: 'no failover', upTo: 'stall', kind: 'doubt' },
  { why: 'future date', upTo: 'stall', kind: 'doubt' },
  { why: 'open fault', upTo: 'crash at start', kind: 'doubt' },
  { why: 'unseen faults', upTo: 'stall', kind: 'doubt' },
  { why: 'fast clock', upTo: 'stall', kind: 'doubt' },
  { why: 'busy machine', upTo: 'partial stall', kind: 'doubt' },
  { why: 'slow store', upTo: 'partial stall', kind: 'doubt' },
] as const satisfies readonly { why: string; upTo: Harm; kind: string }[];

type Row = (typeof CAUSES)[number];

/** Why a correct store may exit. */
export type Excuse = Extract<Row, { kind: 'excused' }>['why'];
/** How the machine or splitbrain has ended a node. */
export type Accident = Extract<Row, { kind: 'error' }>['why'];
/** Why a store may not be to blame. */
export type Doubt = Extract<Row, { kind: 'doubt' }>['why'];

/** The doubts that arise when a node exits. Its run goes on. */
export type ExitDoubt = Extract<Doubt, 'unclear exit' | 'unknown quorum'>;

/** Whether `quorum: other` settles a doubt. */
export function isAboutQuorum(doubt: Doubt | undefined): boolean {
  return doubt === 'unknown quorum' || doubt === 'no failover';
}

/** Which causes were present. A missing one was not. */
export type BlameCircumstances<Why extends Row['why']> = {
  readonly [One in Why]?: boolean | undefined;
};

/** The row that explains a harm. Undefined if the store is to blame. */
export function findCause<Why extends Row['why']>(
  harm: Harm,
  present: BlameCircumstances<Why>,
): Extract<Row, { why: Why }> | undefined {
  return CAUSES.find(
    (row): row is Extract<Row, { why: Why }> =>
      present[row.why as Why] === true && HARMS.indexOf(harm) <= HARMS.indexOf(row.upTo),
  );
}
