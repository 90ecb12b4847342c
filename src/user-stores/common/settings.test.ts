import { expect, test } from 'vitest';
import type { StoreDefinition } from './definition.ts';
import { chooseSettings } from './settings.ts';
import { deriveTimeouts } from './timeouts.ts';

const DEFINITION: StoreDefinition = {
  name: 'etcd',
  folder: '/',
  timeouts: deriveTimeouts(1000),
  nodes: ['etcd1'],
  port: 2379,
  client: { module: '/client.js' },
  electionTimeoutMs: 1000,
  settings: { reads: ['linearizable', 'serializable'], size: ['1', '2'] },
};

test('the first value of a setting is its default', () => {
  const chosen = chooseSettings(DEFINITION, { reads: 'serializable' });
  expect(chosen).toEqual({ reads: 'serializable', size: '1' });
  expect(chooseSettings(DEFINITION, { size: 2 })).toEqual({ reads: 'linearizable', size: '2' });
});

test('an unknown setting or value causes an error with the fix', () => {
  const choose = (chosen: Record<string, string>) => () => chooseSettings(DEFINITION, chosen);
  expect(choose({ read: 'stale' })).toThrow("has no setting 'read'. Did you mean 'reads'?");
  expect(choose({ reads: 'stale' })).toThrow('Choose from: linearizable, serializable');
  const none = () => chooseSettings({ ...DEFINITION, settings: {} }, { reads: 'x' });
  expect(none).toThrow("etcd has no setting 'reads'. It has none.");
});
