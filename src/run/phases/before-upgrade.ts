import { NS_PER_MS } from '../../base/time.ts';
import type { FaultRecord } from '../../nemesis/fault-record.ts';
import { type NemesisOptions, runNemesis } from '../../nemesis/nemesis.ts';
import { findEndMs } from '../../nemesis/scenario/scenario.ts';
import type { LiveRun } from './live-run.ts';

/**
 * A step may overrun its planned end by this much. An unfinished replacement continues after that.
 */
const SPARE_MS = 30_000;

/**
 * Plays the steps that come before the upgrade, one at a time and without any other fault. Their
 * time is added to the run, so that the other faults and the rollout lose no time.
 *
 * @returns the options for the rest of the fault phase
 */
export async function playBeforeUpgrade(
  run: LiveRun,
  options: NemesisOptions,
): Promise<NemesisOptions> {
  const { cluster, scenario, stop } = options;
  const early = scenario.steps.filter(({ isBeforeUpgrade }) => isBeforeUpgrade);
  const record = (fault: FaultRecord) => {
    options.record(fault);
    // The fault's node may not be a member now, so no other node may be stopped.
    if (fault.isUnfinished) run.windDown();
  };
  await run.schedule.allowOvertime(async () => {
    for (const step of early) {
      if (stop.stopped) return;
      const startNs = cluster.clock.nowNs();
      await runNemesis({
        ...options,
        scenario: { name: scenario.name, steps: [step], expect: [] },
        chains: undefined,
        releases: undefined,
        standstillRun: undefined,
        onRound: () => {},
        record,
        startNs,
        endNs: startNs + (findEndMs(step) + SPARE_MS) * NS_PER_MS,
      });
    }
  });
  const startNs = Math.max(options.startNs, cluster.clock.nowNs());
  const endNs = options.endNs + startNs - options.startNs;
  run.schedule.extendFaults(endNs);
  const steps = scenario.steps.filter((step) => !early.includes(step));
  return { ...options, scenario: { ...scenario, steps }, startNs, endNs };
}
