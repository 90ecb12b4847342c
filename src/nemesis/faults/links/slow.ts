import { z } from 'zod';
import { listReplicas } from '../../../base/roles.ts';
import { minoritySize } from '../../changes/member-operator.ts';
import { listStreams } from '../../targets/links.ts';
import type { FaultType, Timed } from '../fault-type.ts';
import { duration } from '../fields.ts';
import { choiceProblem, chooseLinks, type LinkChoice, linkChoice } from './choice.ts';
import { passedEffect } from './effect.ts';

/** Delays the messages on some links. @internal */
export interface SlowFault extends Timed, LinkChoice {
  readonly kind: 'slow';
  /** In ms. */
  readonly latency: number;
  /** Each message gets an additional random delay of up to this many ms. */
  readonly jitter?: number | undefined;
}

/** Makes some nodes lag behind the others, which reveals bugs that fast links hide. */
export const slow: FaultType<SlowFault> = {
  describe: 'Messages between some nodes are delayed.',
  noun: 'a network slowdown',
  group: 'network',
  label: 'slow links',
  fields: z.strictObject({ ...linkChoice, latency: duration, jitter: duration.optional() }),
  abilities: ['slow'],
  evidence: [],
  isMild: true,
  takes: null,
  problem: choiceProblem,
  plan: (fault, scene, changes) => {
    const { links, nodes, phrase } = chooseLinks(fault, scene);
    const { latency: latencyMs, jitter: jitterMs = 0 } = fault;
    const delay = jitterMs === 0 ? `${latencyMs} ms` : `${latencyMs} to ${latencyMs + jitterMs} ms`;
    return {
      what: `delayed messages ${phrase} by ${delay}${changes.mayExceedDelays ? ' or more' : ''}`,
      nodes,
      delayMs: latencyMs + jitterMs,
      unseatsLeader: false,
      apply: () => changes.links.apply(fault.id, links, { kind: 'slow', latencyMs, jitterMs }),
      heal: () => changes.links.end(fault.id),
      effect: ({ during }) => passedEffect(listStreams(links), during, 'slow'),
    };
  },
  drawing: {
    schedule: 'parallel',
    suitsRaft: true,
    nodesMin: 2,
    /**
     * Slows down the leader or a minority of the nodes, but so little that elections still succeed.
     */
    begin:
      (_, { nodes, electionTimeoutMs, system = {} }) =>
      (random, aim) => {
        const most = minoritySize(listReplicas(system, nodes).length);
        const some = random.shuffle(nodes).slice(0, random.between(1, most));
        const isLeader = aim === 'leader' || random.chance(25);
        const target = isLeader ? 'leader' : { nodes: some.sort((a, b) => a - b) };
        const latency = random.between(Math.ceil(electionTimeoutMs / 20), electionTimeoutMs / 4);
        const side = random.pick(['target', 'target', 'from', 'to'] as const);
        return { kind: 'slow', [side]: target, latency, jitter: random.int(latency + 1) };
      },
  },
};
