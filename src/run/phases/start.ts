import { isForSingleOperations } from '../../../checker/other-criteria/transactions/consistency.ts';
import { Random } from '../../base/random.ts';
import { listNodesWithClients } from '../../base/roles.ts';
import { requireAbilities } from '../../contract/require-abilities.ts';
import { getTraits } from '../../contract/runtime.ts';
import type { Ability, Cluster } from '../../contract/system.ts';
import { getKind } from '../../nemesis/faults/list.ts';
import { whyUnsupported, withoutAbilities } from '../../nemesis/needs.ts';
import { faultActions } from '../../nemesis/scenario/scenario.ts';
import { type StopSignal, sleepUntil } from '../../nemesis/wait.ts';
import { Client, type ClientContext } from '../clients/client.ts';
import { Patience } from '../clients/patience.ts';
import { makeReadBack } from '../clients/read-back.ts';
import type { RunRecorder } from '../clients/recorder.ts';
import { Steering } from '../clients/steering.ts';
import { fitWorkload } from '../clients/usage.ts';
import { Watchers } from '../clients/watchers.ts';
import { findRecoveryMs } from '../findings/failure-sites.ts';
import type { RunOrders } from '../orders.ts';
import type { RunConfig } from '../plan/config.ts';
import { canFormChains } from '../plan/draw-run.ts';
import { findTrueElectionMs } from '../plan/duration.ts';
import { Stop } from '../stop.ts';
import { type ClientPool, LiveRun } from './live-run.ts';
import type { Logbook } from './logbook.ts';
import { PhaseSchedule } from './phase-schedule.ts';

/** With real nodes, this percentage of the clients may wait past their timeout. */
const PATIENT_PERCENT = 34;
/** Stores often time out their internal requests after 5 to 10 s. */
const MIN_AFTERMATH_MS = 10_000;

/**
 * Starts the cluster, and connects the clients. The run's clock begins when this ends.
 *
 * @throws UsageError if the system cannot be tested as it is
 * @throws HarnessError if the cluster does not start
 */
export async function start(
  orders: RunOrders,
  cluster: Cluster,
  logbook: Logbook,
): Promise<LiveRun> {
  const { recorder } = logbook;
  requireAbilities(orders.system, cluster);
  await cluster.start();
  const copies = cluster.listCopies?.() ?? [];
  if (copies.length > 0) recorder.observe({ type: 'copies', copies });
  const fitted = cluster.obstacles?.size ? leaveOut(orders, cluster.obstacles, recorder) : orders;
  const workload = await fitWorkload(logbook.workload, orders, cluster, recorder);
  const schedule = new PhaseSchedule(orders.config.durationMs, cluster.clock);
  const clientPool = makeClientPool(orders.config, schedule, { cluster, recorder, workload });
  await connect(clientPool, logbook.stop);
  schedule.startNs = logbook.open();
  const run = new LiveRun(fitted, clientPool, schedule, logbook.stop);
  run.machineWatch = logbook.machineWatch;
  logbook.onWrongAnswer = () => run.windDown();
  return run;
}

/** Removes the faults that need a missing ability, and records which kinds and why. */
function leaveOut(
  orders: RunOrders,
  obstacles: ReadonlyMap<Ability, string>,
  recorder: RunRecorder,
): RunOrders {
  const { system, scenario } = orders;
  const fitted = withoutAbilities(system, obstacles);
  recorder.observe({ type: 'left out', reasons: fitted.obstacles ?? {} });
  const steps = scenario.steps.filter((step) =>
    faultActions({ steps: [step] }).every(({ fault }) => whyUnsupported(fault, fitted) === null),
  );
  const faults =
    scenario.chains?.faults.filter((fault) => whyUnsupported(fault, fitted) === null) ?? [];
  const chains =
    scenario.chains?.classic || scenario.chains?.tour?.isAlone || canFormChains(faults.map(getKind))
      ? scenario.chains && { ...scenario.chains, faults }
      : undefined;
  orders.onScenario?.({ ...scenario, steps });
  return { ...orders, system: fitted, scenario: { ...scenario, steps, chains } };
}

function makeClientPool(
  config: RunConfig,
  schedule: PhaseSchedule,
  { cluster, recorder, workload }: Pick<ClientContext, 'cluster' | 'recorder' | 'workload'>,
): ClientPool {
  const { concurrency, rate, keys, operationTimeoutMs } = config;
  const { hasVirtualTime } = getTraits(config);
  const random = new Random(config.seed).fork('workload');
  const nowNs = hasVirtualTime ? undefined : () => cluster.clock.nowNs();
  const generator = workload.generator(random.fork('generator'), {
    keys,
    rate,
    nowNs,
    getDeletePercent: () => steering.habits.deletes,
    isFilling: () => steering.habits.fill === true,
    hasColdKeys: config.system.hasDriver,
  });
  const getOrdersEndNs = () => schedule.faultsEndNs;
  const { clock } = cluster;
  const patient = hasVirtualTime ? 0 : PATIENT_PERCENT;
  const steering = new Steering({ clock, concurrency, rate, patient, getOrdersEndNs });
  const patience = new Patience({
    clock,
    aftermathMs: Math.max(MIN_AFTERMATH_MS, findRecoveryMs(findTrueElectionMs(config))),
    countPlaces: () => steering.countPatient(),
  });
  const shared = {
    cluster,
    workload,
    generator,
    recorder,
    concurrency,
    roles: config.system.roles,
    fastTimeoutMs: config.fastOperationTimeoutMs,
    spreadsClients: concurrency < 2 * listNodesWithClients(config.system, config.nodes).length - 1,
  };
  const hasSessions = isForSingleOperations(config.consistency);
  const sources = { clock, random: random.fork('read back') };
  const context = {
    ...shared,
    operationTimeoutMs,
    steering,
    patience,
    hasSessions,
    readBack: makeReadBack(config, workload, generator, sources),
  };
  const watchers = workload.hasWatches ? new Watchers(context, random.fork('watchers')) : undefined;
  const clients = Array.from(
    { length: concurrency },
    (_, i) => new Client(context, i, random.fork(`worker ${i}`)),
  );
  return { context, clients, watchers };
}

/** Waits until each client has connected, or has failed to. */
async function connect({ clients, context }: ClientPool, stop: StopSignal): Promise<void> {
  const connecting = clients.flatMap((client) => client.connect() ?? []);
  if (connecting.length === 0) return;
  const done = new Stop(stop);
  void Promise.allSettled(connecting).then(() => done.set());
  await sleepUntil(context.cluster.clock, Infinity, done);
}
