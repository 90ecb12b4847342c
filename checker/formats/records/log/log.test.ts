import { inspect } from 'node:util';
import { expect, test } from 'vitest';
import { EVENTS, JSONS, PYTHON, read } from '../../testing/read-log.ts';

/** Event times in seconds: from a single recorder, and from two whose files were concatenated. */
const IN_ORDER = [1, 2, 3, 4];
const OVERLAPPING = [1, 9, 3, 4];

test.each<[string, (time: number, event: number) => string]>([
  ['behind a date', (time, event) => `2026-03-02T10:15:0${time}Z INFO op ${JSONS[event]}`],
  ['of kubectl', (time, event) => `[pod/a] 2026-03-02T10:15:0${time}.5Z ${JSONS[event]}`],
  ['of Go', (time, event) => `2026/03/02 10:15:0${time} op=${JSONS[event]} done={n: 1}`],
  ['of Python', (time, event) => `2026-03-02 10:15:0${time},123 INFO ${PYTHON[event]}`],
])('a log %s has the time of each line', async (_, lineOf) => {
  const lines = (times: readonly number[]) => times.map(lineOf);
  expect(await read(lines(IN_ORDER))).toMatchObject({ verdict: 'violation', format: 'log' });
  expect(await read(lines(OVERLAPPING))).toMatchObject({ verdict: 'valid', skipped: 0 });
});

test.each<[string, readonly string[]]>([
  ['dicts of Python', PYTHON],
  ['a list of Python on several lines', [`[${PYTHON.join(',\n ').replaceAll(", '", ",\n  '")}]`]],
  ['objects that console.log printed', EVENTS.map((event) => inspect(event))],
  ['a list that console.log printed', [inspect(EVENTS)]],
  ['objects on several lines', EVENTS.map((event) => inspect(event, { breakLength: 1 }))],
  [
    'hashes of Ruby',
    ['invoke :write "a, b"', 'ok :write "a, b"', 'invoke :read nil', 'ok :read nil'].map((line) => {
      const [, type, f, value] = /^(\w+) (:\w+) (.*)$/.exec(line) ?? [];
      return `{:process=>${f === ':read' ? 1 : 0}, :type=>:${type}, :f=>${f}, :value=>${value}}`;
    }),
  ],
  [
    'dataclasses',
    EVENTS.map(({ process, type, f, value }) => {
      return `Event(process=${process}, type='${type}', f='${f}', value=${value === null ? 'None' : `'${value}'`})`;
    }),
  ],
  [
    'dataclasses with enums and dates',
    EVENTS.map(({ process, type, f, value }, at) => {
      const time = `datetime.datetime(2026, 3, 2, 10, 15, ${at}, tzinfo=datetime.timezone.utc)`;
      return `Event(process=${process}, type=<Type.${type}: '${type}'>, f='${f}', value=${value === null ? 'None' : 7}, time=${time})`;
    }),
  ],
  [
    'objects of JavaScript with dates and integers of any size',
    EVENTS.map((event, at) => {
      const value = event.value === null ? null : 9_007_199_254_740_993n;
      return inspect({ ...event, value, time: new Date(1_772_446_500_000 + at) });
    }),
  ],
  [
    'maps of Elixir',
    EVENTS.map(({ process, type, f, value }, at) => {
      const answer =
        type === 'ok' ? `{:ok, ${value === null ? 'nil' : 7}}` : value === null ? 'nil' : 7;
      return `%{f: :${f}, process: ${process}, type: :${type}, value: ${answer}, time: ~U[2026-03-02 10:15:0${at}.5Z]}`;
    }),
  ],
  [
    'structs of Rust',
    EVENTS.map(({ process, type, f, value }) => {
      const answer = value === null ? 'None' : 'Some(7)';
      return `Event { process: ${process}, type: "${type}", f: "${f}", value: ${type === 'ok' ? `Ok(${answer})` : answer} }`;
    }),
  ],
  [
    'logfmt',
    EVENTS.map(({ process, type, f, value }) => {
      return `level=info msg="an op" process=${process} type=${type} f=${f} value=${value === null ? '<nil>' : `"${value}"`}`;
    }),
  ],
  [
    'CSV',
    [
      'process,type,f,value',
      '0,invoke,write,"a, b"',
      '0,ok,write,"a, b"',
      '1,invoke,read,',
      '1,ok,read,',
    ],
  ],
  [
    'CSV of Excel with capitals',
    [
      '"Process";"Type";"F";"Value"',
      '0;invoke;write;a',
      '0;ok;write;a',
      '1;invoke;read;',
      '1;ok;read;NULL',
    ],
  ],
  [
    'CSV with truth values of Python and spreadsheets',
    [
      'process,f,input,output,callAt,returnAt,timeout',
      '0,write,7,,1,2,False',
      '0,write,8,,3,4,True',
      '1,cas,"[7,9]",TRUE,5,6,False',
      '1,read,,8,7,8,False',
      '1,read,,9,9,10,FALSE',
    ],
  ],
  [
    'CSV of a spreadsheet with decimal commas',
    [
      'time;process;type;f;value',
      '0,5;0;invoke;write;7',
      '1;0;ok;write;7',
      '1,25;1;invoke;read;',
      '1,5;1;ok;read;',
    ],
  ],
  [
    'TSV of operations',
    [
      'process\tf\tinput\toutput\tcallAt\treturnAt',
      '0\twrite\t7\t\\N\t1\t2',
      '1\tread\t\t\\N\t3\t4',
    ],
  ],
  [
    'exports of MongoDB',
    EVENTS.map((event, at) => {
      const time = { $date: `2026-03-02T10:15:0${at}Z` };
      // MongoDB drivers store integers in several types.
      const value =
        event.value === null ? null : { [at === 0 ? '$numberInt' : '$numberLong']: '7' };
      return JSON.stringify({ _id: { $oid: `${at}` }, ...event, time, value });
    }),
  ],
])('%s need no option', async (_, lines) => {
  const { verdict, format, skipped } = await read(lines);
  expect({ verdict, format, skipped }).toEqual({ verdict: 'violation', format: 'log', skipped: 0 });
});

function createSpan(name: string, second: number, intValue: string) {
  const [startTimeUnixNano, endTimeUnixNano] = [0, 5].map(
    (ms) => `177244650${second}00${ms}000000`,
  );
  const attributes = [
    { key: 'process', value: { intValue: `${second}` } },
    { key: 'value', value: { intValue } },
  ];
  const span = { name, startTimeUnixNano, endTimeUnixNano, attributes, status: {} };
  return { resourceSpans: [{ scopeSpans: [{ scope: { name: 'client' }, spans: [span] }] }] };
}

test.each<[string, string, readonly unknown[]]>([
  [
    'other names',
    'f=op,process=client',
    EVENTS.map(({ f, process, ...rest }) => ({ ...rest, op: f, client: process })),
  ],
  ['a property', 'f=event.f', EVENTS.map((event) => ({ level: 30, msg: 'op', event }))],
  ['text in a property', 'f=log.f', JSONS.map((log) => ({ log: `INFO ${log}\n`, type: 'log' }))],
  ['a name with dots', 'f=op.name', EVENTS.map(({ f, ...rest }) => ({ ...rest, 'op.name': f }))],
  [
    'lists in lists',
    'f=_source.f',
    [{ hits: { total: 4, hits: EVENTS.map((_source) => ({ _source })) } }],
  ],
  [
    'other words',
    'type=msg,invoke=call,ok=return,write=SET,read=GET',
    EVENTS.map(({ type, f, ...rest }) => {
      return { ...rest, msg: type === 'ok' ? 'return' : 'call', f: f === 'read' ? 'GET' : 'SET' };
    }),
  ],
  [
    'operations whose answer is called result',
    'f=op,input=arg,output=result,callAt=start,returnAt=end',
    [
      { op: 'write', arg: 7, result: null, status: 'ok', start: 1, end: 2 },
      { op: 'read', arg: null, result: 8, status: 'ok', start: 3, end: 4 },
    ],
  ],
  [
    'lists of arguments',
    'input=args,output=result',
    [
      { f: 'write', args: [7], callAt: 1, returnAt: 2 },
      { f: 'cas', args: [7, 8], callAt: 3, returnAt: 4 },
      { f: 'read', args: [], result: 7, callAt: 5, returnAt: 6 },
    ],
  ],
  [
    'operations that say how long they took',
    'callAt=start,returnAt=start+took',
    [
      { f: 'write', value: 7, start: 1, took: 0.5 },
      { f: 'read', value: 8, start: 2, took: 0.5 },
    ],
  ],
  [
    'the same in nanoseconds since 1970',
    'callAt=start,returnAt=start+took',
    [
      { f: 'write', value: 7, start: '1772446500000000001', took: 5 },
      { f: 'read', value: 8, start: '1772446500000000007', took: 5 },
    ],
  ],
  [
    'enums, results and durations of Rust',
    'f=op,write=Write,read=Read,process=client,output=result,callAt=start,returnAt=end',
    [
      { op: { Write: { key: 'x', value: 7 } }, result: { Ok: null }, secs: 1 },
      { op: { Write: { key: 'x', value: 8 } }, result: { Err: 'Timeout' }, secs: 2 },
      { op: { Read: { key: 'x' } }, result: { Ok: 8 }, secs: 4 },
      { op: { Read: { key: 'x' } }, result: { Ok: 7 }, secs: 5 },
    ].map(({ secs, ...rest }, client) => {
      return { ...rest, client, start: { secs, nanos: 5_000 }, end: { secs, nanos: 500_000_000 } };
    }),
  ],
  ...[
    ['a date and ns', 'time-dur:ns', '2026-03-02T10:15:01.5+01:00', '2026-03-02T10:15:02Z', 9e8],
    ['a date and a text', 'time-dur', '2026-03-02 10:15:01.5', '2026-03-02 10:15:02', '400.5ms'],
    ['seconds since 1970 and ms', 'time-dur:ms', 1_772_446_500.5, 1_772_446_501, 400],
    ['the same unit', 'time-dur', 7, 9, 1],
  ].map(([name, callAt, first, second, dur]): [string, string, object[]] => [
    `operations that were logged at their end, with ${name}`,
    `callAt=${callAt},returnAt=time`,
    [
      { f: 'write', value: 7, time: first, dur },
      { f: 'read', value: 8, time: second, dur },
    ],
  ]),
  [
    'spans of OpenTelemetry',
    'f=name,callAt=startTimeUnixNano,returnAt=endTimeUnixNano,process=attributes.process,value=attributes.value',
    [createSpan('write', 1, '7'), createSpan('write', 2, '8'), createSpan('read', 3, '7')],
  ],
  [
    'arguments and answers apart',
    'input=arg,output=result',
    EVENTS.map(({ value, ...rest }) => ({
      ...rest,
      [rest.type === 'ok' ? 'result' : 'arg']: value,
    })),
  ],
])('--fields finds events with %s among other records', async (_, fields, objects) => {
  const lines = objects.map((object) => JSON.stringify(object));
  expect(await read(lines, { fields })).toMatchObject({
    verdict: 'violation',
    skipped: 0,
    missing: [],
  });
  const mixed = ['Listening on {n1,n2}', ...lines, '{"level":"info","msg":"bye"}'];
  expect(await read(mixed, { fields })).toMatchObject({ verdict: 'violation', skipped: 2 });
  const pretty = JSON.stringify(objects, null, 2).split('\n');
  expect(await read(pretty, { fields })).toMatchObject({ verdict: 'violation' });
});

test.each<[string, (event: Readonly<Record<string, unknown>>, key: string) => string]>([
  ['logfmt', ({ process, type, f }, key) => `process=${process} type=${type} f=${f} key=${key}`],
  ['objects of JavaScript', (event, key) => inspect({ ...event, key: BigInt(key) })],
  ['exports of MongoDB', (event, key) => JSON.stringify({ ...event, key: { $numberLong: key } })],
])('long integers are different keys in %s', async (_, lineOf) => {
  const keys = ['7253814659273482241', '7253814659273482242'];
  const locks = EVENTS.map(({ process, type }) => ({ process, type, f: 'acquire' }));
  const lines = locks.map((event, at) => lineOf(event, keys[at < 2 ? 0 : 1] ?? ''));
  expect((await read(lines, {}, 'lock')).verdict).toBe('valid');
});
