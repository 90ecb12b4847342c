import { expect, test } from 'vitest';
import type { HistoryFileOptions } from '../../event-stream.ts';
import { EVENTS, JSONS, PYTHON, read } from '../../testing/read-log.ts';

test.each<[string, readonly string[]]>([
  [
    'a log',
    ['2026-03-02 10:14:59 INFO go', ...JSONS.map((json) => `2026-03-02 10:15:00 INFO ${json}`)],
  ],
  ['JSON', ['go', '', ...JSONS]],
  [
    'logfmt',
    [
      'INFO go',
      ...EVENTS.map(({ process, type, f, value }) => {
        return `process=${process} type=${type} f=${f} value=${JSON.stringify(value)}`;
      }),
    ],
  ],
  ['objects of Python', ['collected 1 item', ...PYTHON]],
])('%s may begin with a line about something else', async (_, lines) => {
  expect(await read(lines)).toMatchObject({ verdict: 'violation', format: 'log', skipped: 1 });
});

const PROSE = Array<string>(50).fill('Some words about something else.');

test('a document is refused, although its examples are events', async () => {
  await expect(read(['# Title', ...PROSE, '```sh', ...JSONS, '```', ...PROSE])).rejects.toThrow(
    'a.log:52: expected a history, got a Markdown document',
  );
});

test.each<[string, readonly string[], HistoryFileOptions?]>([
  ['a log with few events', [...PROSE, ...JSONS, ...PROSE]],
  ['a log that quotes Markdown', [...PROSE, '```', 'code', '```', ...JSONS, '```']],
  ['a history that was copied with its fences', ['My history:', '```', ...JSONS, '```']],
  ['a document with --format log', [...PROSE, '```', ...JSONS, '```'], { format: 'log' }],
])('%s is checked', async (_, lines, options = {}) => {
  expect(await read(lines, options)).toMatchObject({ verdict: 'violation' });
});

test('a log that begins in the middle of an event is refused', async () => {
  for (const rest of ['"}', 'ue":7}', ' 7}', '}']) {
    for (const lines of [JSONS, PYTHON, JSONS.map((json) => `INFO ${json}`)]) {
      await expect(read([`x${rest}`, ...lines])).rejects.toThrow(
        'a.log:1: expected a history, got the end of an event',
      );
    }
  }
});

test('errors are kept, also under their short name', async () => {
  for (const error of ['error', 'err']) {
    const failed = { ...EVENTS[3], type: 'fail', value: undefined, [error]: 'not-found' };
    const lines = [...EVENTS.slice(0, 3), failed].map((event) => JSON.stringify(event));
    expect(await read(lines, { fields: 'f=f' })).toMatchObject({ verdict: 'violation' });
  }
});

test('a call that returned with an error may have happened', async () => {
  const late = [EVENTS[0], { ...EVENTS[1], type: 'OK', err: 'timeout' }, EVENTS[2], EVENTS[3]];
  const lines = late.map((event) => JSON.stringify(event));
  expect(await read(lines, { fields: 'f=f' })).toMatchObject({ verdict: 'valid' });
});

test('operations that were logged at their end overlap if they took that long', async () => {
  const reading = (dur: string) => [
    JSON.stringify({ f: 'write', value: 7, time: '2026-03-02T10:15:01Z', dur: '20ms' }),
    JSON.stringify({ f: 'read', value: null, time: '2026-03-02T10:15:02Z', dur }),
  ];
  const fields = 'callAt=time-dur,returnAt=time';
  expect(await read(reading('999ms'), { fields })).toMatchObject({ verdict: 'violation' });
  expect(await read(reading('1.01s'), { fields })).toMatchObject({ verdict: 'valid' });
});

test('a client may go on after an unknown outcome', async () => {
  const types = ['invoke', 'info', 'invoke', 'ok', 'invoke', 'ok'];
  const lines = types.map((type, at) => {
    const read = { process: 0, type, f: 'read', value: at === 3 || at % 2 === 0 ? null : 7 };
    return JSON.stringify(at < 2 ? { ...read, f: 'write', value: 7 } : read);
  });
  expect(await read(lines, { fields: 'f=f' })).toMatchObject({ verdict: 'valid' });
});

test.each<[string, string | undefined, readonly string[]]>([
  ['expected a whole event', 'f=f', [...JSONS, '{"process":1,"type":"ok","f":"re']],
  ...[
    '{ process: 1, type: "ok", f: "read", value: [Object] }',
    '%{f: :read, type: :ok, value: #PID<0.9.0>}',
  ].map((line): [string, undefined, string[]] => [
    'expected a whole event',
    undefined,
    [`{ process: 0, type: 'invoke', f: 'read' }`, line],
  ]),
  ['expected f to name the operation of this ok', 'f=f', [...JSONS, '{"process":1,"type":"ok"}']],
  ['expected op to name the operation of this invoke', 'f=op', JSONS],
  ['holds no events; expected records with op, and kind', 'f=op,type=kind', JSONS],
  [
    'expected start and took to be numbers in one unit',
    'callAt=start,returnAt=start+took',
    ['{"f":"read","start":"2026-03-02T10:15:00Z","took":5}'],
  ],
  ['expected quotes around values', undefined, ['process=0 type=invoke f=write value=new york']],
  ['expected 4 cells', undefined, ['process,type,f,value', '0,invoke,write,7', '0,ok']],
  ['holds only 4 events among 5000', 'f=f', [...JSONS, ...Array<string>(5_000).fill('GET /')]],
  ['mysql --batch', undefined, ['+----+---+', '| id | f |', '+----+---+']],
  ['psql --csv', undefined, [' id | f ', '----+---', '  1 | read']],
  ['json.Marshal', undefined, ['{Process:0 Type:invoke F:write Value:new york}']],
  ['a table without the names', undefined, ['0,invoke,write,7', '0,ok,write,7']],
  ["to_json(FILE, orient='records'", undefined, ['{"process":{"0":1,"1":1},"type":{"0":"ok"}}']],
  ...[
    ['- process: 0', '  type: invoke'],
    ['# My test', 'operations:', '  - process: 0', '    type: invoke'],
    ['---', 'store: etcd', 'events:', '- {process: 0, type: invoke}'],
    ['process: 0', 'type: invoke', '---', 'process: 0', 'type: ok'],
    Array<string>(1_000).fill('#').concat('- f: read'),
  ].map((lines): [string, undefined, string[]] => ['yq', undefined, lines]),
  ...[
    ['| process | f |', '|--------:|---|', '| 0 | read |'],
    ['# My test', '', '| process | f |', '| :-- | --- |', '| 0 | read |'],
    ['process | f', '--- | ---', '0 | read'],
  ].map((lines): [string, undefined, string[]] => ['a table in Markdown', undefined, lines]),
])('refused: %s', async (problem, fields, lines) => {
  await expect(read(lines, fields === undefined ? {} : { fields })).rejects.toThrow(problem);
});

test('a named field that no event has is reported', async () => {
  expect(await read(JSONS, { fields: 'value=vale' }).catch(String)).toContain('value');
  expect((await read(JSONS, { fields: 'f=f,time=at' })).missing).toEqual(['time']);
});

test.each([
  ['f', "expected fields like f=op,value=arg, got 'f'"],
  ['proces=client', 'expected a field (process,'],
  ['f=op,f=name', 'the field f is mapped twice'],
])('--fields %s is refused', async (fields, problem) => {
  await expect(read(JSONS, { fields })).rejects.toThrow(problem);
});

test('a program may leave null out, if it is said', async () => {
  const lines = JSONS.map((line) => line.replace(',"value":null', ''));
  await expect(read(lines)).rejects.toThrow('--fields optional=value if the file leaves null out');
  expect(await read(lines, { fields: 'optional=value' })).toMatchObject({ verdict: 'violation' });
  await expect(read(lines, { fields: 'optional=arg' })).rejects.toThrow("got 'arg'");
});
