import { expect, test } from 'vitest';
import type { NodeFacts } from '../base/diagnosis.ts';
import type { Replica } from '../testing/virtual/replica.ts';
import { refuse } from '../testing/virtual/server.ts';
import { VirtualStore } from '../testing/virtual/virtual-store.ts';

const SHORT = { durationMs: 10_000, rate: 40 };
const FACTS: NodeFacts = {
  name: 'n2',
  restarts: { count: 5, waitingReason: 'CrashLoopBackOff' },
  failedProbe: 'liveness',
};

/** A store that goes down so long after its start, and that its runtime starts again after 12 s. */
function downAfter(downMs: number): VirtualStore {
  const isDown = ({ uptimeMs }: Replica) => uptimeMs > downMs && uptimeMs < 12_000;
  return new VirtualStore({
    flaws: { answer: ({ replica }, proceed) => (isDown(replica) ? refuse('reset') : proceed()) },
    onCluster: (cluster) => {
      cluster.waitForRestarts = async () => {
        while (isDown(cluster.set.get(1))) await cluster.clock.sleep(100);
      };
      cluster.inspect = async () => [{ name: 'n1' }, FACTS];
    },
  });
}

test('clients get their time for recovery after the nodes have started again', async () => {
  const { verdict } = await downAfter(5000).run(SHORT);
  expect(verdict.sentence).toMatch(/^valid: /);
  expect(verdict.phases[2]?.okWrites).toBeGreaterThan(10);
});

test('an inconclusive run first names the restarts, their state and their probe', async () => {
  const { verdict } = await downAfter(1300).run(SHORT);
  expect(verdict.sentence).toMatch(
    /^inconclusive: n2 stopped 5 times and was in CrashLoopBackOff; Kubernetes reports a failed liveness probe\. If /,
  );
  expect(verdict.reasons.slice(1)).toEqual([expect.stringContaining("in phase 'faults'")]);
});

test('a violation names them too, also if it ends the run early', async () => {
  const options = { settings: { reads: 'local' }, stopOnViolation: true };
  const { verdict } = await downAfter(1300).run({ ...SHORT, ...options });
  expect([verdict.verdict, verdict.ending.how]).toEqual(['violation', 'interrupted']);
  expect(verdict.disturbance).toMatch(/^n2 stopped 5 times.* failed liveness probe$/);
});
