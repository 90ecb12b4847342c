import { randomUUID } from 'node:crypto';
import { expect, onTestFinished, test } from 'vitest';
import { docker } from './engine/docker-cli.ts';
import { LISTEN, Listener, RELAY } from './listener.ts';
import { skipsDocker } from './machine/testing/skip.ts';
import { ensureOwnImage } from './project/images.ts';

const isSkipped = await skipsDocker('the rights of the listener', 'crash points');

/**
 * Prints whether the program and its listener have SYS_PTRACE, and a variable that gaining it may
 * remove.
 */
const PROGRAM = `fs.fsyncSync(fs.openSync('/etc', 'r'));
const canTrace = (pid) => parseInt(/CapEff:(.*)/.exec(fs.readFileSync('/proc/' + pid + '/status'))[1], 16) >> 19 & 1;
console.log(canTrace(1), canTrace(fs.readdirSync('/proc').find((pid) => pid > 1)), process.env.TMPDIR);`;

test.skipIf(isSkipped)('only the listener has SYS_PTRACE, whoever the user is', async () => {
  const image = await ensureOwnImage('clock', {
    signal: new AbortController().signal,
    onDelay: () => {},
  });
  const holder = `splitbrain-trial-${randomUUID()}`;
  const run = ['run', '--rm', '--network', 'none'];
  const relay = ['--interactive', '--name', holder, '--volume', '/splitbrain', image, RELAY];
  const listener = new Listener('n1', ['docker', ...run, ...relay], () => {});
  onTestFinished(() => listener.close());
  await listener.update();
  const start = (options: readonly string[], ...flags: readonly string[]) =>
    docker([
      ...[...run, '--volumes-from', holder, '--cap-add', 'SYS_PTRACE', '--env', 'TMPDIR=/x'],
      ...[...options, image, LISTEN, ...flags, 'node', '--eval', PROGRAM],
    ]);
  expect(await start([])).toBe('0 1 /x');
  expect(await start(['--cap-drop', 'ALL'])).toBe('0 1 /x');
  expect(await start(['--user', '999', '--cap-drop', 'ALL', '--read-only'])).toBe('0 1 /x');
  expect(await start([], '--keep-ptrace')).toBe('1 1 /x');
});
