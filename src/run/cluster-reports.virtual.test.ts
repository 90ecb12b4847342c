import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { UsageError } from '../base/errors.ts';
import type { Cluster } from '../contract/system.ts';
import { VirtualStore } from '../testing/virtual/virtual-store.ts';

/** A short run without faults, on a cluster in which these methods are replaced. */
function runWith(methods: Partial<Cluster>) {
  const store = new VirtualStore({ onCluster: (cluster) => Object.assign(cluster, methods) });
  return store.run({ durationMs: 10_000 });
}

describe('what a cluster reports about a run (seed 1)', () => {
  it('is shown with the verdict if clients have shared their links', async () => {
    const traffic = { requests: 200, otherAddresses: [] };
    const shared = await runWith({
      measureClients: async () => ({ ...traffic, linkSharing: 'between clients' }),
    });
    const apart = await runWith({ measureClients: async () => traffic });
    expect(shared.verdict.assumptions?.join()).toMatch(/used each other's connections/);
    expect(apart.verdict.assumptions?.join() ?? '').not.toMatch(/connections/);
  });

  it('names a refused connection in the error of a start that failed', async () => {
    const started = runWith({
      start: () => Promise.reject(new UsageError('n1 took no write')),
      listOutsideConnections: async () => [
        { from: 'n1', address: 'vault.test:8200', refusal: 'not listed' },
        { from: 'n1', address: 'allowed.test:80' },
      ],
    });
    await expect(started).rejects.toThrow(/vault\.test:8200.*n1 took no write$/);
    await expect(started).rejects.not.toThrow(/allowed\.test/);
  });

  it('keeps a secret out of the failure that the folder stores', async () => {
    const { folder, verdict } = await runWith({
      start: () => Promise.reject(new Error('wrong password hunter2hunter2')),
      mask: (text) => text.replace('hunter2hunter2', 'the secret'),
    });
    expect(verdict.sentence).toContain('wrong password the secret');
    expect(readFileSync(join(folder, 'observations.jsonl'), 'utf8')).not.toContain('hunter2');
  });
});
