/** What the plan of a scenario says about its timed steps, before any of them is played. */
import { type FaultKind, getFaultType, getKind } from '../faults/list.ts';
import { type FaultAction, findEndMs, type Step } from './scenario.ts';

/** A step begins. */
export interface Beginning {
  readonly atMs: number;
  readonly step: Step;
  /**
   * A disruption stops or isolates nodes, or is a sequence. It is `apart` if the plan gives the
   * store an election timeout to recover from earlier ones. Null for all other steps.
   */
  readonly disruption: 'apart' | 'close' | null;
  /**
   * The step is skipped if the scenario is delayed by more than this. Infinite for the first fault
   * of a kind.
   */
  readonly slackMs: number;
  /** A longer delay would push the first fault of some kind out of the run. */
  readonly maxDelayMs: number;
}

/** The planned end of a fault that is not a disruption. */
interface Ending {
  readonly atMs: number;
  readonly ends: FaultAction;
}

/**
 * The beginnings and endings of steps, in the order of their times.
 *
 * @param steps sorted by time
 */
export function listCues(
  steps: readonly Step[],
  phaseMs: number,
  electionTimeoutMs: number,
): readonly (Beginning | Ending)[] {
  const firsts = new Map<FaultKind, Step>();
  for (const step of steps.toReversed()) {
    if (step.action?.type === 'fault') firsts.set(getKind(step.action.fault), step);
  }
  const required = new Set(firsts.values());
  const findSlackMs = (step: Step) => phaseMs - findEndMs(step);
  let freeMs = 0;
  const beginnings = steps.map((step): Beginning => {
    const { atMs = 0, limitMs = 0, action } = step;
    const maxDelayMs = Math.min(...[...required].map(findSlackMs));
    const isOptional = (action?.type === 'fault' || isDisruption(step)) && !required.delete(step);
    const cue = { atMs, step, maxDelayMs, slackMs: isOptional ? findSlackMs(step) : Infinity };
    if (!isDisruption(step)) return { ...cue, disruption: null };
    const isApart = freeMs > 0 && atMs + limitMs >= freeMs + electionTimeoutMs;
    freeMs = Math.max(freeMs, findEndMs(step));
    return { ...cue, disruption: isApart ? 'apart' : 'close' };
  });
  const endings = steps.flatMap((step) =>
    step.action?.type === 'fault' && step.action.forMs && !isDisruption(step)
      ? { atMs: findEndMs(step), ends: step.action }
      : [],
  );
  return [...endings, ...beginnings].sort((a, b) => a.atMs - b.atMs);
}

function isDisruption({ action }: Step): boolean {
  if (action?.type !== 'fault') return action?.type === 'sequence';
  return ['disruptions', 'last'].includes(getFaultType(action.fault).drawing.schedule);
}
