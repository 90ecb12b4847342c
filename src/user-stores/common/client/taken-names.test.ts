import { expect, test } from 'vitest';
import { readModuleFaults } from './module-faults.ts';
import { renameFaults, renameKinds } from './taken-names.ts';

test("a client's fault with the name of a newer kind is still drawn and called", async () => {
  const faults = { 'replace-node': { inject: () => 'mine', effect: () => true } };
  const client = renameFaults({ name: 'c', close: () => {}, ...readModuleFaults('c', faults) });
  const kinds = renameKinds(['replace-node', 'upgrade-node'], client);
  expect(kinds).toEqual(['own-replace-node', 'upgrade-node']);
  const node = { name: 'n1', host: '127.0.0.1', port: 1, settings: {} };
  expect(
    await client.doFault?.(node, { step: 'inject', fault: 'own-replace-node', exec: [] }),
  ).toBe('mine');
});
