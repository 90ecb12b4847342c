import { describe, expect, it } from 'vitest';
import { Random } from '../../base/random.ts';
import { RULES } from '../../store/raft/index.ts';
import { makeRaftConfig } from '../../store/server/server-parts.ts';
import { drawSettings } from './draw-settings.ts';
import { serverConfigOf } from './server-config.ts';
import { chooseSettings } from './settings.ts';

const drawn = Array.from({ length: 60 }, (_, seed) => drawSettings({}, new Random(seed), 0));

describe('the settings that a seed chooses (seeds 0 to 59)', () => {
  it.each([
    ...['entriesPerRequest', 'entriesPerApplySlice', 'snapshotPartLength', 'segmentBytes'],
    ...['preVote', 'checkQuorum'],
  ] as const)('include %s, and leave it at its default in many runs', (name) => {
    const values = drawn.map((settings) => settings[name as keyof typeof settings]);
    const defaults = values.filter((value) => value === undefined).length;
    expect(defaults).toBeGreaterThan(15);
    expect(defaults).toBeLessThan(55);
  });
});

it('makes each limit of the server small in some runs, and the server uses it', () => {
  const limits = {
    requestLength: 'maxCommandLengthPerAppend',
    inflightRequests: 'maxInflightRequests',
    inflightLength: 'maxInflightLength',
    uncommittedLength: 'maxUncommittedLength',
    laggingLength: 'maxLaggingLength',
  } as const;
  for (const [name, field] of Object.entries(limits)) {
    const some = drawn.filter((settings) => name in settings);
    expect(some.length, name).toBeGreaterThan(3);
    expect(some.length, name).toBeLessThan(25);
    const settings = chooseSettings(
      some[0] ?? {},
      { electionTimeoutMs: 200, heartbeatMs: 50 },
      'sim',
    );
    const config = makeRaftConfig(serverConfigOf({ nodes: [1], settings }, 1), RULES, 1, () => 0);
    expect(config[field], name).toBe(settings[name as keyof typeof limits]);
  }
});

it('leaves it to a user who chose snapshotEvery when snapshots are due', () => {
  expect(drawn.some((settings) => 'snapshotEveryWalBytes' in settings)).toBe(true);
  for (let seed = 0; seed < 60; seed++) {
    const settings = drawSettings({ snapshotEvery: 0 }, new Random(seed), 0);
    expect(settings).not.toHaveProperty('snapshotEveryWalBytes');
  }
});

it('never draws both small requests and few of them at a time', () => {
  for (let seed = 0; seed < 500; seed++) {
    const settings = drawSettings({}, new Random(seed), 0);
    const { entriesPerRequest, requestLength, inflightRequests, inflightLength } = settings;
    const both = [entriesPerRequest ?? requestLength, inflightRequests ?? inflightLength];
    expect(both, `seed ${seed}`).toContain(undefined);
  }
});
