import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import type { RunFile } from '../../run/records/results.ts';
import { joinLine } from '../format.ts';
import { Excerpt } from './excerpt.ts';
import { findLogName, readNodeRecords } from './read-records.ts';
import { shortenBody } from './shorten-body.ts';
import { addStepDowns, addUnknownRoles } from './step-downs.ts';

let folder: string;
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'splitbrain-records-'));
  mkdirSync(join(folder, 'nodes'));
  write('observations.jsonl', [{ type: 'start', traceNs: 1000 }]);
});
afterEach(() => rmSync(folder, { recursive: true }));

function write(name: string, lines: readonly unknown[]): void {
  const texts = lines.map((line) => (typeof line === 'string' ? line : JSON.stringify(line)));
  writeFileSync(join(folder, name), `${texts.join('\n')}\n`);
}

function makeRun(cluster = 'sim', evidence = ['raft']): RunFile {
  const system = { evidence, nodeNames: ['n1', 'n2', 'n0'] };
  return { config: { cluster, nodes: [1, 2, 3], system } } as unknown as RunFile;
}

const read = (run = makeRun(), focusNs = 0) => readNodeRecords(folder, run, focusNs);

/** An event that messages have shown, at a time of the run's clock. */
function observe(atNs: number, node: number, term: number, ev: string, fields: object = {}) {
  return { time: atNs + 1000, node, source: 'messages', incarnation: 1, term, ev, ...fields };
}

test('a message is lost only if that was recorded, and a killed run has two halves', async () => {
  const send = (id: number) => ({ time: 1000 + id, from: 'n0', to: 'n1', id, body: { id } });
  write('nodes/messages.jsonl.old', [send(2), send(3)]);
  write('nodes/messages.jsonl', [
    send(4),
    { time: 1020, from: 'n0', to: 'n1', repeated: true, body: { id: 2 } },
    '{"time":1021,"from":"n0","to":"n1","id":5,"body":{"a":{}',
  ]);
  write('nodes/arrivals.jsonl', [
    { time: 1003, id: 3, lost: true },
    { time: 1010, id: 2 },
    { time: 1020, id: 2 },
  ]);
  const line = { file: 'a.ts', line: 1, function: null, text: 'send()' };
  // The replay went differently after message 2.
  const messages = [2, 3].map((id) => [id, 1002, 0]);
  write('nodes/senders.json', [{ lines: [line], messages, answers: [] }]);
  const records = await read();
  expect(records.messages).toEqual([
    { atNs: 2, from: 3, to: 1, body: '{"id":2}', arrivalsNs: [10, 20], source: 0 },
    { atNs: 3, from: 3, to: 1, body: '{"id":3}', arrivalsNs: [] },
    { atNs: 4, from: 3, to: 1, body: '{"id":4}', arrivalsNs: null },
  ]);
  expect([records.sources, records.excerpts]).toEqual([[line], { messages: [2, 4] }]);
});

test('a long body keeps its numbers, and the fields after a long value', () => {
  const long = '72057594037927936011';
  expect(shortenBody(`{"type": "a b", "n": ${long}}`)).toBe(`{"type":"a b","n":${long}}`);
  const entries = JSON.stringify(Array(50).fill({ term: 1 }));
  expect(shortenBody(`{"data":"${'x'.repeat(500)}","entries":${entries},"n":${long}}`)).toBe(
    `{"data":"${'x'.repeat(79)}…","entries":[${'{"term":1},'.repeat(3)}"… 47 more"],"n":${long}}`,
  );
  const fields = Object.fromEntries(Array.from({ length: 99 }, (_, i) => [`f${i}`, i]));
  expect(shortenBody(JSON.stringify({ ...fields, type: 't' }))).toMatch(
    /^{"type":"t","f0":0,.{200,260},"…":"\d+ more"}$/,
  );
});

test('lines of containers and pods are on the clock of the run, without colours', async () => {
  write('observations.jsonl', [{ type: 'start', traceNs: Date.UTC(2026, 0, 1) * 1e6 }]);
  write('nodes/1.log', [
    'no time',
    '2026-01-01T00:00:01.000000002Z \u001b[31mred\u001b[0m',
    'more',
  ]);
  write('nodes/3.log', [`2026-01-01T00:59:59.5+01:00 ${'x'.repeat(900)}`]);
  expect((await read(makeRun('docker'))).output).toMatchObject([
    { atNs: -5e8, node: 3, text: `${'x'.repeat(399)}…` },
    { atNs: 1_000_000_002, node: 1, text: 'red' },
    { atNs: 1_000_000_002, node: 1, text: 'more' },
  ]);
});

test('a simulated log counts from the start of the run only if the run says so', async () => {
  write('nodes/1.log', ['1970-01-01T00:00:01.500Z a']);
  expect((await read()).output[0]?.atNs).toBe(1.5e9 - 1000);
  write('observations.jsonl', [{ type: 'start', traceNs: 1000, logNs: 0 }]);
  expect((await read()).output[0]?.atNs).toBe(1.5e9);
});

test('a log is named after its node if the folder has that file', () => {
  write('nodes/3.log', ['a']);
  expect([1, 3].map((node) => findLogName(folder, makeRun(), node))).toEqual([null, '3.log']);
  write('nodes/n0.log', ['a']);
  expect(findLogName(folder, makeRun(), 3)).toBe('n0.log');
});

test('an old leader leads until it shows otherwise, and elections give the terms of entries', async () => {
  const accept = (atNs: number, node: number, term: number, from: number, index: number) =>
    observe(atNs, node, term, 'acknowledge', { index, cause: { from, lastIndex: index } });
  write('nodes/raft.jsonl', [
    ...[1, 2].map((node) => observe(0, node, 0, 'start')),
    observe(1, 1, 1, 'term'),
    observe(1, 1, 1, 'role', { role: 'leader', lastIndex: 0, lastTerm: 0 }),
    observe(2, 2, 1, 'term'),
    accept(2, 2, 1, 1, 2),
    observe(3, 2, 2, 'role', { role: 'leader', lastIndex: 2, lastTerm: 1 }),
    observe(4, 1, 2, 'term'),
    accept(4, 1, 2, 2, 3),
    observe(5, 2, 2, 'commit', { index: 3 }),
    observe(6, 2, 2, 'start'),
  ]);
  const { roles, logs } = await read();
  const tell = (node: number) =>
    roles
      .filter((role) => role.node === node)
      .map((role) => `${role.atNs} ${role.role} ${role.term}`);
  expect(tell(1)).toEqual(['0 null 0', '1 leader 1', '4 follower 2']);
  expect(tell(2)).toEqual(['0 null 0', '2 follower 1', '3 leader 2', '6 null 2']);
  const first = [1, 1];
  expect(logs.filter(({ node }) => node === 2)).toEqual([
    { atNs: 2, node: 2, lastIndex: 2, commitIndex: null, terms: [first] },
    { atNs: 4, node: 2, lastIndex: 3, commitIndex: null, terms: [first, [3, 2]] },
    { atNs: 5, node: 2, lastIndex: 3, commitIndex: 3 },
    { atNs: 6, node: 2, lastIndex: 3, commitIndex: null },
  ]);
});

test('several groups, bare elections and skewed clocks show no roles', async () => {
  const elect = (fields: object) => observe(1, 1, 1, 'role', { role: 'leader', ...fields });
  write('nodes/raft.jsonl', [observe(0, 1, 0, 'start'), elect({ group: 'a' }), elect({})]);
  expect((await read()).roles).toEqual([]);
  write('nodes/raft.jsonl', [elect({ source: 'logs' })]);
  expect((await read()).roles).toEqual([]);

  write('nodes/1.jsonl', [elect({ source: undefined })]);
  const count = async (cluster: string) => (await read(makeRun(cluster, ['traces']))).roles.length;
  expect(await count('docker')).toBe(1);
  const fault = { id: 'f1', kind: 'skew', state: 'done' };
  write('observations.jsonl', [
    { type: 'start', traceNs: 1000 },
    { type: 'fault', fault },
  ]);
  expect([await count('docker'), await count('sim')]).toEqual([0, 1]);
});

test('an excerpt of logs begins with the log of each node', async () => {
  const save = (atNs: number, node: number) =>
    observe(atNs, node, 1, 'log', { source: 'state lines', lastIndex: atNs, lastTerm: 0 });
  write('nodes/raft.jsonl', [
    save(1, 2),
    ...Array.from({ length: 61_000 }, (_, i) => save(i + 1, 1)),
  ]);
  const { logs, excerpts } = await read(makeRun(), Number.POSITIVE_INFINITY);
  expect(excerpts).toEqual({ logs: [1001, 61_000] });
  expect(logs.filter(({ node }) => node === 2)).toEqual([
    { atNs: 1001, node: 2, lastIndex: 1, commitIndex: null, terms: [] },
  ]);
});

test.each([
  [5000, { count: 101 }, [4920, 5020]],
  [10, { count: 101 }, [0, 100]],
  [5000, { count: 1000, size: 202, measure: () => 2 }, [4920, 5020]],
  [5000, { count: 10_000 }, undefined],
])('an excerpt around %i with %j covers %j', (focusNs, budget, span) => {
  const excerpt = new Excerpt(focusNs, budget);
  // Each of two files is in order.
  for (const first of [0, 1])
    for (let atNs = first; atNs < 10_000; atNs += 2) excerpt.add({ atNs });
  const kept = excerpt.finish();
  expect([kept.span, kept.items.length]).toEqual([span, span ? 101 : 10_000]);
});

test('a leader has stepped down once it sends a later term, unless that is of a pre-vote or an entry', () => {
  const leads = { atNs: 1, node: 1, role: 'leader', term: 3 } as const;
  const bodies = [
    '{"type":"preVoteReply","term":4}',
    '{"entries":[{"term":9}]}',
    '{"term":3}',
    '{"term":5,"success":false}',
    '{"term":5,"success":false}',
  ];
  const sent = bodies.map((body, at) => ({ atNs: 2 + at, from: 1, to: 2, body, arrivalsNs: null }));
  expect(addStepDowns([leads], sent)).toEqual([
    leads,
    { atNs: 5, node: 1, role: 'follower', term: 5 },
  ]);
});

test('after a higher term arrives, a role lasts only as long as the node shows its old term', () => {
  const leads = { atNs: 1, node: 1, role: 'leader', term: 3 } as const;
  const follows = { atNs: 9, node: 1, role: 'follower', term: 4 } as const;
  const get = (body: string, ...arrivalsNs: number[]) => ({
    atNs: 2,
    from: 2,
    to: 1,
    body,
    arrivalsNs,
  });
  const harmless = [get('{"term":3}', 3), get('{"type":"PreVote","term":4}', 3), get('{"term":4}')];
  const messages = [...harmless, get('{"term":4}', 5, 8)];
  const unknown = { ...leads, role: null, atNs: 5 };
  expect(addUnknownRoles([leads, follows], messages)).toEqual([leads, unknown, follows]);
  const goesOn = { atNs: 7, from: 1, to: 2, body: '{"term":3}', arrivalsNs: [] };
  expect(addUnknownRoles([leads], [...messages, goesOn])).toEqual([leads, { ...unknown, atNs: 7 }]);
});

test('a line of JSON begins with its message, also if a long field comes before that', async () => {
  const lines = [{ stack: 'x'.repeat(5000), message: 'lost the lease' }, { index: 7 }];
  write(
    'nodes/1.log',
    lines.map((line) => `1970-01-01T00:00:01Z ${JSON.stringify(line)}`),
  );
  expect((await read()).output.map(joinLine)).toEqual([
    expect.stringMatching(/^lost the lease {"stack":"x+…$/),
    '{"index":7}',
  ]);
});

test('only the first entry of a kind on any node is unusual, also far from the failure in a long log', async () => {
  const log = (...entries: (readonly [ms: number, text: string])[]) =>
    entries.map(([ms, text]) => `${new Date(ms).toISOString()} ${text}`);
  const chatter = Array.from({ length: 21_000 }, (_, at) => [9000 + at, `request ${at}`] as const);
  write('nodes/1.log', log([0, 'request 0'], [0, 'WARN no password'], [3000, 'lost peer 2']));
  write(
    'nodes/2.log',
    log([2000, 'lost peer 1'], [4000, 'WARN no password'], [5000, 'ERROR gap']).concat(
      log([5000, '\tat acme.Log.add(Log.java:7)'], [5000, ''], ...chatter),
    ),
  );
  const { output } = await readNodeRecords(folder, makeRun('sim'), 30e9);
  expect(output.filter(({ isUnusual }) => isUnusual)).toMatchObject([
    { node: 2, text: 'lost peer 1', alike: 2 },
    { node: 2, text: 'ERROR gap', level: 'error', stack: ['\tat acme.Log.add(Log.java:7)'] },
  ]);
});
