import { z } from 'zod';
import { listStreams } from '../../targets/links.ts';
import type { FaultType, Timed } from '../fault-type.ts';
import { duration, percent } from '../fields.ts';
import { choiceProblem, chooseLinks, type LinkChoice, linkChoice } from './choice.ts';
import { droppedEffect, passedEffect } from './effect.ts';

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
 * Where splitbrain carries whole messages, it can lose, repeat and reorder them (`lossy`). A
 * firewall can only drop packets (`packet-loss`), which TCP then sends again.
 */
export const lossy: FaultType<LossyFault> = {
  describe:
    'Messages between nodes are lost, duplicated or reordered. In containers, packets are dropped.',
  noun: 'lossy links',
  group: 'network',
  label: 'lossy links',
  fields: z.strictObject({
    ...linkChoice,
    drop: percent.optional(),
    duplicate: percent.optional(),
    reorder: duration.optional(),
  }),
  abilities: ['lossy', 'packet-loss'],
  evidence: [],
  takes: null,
  variantsOf: (fault) =>
    (['duplicate', 'reorder'] as const)
      .filter((field) => fault[field])
      .map((field) => ({ ability: 'lossy', field, fix: "Remove it, and use only 'drop'." })),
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
      effect: ({ during }) =>
        droppedEffect(listStreams(links), during) ??
        passedEffect(listStreams(links), during, 'unreliable'),
    };
  },
  drawing: {
    schedule: 'parallel',
    suitsRaft: true,
    nodesMin: 2,
    begin:
      (_, { electionTimeoutMs, system }) =>
      (random, aim) => ({
        kind: 'lossy',
        target: aim === 'leader' ? 'leader' : 'all',
        drop: random.between(1, 20),
        ...(system?.abilities.has('lossy') !== false && {
          duplicate: random.between(1, 40),
          reorder: random.int(Math.floor(electionTimeoutMs / 4)),
        }),
      }),
  },
};
