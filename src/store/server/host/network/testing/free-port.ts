import { randomInt } from 'node:crypto';
import { createServer } from 'node:net';
import { listen } from '../listen.ts';

/** Each of vitest's workers has its own block of ports, and takes them in turn. */
const BLOCK_SIZE = 250;
const FIRST_PORT = 11_000 + BLOCK_SIZE * (Number(process.env.VITEST_POOL_ID ?? 0) % 80);
let taken = randomInt(BLOCK_SIZE);

/**
 * Finds a port on loopback that is currently free. It is below those that systems choose
 * themselves, so that no connection takes it before the caller listens there. Nor does
 * the next call.
 */
export async function freePort(): Promise<number> {
  const server = createServer();
  try {
    const port = FIRST_PORT + (taken++ % BLOCK_SIZE);
    await listen(server, { host: '127.0.0.1', port });
    await new Promise((resolve) => server.close(resolve));
    return port;
  } catch (error) {
    const cause = (error as Error).cause as NodeJS.ErrnoException | undefined;
    if (cause?.code !== 'EADDRINUSE') throw error;
    return freePort();
  }
}
