import type { Completion, Invocation } from '../../../workloads/workload.ts';
import type { Clock } from '../../base/clock.ts';
import type { NodeId, System } from '../../contract/system.ts';
import { plainStore } from './plain-store.ts';

/** Who asks a fake store, and when. */
export interface Caller {
  readonly node: NodeId;
  readonly clock: Clock;
  readonly timeoutMs: number;
  /** False after `disconnect`. */
  isConnected: boolean;
}

export type FakeAnswer = (
  operation: Invocation,
  caller: Caller,
) => Completion | Promise<Completion>;

/**
 * A system in the simulator whose clients talk to a function instead of the nodes.
 *
 * @param start makes the empty store of one run
 */
export function fakeStore(start: () => FakeAnswer, changes: Partial<System> = {}): System {
  // A cluster in memory would reach the real nodes.
  const { makeClusterInMemory, ...system } = plainStore(
    { abilities: ['block'], evidence: [] },
    (cluster) => {
      const answer = start();
      const { clock } = cluster;
      cluster.session = (_, { pinnedTo, home, timeoutMs }) => {
        const caller = { node: pinnedTo ?? home, clock, timeoutMs, isConnected: true };
        return {
          invoke: async (operation) => {
            await clock.sleep(1);
            return { ...(await answer(operation, caller)), node: caller.node };
          },
          disconnect: () => {
            caller.isConnected = false;
          },
        };
      };
    },
  );
  return { ...system, ...changes };
}
