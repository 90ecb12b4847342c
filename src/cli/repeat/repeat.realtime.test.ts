import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { runFolder, start, temporaryFolder } from '../testing/command.ts';

const { path: project, remove } = temporaryFolder();
afterAll(remove);

/** One node, whose reads give the value of this expression. */
const writeNode = (value: string) =>
  writeFileSync(
    join(project, 'node.mjs'),
    `import { createInterface } from 'node:readline';
const data = {};
let reads = 0;
createInterface({ input: process.stdin }).on('line', (line) => {
  const { src, dest, body: { type, msg_id, key, value, from, to } } = JSON.parse(line);
  const isKnown = ['init', 'read', 'write', 'cas'].includes(type);
  const code = !isKnown ? 10 : type === 'cas' && data[key] !== from ? 22 : undefined;
  if (code === undefined && type !== 'read') data[key] = value ?? to;
  const answer = type === 'read' ? { value: ++reads > 50 ? ${value} : data[key] ?? null } : {};
  const body = { type: code ? 'error' : type + '_ok', code, ...answer, in_reply_to: msg_id };
  console.log(JSON.stringify({ src: dest, dest: src, body }));
});
`,
  );
const CORRECT = 'data[key] ?? null';

const run = (...args: readonly string[]) => start(args, [], project).ended;

it('repeat says that a failed run is fixed only after it has measured its rate, and enough runs pass', {
  tags: 'nightly',
}, async () => {
  writeNode('-1');
  const flags = [
    '--nodes',
    '1',
    '--faults',
    'none',
    '--duration',
    '10s',
    '--rate',
    '40',
    '--quiet',
  ];
  expect((await run('run', '--node', 'node.mjs', '--seed', '1', ...flags)).exitCode).toBe(1);
  const folder = runFolder(join(project, 'results'));
  const repeat = async (...more: readonly string[]) => {
    const { exitCode, stdout } = await run(
      'repeat',
      folder,
      '--jobs',
      '1',
      '--budget',
      '1h',
      ...more,
    );
    return `${exitCode} ${stdout.split('\n').at(-1)}`;
  };

  writeNode(CORRECT);
  expect(await repeat()).toMatch(/^2 cannot tell yet: .* no known scenario reproduces it reliably/);
  writeNode('-1');
  expect(await repeat()).toMatch(/^1 reproduced: .* in 10 of 10 runs of its scenario$/);
  // Another bug fails every run, so none passes.
  writeNode('data.nothing.at(0)');
  expect(await repeat()).toMatch(
    /^2 cannot tell yet: .* 0 runs have passed, out of 44 required\. .* fix that first$/,
  );
  writeNode('not JavaScript');
  expect(await repeat('--bisect')).toMatch(/^125 /);
  writeNode(CORRECT);
  expect(await repeat()).toMatch(/^0 fixed: .* 44 runs of its scenario have passed$/);
});

it('a wrong name ends a bisection, instead of marking each commit as bad', async () => {
  const [plain, bisect] = [await run('repeat', 'nope'), await run('repeat', 'nope', '--bisect')];
  expect([plain.exitCode, bisect.exitCode]).toEqual([64, 128]);
  expect(plain.stderr).toContain("there is no bug or run 'nope'");
});
