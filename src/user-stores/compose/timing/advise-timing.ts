import type { ClientFinding } from '../../common/check-client/check-client.ts';
import type { SystemDefinition } from '../definition.ts';
import type { Failover } from './measure-failover.ts';

/** At a higher speed, starts of containers take most of a run. */
const MAX_ADVISED_SPEED = 5;
/** With quicker elections, a busy machine would cause some. */
const MIN_FAST_FAILOVER_MS = 500;
/** Most stores draw each timeout from a range that is so wide. */
const SPREAD = 2;

const SIGNS = {
  leader: 'after the leader was cut off, another node took over',
  write: 'after a node was cut off, the others accepted writes again',
} as const;

/**
 * The findings of `doctor` on a store's times, with the lines that its `splitbrain.yaml` lacks.
 *
 * @param failover at true speed
 * @param measureAt starts the store at a speed, and measures another failover
 */
export async function adviseTiming(
  store: Pick<SystemDefinition, 'electionTimeoutMs' | 'speed'>,
  failover: Failover,
  measureAt: (speed: number) => Promise<Failover>,
): Promise<readonly ClientFinding[]> {
  const measured = judgeFailover(store, failover);
  const { ms } = failover;
  if (ms === null) return [measured];
  const speed = store.speed ?? Math.min(MAX_ADVISED_SPEED, Math.floor(ms / MIN_FAST_FAILOVER_MS));
  if (speed <= 1) return [measured];
  return [measured, judgeSpeed(speed, ms, await measureAt(speed), store.speed !== undefined)];
}

/** The first finding of `adviseTiming`, which needs no further start. */
export function judgeFailover(
  store: Pick<SystemDefinition, 'electionTimeoutMs'>,
  failover: Failover,
): ClientFinding {
  const name = 'the failover time can be measured';
  if (failover.ms === null)
    return { name, problem: `It cannot, because ${failover.obstacle}.`, isWarning: true };
  const { ms, sign } = failover;
  const isRight = ms <= SPREAD * store.electionTimeoutMs && store.electionTimeoutMs <= SPREAD * ms;
  const timeout =
    ms < 1000 ? `${100 * Math.max(1, Math.ceil(ms / 100))}ms` : `${Math.round(ms / 1000)}s`;
  const detail = `${formatTime(ms)} ${SIGNS[sign]}.${isRight ? '' : advise(`electionTimeout: ${timeout}`)}`;
  return { name, problem: null, detail };
}

function judgeSpeed(speed: number, trueMs: number, fast: Failover, isSet: boolean): ClientFinding {
  const name = `the store works with its clock sped up ${speed} times`;
  const warn = (reason: string) => {
    const fix = isSet
      ? "Lower or remove 'speed' in splitbrain.yaml."
      : 'Runs will use normal speed.';
    return { name, problem: `It does not: ${reason}. ${fix}`, isWarning: true };
  };
  if (fast.ms === null) return warn(fast.obstacle);
  // Only the waiting gets shorter, so a part of the gain is enough.
  if (fast.ms > trueMs / Math.sqrt(speed))
    return warn(
      `a failover still took ${formatTime(fast.ms)}, perhaps because the machine is busy`,
    );
  const detail = `A failover took ${formatTime(fast.ms)}.${isSet ? '' : advise(`speed: ${speed}`)}`;
  return { name, problem: null, detail };
}

function advise(line: string): string {
  return ` Add this line to splitbrain.yaml:\n  ${line}`;
}

function formatTime(ms: number): string {
  return `${(ms / 1000).toFixed(1)} s`;
}
