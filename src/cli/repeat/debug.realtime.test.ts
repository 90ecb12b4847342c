import { cpSync, existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { execa } from 'execa';
import { afterAll, afterEach, expect, test, vi } from 'vitest';
import { packageFolder } from '../../base/package-folder.ts';
import { writeReport } from '../../report/write.ts';
import { type PlannedRun, type PlanOptions, planRun } from '../../run/plan/plan.ts';
import { executeRun } from '../../run/run.ts';
import { bundledSystem } from '../../systems/index.ts';
import { loadSystem } from '../../user-stores/load-system.ts';
import { temporaryFolder } from '../testing/command.ts';
import { debugRun, requireDebuggable } from './debug.ts';

const { path, remove } = temporaryFolder();
afterAll(remove);
afterEach(() => void vi.restoreAllMocks());

/** A store of one node. It queues objects through a helper, and prints them in a later callback. */
const formatStore = (onRead: string) => `import { createInterface } from 'node:readline';
type Body = { type: string; msg_id: number; key: string; value: unknown; from: unknown; to: unknown };
const values = new Map<string, unknown>();
const outbox: object[] = [];
let reads = 0;
function tx(dest: string, { msg_id }: Body, answer: object): void {
  outbox.push({ src: 'n0', dest, body: { ...answer, in_reply_to: msg_id } });
}
const reply = (dest: string, request: Body, answer: object) => tx(dest, request, answer);
setInterval(() => outbox.splice(0).forEach((message) => console.log(JSON.stringify(message))), 20);
async function onRead(src: string, body: Body) {
  const number = ++reads;
  let value = values.get(body.key) ?? null;
  ${onRead}
  reply(src, body, { type: 'read_ok', value });
}
createInterface({ input: process.stdin }).on('line', (line) => {
  const { src, body } = JSON.parse(line);
  if (body.type === 'read') return void onRead(src, body);
  if (body.type === 'cas' && values.get(body.key) !== body.from) return reply(src, body, { type: 'error', code: 22 });
  if (body.type === 'write' || body.type === 'cas') values.set(body.key, body.value ?? body.to);
  reply(src, body, { type: body.type + '_ok' });
});
`;

async function runStore(name: string, yaml: string, options: Partial<PlanOptions> = {}) {
  const folder = join(path, name);
  writeFileSync(join(folder, 'splitbrain.yaml'), `name: ${name}\n${yaml}`);
  const system = await loadSystem(folder);
  const plan = planRun({ system, seed: 1, faults: [], durationMs: 10_000, rate: 100, ...options });
  const orders = { stop: { stopped: false }, onProgress: () => {}, startedAt: new Date() };
  return { plan, ...(await executeRun({ ...plan, ...orders, results: path, command: '' })) };
}

function runSmallStore(name: string, onRead: string) {
  mkdirSync(join(path, name));
  writeFileSync(join(path, name, 'store.ts'), formatStore(onRead));
  return runStore(name, 'node: store.ts\nnodes: 1');
}

const readSource = (folder: string) =>
  JSON.parse(readFileSync(join(folder, 'source.json'), 'utf8'));

/** The debugger is another process, because this thread is blocked while a node is paused. */
async function debug(run: { plan: PlannedRun; folder: string }, ...args: readonly string[]) {
  const flags = typeof WebSocket === 'undefined' ? ['--experimental-websocket'] : [];
  const script = join(import.meta.dirname, 'testing/attach.mjs');
  let attached: Promise<{ stdout: string }> | undefined;
  let printed = '';
  vi.spyOn(process.stderr, 'write').mockImplementation((text) => {
    printed += text;
    const port = /node inspect 127\.0\.0\.1:(\d+)/.exec(String(text))?.[1];
    if (port !== undefined) attached = execa(process.execPath, [...flags, script, port, ...args]);
    return true;
  });
  await debugRun(run.plan, run.folder);
  return { printed, paused: attached && JSON.parse((await attached).stdout) };
}

test('a wrong answer stops in the callback that queued it, and the page names that line', async () => {
  const run = await runSmallStore('wrong', 'if (number === 40) value = 123456;');
  const text = "reply(src, body, { type: 'read_ok', value });";
  const line = { file: 'store.ts', line: 15, function: 'onRead' };
  expect(readSource(run.folder)).toMatchObject({ ...line, kind: 'answer', node: 'n0', text });
  expect(readFileSync(await writeReport(run.folder), 'utf8')).toMatch(
    /n0 sends the answer that shows the violation at <code[^>]*>store\.ts:15, in onRead</,
  );
  const { printed, paused } = await debug(run, '[number, value]', 'resume');
  expect(printed).toContain(
    'n0 sends the answer that shows the violation at store.ts:15, in onRead',
  );
  expect(paused).toEqual({
    url: expect.stringContaining(pathToFileURL('/wrong/store.ts').pathname),
    line: 15,
    functionName: 'onRead',
    text,
    value: [40, 123456],
  });
});

test('an exception stops in the call that throws it, and the replay ends if the debugger leaves', async () => {
  const onRead = 'if (number === 40) for (const _ of [1, 2]) void onRead(src, body);\n';
  const run = await runSmallStore(
    'throws',
    `${onRead}value = (number === 41 ? null : body).key && value;`,
  );
  expect(readSource(run.folder)).toMatchObject({ kind: 'exception', line: 15 });
  const { printed, paused } = await debug(run, 'number', 'leave');
  expect(paused).toMatchObject({ line: 15, functionName: 'onRead', value: 41 });
  expect(printed).toContain('The replay has ended.');
});

test('a broken rule stops before the vote is decided, in the node that casts it', async () => {
  const server = join(path, 'votes/server.ts');
  cpSync(join(packageFolder(), 'examples/raft-ts'), join(path, 'votes'), { recursive: true });
  writeFileSync(server, readFileSync(server, 'utf8').replace('isFree && isUpToDate', 'isFree'));
  const options = { faults: ['partition', 'crash'], durationMs: 20_000, rate: 30 } as const;
  const run = await runStore('votes', 'node: raft.ts', options);
  const { paused } = await debug(run, '[this.id, body.candidateId, body.term]', 'resume');
  const [voter, candidate, term] = paused.value;
  expect(run.verdict.invariants?.findings[0]?.message).toContain(
    `${voter} voted for ${candidate} in term ${term},`,
  );
  expect(paused.text).toContain('reply(this.onRequestVote(body))');
  expect(readSource(run.folder)).toMatchObject({ kind: 'message', node: voter, line: paused.line });
});

test('a failure without a message to blame says so, and records no line', async () => {
  const run = await runSmallStore('string', "if (number === 40) throw 'no stack';");
  expect(run.verdict.verdict).toBe('violation');
  expect(existsSync(join(run.folder, 'source.json'))).toBe(false);
  const { printed, paused } = await debug(run);
  expect([printed, paused]).toEqual([expect.stringContaining('no line to stop at'), undefined]);
});

test('a replay that goes differently blames no line', async () => {
  const run = await runSmallStore('before', 'if (number === 40) value = 123456;');
  const fixed = await runSmallStore('after', '');
  expect(existsSync(join(fixed.folder, 'source.json'))).toBe(false);
  expect((await debug({ plan: fixed.plan, folder: run.folder })).paused).toBeUndefined();
});

test('other stores are refused', () => {
  expect(() => requireDebuggable(bundledSystem('sim'))).toThrow('Leave out --debug');
});
