import { mkdtempSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { execaNode } from 'execa';
import { afterAll, expect, test } from 'vitest';
import { BIN, command, temporaryFolder } from '../testing/command.ts';

const { path, remove } = temporaryFolder();
afterAll(remove);

const OPEN_TIMER = 'setInterval(() => {}, 1000);';

/** The arguments of a run that loads a client with this code, and is then refused. */
function prepareRun(name: string, code: string): string[] {
  const folder = mkdtempSync(join(path, name));
  writeFileSync(join(folder, 'compose.yaml'), 'services: { db: { image: db } }');
  writeFileSync(join(folder, 'client.mjs'), `${code}\nexport function connect() {}\n`);
  const definition = `name: ${name}\ncompose: compose.yaml\nnodes: [db]\nport: 1\nclient: client.mjs\n`;
  writeFileSync(join(folder, 'splitbrain.yaml'), definition);
  return ['run', '--system', folder, '--faults', 'membership'];
}

test('a client that leaves a timer open does not keep the command from ending', async () => {
  const { exitCode, stderr } = await command(...prepareRun('db', OPEN_TIMER));
  expect(stderr).toContain("db does not support 'membership'");
  expect(exitCode).toBe(64);
});

test('a process that runs several commands ends only after the last one', async () => {
  // Timers fire in order, so on any machine this one outlasts the grace period of the first
  // command.
  const wait = 'await new Promise((resolve) => setTimeout(resolve, 1000));';
  const commands = [prepareRun('first', OPEN_TIMER), prepareRun('second', wait)];
  const program = join(path, 'commands.mjs');
  writeFileSync(
    program,
    `for (const [index, args] of ${JSON.stringify(commands)}.entries()) {
      process.argv.splice(2, Infinity, ...args);
      await import(${JSON.stringify(pathToFileURL(BIN))} + '?' + index);
    }`,
  );
  const { exitCode, stderr } = await execaNode(program, { reject: false, nodeOptions: [] });
  expect(stderr).toContain("first does not support 'membership'");
  expect(stderr).toContain("second does not support 'membership'");
  expect(exitCode).toBe(64);
});
