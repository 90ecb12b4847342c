import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { UsageError } from '../base/errors.ts';
import { shieldFromCtrlC } from '../base/subprocess.ts';
import { loadClient } from '../user-stores/common/client/index.ts';
import type { SystemDefinition } from '../user-stores/compose/definition.ts';
import { loadProgram } from '../user-stores/programs/index.ts';

beforeEach(() => void vi.spyOn(process, 'platform', 'get').mockReturnValue('win32'));
afterEach(() => void vi.restoreAllMocks());

test('on Windows, nodes cannot be processes, and the error says what works', async () => {
  const loaded = loadProgram('my-node.exe');
  await expect(loaded).rejects.toThrow(UsageError);
  await expect(loaded).rejects.toThrow(/'my-node.exe' cannot run on Windows.* WSL.* \.wasm file/);
  await expect(loadProgram('missing.wasm')).rejects.not.toThrow(/Windows/);
});

test('on Windows, docker opens no windows', () => {
  expect(shieldFromCtrlC()).toEqual({ detached: false, windowsHide: true });
});

test('on Windows, a client cannot be a command', async () => {
  const definition = { folder: '.', client: { command: 'client.exe', offers: [] } };
  await expect(loadClient(definition as unknown as SystemDefinition)).rejects.toThrow(
    /'client.exe' cannot run on Windows.* WSL.* module/,
  );
});
