import { z } from 'zod';
import { listStreams } from '../../targets/links.ts';
import type { FaultType, Timed } from '../fault-type.ts';
import { duration, percent } from '../fields.ts';
import { choiceProblem, chooseLinks, type LinkChoice, linkChoice } from './choice.ts';
import { passedEffect } from './effect.ts';

/** Drops, repeats and reorders the messages on some links. @internal */
export interface LossyFault extends Timed, LinkChoice {
  readonly kind: 'lossy';
  /** How many messages get lost, in percent. */
  readonly drop?: number | undefined;
  /** How many arrive twice, in percent. */
  readonly duplicate?: number | undefined;
  /**
   * Each message is delayed by a random time of up to this many ms, so that later ones can overtake
   * it.
   */
  readonly reorder?: number | undefined;
}

/**
 * This happens with UDP, or if a store uses many connections. Toxiproxy cannot do it, because one
 * TCP connection loses and reorders nothing.
 */
export const lossy: FaultType<LossyFault> = {
  describe: 'Messages between nodes get lost, arrive twice, or overtake each other.',
  label: 'lossy links',
  fields: z.strictObject({
    ...linkChoice,
    drop: percent.optional(),
    duplicate: percent.optional(),
    reorder: duration.optional(),
  }),
  abilities: ['lossy'],
  evidence: [],
  takes: null,
  problem: (fault) => {
    const { drop = 0, duplicate = 0, reorder = 0, from, to } = fault;
    if ([from, to].includes('clients')) return 'only messages between nodes can get lost';
    return drop + duplicate + reorder === 0
      ? "it needs 'drop', 'duplicate' or 'reorder'. Write, for example, drop: 10"
      : choiceProblem(fault);
  },
  plan: (fault, scene, changes) => {
    const { links, nodes, phrase } = chooseLinks(fault, scene);
    const { drop = 0, duplicate = 0, reorder = 0 } = fault;
    const loss = { dropPercent: drop, duplicatePercent: duplicate, reorderMs: reorder };
    const rates = `${drop}% lost, ${duplicate}% delivered twice, up to ${reorder} ms late`;
    return {
      what: `made messages ${phrase} unreliable (${rates})`,
      nodes,
      unseatsLeader: false,
      apply: () => changes.links.apply(fault.id, links, { kind: 'lossy', ...loss }),
      heal: () => changes.links.end(fault.id),
      effect: ({ during }) => passedEffect(listStreams(links), during, 'unreliable'),
    };
  },
  drawing: {
    schedule: 'parallel',
    suitsRaft: true,
    nodesMin: 2,
    begin:
      (_, { electionTimeoutMs }) =>
      (random, aim) => ({
        kind: 'lossy',
        target: aim === 'leader' ? 'leader' : 'all',
        drop: random.between(1, 20),
        duplicate: random.between(1, 40),
        reorder: random.int(Math.floor(electionTimeoutMs / 4)),
      }),
  },
};
