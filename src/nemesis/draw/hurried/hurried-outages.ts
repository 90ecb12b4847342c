import type { Random } from '../../../base/random.ts';
import { listReplicas } from '../../../base/roles.ts';
import { aimByNumber } from '../aim-by-number.ts';
import { type FaultGroup, type FaultSource, fill, type Phase } from '../fault-group.ts';
import type { DrawOptions } from '../options.ts';
import { drawAnyShape } from '../shapes.ts';
import { leastMs } from '../timing.ts';
import { drawCatchUp, SLOWEST_WRITE_MS } from './catch-up.ts';
import { Script } from './script.ts';

/** Draws a sequence. Null if the kinds, the system or the user's options do not allow it. */
type Sequence = (
  random: Random,
  options: DrawOptions,
  sources: readonly FaultSource[],
) => FaultGroup | null;

/** Each with its percentage of the outages. The rest are single faults. */
const SEQUENCES: readonly (readonly [Sequence, number])[] = [
  [drawCatchUp, 40],
  [drawOrderedShape, 10],
  [drawBurst, 7],
  [drawIdleTime, 3],
];
/** The other faults last their whole time, for what a store does only after a while. */
const REACTION_PERCENT = 85;
/** The first fault of each kind is planned within this share of the time, so the store may be a little late. */
const FIRSTS_SHARE = 0.75;
/** A tenth more than the limits of stock configurations. That can take a minute, so few runs have one. */
const LONG_ABSENCE = { percent: 20, writes: [5500, 5500, 11_000] };
/** An absence past a limit that the user has named is sure to be worth its time. */
const NAMED_ABSENCE_PERCENT = 67;
/** No store gets through a hurried schedule more than so many times as quickly as it was planned. */
export const MAX_HURRY = 5;

/**
 * Draws the outages of a hurried schedule, in their order.
 *
 * @param firsts must fit into the run. They take much of a slow store's time, so sequences come between
 * them as far as there is room
 */
export function drawHurriedOutages(
  random: Random,
  all: DrawOptions & Phase,
  sources: readonly FaultSource[],
  firsts: readonly FaultGroup[],
): readonly FaultGroup[] {
  const options = { ...all, nodes: listReplicas(all.system ?? {}, all.nodes) };
  const outages = firsts.map((single) => endAtReaction(random, single));
  for (let at = 2; at < outages.length; at += 2) {
    const sequence = drawCatchUp(random, options, sources, all.areKindsDrawn ? undefined : 0);
    if (sequence === null) break;
    if (leastMs([...outages, sequence], all.timing) > (FIRSTS_SHARE * all.faultPhaseMs) / MAX_HURRY)
      break;
    outages.splice(at, 0, sequence);
  }
  fill(outages, all, () => drawOutage(random, options, sources));
  return outages;
}

/**
 * Draws the absence with which a run opens. It comes before all other faults, because they would slow its
 * writes down. Null if there is no time, or if the seed decides against it.
 *
 * @param neededMs the time that the other faults need
 */
export function drawLongAbsence(
  random: Random,
  all: DrawOptions,
  sources: readonly FaultSource[],
  neededMs: number,
): FaultGroup | null {
  const limit = all.system?.snapshotWrites;
  if (!random.chance(limit === undefined ? LONG_ABSENCE.percent : NAMED_ABSENCE_PERCENT))
    return null;
  const writes = limit ?? random.pick(LONG_ABSENCE.writes);
  if (writes * SLOWEST_WRITE_MS + neededMs > FIRSTS_SHARE * all.faultPhaseMs) return null;
  const nodes = listReplicas(all.system ?? {}, all.nodes);
  return drawCatchUp(random, { ...all, nodes }, sources, writes);
}

function drawOutage(
  random: Random,
  options: DrawOptions,
  sources: readonly FaultSource[],
): FaultGroup {
  let lot = random.int(100);
  const [draw] =
    SEQUENCES.find(([, percent]) => {
      lot -= percent;
      return lot < 0;
    }) ?? [];
  return draw?.(random, options, sources) ?? endAtReaction(random, drawSingle(random, sources));
}

/** Mostly lets a single fault end as soon as the store has reacted. */
function endAtReaction(random: Random, single: FaultGroup): FaultGroup {
  if (!random.chance(REACTION_PERCENT)) return single;
  return { ...single, parts: [{ ...single.parts[0], until: 'reaction' }] };
}

function drawSingle(random: Random, sources: readonly FaultSource[]): FaultGroup {
  return random.pick(sources).draw(random, random.pick(['leader', 'any']));
}

/** One of the simulator's sequences. */
function drawOrderedShape(...[random, options, sources]: Parameters<Sequence>): FaultGroup | null {
  const shape = drawAnyShape(random, options, sources);
  if (shape === null) return null;
  const script = new Script(options);
  script.follow(
    shape.parts.map((part) => ({ ...part, body: aimByNumber(random, part.body, options) })),
    random.between(shape.minMs, shape.maxMs) / options.electionTimeoutMs,
  );
  return script.finish();
}

/** Clients work as fast as they can, so that more is under way when the store reacts. */
function drawBurst(...[random, options, sources]: Parameters<Sequence>): FaultGroup | null {
  if (!options.clients?.mayChangeRate) return null;
  const { parts, minMs } = drawSingle(random, sources);
  const script = new Script(options);
  script.steer('burst');
  const fault = aimByNumber(random, parts[0].body, options);
  script.play(fault, minMs / options.electionTimeoutMs, 'reaction');
  return script.finish();
}

/** Nobody asks for anything during two outages, so a term or a log file can stay empty. */
function drawIdleTime(...[random, options, sources]: Parameters<Sequence>): FaultGroup | null {
  if (!options.clients?.mayChangeRate) return null;
  const fault = aimByNumber(random, drawSingle(random, sources).parts[0].body, options);
  const script = new Script(options);
  script.steer('idle');
  for (let i = 0; i < 2; i++) {
    script.wait(1);
    script.play(fault, 2);
  }
  return script.finish();
}
