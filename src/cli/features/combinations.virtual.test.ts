/** Several features at once, as a seed chooses them. */

import { describe, expect, test } from 'vitest';
import { randomCases } from '../../../checker/testing/random-cases.ts';
import { Random } from '../../base/random.ts';
import { QUIET_NIGHTS } from '../../contract/night-terms.ts';
import { possibleFaults } from '../../nemesis/needs.ts';
import type { ClientFunction } from '../../testing/virtual/client.ts';
import { VirtualStore } from '../../testing/virtual/virtual-store.ts';
import { repeat, run } from './testing/commands.ts';
import { combine, FEATURES } from './testing/features.ts';

type Name = keyof typeof FEATURES;

const OF_FAULTS: readonly Name[] = ['upgrade', 'replace-node', 'speed', 'torn cuts'];
/** Each list has the features that one workload can use. */
const OF_WORKLOADS: readonly (readonly Name[])[] = [
  ['watch', 'delete', 'large values'],
  ['watch', 'delete', 'large values'],
  ['no-lost-writes', 'large values'],
  ['own operations'],
];
const OTHER_FUNCTIONS: readonly (readonly ClientFunction[])[] = [
  ['setup'],
  ['cas'],
  ['leads', 'lead'],
  ['state'],
  ['status', 'addMember', 'removeMember'],
  ['raftEvent'],
  ['faults'],
  ['connect', 'connectCluster'],
];

function drawCases(allRuns: number) {
  const { seed: first, runs } = randomCases(allRuns, 1, 20);
  return Array.from({ length: runs }, (_, i) => {
    const seed = first + i;
    const random = new Random(seed);
    const names = random
      .shuffle([...OF_FAULTS, ...random.pick(OF_WORKLOADS)])
      .slice(0, random.between(3, 6));
    const { offers = [], ...others } = combine(...names.map((name) => FEATURES[name]));
    const more = OTHER_FUNCTIONS.filter(() => random.chance(50)).flat();
    return [seed, names, { ...others, offers: [...offers, ...more] }] as const;
  });
}

describe('a correct store is not accused, whatever the faults are', () => {
  const sentences: string[] = [];

  test.each(drawCases(60))('seed %i: %j', async (seed, names, options) => {
    const store = new VirtualStore(options);
    const faults = possibleFaults(await store.load()).filter((kind) => kind !== 'damage');
    store.change({ keys: { ...options.keys, faults } });
    const upgrade = names.includes('upgrade') ? ['--upgrade', 'release=1..2..1'] : [];
    const { sentence, check } = await run(
      store,
      '--seed',
      `${seed}`,
      '--duration',
      '60s',
      ...upgrade,
    );
    sentences.push(sentence);
    expect(sentence).toMatch(/^(valid|inconclusive): /);
    expect(check?.verdict).toBe('valid');
  });

  // A seed may choose a fault that never finds its moment.
  test('and most of these runs are valid', () => {
    const undecided = sentences.filter((sentence) => !sentence.startsWith('valid'));
    expect(undecided.length, undecided.join('\n')).toBeLessThan(sentences.length / 4);
  });
});

describe('the flaw of the first feature is one bug, until it is removed', () => {
  test.each(drawCases(5))('seed %i: %j', async (seed, names, options) => {
    const [first] = names;
    const store = new VirtualStore({ ...options, flaws: FEATURES[first as Name].flaws });
    const { page } = await store.night('10m', '--seed', `${seed}`, '--duration', '40s');
    const found = page.bugs.map(({ name }) => name);
    // A value that stays cut off is made up, and its write is lost. Those are two families of wrong
    // answers.
    const hasTwoFamilies = first === 'large values' && names.includes('no-lost-writes');
    expect(found).toHaveLength(hasTwoFamilies ? 2 : 1);
    for (const { state } of page.bugs) expect(state).toBe('open');
    const [bug = ''] = found;
    store.change({ build: 'second' });
    expect(await repeat(store, bug, '--bisect')).toBe('reproduced');
    // If the night has found no short scenario, this measures the whole run.
    expect(await repeat(store, bug)).toBe('reproduced');
    store.change({ build: 'third', flaws: {} });
    const result = await repeat(store, bug, '--budget', '3h');
    // A replacement crashes its node too, so the scenario may have either fault.
    const hasTwoTriggers = first === 'speed' && names.includes('replace-node');
    if (!(hasTwoFamilies || hasTwoTriggers) || result === 'fixed')
      return expect(result).toBe('fixed');
    // Such a loss also occurs without the faults of its scenario, so only nights can rule it out.
    const { stdout } = await store.command('repeat', bug, '--system', store.folder);
    expect(stdout).toContain('has also occurred without the faults of that scenario');
    const verdicts = [];
    for (let night = 1; night <= QUIET_NIGHTS; night++)
      verdicts.push((await store.night('10m', '--duration', '40s')).page.verdict);
    expect(verdicts).toEqual(['inconclusive', 'inconclusive', 'valid']);
  });
});
