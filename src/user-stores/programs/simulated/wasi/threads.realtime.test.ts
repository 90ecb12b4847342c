import { execFile } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { promisify } from 'node:util';
import { afterAll, expect, test } from 'vitest';
import { packageFolder } from '../../../../base/package-folder.ts';
import { assemble, forever, load, readTo, writeFrom } from './testing/assemble.ts';
import { temporaryFolder } from './testing/go-programs.ts';
import { testMachine } from './testing/test-machine.ts';

const { folder, remove } = temporaryFolder();
afterAll(remove);

const ECHO = assemble(forever(readTo(1000, 1000), writeFrom(1, 1000, load(8))));

/** Runs in Node without vitest, from the compiled code. */
const SCRIPT = `
  import { readFile } from 'node:fs/promises';
  const load = (name) => import(new URL(name, process.env.CODE));
  const { Random } = await load('base/random.js');
  const { VirtualTime } = await load('runtimes/simulator/virtual-time.js');
  const { compileProgram } = await load('user-stores/programs/simulated/wasi/read-program.js');
  const { SimMachine } = await load('user-stores/programs/simulated/thread/sim-machine.js');
  const program = await compileProgram(await readFile(process.env.PROGRAM), 'echo.wasm');
  const virtualTime = new VirtualTime();
  const events = { line: (line) => console.log(line), log: () => {}, ended: () => {} };
  const machines = [1, 2, 3].map((seed) => new SimMachine({ program, virtualTime, random: new Random(seed), events }));
  for (const machine of machines) {
    machine.start();
    machine.write('hello');
  }
  await virtualTime.sleep(10);
  await machines[0].kill();
`;

test.each([
  ['ends although its machines were not closed', SCRIPT],
  [
    'can run machines in a worker thread',
    `import { Worker } from 'node:worker_threads';
    new Worker(new URL('data:text/javascript,' + encodeURIComponent(process.env.SCRIPT)));`,
  ],
])('a process %s', async (_, script) => {
  const file = join(folder, 'echo.wasm');
  writeFileSync(file, ECHO);
  const code = pathToFileURL(join(packageFolder(), 'dist/src/')).href;
  const env = { ...process.env, CODE: code, PROGRAM: file, SCRIPT };
  const args = ['--input-type=module', '--eval', script];
  const { stdout } = await promisify(execFile)(process.execPath, args, { env, timeout: 60_000 });
  expect(stdout).toBe('hello\nhello\nhello\n');
});

test('the simulator and a node never both think that it is their turn', async () => {
  const { machine, virtualTime, lines } = await testMachine(ECHO);
  machine.start();
  const count = 100_000;
  for (let n = 0; n < count; n++) virtualTime.after(n * 1e6, () => machine.write(`${n}`));
  await virtualTime.sleep(count);
  await machine.close();
  const wrong = lines.findIndex(([line, atMs], n) => line !== `${n}` || atMs !== n);
  expect([lines.length, wrong]).toEqual([count, -1]);
});
