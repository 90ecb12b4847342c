import { expect, test } from 'vitest';
import { prefixLauncher } from './launcher.ts';

const LAUNCH = '/splitbrain/launch';
const IMAGE = { Entrypoint: ['start'], Cmd: ['db', '$HOME'] };

test.each([
  [{}, [LAUNCH, 'start'], ['db', '$$HOME']],
  [{ entrypoint: null, command: null }, [LAUNCH, 'start'], ['db', '$$HOME']],
  [{ command: 'db --fast' }, [LAUNCH, 'start'], 'db --fast'],
  [{ entrypoint: ['sh', '-c', 'echo $$A'] }, [LAUNCH, 'sh', '-c', 'echo $$A'], []],
  [{ entrypoint: 'sh -c', command: ['db'] }, `${LAUNCH} sh -c`, ['db']],
  [{ entrypoint: [] }, [LAUNCH], ['db', '$$HOME']],
  [{ entrypoint: [''], command: ['db'] }, [LAUNCH], ['db']],
])('the launcher gets the words that Docker would run for %j', (service, entrypoint, command) => {
  expect(prefixLauncher(service, IMAGE, [LAUNCH])).toEqual({ entrypoint, command });
});

test('an image needs neither an entrypoint nor a command', () => {
  expect(prefixLauncher({ command: ['db'] }, { Entrypoint: null }, [LAUNCH])).toEqual({
    entrypoint: [LAUNCH],
    command: ['db'],
  });
});

test('the listener gets SYS_PTRACE, and a program keeps it only if it is its own', () => {
  const listen = '/splitbrain/listen';
  expect(prefixLauncher({ cap_add: ['IPC_LOCK'] }, {}, [listen])).toMatchObject({
    entrypoint: [listen],
    cap_add: ['IPC_LOCK', 'SYS_PTRACE'],
  });
  for (const service of [
    { cap_add: ['CAP_SYS_PTRACE'] },
    { cap_add: ['all'] },
    { privileged: true },
  ]) {
    expect(prefixLauncher(service, {}, [listen, LAUNCH])).toEqual({
      entrypoint: [listen, '--keep-ptrace', LAUNCH],
      command: [],
    });
  }
});
