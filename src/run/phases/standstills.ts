import { Random } from '../../base/random.ts';
import { getTraits } from '../../contract/runtime.ts';
import type { StandstillRun } from '../../nemesis/standstills/standstills.ts';
import { readsKeys } from '../plan/draw-run.ts';
import { findFailoverMs } from '../plan/duration.ts';
import { findStandstillMs } from '../verdict/service/standstills.ts';
import type { LiveRun } from './live-run.ts';

/** A write that was under way at the start of a standstill may have been answered a little later. */
const MARGIN_MS = 1000;

/**
 * Returns undefined if the store may need more than a majority, or if locks or transactions may
 * wait for a node that is gone. A standstill can count as an outage where random runs test bare
 * majorities. This must not depend on anything that only a random run has, because a replay must
 * reach the same decision.
 */
export function describeForStandstills(run: LiveRun): StandstillRun | undefined {
  const { config, orders, recorder, schedule } = run;
  const { system } = orders;
  const { hasVirtualTime, usesContainers, isShared } = getTraits(system);
  const hasKeys = readsKeys(new Random(config.seed), system, config);
  const { guarantee } = run.clientPool.context.workload;
  if (system.servesWithMajority === false || !(hasKeys || guarantee)) return undefined;
  return {
    doubtMs: isShared ? 0 : findStandstillMs(config, true) + MARGIN_MS,
    mayBeOutage:
      system.servesWithMajority === true && hasKeys && (hasVirtualTime || usesContainers),
    recordStandstill: (standstill) => recorder.observe({ type: 'standstill', ...standstill }),
    failoverMs: findFailoverMs(config),
    allowOvertime: (watch) => schedule.allowOvertime(watch),
    endFaults: () => run.windDown(),
    record: (majority) => recorder.observe({ type: 'majority', ...majority }),
  };
}
