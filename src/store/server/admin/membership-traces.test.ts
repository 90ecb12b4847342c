import { describe, expect, it } from 'vitest';
import { checkTraces } from '../../../invariants/check-traces.ts';
import type { Entry, Rules } from '../../raft/index.ts';
import { TestCluster } from '../testing/test-cluster.ts';

/** A cluster with three voters and two learners that are up to date, and the given rules broken. */
function makeCluster(seed: number, broken: Partial<Rules>) {
  const rules = { raft: broken };
  const cluster = new TestCluster({ seed, nodes: 5, spares: 2, rules }).startAll();
  for (const node of [4, 5]) cluster.change({ type: 'addLearner', node });
  cluster.run(200);
  const leader = cluster.leader().node;
  const others = [1, 2, 3].filter((id) => id !== leader) as [number, number];
  return { cluster, leader, others };
}

/** Disconnects these nodes from all others. */
function disconnect(cluster: TestCluster, ...nodes: readonly number[]): void {
  cluster.passes = (from, to) => !nodes.includes(from) && !nodes.includes(to);
}

/** Checks the traces of all nodes. @returns the broken invariants */
function findingsIn(cluster: TestCluster): readonly string[] {
  const traces = cluster.nodes.map(({ id: node, trace }) => {
    const lines = trace.map((record) => ({ time: 0, node, ...record }));
    return { node, lines, unread: null };
  });
  const nodes = cluster.nodes.map(({ id }) => id);
  const { findings } = checkTraces(traces, { nodes, hasTrueTime: false, isComplete: true });
  return findings.map(({ invariant }) => invariant);
}

/** Whether the entry is the final configuration of a cluster with two voters. */
function isOfTwo({ configuration }: Entry): boolean {
  return configuration?.outgoing.length === 0 && configuration.voters.length === 2;
}

/** Each scenario breaks an invariant with its broken rule, and none without it. */
const SCENARIOS: readonly {
  readonly mistake: string;
  readonly broken: Partial<Rules>;
  readonly run: (made: ReturnType<typeof makeCluster>) => void;
}[] = [
  {
    mistake: 'the old half of a joint configuration decides alone',
    broken: { voterGroups: ({ voters, outgoing }) => [outgoing.length > 0 ? outgoing : voters] },
    run: ({ cluster, leader }) => {
      disconnect(cluster, 4, 5);
      cluster.order(leader, { type: 'setVoters', voters: [leader, 4, 5] });
    },
  },
  {
    mistake: 'the new half of a joint configuration decides alone',
    broken: { voterGroups: ({ voters }) => [voters] },
    run: ({ cluster, leader, others }) => {
      disconnect(cluster, ...others);
      cluster.order(leader, { type: 'setVoters', voters: [leader, 4, 5] });
    },
  },
  {
    mistake: 'learners count as voters',
    broken: { voterGroups: ({ voters, learners }) => [[...voters, ...learners]] },
    run: ({ cluster, leader, others }) => {
      disconnect(cluster, ...others);
      cluster.ask(leader, { command: { op: 'put', key: 'x', value: 1 } });
    },
  },
  {
    mistake: 'a leader that removes itself still counts itself',
    broken: { countsItself: () => true },
    run: ({ cluster, leader, others: [kept] }) => {
      // The joint configuration is committed, but the final one does not reach node 4.
      cluster.passes = (_from, to, message) =>
        to !== 4 || message.type !== 'appendRequest' || !message.entries.some(isOfTwo);
      cluster.order(leader, { type: 'setVoters', voters: [kept, 4] });
    },
  },
];

describe('a broken membership rule shows in the traces', () => {
  it.each(SCENARIOS)('$mistake (seed 1)', ({ broken, run }) => {
    for (const rules of [{}, broken]) {
      const made = makeCluster(1, rules);
      run(made);
      made.cluster.run(80);
      const found = findingsIn(made.cluster);
      if (rules === broken) expect(found).toContain('committed on a majority');
      else expect(found).toEqual([]);
      expect(made.cluster.fatal).toEqual([]);
    }
  });
});
