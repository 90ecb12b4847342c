import { createServer, type Server } from 'node:http';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { UsageError } from '../../../../base/errors.ts';
import { listen } from '../network/listen.ts';
import { freePort } from '../network/testing/free-port.ts';
import { AdminClient } from './admin-client.ts';

let server: Server | null = null;
beforeEach(() => {
  // The client waits 2 s for an answer, and a busy machine can take longer.
  vi.spyOn(AbortSignal, 'timeout').mockReturnValue(new AbortController().signal);
});
afterEach(() => {
  server?.close();
  server = null;
});

/**
 * Starts a server that answers with these bodies in turn, and repeats the last one.
 * @returns its address
 */
async function startServer(...bodies: string[]): Promise<string> {
  server = createServer((_request, response) => {
    response.end(bodies.length > 1 ? bodies.shift() : bodies[0]);
  });
  return `127.0.0.1:${await listen(server, { host: '127.0.0.1', port: 0 })}`;
}

describe('asking something that is not a node', () => {
  it.each([
    ['a page', '<html></html>'],
    ['another status', '{"status": "ok"}'],
    ['half of one', '{"node": 1, "term": 2, "role": "leader", "configuration": {"voters": [1]}}'],
    ['a word', '"up"'],
  ])('reports %s as a usage error with its address', async (_, body) => {
    const address = await startServer(body);
    const client = new AdminClient([address]);
    for (const answer of [client.statuses(), client.order({ type: 'promote', node: 4 })]) {
      await expect(answer).rejects.toThrow(UsageError);
      await expect(answer).rejects.toThrow(`--at: ${address} answers, but not like a node`);
    }
  });

  it('returns no status if nothing answers', async () => {
    const address = `127.0.0.1:${await freePort()}`;
    expect(await new AdminClient([address]).statuses()).toEqual([{ address, status: null }]);
  });
});

it('an order is done when the new leader can take the next one, even while clients write', async () => {
  const configuration = { voters: [2, 3], outgoing: [], learners: [], isCommitted: true };
  const statuses = [
    { term: 2, commitIndex: 7, lastIndex: 8 },
    { term: 3, commitIndex: 8, lastIndex: 10 },
    { term: 3, commitIndex: 10, lastIndex: 14 },
  ].map((log) => ({ node: 2, role: 'leader', configuration, ...log }));
  const client = new AdminClient([await startServer(...statuses.map((s) => JSON.stringify(s)))]);
  expect(await client.waitUntilDone({ type: 'remove', node: 1 }, 1, 50_000)).toEqual(statuses[2]);
});
