import { NS_PER_MS } from '../../base/time.ts';
import { poll } from '../../base/waits.ts';
import { restoreMembers } from '../../nemesis/changes/member-operator.ts';
import { listFaultKinds } from '../../nemesis/kinds.ts';
import { sleepUntil, stoppable } from '../../nemesis/wait.ts';
import type { Client } from '../clients/client.ts';
import { DELAY_STEP_MS } from '../plan/phases.ts';
import { Stop } from '../stop.ts';
import { waitForRestarts } from './heal.ts';
import type { LiveRun } from './live-run.ts';

/** How long it may take to make all nodes members again after the faults. */
const RESTORE_MS = 20_000;

/** Healing may take this share of the recovery time. If it takes more, the run is extended. */
const HEALING_SHARE = 0.25;
/** The planned recovery time allows for operation timeouts up to this length. */
const USUAL_TIMEOUT_MS = 2000;

/**
 * Lets the clients work on the healed store. Ends after the planned time if the store has
 * recovered, as `hasRecovered` in `src/nemesis/recovery.ts` defines it, and the verdict has enough
 * operations. Otherwise, unless an outage is certain, the store gets one more full wait, counted
 * from the last progress of a node that is catching up.
 */
export async function recover(run: LiveRun): Promise<void> {
  const { cluster, schedule, recovery, stop } = run;
  recovery.begin();
  makeUpForHealing(run);
  // The final reads and the comparison of the nodes must include all nodes.
  const hasChangedMembers = listFaultKinds(run.orders.scenario).includes('membership');
  const restored = hasChangedMembers && restoreAllMembers(run);
  await Promise.all([...run.work.values(), restored]);
  await sleepUntil(cluster.clock, schedule.recoveryEndNs, stop);
  if (!stop.stopped && !mayEnd(run)) await workOn(run);
  if (run.phase === 'healed') recovery.end();
  // A probe that failed during a fault may have restarted its node only now.
  await waitForRestarts(run);
}

/**
 * Retries as long as some node made progress during the last attempt, because a node cannot vote
 * before it has caught up.
 */
async function restoreAllMembers({ cluster, config, catchUps, stop }: LiveRun): Promise<void> {
  for (;;) {
    const startNs = cluster.clock.nowNs();
    const { shownBy } = await restoreMembers(cluster, RESTORE_MS, stop, config.system);
    if (shownBy !== null || catchUps.countFrom(startNs) === startNs) return;
  }
}

/**
 * Lets the clients work longer if healing was slow. On a busy machine, restarting containers can
 * use up the time in which clients should see the store recover. So can the long timeout of an
 * operation that began during a fault.
 */
function makeUpForHealing(run: LiveRun): void {
  const { faultsEndNs, recoveryEndNs } = run.schedule;
  const { operationTimeoutMs, fastTimeoutMs = operationTimeoutMs } = run.clientPool.context;
  const stuckMs = Math.max(0, fastTimeoutMs - USUAL_TIMEOUT_MS);
  const lateNs = run.cluster.clock.nowNs() - faultsEndNs + stuckMs * NS_PER_MS;
  if (lateNs <= HEALING_SHARE * (recoveryEndNs - faultsEndNs)) return;
  const goOn = async (client: Client) => {
    await run.work.get(client);
    await client.work(() => recoveryEndNs + lateNs, run.stop);
  };
  for (const client of run.clientPool.clients) run.employ(client, goOn(client));
}

/** Only a full wait shows whether a store is slow to accept writes again, or never will. */
function mayEnd(run: LiveRun): boolean {
  if (run.isHurried) return true;
  return run.readPhases().at(-1)?.enoughNs !== undefined && run.recovery.isOver;
}

async function workOn(run: LiveRun): Promise<void> {
  const { clock } = run.cluster;
  const done = new Stop(run.stop);
  const working = Promise.all(
    run.clientPool.clients.map((client) => client.work(() => Infinity, done)),
  );
  working.catch(() => done.set());
  await poll(() => mayEnd(run), {
    goal: 'the store to recover',
    time: stoppable(clock, done),
    limitMs: run.recovery.patienceMs,
    progress: run.catchUps,
    pauseMs: DELAY_STEP_MS,
    isOver: () => done.stopped,
  });
  done.set();
  await working;
}
