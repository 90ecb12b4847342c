import type { Clock } from '../../../base/clock.ts';
import type { Hindrances } from '../../../base/exits/hindrances.ts';
import type { NodeId } from '../../../base/network.ts';
import type {
  Replacement,
  ReplacementOrders,
  ReplacementStep,
  StepReply,
} from '../../../contract/replacement.ts';

const RETRY_MS = 250;
const POLL_MS = 20;

/** The node to replace, and what its cluster does for that. */
export interface ReplacedNode extends ReplacementOrders {
  readonly node: NodeId;
  readonly clock: Pick<Clock, 'sleep'>;
  readonly hindrances: Pick<Hindrances, 'begin' | 'end'>;
  /** The other replicas that listen now. */
  listPeers(): readonly NodeId[];
  ask(step: ReplacementStep, peer: NodeId): Promise<StepReply>;
  /** Gives the node empty volumes, and a new container with these variables. */
  renew(variables: Readonly<Record<string, string>>): Promise<void>;
}

/**
 * Takes a node out of its cluster, and lets it join again without its data. It keeps its disk until
 * the client has confirmed that it is no member, and that its successor may join.
 */
export async function replaceNode(replaced: ReplacedNode): Promise<Replacement> {
  const { node, hindrances } = replaced;
  hindrances.begin(node, 'replaced');
  const result = await takeSteps(replaced);
  if (result.outcome !== 'unfinished') hindrances.end(node, 'replaced');
  return result;
}

async function takeSteps(replaced: ReplacedNode): Promise<Replacement> {
  const retired = await insist('retireNode', replaced);
  if (!retired.isDone) {
    const outcome = retired.isDefinite ? 'refused' : 'unfinished';
    return { outcome, step: 'retireNode', reason: retired.reason };
  }
  const enrolled = await replaced.whileDown(async () => {
    const reply = await insist('enrollNode', replaced);
    if (reply.isDone) await replaced.renew(reply.variables);
    return reply;
  });
  if (!enrolled.isDone)
    return { outcome: 'unfinished', step: 'enrollNode', reason: enrolled.reason };
  const promoted = await insist('promoteNode', replaced);
  if (promoted.isDone) return { outcome: 'replaced' };
  return { outcome: 'unfinished', step: 'promoteNode', reason: promoted.reason };
}

/**
 * Asks one peer after the other until a step is done, or time runs out. A failure is definite only
 * if all calls were. The first step gives up after such a pass, because there is nothing to finish
 * yet.
 */
async function insist(step: ReplacementStep, replaced: ReplacedNode): Promise<StepReply> {
  let reason = 'was not called, because no other node listened';
  let isDefinite = true;
  while (!replaced.isOutOfTime()) {
    const peers = replaced.listPeers();
    for (const peer of peers) {
      const reply = await awaitReply(replaced.ask(step, peer), replaced);
      if (reply === null) return { isDone: false, reason: 'did not return', isDefinite: false };
      if (reply.isDone) return reply;
      reason = reply.reason;
      replaced.onFailure?.(`${step} ${reason}`);
      isDefinite &&= reply.isDefinite;
    }
    if (step === 'retireNode' && isDefinite && peers.length > 0) break;
    await replaced.clock.sleep(RETRY_MS);
  }
  return { isDone: false, reason, isDefinite };
}

/**
 * Null if time runs out. No call may overtake another one: a late removal would hit the new member.
 */
async function awaitReply(
  call: Promise<StepReply>,
  { clock, isOutOfTime }: ReplacedNode,
): Promise<StepReply | null> {
  for (;;) {
    const reply = await Promise.race([call, clock.sleep(POLL_MS).then(() => null)]);
    if (reply !== null || isOutOfTime()) return reply;
  }
}
