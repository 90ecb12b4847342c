import { nodeName } from '../base/network.ts';
import { brokenAtNs, type TraceContext } from '../contract/trace-check.ts';
import { isUnclear, type Line, type TraceLine } from './events.ts';
import type { BrokenInvariant } from './finding.ts';

/** The findings that do not rest on a doubtful reading of the messages. */
export interface CertainFindings {
  readonly found: readonly BrokenInvariant[];
  /** What was not checked, and why. */
  readonly limits: readonly string[];
  /** Whether no rule of the messages counts. */
  readonly isInDoubt: boolean;
}

/**
 * Tests the reading of a program's messages against the run. A Raft that serves its clients correctly
 * rarely breaks a rule without any fault. More likely, its messages mean something else.
 *
 * @param all earliest first
 */
export function keepCertain(
  all: readonly BrokenInvariant[],
  lines: readonly TraceLine[],
  { calmUntilNs = Number.NEGATIVE_INFINITY, violatedNs, nodeNames }: TraceContext,
): CertainFindings {
  const isRead = ({ events }: BrokenInvariant) => events[0]?.source === 'messages';
  const lost = lines.find((line) => line.ev === 'lostTrack');
  const found = all.filter(
    (one) => !isRead(one) || !lost || brokenAtNs(one) < lost.time || needsNothingElse(one),
  );
  const first = found.find(isRead);
  if (first !== undefined && brokenAtNs(first) < calmUntilNs && violatedNs === undefined) {
    const doubt = `'${first.invariant}' seemed broken before any fault: ${first.message}. No client noticed it, so the messages may mean something else, and their rules are off in this run. State lines can decide it`;
    return { found: found.filter((one) => !isRead(one)), limits: [doubt], isInDoubt: true };
  }
  const unclear = lines.flatMap((line) => (isUnclear(line) && line !== lost && line.about) || []);
  const kinds = [...new Set(unclear)].sort();
  const examples = `${kinds.slice(0, 3).join('; ')}${kinds.length > 3 ? '; and other kinds' : ''}`;
  const limits = [
    unclear.length > 0 &&
      `some messages were unclear (${examples}). They may hide votes or entries, so some mistakes may be missed`,
    lost !== undefined && explainLostTrack(lost, nodeName(lost.node, nodeNames)),
  ];
  return { found, limits: limits.filter((one) => one !== false), isInDoubt: false };
}

/** Whether two events contradict each other, whatever else happened. */
function needsNothingElse({ invariant, events }: BrokenInvariant): boolean {
  const isRoles = events.length === 2 && events.every(({ ev }) => ev === 'role');
  return invariant === 'terms never decrease' || (invariant === 'election safety' && isRoles);
}

function explainLostTrack({ about }: Line<'lostTrack'>, sender: string): string {
  const rest = 'From then on, only terms and the number of leaders were checked';
  if (about === undefined) return `${sender} sent an entry that may change the voters. ${rest}`;
  const type = about.split(' ').at(-1);
  const fix = type
    ? `. If it is not part of Raft, add 'raft: { ignore: ${type} }' to splitbrain.yaml`
    : '';
  return `${sender} sent a message without a term that may hold anything (${about || 'no type'}). ${rest}${fix}`;
}
