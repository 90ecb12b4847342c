import { expect, test } from 'vitest';
import type { FaultRecord } from '../../nemesis/fault-record.ts';
import { listDiskAssumptions, qualifyPowerCuts } from './uncut-files.ts';

const UNCUT = [
  { node: 1, paths: ['/data/log'], hasSynced: false },
  { node: 2, paths: ['/var/log/db'], hasSynced: true },
  { node: 3, paths: null, hasSynced: false },
];

test.each<[kind: string, nodes: readonly number[], hadEffect: boolean | null, evidence: RegExp]>([
  ['power-cut', [1], null, /n1 wrote \/data\/log, .* synced nothing/],
  ['power-cut', [2, 1], null, /n1 wrote/],
  ['power-cut', [2], true, /n2 wrote \/var\/log\/db/],
  ['power-cut', [3], true, /n3 could not be searched/],
  ['power-cut', [4], true, /^down$/],
  ['crash', [1], true, /^down$/],
])('a %s of the nodes %j has the effect %s', (kind, nodes, hadEffect, evidence) => {
  const fault = { kind, nodes, hadEffect: true, evidence: 'down' } as FaultRecord;
  expect(qualifyPowerCuts([fault], UNCUT, undefined)).toMatchObject([
    { hadEffect, evidence: expect.stringMatching(evidence) },
  ]);
});

test('the verdict names the files that power cuts have missed, if there are any', () => {
  expect(listDiskAssumptions(UNCUT, undefined).join()).toMatch(/data\/log.*log\/db.*n3 could not/);
  expect(listDiskAssumptions([], undefined)).toEqual([]);
});
