import { describe, expect, it } from 'vitest';
import {
  FIVE_SERVERS,
  FIVE_SERVERS_EXTENDED,
  LEASES,
  LEASES_MEMBERSHIP,
  MEMBERSHIP,
  MEMBERSHIP_PLAIN_RAFT,
  SNAPSHOTS,
  THREE_SERVERS,
  THREE_SERVERS_EXTENDED,
} from './profiles.ts';
import { checkSeeds } from './seeds.ts';
import { Simulation } from './simulation.ts';

/**
 * Rules can pass their own tests and still fail together, in an order of events that nobody thought
 * of. Here a seed picks the order, among all that a lossy network, slow disks and power failures
 * allow. The invariants of Figure 3 are checked after every step.
 */
describe('all invariants hold in any order of messages, writes, timeouts and crashes', () => {
  it('with three servers, which agree once faults stop (seeds 1 to 60)', () => {
    checkSeeds(1, 60, 'THREE_SERVERS', THREE_SERVERS);
  });

  it('with five servers, which agree once faults stop (seeds 1 to 40)', () => {
    checkSeeds(1, 40, 'FIVE_SERVERS', FIVE_SERVERS);
  });

  it('with three servers, the thesis extensions, pauses and transfers (seeds 1 to 60)', () => {
    checkSeeds(1, 60, 'THREE_SERVERS_EXTENDED', THREE_SERVERS_EXTENDED);
  });

  it('with five servers, the thesis extensions, pauses and transfers (seeds 1 to 40)', () => {
    checkSeeds(1, 40, 'FIVE_SERVERS_EXTENDED', FIVE_SERVERS_EXTENDED);
  });

  it('with lease reads, if clock drift is within the bound (seeds 1 to 40)', () => {
    checkSeeds(1, 40, 'LEASES', LEASES);
  });

  it('with log compaction and snapshots (seeds 1 to 40)', () => {
    checkSeeds(1, 40, 'SNAPSHOTS', SNAPSHOTS);
  });

  it('with membership changes (seeds 1 to 12)', () => {
    checkSeeds(1, 12, 'MEMBERSHIP', MEMBERSHIP);
  });

  it('with membership changes and disruptive removed servers (seeds 1 to 40)', () => {
    checkSeeds(1, 40, 'MEMBERSHIP_PLAIN_RAFT', MEMBERSHIP_PLAIN_RAFT);
  });

  it('with lease reads during membership changes (seeds 1 to 15)', () => {
    checkSeeds(1, 15, 'LEASES_MEMBERSHIP', LEASES_MEMBERSHIP);
  });

  it('and the simulations do commit membership changes (seeds 1 to 15)', () => {
    for (const profile of [MEMBERSHIP, MEMBERSHIP_PLAIN_RAFT, LEASES_MEMBERSHIP]) {
      let changes = 0;
      for (let seed = 1; seed <= 15; seed++) changes += new Simulation(seed, profile).run().changes;
      expect(changes / 15).toBeGreaterThan(4);
    }
  });

  it('and the simulations do commit entries (seeds 1 to 20)', () => {
    const inTime = [THREE_SERVERS_EXTENDED, FIVE_SERVERS_EXTENDED, SNAPSHOTS];
    for (const profile of [THREE_SERVERS, FIVE_SERVERS, ...inTime]) {
      let committed = 0;
      for (let seed = 1; seed <= 20; seed++) {
        committed += new Simulation(seed, profile).run().committedUpTo;
      }
      expect(committed / 20).toBeGreaterThan(10);
    }
  });

  it('and the same seed gives the same run (seed 7)', () => {
    for (const profile of [FIVE_SERVERS, FIVE_SERVERS_EXTENDED]) {
      const runs = [1, 2].map(() => new Simulation(7, profile).run().ends);
      expect(runs[0]).toEqual(runs[1]);
    }
  });
});
