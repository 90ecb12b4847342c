import { NS_PER_MS } from '../../base/time.ts';
import { poll } from '../../base/waits.ts';
import { getTraits } from '../../contract/runtime.ts';
import { restoreMembers } from '../../nemesis/changes/member-operator.ts';
import { listFaultKinds } from '../../nemesis/kinds.ts';
import { sleepUntil, stoppable } from '../../nemesis/wait.ts';
import type { Client } from '../clients/client.ts';
import { findPatienceMs } from '../clients/final-operations.ts';
import { DELAY_STEP_MS } from '../plan/phases.ts';
import { Stop } from '../stop.ts';
import { waitForRestarts } from './heal.ts';
import type { LiveRun } from './live-run.ts';

/**
 * In the simulator, a healed store that has taken no write for so long is left to the final reads.
 */
const MAX_WITHOUT_WRITES_MS = 10_000;

/** How long it may take to make all nodes members again after the faults. */
const RESTORE_MS = 20_000;

/**
 * Healing may take this share of the time for recovery. If it takes more, the run is made longer.
 */
const HEALING_SHARE = 0.25;
/** The time for recovery is enough for operations that time out within this. */
const USUAL_TIMEOUT_MS = 2000;

/**
 * Lets the clients work on the healed store. Ends after the planned time, if the store has
 * recovered by the rule `hasRecovered` in `src/nemesis/recovery.ts` and the verdict has enough
 * operations. Otherwise it gets a whole wait more, which counts from the last progress of a node
 * that catches up.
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
 * A node cannot vote before it has caught up, so each attempt that has seen progress earns another
 * one.
 */
async function restoreAllMembers({ cluster, config, catchUps, stop }: LiveRun): Promise<void> {
  for (;;) {
    const startNs = cluster.clock.nowNs();
    const { shownBy } = await restoreMembers(cluster, RESTORE_MS, stop, config.system);
    if (shownBy !== null || catchUps.countFrom(startNs) === startNs) return;
  }
}

/**
 * On a busy machine, starting containers again can take all the time in which clients should see
 * the store recover. So can the long timeout of an operation that began during a fault.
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

function mayEnd(run: LiveRun): boolean {
  const { enoughNs, okWrites, startNs = 0, endNs = 0 } = run.readPhases().at(-1) ?? {};
  // In real time, only a whole wait shows whether a store is slow to take writes again, or never
  // will.
  if (!getTraits(run.config).hasVirtualTime) return enoughNs !== undefined && run.recovery.isOver;
  // A stored seed must keep its history, so the simulator waits only for enough operations.
  const { startNs: zeroNs } = run.schedule;
  const stillNs = zeroNs + endNs - run.catchUps.countFrom(zeroNs + startNs);
  const isDead = okWrites === 0 && stillNs >= MAX_WITHOUT_WRITES_MS * NS_PER_MS;
  return enoughNs !== undefined || isDead;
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
    limitMs: Math.max(
      findPatienceMs(run.config),
      getTraits(run.config).hasVirtualTime ? 0 : run.recovery.patienceMs,
    ),
    progress: run.catchUps,
    pauseMs: DELAY_STEP_MS,
    isOver: () => done.stopped,
  });
  done.set();
  await working;
}
