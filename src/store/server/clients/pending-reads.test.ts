import { describe, expect, it } from 'vitest';
import type { ClientReply, ReadMode } from '../protocol.ts';
import { TestCluster } from '../testing/test-cluster.ts';

const GET = { command: { op: 'get', key: 'x' } } as const;
const REFUSED = { ok: false, error: 'not_leader', definite: true };

/**
 * A client reads from a follower that no longer receives entries. If `answers`, its leader can
 * still tell it the read index to wait for.
 */
function readAtLaggingFollower(
  seed: number,
  reads: ReadMode,
  answers: boolean,
): { cluster: TestCluster; follower: number; replies: ClientReply[] } {
  const cluster = new TestCluster({ seed, reads, server: { maxClockDriftPpm: 1_000 } }).startAll();
  cluster.do({ command: { op: 'put', key: 'x', value: 1 } });
  cluster.run(100);
  const leader = cluster.leader().node;
  const follower = leader === 1 ? 2 : 1;
  cluster.passes = (_from, to, { type }) =>
    to !== follower || (answers && type === 'readIndexReply') || type === 'preVoteReply';
  cluster.do({ command: { op: 'put', key: 'x', value: 2 } });
  const replies = cluster.ask(follower, GET);
  cluster.run(20);
  expect(replies, 'the follower lags behind and has not given up yet').toEqual([]);
  return { cluster, follower, replies };
}

describe.each([
  { reads: 'index', answers: true },
  { reads: 'index', answers: false },
  { reads: 'lease', answers: true },
  { reads: 'lease', answers: false },
] as const)(
  'a read in mode $reads at a lagging follower (gets the read index: $answers)',
  ({ reads, answers }) => {
    it('is refused definitely if the node is removed meanwhile (seeds 1 to 5)', () => {
      for (let seed = 1; seed <= 5; seed++) {
        const { cluster, follower, replies } = readAtLaggingFollower(seed, reads, answers);
        cluster.change({ type: 'remove', node: follower });
        cluster.passes = () => true;
        cluster.run(1_000);
        expect(replies, `seed ${seed}`).toMatchObject([REFUSED]);
      }
    });

    it('is refused definitely if the node loses contact with all others (seeds 11 to 15)', () => {
      for (let seed = 11; seed <= 15; seed++) {
        const { cluster, follower, replies } = readAtLaggingFollower(seed, reads, answers);
        for (const id of [1, 2, 3]) if (id !== follower) cluster.node(id).kill();
        cluster.run(400);
        expect(replies, `seed ${seed}`).toMatchObject([REFUSED]);
      }
    });

    it('is answered if the entries arrive in time (seeds 21 to 25)', () => {
      for (let seed = 21; seed <= 25; seed++) {
        const { cluster, replies } = readAtLaggingFollower(seed, reads, answers);
        cluster.passes = () => true;
        cluster.run(500);
        expect(replies, `seed ${seed}`).toMatchObject([{ ok: true, value: 2 }]);
      }
    });
  },
);
