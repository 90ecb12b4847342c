import { doFinalOperations } from '../clients/final-operations.ts';
import { findPatienceMs } from '../plan/whole-wait.ts';
import { ofType } from '../records/records.ts';
import { findDamage } from '../verdict/damage.ts';
import { countMessages } from '../verdict/propagation.ts';
import { rolesOf } from '../verdict/service/service.ts';
import { describeForFaults } from './inject-faults.ts';
import type { LiveRun } from './live-run.ts';
import type { Logbook } from './logbook.ts';
import { awaitNormalRate } from './settle-speed.ts';

/**
 * Reads every key through every node, at normal speed. Ends when nodes and watches have caught up,
 * or their waits have timed out.
 */
export async function readBack(
  run: LiveRun,
  logbook: Pick<Logbook, 'hasWrongAnswer'>,
): Promise<void> {
  const { cluster, config, recorder, clientPool, stop } = run;
  if (stop.stopped) return;
  run.begin('final');
  await awaitNormalRate(cluster, stop);
  const victim = findDamage(ofType(recorder.observations, 'fault').map(({ fault }) => fault))?.node;
  const hasFailed = () => logbook.hasWrongAnswer();
  // A store that answered wrongly and did not recover within a full wait gets no second wait.
  if (!run.isHurried && !run.recovery.isOver && hasFailed()) run.hurry();
  const convergence = await doFinalOperations({
    waitMs: run.recovery.patienceMs,
    isHurried: () => run.isHurried,
    onSteering: (reachesAll) => run.noteSteering(reachesAll),
    hasFailed,
    owesService: (node, how) => run.owesService(node, how),
    isBusy: () => run.isBusy,
    victim,
    onVictim: (seen) => recorder.observe({ type: 'victim', ...seen }),
    election: describeForFaults(run, stop),
    ...clientPool.context,
    system: config.system,
    clients: clientPool.clients,
    progress: run.catchUps,
    stop,
    durationMs: config.durationMs,
    onRead: (counts) => recorder.observe({ type: 'final reads', ...counts }),
  });
  recorder.observe({ type: 'convergence', ...convergence });
  if (convergence.reached) await awaitWatches(run, victim);
  await recordEndState(run);
  run.isComplete = !stop.stopped;
}

async function awaitWatches(run: LiveRun, victim: number | undefined): Promise<void> {
  const { cluster, config, recorder, clientPool, stop } = run;
  if (clientPool.watchers === undefined) return;
  const options = {
    cluster,
    clients: clientPool.clients.filter((client) => !client.isPinned),
    reads: clientPool.context.generator.finalOperations(),
    patienceMs: findPatienceMs(config),
    durationMs: config.durationMs,
    isBusy: () => run.isBusy,
    stop,
  };
  const failed = await clientPool.watchers.findRefusal(options, victim);
  if (failed) return recorder.observe({ type: 'failed watch', ...failed });
  const silent = await clientPool.watchers.findSilent(options, victim);
  if (silent) recorder.observe({ type: 'silent watch', ...silent });
}

async function recordEndState({
  cluster,
  recorder,
  clientPool,
  stop,
  machineWatch,
}: LiveRun): Promise<void> {
  recorder.observe({ type: 'roles', roles: rolesOf(await cluster.observe()) });
  if (!stop.stopped && clientPool.context.workload.guarantee?.measureLatenciesMs !== undefined) {
    const count = countMessages(await cluster.observe(true));
    if (count !== null) recorder.observe({ type: 'messages', count });
  }
  if (cluster.areNodesSilent?.()) recorder.observe({ type: 'no messages' });
  const traffic = await cluster.measureClients?.();
  if (traffic) recorder.observe({ type: 'client traffic', ...traffic });
  if (machineWatch) recorder.observe({ type: 'machine', ...machineWatch.read() });
}
