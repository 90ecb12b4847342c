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
