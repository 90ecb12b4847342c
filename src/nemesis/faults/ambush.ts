import { z } from 'zod';
import { plural } from '../../../checker/plural.ts';
import { CRASH_POINT, type Strike } from '../../contract/crash-points.ts';
import type { NodeId } from '../../contract/system.ts';
import type { Changes } from '../changes/changes.ts';
import { endpointNames } from '../targets/links.ts';
import { type FaultScene, nodesPhrase, resolve, type Target } from '../targets/target.ts';
import type { Effect, FaultType, FaultVariant, Plan, Timed } from './fault-type.ts';
import { duration, target } from './fields.ts';
import { drawTorn } from './power-cut.ts';

/** Kills nodes at rare moments, such as right after an election. @internal */
export interface AmbushFault extends Timed {
  readonly kind: 'ambush';
  readonly target: Target;
  /** The crash point to wait for. Default: any, the rare ones first. */
  readonly point?: string | undefined;
  /** How many ms the node keeps running after the call. Default: it is killed before the call. */
  readonly after?: number | undefined;
  /** Default: `crash`. */
  readonly how?: Strike['how'] | undefined;
  /** Default: `disk`. */
  readonly hold?: Strike['hold'] | undefined;
  /** Whether the ambush's power cuts keep some of the unsynced pages. */
  readonly torn?: boolean | undefined;
}

const EXPECTED_POINT = 'a crash point as a report names it, such as sync:wal/#.log';
const MAX_NAMED = 8;
/**
 * The chance of choosing a power cut and, separately, of holding the whole disk. Both options lose
 * more data.
 */
const STRONGER_PERCENT = 70;

/**
 * Some bugs need a crash within a window of a few milliseconds, which opens only after other
 * faults. A crash at a random time rarely hits it.
 */
export const ambush: FaultType<AmbushFault> = {
  describe:
    'Nodes are killed at rare moments, such as right after winning an election or in the middle of replacing a file, and restart at once.',
  noun: 'an ambush',
  group: 'process',
  label: 'ambushes',
  fields: z.strictObject({
    target,
    point: z.string(EXPECTED_POINT).regex(CRASH_POINT, EXPECTED_POINT).optional(),
    after: duration.optional(),
    how: z.enum(['crash', 'power-cut']).optional(),
    hold: z.enum(['point', 'disk']).optional(),
    torn: z.boolean().optional(),
  }),
  abilities: ['ambush', 'crash-points'],
  evidence: [],
  killsNodes: true,
  takes: null,
  restartsNodes: 'often',
  isAimedAtLeader: () => false,
  variantsOf: (fault) => [
    ...(['point', 'after', 'how', 'hold'] as const).flatMap((field): FaultVariant[] =>
      fault[field] === undefined ? [] : [{ ability: 'crash-points', field, fix: 'Remove it.' }],
    ),
    ...(fault.how === 'power-cut'
      ? [{ ability: 'power-cut', field: 'how', fix: "Use 'crash' instead." } as const]
      : []),
  ],
  problem: ({ torn, how }) =>
    torn && how !== 'power-cut' ? "a crash cannot be 'torn'. Add 'how: power-cut'." : null,
  plan: (fault, scene, changes) =>
    (changes.hasCrashPoints ? planAtPoints : planAtMoments)(fault, scene, changes),
  drawing: {
    schedule: 'parallel',
    weight: 2,
    needsOthers: true,
    suitsRaft: true,
    begin: (_, context) => (random) => {
      const { system, mayCutPower } = context;
      const all = { kind: 'ambush', target: 'all' } as const;
      if (system?.abilities.has('ambush') !== false) return all;
      const how = mayCutPower && random.chance(STRONGER_PERCENT) ? 'power-cut' : 'crash';
      // Each finds different bugs: `disk` stalls the node, and `point` lets its other files get
      // ahead.
      const hold = random.chance(STRONGER_PERCENT) ? 'disk' : 'point';
      return { ...all, how, hold, ...(how === 'power-cut' && drawTorn(random, context)) };
    },
  },
};

/** The cluster chooses the moments itself. */
function planAtMoments(fault: AmbushFault, scene: FaultScene, changes: Changes): Plan {
  const nodes = resolve(fault.target, scene);
  let hit: readonly NodeId[] = [];
  return {
    what: `waited for rare moments to crash ${nodesPhrase(nodes, fault.target, scene)}`,
    nodes,
    unseatsLeader: false,
    apply: () => changes.ambushes.begin(fault.id, nodes),
    heal: async () => {
      hit = await changes.ambushes.end(fault.id);
    },
    effect: () => ({
      hadEffect: hit.length > 0,
      evidence:
        hit.length === 0
          ? 'no node was hit'
          : `${endpointNames(hit, scene.nodeNames)} went down and started again`,
    }),
  };
}

function planAtPoints(fault: AmbushFault, scene: FaultScene, changes: Changes): Plan {
  const { id, point, after, torn, how = 'crash', hold = 'disk' } = fault;
  const nodes = resolve(fault.target, scene);
  const waiting = changes.makePointAmbush({
    id,
    nodes,
    point,
    after,
    how,
    hold,
    torn,
    names: scene.nodeNames,
  });
  const verb = how === 'crash' ? 'crash' : 'cut the power to';
  return {
    what: `waited for ${point ?? 'crash points'} to ${verb} ${nodesPhrase(nodes, fault.target, scene)}`,
    nodes,
    strikes: waiting.strikes,
    unseatsLeader: false,
    apply: () => waiting.begin(),
    heal: () => waiting.end(),
    isDone: () => waiting.hasFinishedTurn,
    effect: () =>
      waiting.strikes.length > 0
        ? {
            hadEffect: true,
            evidence: nameSome(
              waiting.strikes.map(({ what }) => what),
              '; ',
              'more kill',
            ),
          }
        : explainMiss(point, waiting.rankPoints()),
  };
}

function explainMiss(point: string | undefined, seen: readonly string[]): Effect {
  const missed = point === undefined ? 'no node came to a crash point' : `no node came to ${point}`;
  const known =
    seen.length === 0
      ? 'none has ever synced, renamed or removed a file in its data, and writes with O_DSYNC or io_uring have no such call'
      : `the points so far are ${nameSome(seen, ', ', 'more point')}`;
  return { hadEffect: false, evidence: `${missed}; ${known}` };
}

function nameSome(phrases: readonly string[], separator: string, noun: string): string {
  const more = phrases.length - MAX_NAMED;
  return [...phrases.slice(0, MAX_NAMED), ...(more > 0 ? [plural(more, noun)] : [])].join(
    separator,
  );
}
