import { createHash } from 'node:crypto';
import { mkdirSync, mkdtempSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { afterAll, expect, test, vi } from 'vitest';
import { temporaryFolder } from '../../cli/testing/command.ts';
import { loadSystem } from '../../user-stores/load-system.ts';
import { describeCode } from './describe-code.ts';

vi.mock('../../user-stores/compose/index.ts', () => ({
  loadComposeSystem: async () => ({ version: async () => 'db:1' }),
}));

const { path, remove } = temporaryFolder();
afterAll(remove);

const FILES = {
  'main.js': "import 'missing'; import './addon.node'; import './lib/log.ts'; import 'node:fs';",
  'addon.node': '\0',
  'lib/log.ts': "import 'driver';",
  'node_modules/driver/index.js': 'exports.a = 1;',
  'unused.js': '',
  'main.py': 'import lib.log',
  'lib/log.py': 'a = 1',
  'out.log': '',
};

/** Writes the files into a new folder. */
function write(changes: Record<string, string> = {}): string {
  const folder = mkdtempSync(join(path, 'store-'));
  for (const [name, text] of Object.entries({ ...FILES, ...changes })) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), text);
  }
  return folder;
}

const identify = (command: string, folder: string) =>
  describeCode(command.split(' ').map((word) => join(folder, word)));

test.each([
  ['node main.js', 'lib/log.ts', true],
  ['node main.js', 'node_modules/driver/index.js', true],
  ['node main.js', 'addon.node', true],
  ['node --import unused.js main.js', 'lib/log.ts', true],
  ['python3 main.py', 'lib/log.py', true],
  ['node main.js', 'unused.js', false],
  ['python3 main.py --log out.log', 'out.log', false],
])('for `%s`, an edit of %s changes the version: %s', async (command, file, isChanged) => {
  const before = await identify(command, write());
  const after = await identify(command, write({ [file]: '// edited' }));
  expect(before !== after).toBe(isChanged);
});

test('a single file has the hash of its contents, as in stored nights', async () => {
  const hash = createHash('sha256').update('1').digest('hex').slice(0, 12);
  expect(await identify('one.js', write({ 'one.js': '1' }))).toBe(`one.js (${hash})`);
  expect(await identify('cat', write())).toBeNull();
});

test.each(['client: main.js', 'command: node main.js'])(
  'the version of a store with `%s` includes the imports of its client',
  async (line) => {
    const readVersion = async (changes = {}) =>
      (await loadSystem(write({ 'splitbrain.yaml': line, ...changes }))).version({});
    const before = await readVersion();
    expect(before).toMatch(/^db:1, client main\.js \(\w{12}\), config \w{12}$/);
    expect(await readVersion({ 'lib/log.ts': '' })).not.toBe(before);
  },
);
