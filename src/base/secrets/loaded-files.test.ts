import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { findLoadedSecrets } from './loaded-files.ts';

const VARIABLES =
  'LEVEL=very-verbose\nexport DB_PASSWORD="made-up-1"\nDB=pg://db?password=made-up-2\n';

function findSecrets(command: string, file: string, program = ''): readonly string[] {
  const folder = mkdtempSync(join(tmpdir(), 'splitbrain-variables-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  for (const [name, text] of Object.entries({ [file]: VARIABLES, 'src/kv.js': program })) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), text);
  }
  return findLoadedSecrets(command, folder)
    .map(([, value]) => value)
    .sort();
}

test.each([
  ['node --env-file=conf/prod src/kv.js', 'conf/prod', ''],
  ['node --env-file conf/prod src/kv.js', 'conf/prod', ''],
  ["node '--env-file-if-exists=my conf/prod' src/kv.js", 'my conf/prod', ''],
  ["sh -c '. ./vars; exec node src/kv.js'", 'vars', ''],
  ['env $(cat vars) node src/kv.js', 'vars', ''],
  ['node src/kv.js', '.env', ''],
  ['node src/kv.js', 'src/.env.local', ''],
  ['node src/kv.js', 'conf/prod.env', "process.loadEnvFile('conf/prod.env');"],
])('%s may load the secrets of %s, whose other values are none', (command, file, program) => {
  expect(findSecrets(command, file, program)).toEqual(['made-up-1', 'made-up-2']);
});

test.each(['.env.example', 'other/.env', 'vars'])('nothing says that %s is loaded', (file) => {
  expect(findSecrets('node src/kv.js', file, 'token = readToken();')).toEqual([]);
});
