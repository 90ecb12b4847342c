import { expect, test } from 'vitest';
import { UsageError } from '../../../../base/errors.ts';
import { compileProgram, readProgram } from './read-program.ts';
import { assemble } from './testing/assemble.ts';

function replace(module: Uint8Array, from: string, to: string): Uint8Array {
  return Buffer.from(Buffer.from(module).toString('latin1').replaceAll(from, to), 'latin1');
}

test.each([
  ['text', Buffer.from('#!/bin/sh\n'), 'test.wasm is not WebAssembly.'],
  ['nothing', Buffer.from(''), 'test.wasm is not WebAssembly.'],
  ['a component', Buffer.from('\0asm\r\0\x01\0'), 'is a WebAssembly component'],
  ['half a module', assemble([]).subarray(0, 100), 'test.wasm is damaged'],
  ['a library', replace(assemble([]), '_start', 'answer'), 'is a library'],
  [
    'other imports',
    replace(assemble([]), 'fd_write', 'fd_wrong'),
    ': wasi_snapshot_preview1.fd_wrong. ',
  ],
  ['threads', replace(assemble([]), 'sock_accept', 'thread-spwn'), 'cannot start threads'],
])('%s is refused', async (_, bytes, message) => {
  const compiled = compileProgram(bytes, 'test.wasm');
  await expect(compiled).rejects.toThrow(message);
  await expect(compiled).rejects.toBeInstanceOf(UsageError);
});

test('a missing file is refused by name', async () => {
  await expect(readProgram('missing.wasm')).rejects.toThrow(/missing\.wasm/);
});
