import { NS_PER_MS } from '../../base/time.ts';
import { beginWait } from '../../base/waits.ts';
import { sleepUntil } from '../../nemesis/wait.ts';
import type { Client } from '../clients/client.ts';
import { DELAY_STEP_MS } from '../plan/phases.ts';
import { findPatienceMs } from '../plan/whole-wait.ts';
import type { LiveRun } from './live-run.ts';

/**
 * The numbers that a run with `damage` writes first. They have many digits so that they can be
 * found in files, and a flipped bit does not turn one of them into another.
 */
export const KEPT_NUMBERS: readonly number[] = Array.from(
  { length: 12 },
  (_, i) => 98_765_000 + 10 * i,
);

/**
 * Sets the clients to work. Ends after the planned time, or later when the verdict has enough
 * operations.
 */
export async function warmUp(run: LiveRun): Promise<void> {
  const {
    cluster: { clock },
    clientPool,
    schedule,
    stop,
  } = run;
  run.begin('warm-up');
  for (const client of clientPool.clients) run.employ(client, work(run, client));
  await sleepUntil(clock, schedule.warmUpEndNs, stop);
  const patienceMs = findPatienceMs(run.config);
  const hasEnough = () => run.readPhases().at(-1)?.enoughNs !== undefined;
  using _ = beginWait('enough operations to succeed', clock, patienceMs);
  while (!stop.stopped && schedule.delayMs < patienceMs && !hasEnough()) {
    schedule.extendWarmUp();
    await sleepUntil(clock, schedule.warmUpEndNs, stop);
  }
  clientPool.watchers?.noteHealthyStore();
}

/** Works until the planned end of the recovery. */
async function work(run: LiveRun, client: Client): Promise<void> {
  const {
    cluster: { clock },
    schedule,
    stop,
  } = run;
  const getEndNs = () => schedule.recoveryEndNs;
  if (client === run.clientPool.clients[0] && run.config.faults.includes('damage')) {
    await client.keep(KEPT_NUMBERS, stop);
  }
  // At a low rate, a client may stop because its next pause ends after the deadline, before a
  // longer warm-up moves that deadline.
  for (let endNs = 0; endNs < getEndNs(); ) {
    await client.work(getEndNs, stop);
    endNs = getEndNs();
    while (run.phase === 'warm-up' && endNs === getEndNs() && !stop.stopped) {
      await sleepUntil(clock, clock.nowNs() + DELAY_STEP_MS * NS_PER_MS, stop);
    }
  }
}
