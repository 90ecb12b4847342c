import { expect, test } from 'vitest';
import { VirtualStore } from '../systems/compose/testing/virtual/virtual-store.ts';

test('a night is an error if the expected violation is not found', async () => {
  const claims = [{ name: 'Stale reads', expect: 'violation' }];
  const store = new VirtualStore({ keys: { claims }, operationMs: 400 });
  const { exitCode, stdout } = await store.command('nightly', '--seed', '1', '--budget', '2m');
  expect(stdout).toMatch(/^error: the expected violation of 'Stale reads' was not found in \d+ /m);
  expect(exitCode).toBe(3);
});
