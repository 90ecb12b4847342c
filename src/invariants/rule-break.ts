import type { RuleBreak, TraceCheck, TraceContext } from '../contract/trace-check.ts';
import type { HeardReply, LineOfKind, TraceLine } from './events.ts';
import type { BrokenInvariant, InvariantName } from './finding.ts';

const STOPS: readonly InvariantName[] = ['failed assertion', 'internal error', 'corrupted log'];

/**
 * The rules that a node breaks if it forgets its state, by how often a lost write shows in them.
 */
const FORGETTING: readonly InvariantName[] = [
  'durable entries survive',
  'acknowledged entries stay',
  'terms never decrease',
  'one vote per term',
];
/** These rules follow from the others, so they break only if another one does. */
export const CONSEQUENCES: readonly string[] = [
  'leader completeness',
  'committed entries never change',
];

/**
 * Chooses the broken rule that identifies the bug of a run. That is the first one that is no mere
 * consequence. If nodes forget their state in restarts, it is chance which loss shows first, so a
 * fixed order decides.
 *
 * @param findings earliest first
 * @param lines all events, if they were observed from outside
 */
export function findRuleBreak(
  findings: readonly BrokenInvariant[],
  { nodes }: Pick<TraceContext, 'nodes'>,
  lines: readonly TraceLine[] = [],
): Pick<TraceCheck, 'ruleBreak'> {
  const broken = findings.filter(({ invariant }) => !STOPS.includes(invariant));
  const first = broken.find(({ invariant }) => !CONSEQUENCES.includes(invariant)) ?? broken[0];
  if (first === undefined) return {};
  const rule = first.invariant;
  const losses = findings.filter(isForgetting).map(({ invariant }) => invariant);
  const loss = FORGETTING.find((name) => losses.includes(name));
  const alike = findings.filter(({ invariant }) => invariant === rule);
  // A voter that has lost entries seems to compare logs wrongly.
  const mayBeLoss = alike.every(isForgetting) || rule === 'election restriction';
  if (loss !== undefined && mayBeLoss) return { ruleBreak: { rule: loss, way: 'restart' } };
  const way = lacksCampaign(first, lines)
    ? 'no campaign'
    : findWay(first, alike, Math.floor(nodes.length / 2) + 1);
  return { ruleBreak: { rule, ...(way && { way }) } };
}

/** Whether a node contradicted what it had said before a restart. */
function isForgetting({ invariant, events }: BrokenInvariant): boolean {
  const hasRestarted = events[0]?.incarnation !== events.at(-1)?.incarnation;
  return FORGETTING.includes(invariant) && (hasRestarted || events.at(-1)?.ev === 'start');
}

/** Whether messages show a leader that never asked for votes in its term. */
function lacksCampaign(
  { invariant, events }: BrokenInvariant,
  lines: readonly TraceLine[],
): boolean {
  const hasCampaigned = ({ node, term }: TraceLine) =>
    lines.some(
      (line) =>
        line.ev === 'role' && line.role === 'candidate' && line.node === node && line.term === term,
    );
  const isUnelected = (line: TraceLine) =>
    line.source === 'messages' &&
    line.ev === 'role' &&
    line.role === 'leader' &&
    !hasCampaigned(line);
  return invariant === 'election safety' && events.some(isUnelected);
}

/** @param alike all findings of the same rule */
function findWay(
  { invariant, events, entry }: BrokenInvariant,
  alike: readonly BrokenInvariant[],
  majority: number,
): RuleBreak['way'] {
  const last = events.at(-1);
  switch (invariant) {
    case 'one vote per term':
      return alike.every(hasOwnVote) ? 'own vote' : undefined;
    case 'election safety':
      return last?.ev === 'role' ? findMiscountedVotes(last, majority) : undefined;
    case 'election restriction': {
      const candidate = events.at(-2);
      const term = candidate?.ev === 'role' ? candidate.lastTerm : undefined;
      if (term === undefined || entry === undefined) return undefined;
      return term < entry.term ? 'older term' : 'shorter log';
    }
    case 'committed on a majority':
      return last?.ev === 'commit' ? findMiscountedCopies(last, majority) : undefined;
    case 'log matching':
      if (last?.ev === 'wrongTerm') return 'named term';
      return last?.ev === 'acknowledge' ? 'follower' : undefined;
    default:
      return undefined;
  }
}

function hasOwnVote({ events }: BrokenInvariant): boolean {
  return events.some((line) => line.ev === 'vote' && line.votedFor === line.node);
}

/** Which invalid replies give a leader the majority that it lacks. */
function findMiscountedVotes(
  { heard, term }: LineOfKind<'role'>,
  majority: number,
): RuleBreak['way'] {
  if (heard === undefined) return undefined;
  const votes = heard.filter(({ isYes }) => isYes);
  const valid = votes.filter((vote) => vote.term === term);
  if (countWithLeader(valid) >= majority) return undefined;
  if (1 + valid.length >= majority) return 'repeated vote';
  return countWithLeader(votes) >= majority ? 'old votes' : undefined;
}

/** Which invalid replies give a committed entry the majority that it lacks. */
function findMiscountedCopies(
  { heard = [], term, index }: LineOfKind<'commit'>,
  majority: number,
): RuleBreak['way'] {
  const all = heard.filter(({ isYes }) => isYes);
  const reaching = all.filter(({ lastIndex = 0 }) => lastIndex >= index);
  // Some programs name the next index in a reply, so one more than was sent proves nothing.
  const isExcess = ({ lastIndex = Infinity, matchIndex = 0 }: HeardReply) =>
    matchIndex > lastIndex + 1 && matchIndex >= index;
  if (all.some((reply) => reply.term === term && isExcess(reply))) return 'excess acknowledgement';
  const hasOld = reaching.some((reply) => reply.term < term);
  return hasOld && countWithLeader(reaching) >= majority ? 'old acknowledgements' : undefined;
}

function countWithLeader(replies: readonly HeardReply[]): number {
  return 1 + new Set(replies.map(({ from }) => from)).size;
}
