import { expect, test } from 'vitest';
import { parseSettings } from '../../../store/server/host/settings.ts';
import { composeFile } from './store-cluster.ts';
import { SETTINGS } from './testing/small-run.ts';

test('each node knows the others by the names of their services, and has its own data', () => {
  const settings = { electionTimeoutMs: 300, heartbeatMs: 60, members: [1, 2] };
  const file = composeFile(
    { nodes: [1, 2, 3], settings: { ...settings, reads: 'log' } },
    'store:1',
  ) as {
    readonly services: Record<string, { volumes: string[]; environment: Record<string, string> }>;
    readonly volumes: object;
  };
  expect(Object.keys(file.services)).toEqual(['n1', 'n2', 'n3']);
  expect(Object.keys(file.volumes)).toEqual(['n1', 'n2', 'n3']);
  expect(file.services.n2?.volumes).toEqual(['n2:/data']);
  const { server, peers } = parseSettings(file.services.n2?.environment.SPLITBRAIN_NODE);
  expect(server).toMatchObject({ id: 2, members: [1, 2] });
  expect([...peers]).toEqual([
    [1, { host: 'n1', port: 7001 }],
    [3, { host: 'n3', port: 7001 }],
  ]);
});

test.each([undefined, 'long-lease'] as const)(
  'a node gets the mistake of its run: %s',
  (mistake) => {
    const settings = { ...SETTINGS, ...(mistake && { mistake }) };
    const { services } = composeFile({ nodes: [1], settings }, 'store:1') as {
      readonly services: Record<string, { environment: Record<string, string> }>;
    };
    expect(parseSettings(services.n1?.environment.SPLITBRAIN_NODE).mistake).toBe(mistake);
  },
);
