import { NS_PER_S } from '../../src/base/time.ts';
import type { System } from '../../src/contract/system.ts';
import type { PlannedRun } from '../../src/run/plan/plan.ts';
import { simulate } from '../../src/run/simulate/simulate.ts';
import { SimNetwork } from '../../src/runtimes/simulator/network.ts';

/** What one run took. All parts are in seconds of CPU time. */
export interface Measured {
  readonly seed: number;
  readonly simulatedSeconds: number;
  /** How many operations clients did, in all and in each phase of the run. */
  readonly operations: number;
  readonly byPhase: Readonly<Record<string, number>>;
  /** How many messages the nodes sent to each other. */
  readonly messages: number;
  readonly simulation: number;
  readonly invariants: number;
  readonly check: number;
}

let messages = 0;
const { sendMessage } = SimNetwork.prototype;
SimNetwork.prototype.sendMessage = function (from, to, carries, deliver) {
  messages += 1;
  sendMessage.call(this, from, to, carries, deliver);
};

/** Simulates one run, and measures where its CPU time goes. */
export async function measureSeed(plan: PlannedRun): Promise<Measured> {
  messages = 0;
  const startedAt = cpuSeconds();
  let stoppedAt = startedAt;
  let invariants = 0;
  const system = watched(plan.system, {
    onStopped: () => {
      stoppedAt = cpuSeconds();
    },
    onInvariants: (seconds) => {
      invariants += seconds;
    },
  });
  const { ending, operations, phases } = await simulate({ ...plan, system });
  return {
    seed: plan.config.seed,
    simulatedSeconds: ending.atNs / NS_PER_S,
    operations: operations.ok + operations.fail + operations.info,
    byPhase: Object.fromEntries(
      phases.map(({ name, okReads, okWrites, fail, info }) => [
        name,
        okReads + okWrites + fail + info,
      ]),
    ),
    messages,
    simulation: stoppedAt - startedAt,
    invariants,
    check: cpuSeconds() - stoppedAt - invariants,
  };
}

/** Callbacks that time the parts of a simulated run. */
interface Watcher {
  readonly onStopped: () => void;
  readonly onInvariants: (seconds: number) => void;
}

/**
 * The same system, which also reports when the simulation is over and how long its invariants take.
 */
function watched(system: System, { onStopped, onInvariants }: Watcher): System {
  const { makeClusterInMemory } = system;
  if (makeClusterInMemory === undefined) return system;
  return {
    ...system,
    makeClusterInMemory: (config) => {
      const { cluster, checkTraces } = makeClusterInMemory(config);
      const stop = cluster.stop.bind(cluster);
      cluster.stop = () => stop().finally(onStopped);
      return {
        cluster,
        checkTraces: (context) => {
          const beganAt = cpuSeconds();
          const checked = checkTraces(context);
          onInvariants(cpuSeconds() - beganAt);
          return checked;
        },
      };
    },
  };
}

function cpuSeconds(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1e6;
}
