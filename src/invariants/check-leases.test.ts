import { describe, expect, it } from 'vitest';
import type { TraceEvent } from '../store/server/trace.ts';
import type { InvariantName } from './finding.ts';
import { append, durable, LEADER, role, START, type Trace, writeTraces } from './testing/traces.ts';
import { tracesFolder } from './testing/traces-folder.ts';

const traces = tracesFolder();

function broken(hasTrueTime: boolean, ...nodes: Trace[]): InvariantName[] {
  writeTraces(traces.path, nodes);
  return traces.checkAgain({ hasTrueTime }).findings.map(({ invariant }) => invariant);
}

const LEASE = { ev: 'lease', index: 1 } as const;

/** Adds what the trace of a container says about the kernel's uptime. */
function withKernel<E extends TraceEvent>(
  event: E,
  kernel: { readonly uptimeMs?: number; readonly bootId?: string },
): E {
  return { ...event, ...kernel };
}

describe('a lease that is used after another leader was elected', () => {
  it('is found by the shared clock of the simulator', () => {
    const successor: Trace = [
      [0, START],
      [1, append([1, 1, 'a'])],
      [1, durable(1)],
      [2, role('leader')],
    ];
    const early: Trace = [...LEADER.slice(0, 3), [1, LEASE], ...LEADER.slice(3)];
    expect(broken(true, [...early, [1, role('follower')]], [], [...successor])).toEqual([]);
    expect(broken(true, [...LEADER, [1, LEASE]], [], successor)).toEqual(['disjoint leases']);
  });

  /**
   * Node 1 uses its lease at uptime `leaseMs`, and node 3 is elected in a later term at
   * `electedMs`.
   *
   * @param bootIds of node 1 and node 3; a missing one is not reported
   */
  function byUptimes(leaseMs: number, electedMs: number, bootIds: readonly string[] = ['a', 'a']) {
    const [own = START, others = START] = bootIds.map((bootId) => withKernel(START, { bootId }));
    const successor: Trace = [
      [0, others],
      [1, append([1, 1, 'a'])],
      [1, durable(1)],
      [2, withKernel(role('leader'), { uptimeMs: electedMs })],
    ];
    const use = withKernel(LEASE, { uptimeMs: leaseMs });
    return broken(false, [[0, own], ...LEADER.slice(1), [1, use]], [], successor);
  }

  it('is found by the uptime of a shared kernel, if rounding leaves no doubt', () => {
    expect(byUptimes(520, 500)).toEqual(['disjoint leases']);
    expect(byUptimes(510, 500)).toEqual([]);
    expect(byUptimes(400, 500)).toEqual([]);
  });

  it('is not reported if the nodes run on different or unknown kernels', () => {
    expect(byUptimes(520, 500, ['a', 'b'])).toEqual([]);
    expect(byUptimes(520, 500, ['a'])).toEqual([]);
    expect(byUptimes(520, 500, [])).toEqual([]);
  });
});
