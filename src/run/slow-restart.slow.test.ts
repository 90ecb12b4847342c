import { expect, test } from 'vitest';
import type { NodeFacts } from '../base/diagnosis.ts';
import type { System } from '../contract/system.ts';
import { plainStore } from './testing/plain-store.ts';
import { runInFolder } from './testing/run-in-folder.ts';

const run = runInFolder();
const SHORT = { seed: 1, nodes: 3, durationMs: 10_000, rate: 40, faults: [] };
const FACTS: NodeFacts = {
  name: 'n2',
  restarts: { count: 5, waitingReason: 'CrashLoopBackOff' },
  failedProbe: 'liveness',
};

/** A store that goes down at this time of the run, and that its runtime starts again after 12 s. */
function downAfter(downMs: number): System {
  return plainStore({ abilities: [], evidence: [] }, (cluster) => {
    const { clock } = cluster;
    const open = cluster.session.bind(cluster);
    let startNs: number | undefined;
    const isDown = () => {
      startNs ??= clock.nowNs();
      const elapsedMs = (clock.nowNs() - startNs) / 1e6;
      return elapsedMs > downMs && elapsedMs < 12_000;
    };
    cluster.session = (i, options) => {
      const session = open(i, options);
      return {
        invoke: async (operation) =>
          isDown()
            ? { type: 'fail', value: operation.value, error: 'reset' }
            : await session.invoke(operation),
      };
    };
    cluster.waitForRestarts = async () => {
      while (isDown()) await clock.sleep(100);
    };
    cluster.inspect = async () => [{ name: 'n1' }, FACTS];
  });
}

test('clients get their time for recovery after the nodes have started again', async () => {
  const { verdict } = await run({ ...SHORT, system: downAfter(5000) });
  expect(verdict.sentence).toMatch(/^valid: /);
  expect(verdict.phases[2]?.okWrites).toBeGreaterThan(10);
});

test('an inconclusive run first names the restarts, their state and their probe', async () => {
  const { verdict } = await run({ ...SHORT, system: downAfter(1000) });
  expect(verdict.sentence).toMatch(
    /^inconclusive: n2 stopped 5 times and was in CrashLoopBackOff; Kubernetes reports a failed liveness probe\. If /,
  );
  expect(verdict.reasons.slice(1)).toEqual([expect.stringContaining("in phase 'faults'")]);
});

test('a violation names them too, also if it ends the run early', async () => {
  const options = { settings: { reads: 'stale' }, stopOnViolation: true };
  const { verdict } = await run({ ...SHORT, ...options, system: downAfter(1000) });
  expect([verdict.verdict, verdict.ending.how]).toEqual(['violation', 'interrupted']);
  expect(verdict.disturbance).toMatch(/^n2 stopped 5 times.* failed liveness probe$/);
});
