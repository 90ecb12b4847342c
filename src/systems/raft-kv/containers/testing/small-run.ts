import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll } from 'vitest';
import type { StoreClusterConfig } from '../../server-config.ts';
import type { StoreSettings } from '../../settings.ts';

export const NODES: readonly number[] = [1, 2, 3];
const ELECTION_TIMEOUT_MS = 300;
export const SETTINGS: StoreSettings = {
  electionTimeoutMs: ELECTION_TIMEOUT_MS,
  heartbeatMs: 60,
  reads: 'log',
};

const folder: string = mkdtempSync(join(tmpdir(), 'splitbrain-docker-'));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

/** Three nodes. The run's id has the pid, so that parallel tests don't collide. */
export function configOf(
  name: string,
  changes: Partial<StoreClusterConfig> = {},
): StoreClusterConfig {
  return {
    seed: 1,
    nodes: NODES,
    clients: 2,
    settings: SETTINGS,
    clockProfiles: {},
    powerCuts: false,
    nodesFolder: join(folder, name, 'nodes'),
    runId: `test-${process.pid}-${name}`,
    ...changes,
  };
}
