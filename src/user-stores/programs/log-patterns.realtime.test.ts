import { writeFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { command, workInTemporaryFolder } from '../../cli/testing/command.ts';

/** A correct store of one node, which stops on purpose after every 100 requests. */
const NODE = `import fs from 'node:fs';
import { createInterface } from 'node:readline';
const file = process.env.SPLITBRAIN_DATA + '/data.json';
const data = fs.existsSync(file) ? JSON.parse(fs.readFileSync(file, 'utf8')) : {};
let count = 0;
createInterface({ input: process.stdin }).on('line', (line) => {
  const { src, dest, body } = JSON.parse(line);
  const reply = (answer) =>
    console.log(JSON.stringify({ src: dest, dest: src, body: { ...answer, in_reply_to: body.msg_id } }));
  if (++count === 50) console.error('digest mismatch');
  if (count === 100) console.error('restarting to compact'), process.exit(1);
  if (body.type === 'init') return reply({ type: 'init_ok' });
  if (body.type === 'read') return reply({ type: 'read_ok', value: data[body.key] ?? null });
  if (body.type !== 'write') return reply({ type: 'error', code: 10 });
  data[body.key] = body.value;
  fs.writeFileSync(file, JSON.stringify(data));
  reply({ type: 'write_ok' });
});
`;
const ALLOWED = 'allowedExits: [restarting to compact]';
const FINDING = `${ALLOWED}\nlogFindings: [digest mismatch]`;

workInTemporaryFolder();

test.each([
  ['kv.mjs', 'allowedExits: [another reason]', 1, 'unexpected exit'],
  ['kv.mjs', ALLOWED, 0, 'valid'],
  ['kv.mjs', FINDING, 64, 'run it as a process'],
  ['node kv.mjs', FINDING, 1, "matches 'digest mismatch'"],
])('the program %s with %j ends with %i', async (node, keys, code, words) => {
  writeFileSync('kv.mjs', NODE);
  writeFileSync('splitbrain.yaml', `name: kv\nnode: ${node}\nnodes: 1\n${keys}\n`);
  const flags = '--system . --seed 1 --faults none --duration 10s --rate 30 --no-shrink';
  const { exitCode, stdout, stderr } = await command('run', ...flags.split(' '));
  expect(stdout + stderr).toContain(words);
  expect(exitCode, stdout + stderr).toBe(code);
});
