import { once } from 'node:events';
import { execa } from 'execa';
import { expect, it } from 'vitest';
import { BIN, command } from './testing/command.ts';

it('serve prints its address, refuses a port that is taken, and ends with Ctrl-C', async () => {
  const server = execa(process.execPath, [BIN, 'serve', '--port', '0', '--results', 'missing']);
  const address = String(await once(server.stdout, 'data')).trim();
  expect((await fetch(address)).status).toBe(200);
  const second = await command('serve', '--port', new URL(address).port);
  expect(second.exitCode).toBe(64);
  expect(second.stderr).toMatch(/another process uses it\. For any free port, run: .* --port 0$/);
  server.kill('SIGINT');
  expect((await server).exitCode).toBe(0);
});
