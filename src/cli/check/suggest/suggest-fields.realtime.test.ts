import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { afterAll, expect, test, vi } from 'vitest';
import { commandFed, temporaryFolder, workInTemporaryFolder } from '../../testing/command.ts';
import { commandHere } from '../../testing/command-here.ts';
import { normalize } from '../../testing/transcript.ts';

workInTemporaryFolder();

const { path, remove } = temporaryFolder();
afterAll(remove);
// If npm started the tests, messages would suggest `npx splitbrain` instead of `node`.
vi.stubEnv('npm_execpath', undefined);
afterAll(() => void vi.unstubAllEnvs());

type Event = Readonly<Record<string, unknown>>;

/** 1 is written, then null is read. */
const EVENTS: readonly Event[] = [
  { process: 0, type: 'invoke', f: 'write', key: 'x', value: 1 },
  { process: 0, type: 'ok', f: 'write', key: 'x', value: 1 },
  { process: 1, type: 'invoke', f: 'read', key: 'x', value: null },
  { process: 1, type: 'ok', f: 'read', key: 'x', value: null },
];
const AT = '2026-03-02T10:15:0';

function renamed(names: Readonly<Record<string, string>>, event: Event): Event {
  return Object.fromEntries(
    Object.entries(event).map(([name, value]) => [names[name] ?? name, value]),
  );
}

function fileOf(name: string, lines: readonly (string | Event)[]): string {
  const file = join(path, name);
  const text = lines.map((line) => (typeof line === 'string' ? line : JSON.stringify(line)));
  writeFileSync(file, `${text.join('\n')}\n`);
  return file;
}

/** Runs the command at the end of a message, as it is typed. */
async function typed(message: string): Promise<string> {
  const command =
    /(?:^|: )((?:awk [^\n]* )?node [^\n]*check [^\n]*--(?:fields|json)\b[^\n]*)$/m.exec(
      message,
    )?.[1];
  if (command === undefined) throw new Error(`no command in: ${message}`);
  const { stdout, stderr } = await execa('sh', ['-c', command], { stdin: 'ignore', reject: false });
  return `${stdout}\n${stderr}`;
}

test('the printed command knows where the errors of gRPC are', async () => {
  const operation = (method: string, value: string, start_ns: number, code: string) => {
    return { client: 0, method, key: 'a', value, start_ns, end_ns: start_ns + 5, code };
  };
  for (const error of ['DeadlineExceeded', 'ConnReset']) {
    const operations = [
      operation('put', '1', 10, 'OK'),
      operation('put', '2', 20, error),
      operation('get', '1', 30, 'OK'),
    ];
    const file = fileOf('grpc.jsonl', operations);
    const { stderr } = await commandHere('check', file, '--model', 'kv');
    expect(stderr).toContain(',error=code');
    expect(await typed(stderr)).toContain('valid: ');
  }
});

const CALL_AND_RETURN = EVENTS.map((event) => {
  return {
    ...renamed({ type: 'msg', f: 'op' }, event),
    msg: event.type === 'ok' ? 'return' : 'call',
  };
});
const OPERATIONS = [
  { client: 'a', operation: 'write', key: 'x', argument: 1, result: null, start: 1.5, end: 2.5 },
  { client: 'b', operation: 'read', key: 'x', argument: null, result: null, start: 3.5, end: 4.5 },
];

test.each<[string, readonly (string | Event)[]]>([
  ['other names', EVENTS.map((event) => renamed({ f: 'op', process: 'clientId' }, event))],
  [
    'the type as the message',
    EVENTS.map((event) => ({ level: 'info', ...renamed({ type: 'message' }, event) })),
  ],
  ['other types', CALL_AND_RETURN],
  [
    'other operations',
    EVENTS.map((event) => ({ ...event, f: event.f === 'read' ? 'GET' : 'SET' })),
  ],
  ['an object in a record', EVENTS.map((op, at) => ({ time: `${AT}${at}Z`, msg: 'op', op }))],
  ['text in a record', EVENTS.map((event) => ({ log: JSON.stringify(event), stream: 'stdout' }))],
  [
    'other records',
    [{ level: 'info', msg: 'connected' }, ...EVENTS, 'WARN slow', ...EVENTS.slice(2)],
  ],
  [
    'records of loguru',
    EVENTS.map((extra, at) => {
      const time = { repr: `${AT}${at}+00:00`, timestamp: 1_772_446_500 + at / 4 };
      return { text: 'op\n', record: { extra, time, process: { id: 7, name: 'MainProcess' } } };
    }),
  ],
  ['operations', OPERATIONS],
  ['a list on several lines', [JSON.stringify(OPERATIONS, null, 2)]],
  [
    'CSV',
    [
      'Client,Action,Key,Phase,Val',
      ...['0,write,x,start,1', '0,write,x,end,1', '1,read,x,start,', '1,read,x,end,'],
    ],
  ],
  [
    'logfmt',
    EVENTS.map(
      ({ process, type, f, value }) => `msg=${type} client=${process} op=${f} value=${value}`,
    ),
  ],
])('the printed command reads %s', async (_, lines) => {
  const { stderr, exitCode } = await commandHere('check', fileOf("it's a.log", lines));
  expect(exitCode).toBe(64);
  expect(await typed(stderr)).toMatch(/^violation: .*✗[^\n]* read (?:x)? *→ null/s);
});

test('the printed command has all files and options', async () => {
  mkdirSync(join(path, 'clients'));
  const files = [0, 1].map((client) => {
    const events = EVENTS.filter(({ process }) => process === client);
    const lines = events.map((event, at) => ({
      ...renamed({ f: 'op', process: 'worker' }, event),
      ts: `${AT}${at * 3 + client}Z`,
    }));
    return fileOf(`clients/${client}.jsonl`, lines);
  });
  const { stderr } = await commandHere('check', ...files, '--initial-value', '5', '--merge');
  const command = stderr.split('\n').at(-1) ?? '';
  expect(command).toContain(
    `${files.join(' ')} --initial-value 5 --fields f=op,process=worker --merge`,
  );
  expect(await typed(stderr)).toContain('read null from x');
  const folder = await commandHere('check', join(path, 'clients'));
  expect(await typed(folder.stderr)).toMatch(/^valid: |^violation: /);
});

test('for standard input, the message has the option', async () => {
  const lines = EVENTS.map((event) => `${JSON.stringify(renamed({ f: 'op' }, event))}\n`).join('');
  const { stderr } = await commandFed(lines, 'check', '-');
  expect(normalize(stderr)).toMatchInlineSnapshot(
    `"splitbrain: standard input:1: expected f to be the operation's name, got nothing; its fields seem to have different names or paths; add to this command: --fields f=op"`,
  );
  const { stdout } = await commandFed(lines, 'check', '-', '--fields', 'f=op');
  expect(stdout).toMatch(/^violation: /);
});

test('for standard input, the message also has the names of operations', async () => {
  const lines = EVENTS.map((event) => `${JSON.stringify(event)}\n`).join('');
  const text = lines.replaceAll('write', 'set').replaceAll('read', 'get');
  expect((await commandFed(text, 'check', '-')).stderr).toContain('--fields write=set,read=get');
  const { stdout } = await commandFed(text, 'check', '-', '--fields', 'write=set,read=get');
  expect(stdout).toMatch(/^violation: /);
});

test('the printed command leaves out lines that were delivered twice', async () => {
  const lines = EVENTS.map((event, at) => ({ time: at, ...event }));
  const some = lines.flatMap((line, at) => (at === 2 ? [line, line] : [line]));
  const messages: string[] = [];
  for (const twice of [some, [...lines, ...lines]]) {
    const { stderr } = await commandHere('check', fileOf('twice.jsonl', twice), '--json');
    // The command is left out: whether its path is quoted depends on the machine.
    messages.push(normalize(stderr, path).replace(/awk .*/, 'awk …'));
    expect(await typed(stderr)).toContain('"verdict":"violation"');
  }
  expect(messages).toMatchInlineSnapshot(`
    [
      "splitbrain: <folder>/twice.jsonl:4: event 3: process 1 invokes read while its read of event 2 is open; expected that operation to complete first; the line is the same as line 3; to leave out repeated lines, run: awk …",
      "splitbrain: <folder>/twice.jsonl:5: event 4: process 0 invokes write at 0 ns, before its last operation returned at 1 ns; expected the times of a process never to decrease; several clients need different processes, or files that are checked with --merge; the line is the same as line 1; to leave out repeated lines, run: awk …",
    ]
  `);
});
