import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { command, temporaryFolder } from '../testing/command.ts';

const { path, remove } = temporaryFolder();
afterAll(remove);

test('a client that leaves a timer open does not keep the command from ending', async () => {
  writeFileSync(join(path, 'compose.yaml'), 'services: { db: { image: db } }');
  const client = 'setInterval(() => {}, 1000);\nexport function connect() {}\n';
  writeFileSync(join(path, 'client.mjs'), client);
  const definition = 'name: db\ncompose: compose.yaml\nnodes: [db]\nport: 1\nclient: client.mjs\n';
  writeFileSync(join(path, 'splitbrain.yaml'), definition);
  const { exitCode, stderr } = await command('run', '--system', path, '--faults', 'membership');
  expect(stderr).toContain("db does not support 'membership'");
  expect(exitCode).toBe(64);
});
