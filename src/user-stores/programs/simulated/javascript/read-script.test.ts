import { expect, test } from 'vitest';
import { UsageError } from '../../../../base/errors.ts';
import { readScript } from './read-script.ts';
import { loadSources, withSources } from './testing/script-machine.ts';

test('a missing program is a usage error', async () => {
  const loading = withSources('', (_, folder) => readScript('raft.ts', folder));
  await expect(loading).rejects.toThrow(UsageError);
  await expect(loading).rejects.toThrow(/there is no file .*raft\.ts\.$/);
});

test.each([
  ['a syntax error', 'const a: = 1;', 'lib.ts:1:10: Unexpected "="'],
  ['one in a file that names itself', '__dirname;\nconst a: = 1;', 'lib.ts:2:10: Unexpected "="'],
  [
    'a missing package',
    "import 'left-out';",
    'lib.ts:1:8: Could not resolve "left-out". Check the path, or install the package.',
  ],
])('%s is reported with its file and line', async (_, source, problem) => {
  const loading = loadSources({ 'main.ts': "import './lib.ts';", 'lib.ts': source });
  await expect(loading).rejects.toThrow(UsageError);
  await expect(loading).rejects.toThrow(problem);
});
