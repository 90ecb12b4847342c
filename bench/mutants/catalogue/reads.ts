import type { Host } from '../../../src/store/server/host.ts';
import { MISTAKES } from '../../../src/store/server/mistakes.ts';
import type { Mutant } from '../mutant.ts';

const TICK_MS = 10;

/** A clock that a timer advances. While the process is paused, it stands still. */
function tickingClock(): (host: Host) => number {
  const times = new WeakMap<Host, number>();
  const tick = (host: Host) => {
    times.set(host, (times.get(host) ?? 0) + TICK_MS);
    host.setTimer(TICK_MS, () => tick(host));
  };
  return (host) => {
    if (!times.has(host)) tick(host);
    return times.get(host) ?? 0;
  };
}

export const READS: readonly Mutant[] = [
  {
    id: 'C2',
    bug: 'A leader answers reads without asking the others whether it still leads.',
    needs: 'a read from a leader that was replaced and does not know it',
    rules: () => MISTAKES['unconfirmed-read'].rules,
    core: { seeds: 200, breaks: ['linearizable reads'] },
  },
  {
    id: 'C3',
    bug: 'A new leader answers reads before it has committed an entry of its own term.',
    needs: 'a read from a new leader that has not heard of the last commits',
    rules: () => ({ raft: { mayStartRead: () => true } }),
    core: { seeds: 10, breaks: ['linearizable reads'] },
  },
  {
    id: 'C4',
    bug: 'A read is confirmed by replies to the round of heartbeats before it.',
    needs:
      'a leader that is replaced between two rounds, and replies to the first that arrive after that',
    rules: () => ({ raft: { confirmsRead: (acked, round) => acked >= round - 1 } }),
  },
  {
    id: 'C4b',
    bug: 'A follower takes the answer to an earlier request for a read index.',
    needs: 'a repeated request for a read index that is answered twice',
    rules: () => ({ raft: { matchesReadRequest: () => true } }),
    core: { profile: 'THREE_SERVERS_EXTENDED', seeds: 10, breaks: ['linearizable reads'] },
  },
  {
    id: 'C5',
    bug: 'A read does not wait until the entries up to its read index are applied.',
    needs: 'a read from a server that is behind',
    rules: () => ({ node: { mayServeRead: () => true } }),
  },
  {
    id: 'C5b',
    bug: 'The read index is one below the commit index.',
    needs: 'a read right after a write',
    rules: () => ({ raft: { readIndex: (atStart) => atStart - 1 } }),
    core: { seeds: 5, breaks: ['linearizable reads'] },
  },
  {
    id: 'C6',
    bug: 'A lease starts when the replies arrive, not when the heartbeats were sent.',
    needs: 'reads by lease, and replies that are late by almost an election timeout',
    rules: () => ({ raft: { leaseStartMs: (_sentMs, repliedMs) => repliedMs } }),
    core: {
      profile: 'LEASES',
      maskedBecause:
        'it needs a reply that is late by almost a timeout; thesis-lease.test.ts covers it',
    },
  },
  {
    id: 'C7',
    bug: 'A lease lasts for two election timeouts.',
    needs: 'reads by lease, and a leader that is cut off',
    rules: () => MISTAKES['long-lease'].rules,
    core: { profile: 'LEASES', seeds: 100, breaks: ['disjoint leases', 'linearizable reads'] },
  },
  {
    id: 'C8',
    bug: 'A leader uses its lease after it has handed over the leadership.',
    needs: 'reads by lease, and an old leader that is cut off while it transfers leadership',
    rules: () => ({ raft: { mayUseLease: () => true } }),
    core: { profile: 'LEASES', seeds: 300, breaks: ['disjoint leases', 'linearizable reads'] },
  },
  {
    id: 'C8b',
    bug: 'A server obeys a TimeoutNow from an earlier term.',
    needs: 'reads by lease, and a TimeoutNow that arrives while a later leader has a lease',
    rules: () => ({ raft: { obeysTimeoutNow: () => true } }),
    core: {
      profile: 'THREE_SERVERS_EXTENDED',
      maskedBecause: 'this profile has no leases, so starting an election is always safe',
    },
  },
  {
    id: 'C9',
    bug: 'A lease is measured in ticks, which stop while the process is paused.',
    needs: 'reads by lease, and a leader that is paused and answers a read right after that',
    rules: () => ({ node: { timeMs: tickingClock() } }),
  },
  {
    id: 'C10',
    bug: 'Timeouts and leases use the wall clock.',
    needs: 'reads by lease, and a leader whose wall clock is set back while it is cut off',
    rules: () => ({ node: { timeMs: (host) => host.wallMs() } }),
  },
  {
    id: 'C13',
    bug: 'A follower reads at its own commit index, not at that of the leader.',
    needs: 'a read from a follower that is behind',
    rules: () => ({ raft: { followerReadIndex: (_leader, own) => own } }),
    core: { profile: 'THREE_SERVERS_EXTENDED', seeds: 10, breaks: ['linearizable reads'] },
  },
  {
    id: 'C15',
    bug: 'A restarted server votes at once, although a lease may rely on it.',
    needs: 'reads by lease, and voters that restart right after the leader is cut off',
    rules: () => ({ raft: { ignoresCandidatesAfterRestart: false } }),
    core: {
      profile: 'LEASES',
      maskedBecause:
        'it needs a restart right after a partition starts; thesis-lease.test.ts covers it',
    },
  },
];
