import { fileURLToPath } from 'node:url';
import { describe, expect, test } from 'vitest';
import { skipsDocker } from '../../runtimes/containers/machine/testing/skip.ts';
import { loadSystem } from '../load-system.ts';
import { testClusterContract } from './testing/cluster-contract.ts';

const STORE = fileURLToPath(new URL('testing/snapshot-store/contract', import.meta.url));
const isSkipped = await skipsDocker('the contract of a cluster in containers');
const lacks = {
  pause: isSkipped || (await skipsDocker('pauses in containers', 'pause')),
  skew: isSkipped || (await skipsDocker('clock skew in containers', 'skew')),
  powerCuts: isSkipped || (await skipsDocker('power cuts in containers', 'power-cut')),
  crashPoints: isSkipped || (await skipsDocker('crash points in containers', 'crash points')),
};

describe.skipIf(isSkipped)('a cluster in containers', () => {
  testClusterContract(
    () => loadSystem(STORE),
    lacks,
    (getCluster) => {
      test("a command that fails in a node's container proves no fault", async () => {
        expect(await getCluster().ownFaults?.inject('broken', 1)).toMatchObject({
          hadEffect: null,
          evidence: 'not proven: inject failed: the command ended with code 3: no such thing',
        });
      });

      test.skipIf(lacks.crashPoints)(
        'each sync, rename and removal of a node is a crash point',
        async () => {
          const listPoints = () =>
            [...(getCluster().getCrashPoints?.(1)?.calls.keys() ?? [])].sort();
          // The node removes files only with its second snapshot.
          await expect
            .poll(listPoints, { timeout: 60_000 })
            .toEqual([
              'remove:log-#',
              'remove:snapshot-#',
              'rename:next',
              'sync:.',
              'sync:log-#',
              'sync:next',
            ]);
        },
      );
    },
  );
});
