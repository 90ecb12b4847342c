import { readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, expect, test, vi } from 'vitest';
import { command, workInTemporaryFolder } from '../../cli/testing/command.ts';

/** It tells its secret wherever it can, and throws after a while. */
const NODE = `import { createInterface } from 'node:readline';
const secret = process.argv[2] ?? process.env.DB_PASSWORD;
let count = 0;
process.stderr.write('half ' + secret.slice(0, 9));
setTimeout(() => console.error(secret.slice(9) + ' Basic ' + btoa('me:' + secret)), 1);
createInterface({ input: process.stdin }).on('line', (line) => {
  const { src, dest: self, body } = JSON.parse(line);
  const send = (dest, message) => console.log(JSON.stringify({ src: self, dest, body: message }));
  const reply = (answer) => send(src, { ...answer, in_reply_to: body.msg_id });
  if (body.type === 'init') return reply({ type: 'init_ok' });
  if (body.type === 'write') return reply({ type: 'write_ok' });
  if (body.type !== 'read') return body.msg_id && reply({ type: 'error', code: 10 });
  send('n0', { type: 'login', auth: secret });
  if (++count === 10) throw new Error('x'.repeat(462) + secret);
  reply({ type: 'error', code: 11, text: 'denied: ' + secret });
});
`;
const SECRET = 'made-up-k7-of-a-program';

workInTemporaryFolder();
afterEach(() => vi.unstubAllEnvs());

test.each([
  ['processes that inherit it', 'node careless.mjs'],
  ['the simulator, which gets it as an argument', `careless.mjs ${SECRET}`],
])('no part of a secret is saved or printed in %s', async (_, node) => {
  writeFileSync('careless.mjs', NODE);
  vi.stubEnv('DB_PASSWORD', SECRET);
  const flags = ['--node', node, '--seed', '1', '--faults', 'none', '--duration', '10s'];
  const { exitCode, stdout, stderr } = await command('run', ...flags, '--results', 'out');
  expect(exitCode, stdout + stderr).toBe(1);
  const files = readdirSync('out', { recursive: true, encoding: 'utf8' })
    .filter((name) => statSync(join('out', name)).isFile())
    .map((name) => [name, readFileSync(join('out', name), 'utf8')] as const);
  const forms = [SECRET.slice(0, 9), SECRET.slice(9), btoa(`me:${SECRET}`)];
  const leaking = [...files, ['terminal', stdout + stderr] as const].filter(([, text]) =>
    forms.some((form) => text.includes(form)),
  );
  expect(leaking.map(([name]) => name)).toEqual([]);
  for (const end of ['history.jsonl', 'messages.jsonl', '1.log'])
    expect(files.find(([name]) => name.endsWith(end))?.[1], end).toContain(`\${DB_PASSWORD}`);
});
