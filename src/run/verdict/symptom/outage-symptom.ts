import { quoteWithoutValues } from '../../../base/logs/quote.ts';
import type { StallActivity } from '../../../contract/trace-check.ts';
import { findLongestPause } from '../../findings/failure-sites.ts';
import type { Span } from '../../findings/finding.ts';
import { nameByWords, type Symptom } from '../../findings/symptom.ts';
import { leaderChanges } from '../../polling/leader-tracker.ts';
import { ofType, type RunRecords } from '../../records/records.ts';
import { findCommonestError } from '../service/service.ts';

/** How often something must happen during a stall to count as repeating. */
const MIN_REPEATS = 3;
/** Any outage lasts longer than this, even one that ends by itself. */
const MIN_STALL_NS = 5e9;
/** The errors that the harness records if a node gives no answer. */
const NO_ANSWER = /^(timeout|no connection|connection lost|not sent)/;

/** A time in which no write succeeded. */
interface Stall {
  readonly fromNs: number;
  readonly toNs: number;
}

/**
 * The part of a time without writes that shows why a store is stuck. At its start, faults
 * may still be in force, and at its end, the store may be recovering.
 */
export function findStall([startNs, endNs]: readonly [number, number]): Stall {
  const lastedNs = endNs - startNs;
  return { fromNs: startNs + 0.6 * lastedNs, toNs: startNs + 0.9 * lastedNs };
}

/** What the checks know about an outage besides the records. */
interface OutageContext {
  readonly reads: readonly string[];
  /** The same as `Outage.span`. */
  readonly span?: Span | undefined;
  readonly healedNs: number;
  /** Missing unless the store was seen to be a Raft. */
  readonly activity: StallActivity | undefined;
}

/**
 * The symptom of a store that did not serve: who led meanwhile, and what clients and followers got.
 */
export function nameOutage(
  records: Pick<RunRecords, 'run' | 'history' | 'observations'>,
  { reads, span, healedNs, activity }: OutageContext,
): Symptom {
  const [startNs, endNs] = findLongestPause(records.history, reads, span);
  if (endNs - startNs < MIN_STALL_NS) return { kind: 'outage', detail: 'although writes succeed' };
  const stall = findStall([startNs, endNs]);
  return nameByWords((read) => {
    const detail = describeStall(records, stall, { healedNs, activity }, read);
    return { kind: 'outage', ...(detail !== undefined && { detail }) };
  });
}

function describeStall(
  { run, history, observations }: Pick<RunRecords, 'run' | 'history' | 'observations'>,
  { fromNs, toNs }: Stall,
  { healedNs, activity }: Omit<OutageContext, 'reads'>,
  read: (error: string) => string,
): string | undefined {
  const { system, nodes } = run.config;
  const {
    campaigns = 0,
    elections = 0,
    snapshots = 0,
    followers = 0,
    growingLogs = 0,
  } = activity ?? {};
  const leaders = ofType(observations, 'leader').filter(({ atNs }) => atNs <= toNs);
  const changes = leaderChanges(leaders, (atNs) => atNs >= fromNs);
  if (Math.max(changes, elections) >= MIN_REPEATS) return 'while leaders keep changing';

  const leader = leaders.at(-1)?.node ?? null;
  const knowsLeader = system.evidence.includes('leader');
  // A node outside of a bare majority may still say that it leads.
  const stuck = ofType(observations, 'majority').find(({ hasServed }) => hasServed === false);
  const isOutside = leader !== null && stuck?.nodes.includes(leader) === false && toNs < healedNs;
  if (knowsLeader ? leader === null || isOutside : activity?.followers === 0) {
    return campaigns >= MIN_REPEATS ? 'while elections fail' : 'without a leader';
  }
  if (snapshots >= MIN_REPEATS) return 'while snapshots repeat';

  // Prefer the leader's errors, because followers may only answer that they are not the leader.
  const answers = history.filter(
    ({ node, error }) => (leader === null || node === leader) && !error?.startsWith('not sent'),
  );
  const error = findCommonestError(answers, fromNs, toNs);
  if (error !== undefined && !NO_ANSWER.test(read(error))) {
    const quoted = quoteWithoutValues(read(error), system.nodeNames);
    return knowsLeader ? `while the leader answers ${quoted}` : `with the error ${quoted}`;
  }
  const isMajority = (others: number) => 2 * (others + 1) > nodes.length;
  if (isMajority(growingLogs)) return 'although a majority gets new entries';
  if (isMajority(followers)) return 'while a follower gets no new entries';
  return knowsLeader || activity !== undefined ? 'while the leader commits nothing' : undefined;
}
