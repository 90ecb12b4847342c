import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { command, temporaryFolder } from '../testing/command.ts';

const { path, remove } = temporaryFolder();
afterAll(remove);

function write(name: string, content: string): string {
  const file = join(path, name);
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(file, content);
  return file;
}

const MODEL = `import { defineModel } from 'splitbrain/checker';
  export default defineModel({ name: 'zero', init: () => 0, nextStates: () => [0] });`;

const history = write(
  'history.jsonl',
  `{"process":0,"type":"invoke","f":"read"}\n{"process":0,"type":"ok","f":"read","value":0}\n`,
);

write('other/node_modules/splitbrain/package.json', '{ "exports": { "./checker": "./a.mjs" } }');
write('other/node_modules/splitbrain/a.mjs', "throw new Error('another package of this name');");

test.each(['none', 'other'])('a model imports the running copy (installed: %s)', async (folder) => {
  const model = write(`${folder}/model.mjs`, MODEL);
  const { stdout, stderr } = await command('check', history, '--model', model);
  expect(stderr).toBe('');
  expect(stdout).toContain('model zero');
});

test('a client and operations import the running copy', async () => {
  write('store/model.mjs', MODEL);
  write(
    'store/operations.mjs',
    `export { default } from './model.mjs';
    export const generate = ({ unique }) => ({ f: 'put', value: unique });`,
  );
  write('store/client.mjs', "export { check as connect } from 'splitbrain/checker';");
  write('store/compose.yaml', 'services: { a: { image: store } }');
  write(
    'store/splitbrain.yaml',
    'name: a\ncompose: compose.yaml\nnodes: [a]\nport: 1\nclient: client.mjs\noperations: operations.mjs\n',
  );
  // This command loads the system, and needs no Docker.
  const scenario = write(
    'store/crash.yaml',
    'name: a\nsteps:\n  - { at: 1s, crash: a, for: 1s }\n',
  );
  const checked = await command('scenario', 'check', scenario, '--system', join(path, 'store'));
  expect(checked).toMatchObject({ stderr: '', exitCode: 0 });
});
