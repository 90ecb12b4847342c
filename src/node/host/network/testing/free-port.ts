import { randomInt } from 'node:crypto';
import { createServer } from 'node:net';
import { listen } from '../listen.ts';

/**
 * Finds a port on loopback that is currently free. It is below those that systems choose
 * themselves, so that no connection takes it before the caller listens there.
 */
export async function freePort(): Promise<number> {
  const server = createServer();
  try {
    const port = await listen(server, { host: '127.0.0.1', port: randomInt(11_000, 32_000) });
    await new Promise((resolve) => server.close(resolve));
    return port;
  } catch (error) {
    const cause = (error as Error).cause as NodeJS.ErrnoException | undefined;
    if (cause?.code !== 'EADDRINUSE') throw error;
    return freePort();
  }
}
