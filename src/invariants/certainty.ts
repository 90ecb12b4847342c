import { nodeName } from '../base/network.ts';
import { brokenAtNs, type RuleDoubt, type TraceContext } from '../contract/trace-check.ts';
import type { LineOfKind } from './events.ts';
import type { BrokenInvariant } from './finding.ts';

/** The findings that do not rest on a doubtful reading of the messages, and the first that does. */
export interface SortedFindings {
  readonly found: readonly BrokenInvariant[];
  readonly doubt: RuleDoubt | null;
}

/**
 * Tests the reading of a program's messages against the run. A Raft that serves its clients
 * correctly rarely breaks a rule without any fault. More likely, its messages mean something else.
 * And after a message that may mean anything, a missing event proves nothing.
 *
 * @param all earliest first
 * @param lost the event after which any other may be missing
 */
export function sortFindings(
  all: readonly BrokenInvariant[],
  lost: LineOfKind<'lostTrack'> | undefined,
  { calmUntilNs = Number.NEGATIVE_INFINITY, violatedNs }: TraceContext,
): SortedFindings {
  const isRead = ({ events }: BrokenInvariant) => events[0]?.source === 'messages';
  const isLate = (broken: BrokenInvariant) =>
    isRead(broken) &&
    lost !== undefined &&
    brokenAtNs(broken) >= lost.time &&
    !needsNothingElse(broken);
  const found = all.filter((broken) => !isLate(broken));
  const first = found.find(isRead);
  if (first !== undefined && brokenAtNs(first) < calmUntilNs && violatedNs === undefined) {
    const { invariant, message } = first;
    const doubt = { invariant, message, because: 'no fault' } as const;
    return { found: found.filter((broken) => !isRead(broken)), doubt };
  }
  const late = all.find(isLate);
  if (late === undefined || lost === undefined) return { found, doubt: null };
  const { invariant, message } = late;
  const because = lost.about === undefined ? 'voters' : 'opaque message';
  const type = findType(lost);
  return { found, doubt: { invariant, message, because, ...(type && { type }) } };
}

/** Whether two events contradict each other, whatever else happened. */
function needsNothingElse({ invariant, events }: BrokenInvariant): boolean {
  const isRoles = events.length === 2 && events.every(({ ev }) => ev === 'role');
  return invariant === 'terms never decrease' || (invariant === 'election safety' && isRoles);
}

function findType({ about }: LineOfKind<'lostTrack'>): string | undefined {
  return about?.split(' ').at(-1);
}

/** What makes the rules blind after this event, in a few words. */
export function nameLostTrack({ about }: LineOfKind<'lostTrack'>): string {
  if (about === undefined) return 'an entry that may change the voters';
  return `${about || 'a message'} without a term`;
}

/** The same in sentences, with what the user can do. */
export function explainLostTrack(
  lost: LineOfKind<'lostTrack'>,
  { nodeNames }: TraceContext,
): string {
  const sender = nodeName(lost.node, nodeNames);
  const rest = 'From then on, only terms and the number of leaders were checked';
  if (lost.about === undefined) {
    return `${sender} sent an entry that may change the voters. ${rest}. If the voters never change, add 'raft: { strict: true }' to splitbrain.yaml`;
  }
  const type = findType(lost);
  const fix = type
    ? `. If it is not part of Raft, add 'raft: { ignore: ${type} }' to splitbrain.yaml`
    : '';
  return `${sender} sent a message without a term that may hold anything (${lost.about || 'no type'}). ${rest}${fix}`;
}
