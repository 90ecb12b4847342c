import { z } from 'zod';
import type { Random } from '../../base/random.ts';
import { getTraits } from '../../contract/runtime.ts';
import type { Target } from '../targets/target.ts';
import type { Aim, DrawContext, FaultType, Timed } from './fault-type.ts';
import { target } from './fields.ts';
import { planTakeDown } from './take-down.ts';

/** Kills a node, which also loses what it had not synced. @internal */
export interface PowerCutFault extends Timed {
  readonly kind: 'power-cut';
  readonly target: Target;
  /** Whether a part of the unsynced pages is kept. The simulator decides that by itself. */
  readonly torn?: boolean | undefined;
}

/**
 * The share of torn power cuts. A torn cut keeps all renames and some data, so it hides missing
 * syncs that an ordinary power cut reveals.
 */
const TORN_PERCENT = 30;

/** The only fault that shows whether a store syncs data before it confirms a write. */
export const powerCut: FaultType<PowerCutFault> = {
  describe: 'Nodes are killed and lose any data not synced to disk.',
  noun: 'a power cut',
  group: 'process',
  leavesNodes: 'down',
  aftermath: 'had restarted after a power cut',
  fields: z.strictObject({ target, torn: z.boolean().optional() }),
  abilities: ['power-cut'],
  evidence: [],
  killsNodes: true,
  takes: 'node',
  restartsNodes: 'once',
  plan: (fault, scene, changes) =>
    planTakeDown(fault, scene, changes, {
      how: changes.choosePowerCut(fault.torn),
      verb: 'cut the power to',
    }),
  drawing: {
    schedule: 'disruptions',
    suitsRaft: true,
    needsReplicas: true,
    begin: (_, context) => (random, aim) => ({
      kind: 'power-cut',
      target: drawTarget(random, aim, context),
      ...drawTorn(random, context),
    }),
  },
};

/**
 * Hits all nodes more often than a crash does. If only one node loses data, the others replicate it
 * back.
 */
function drawTarget(random: Random, aim: Aim, { nodes }: DrawContext): Target {
  if (aim === 'leader') return 'leader';
  const draw = random.int(10);
  if (draw < 3) return 'all';
  return draw < 7 ? 'leader' : { node: random.pick(nodes) };
}

/** Makes some power cuts in containers torn. In other runtimes, it does not advance `random`. */
export function drawTorn(random: Random, { system }: DrawContext): Pick<PowerCutFault, 'torn'> {
  const isTorn = system && getTraits(system).usesContainers && random.chance(TORN_PERCENT);
  return isTorn ? { torn: true } : {};
}
