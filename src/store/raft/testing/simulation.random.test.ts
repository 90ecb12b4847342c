import { describe, expect, it } from 'vitest';
import { randomCases } from '../../../../checker/testing/random-cases.ts';
import {
  FIVE_SERVERS,
  FIVE_SERVERS_EXTENDED,
  LEASES,
  LEASES_EXCESSIVE_DRIFT,
  LEASES_MEMBERSHIP,
  MEMBERSHIP,
  MEMBERSHIP_PLAIN_RAFT,
  SNAPSHOTS,
  THREE_SERVERS,
  THREE_SERVERS_EXTENDED,
} from './profiles.ts';
import { checkSeeds, findBrokenSeed } from './seeds.ts';

describe('all invariants hold in any order of events', () => {
  for (const [name, profile, seeds] of [
    ['THREE_SERVERS', THREE_SERVERS, 3_000],
    ['FIVE_SERVERS', FIVE_SERVERS, 3_000],
    ['THREE_SERVERS_EXTENDED', THREE_SERVERS_EXTENDED, 2_000],
    ['FIVE_SERVERS_EXTENDED', FIVE_SERVERS_EXTENDED, 2_000],
    ['SNAPSHOTS', SNAPSHOTS, 2_000],
    ['MEMBERSHIP', MEMBERSHIP, 2_000],
    ['MEMBERSHIP_PLAIN_RAFT', MEMBERSHIP_PLAIN_RAFT, 3_000],
    ['LEASES', LEASES, 2_000],
    ['LEASES_MEMBERSHIP', LEASES_MEMBERSHIP, 1_000],
  ] as const) {
    const { seed, runs, title } = randomCases(seeds, 1001);
    it(`with the profile ${name} (${title})`, () => {
      checkSeeds(seed, seed + runs - 1, name, profile);
    });
  }

  it('except for lease reads if clocks drift too much (seeds 1 to 300)', () => {
    const found = findBrokenSeed(1, 300, LEASES_EXCESSIVE_DRIFT, {});
    expect(found?.error.message).toMatch(/^(disjoint leases|linearizable reads)/);
  });
});
