import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import type { Host } from '../host.ts';
import { type NodeServer, runNode } from './node.ts';

let folder: string;
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'splitbrain-node-'));
});
afterEach(() => rmSync(folder, { recursive: true }));

/**
 * Starts a node with a server that only traces an event and writes; returns the trace at that
 * moment.
 */
async function traceAtFirstWrite(): Promise<string> {
  const traceFile = join(folder, 'trace.jsonl');
  let trace = '';
  const createServer = (host: Host) => ({
    start(done: (error: Error | null) => void): void {
      host.trace({ incarnation: 1, term: 1, ev: 'commit', index: 9 });
      host.disk.append('log', Buffer.from('entry 9'), () => done(new Error('seen enough')));
      trace = readFileSync(traceFile, 'utf8');
    },
    stop: () => {},
  });
  const settings = {
    server: { id: 1, members: [1], electionTimeoutMs: 20, heartbeatMs: 5, reads: 'log' as const },
    peers: new Map(),
    ports: { peer: 0, client: 0, http: 0 },
    host: '127.0.0.1',
    dataFolder: join(folder, 'disk'),
    traceFile,
  };
  const started = runNode(
    settings,
    (host) => createServer(host) as Partial<NodeServer> as NodeServer,
    () => {},
  );
  await expect(started).rejects.toThrow('seen enough');
  return trace;
}

it('passes the trace to the kernel before it writes, so that a killed node has no untraced entries', async () => {
  expect(await traceAtFirstWrite()).toContain('"index":9');
});
