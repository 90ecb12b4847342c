import { chmodSync, existsSync } from 'node:fs';
import { join } from 'node:path';
import type { Readable } from 'node:stream';
import { text } from 'node:stream/consumers';
import { expect, test, vi } from 'vitest';
import { HarnessError } from '../../../base/errors.ts';
import { docker, lastLine, streamDocker, tryCommand } from './docker-cli.ts';
import { withFakeDocker } from './testing/fake-docker.ts';

test('a cancelled command rejects with the reason', async () => {
  const reason = new HarnessError('n2 exited');
  const command = tryCommand('sleep', ['60'], { signal: AbortSignal.abort(reason) });
  await expect(command).rejects.toBe(reason);
});

test('a wrapper script that is cancelled or late ends together with its child', () =>
  withFakeDocker('(: >"$FOLDER/started"; exec /bin/sleep 1000); true', async (folder) => {
    const abort = new AbortController();
    const command = docker(['ps'], { signal: abort.signal });
    await vi.waitFor(() => expect(existsSync(join(folder, 'started'))).toBe(true));
    abort.abort(new Error('cancelled'));
    await expect(command).rejects.toThrow('cancelled');
    await expect(docker(['ps'], { timeoutMs: 50 })).rejects.toThrow('timed out after 50 ms');
  }));

test('a docker that is not executable is not taken for a missing engine', () =>
  withFakeDocker('true', async (folder) => {
    chmodSync(join(folder, 'docker'), 0o644);
    await expect(docker(['ps'])).rejects.toThrow(/may not execute .*docker; allow it with: chmod/);
  }));

test('if a failed command printed nothing, the error says so', () => {
  expect(lastLine({ ok: false, stdout: '\n', stderr: '' })).toBe('no error message');
});

test.each([
  [
    'Cannot connect to the Docker daemon at unix:///var/run/docker.sock. Is the docker daemon running?',
    'no Docker engine answers',
  ],
  [
    'failed to connect to the docker API at unix:///var/run/docker.sock; check if the path is correct and if the daemon is running: dial unix /var/run/docker.sock: connect: no such file or directory',
    'no Docker engine answers',
  ],
  [
    'permission denied while trying to connect to the docker API at unix:///var/run/docker.sock',
    'this user has no access to the Docker engine',
  ],
])('if docker says "%s", the error says how to fix it', (stderr, expected) =>
  withFakeDocker(`echo '${stderr}' >&2; exit 1`, async () => {
    await expect(docker(['ps'])).rejects.toThrow(expected);
  }),
);

const drain = async (output: Readable) => void (await text(output));

test('a stream has the output and the errors in their order', () =>
  withFakeDocker('echo a; echo b >&2; echo c', async () => {
    const read = async (output: Readable) => expect(await text(output)).toBe('a\nb\nc\n');
    await streamDocker(['logs'], read, { mergesErrors: true });
  }));

test.each([
  ['echo half; echo no such file >&2; exit 1', {}, "'docker cp …' failed: no such file"],
  ['exit 1', { mergesErrors: true }, 'failed: exit code 1'],
  ['/bin/sleep 1000; true', { timeoutMs: 50, mergesErrors: true }, 'timed out after 50 ms'],
])('the stream of "%s" rejects', (script, options, message) =>
  withFakeDocker(script, () =>
    expect(streamDocker(['cp'], drain, options)).rejects.toThrow(message),
  ),
);

test('a reader that gives up ends its command', () =>
  withFakeDocker('/bin/sleep 1000; true', async () => {
    const reason = new Error('too large');
    await expect(streamDocker(['cp'], () => Promise.reject(reason))).rejects.toBe(reason);
  }));
