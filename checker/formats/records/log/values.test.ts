import { expect, test } from 'vitest';
import { read } from '../../testing/read-log.ts';

/**
 * Each case writes two different texts that could be mistaken for one number, and reads the first.
 */
const DIFFERENT_TEXTS: readonly (readonly [string, string])[] = [
  ['1.10', '1.1'],
  ['12e4', '120000'],
  ['5.0', '5'],
  ['+5', '5'],
  ['007', '7'],
  ['1_000', '1000'],
  ['1e400', '1E400'],
  ['True', 'true'],
];

test.each(DIFFERENT_TEXTS)('the keys %s and %s are two registers', async (first, other) => {
  const rows = [
    ['write', first, 'a'],
    ['write', other, 'b'],
    ['read', first, 'a'],
  ].flatMap(([f, key, value]) => ['invoke', 'ok'].map((type) => [type, f, key, value]));
  const logfmt = rows.map(([type, f, key, value]) => {
    return `process=1 type=${type} f=${f} k=${key} value=${value}`;
  });
  const csv = ['process,type,f,k,value', ...rows.map((row) => `1,${row.join(',')}`)];
  for (const lines of [logfmt, csv]) {
    expect(await read(lines, { fields: 'key=k' })).toMatchObject({ verdict: 'valid' });
    const named = lines.map((line) => line.replace(/\bk\b/, 'key'));
    expect(await read(named)).toMatchObject({ verdict: 'valid' });
  }
});

test.each(DIFFERENT_TEXTS.slice(0, -1))('the values %s and %s differ', async (first, other) => {
  const history = (last: string) => [
    'f,input,output,callAt,returnAt',
    `write,${first},,1,2`,
    `write,${other},,3,4`,
    `read,,${last},5,6`,
  ];
  expect(await read(history(first))).toMatchObject({ verdict: 'violation' });
  expect(await read(history(other))).toMatchObject({ verdict: 'valid' });
  const logfmt = [first, other, first].flatMap((value, at) =>
    ['invoke', 'ok'].map((type) => {
      return `process=1 type=${type} f=${at === 2 ? 'read' : 'write'} value=${value}`;
    }),
  );
  expect(await read(logfmt)).toMatchObject({ verdict: 'violation' });
});

test('a cas in a table expects the text that was written', async () => {
  const lines = ['f,input,output,callAt,returnAt', 'write,1.10,,1,2', 'cas,"[1.10,1.1]",true,3,4'];
  expect(await read([...lines, 'read,,1.1,5,6'])).toMatchObject({ verdict: 'valid' });
  expect(await read([...lines, 'read,,1.10,5,6'])).toMatchObject({ verdict: 'violation' });
});

test('a counter reads 5.0 as 5, as pandas writes it in columns with gaps', async () => {
  const lines = ['process,f,input,output,callAt,returnAt', '1.0,add,5.0,,1.0,2.0'];
  const options = { model: 'counter' };
  const five = '1.0,read,,5,3.0,4.0';
  const six = '1.0,read,,6.0,3.0,4.0';
  expect(await read([...lines, five], options, 'counter')).toMatchObject({ verdict: 'valid' });
  expect(await read([...lines, six], options, 'counter')).toMatchObject({ verdict: 'violation' });
});

test('a value of OpenTelemetry that was never set is null, also in a list', async () => {
  const at = (second: number, name: string, value: object) => {
    const span = { name, startTimeUnixNano: `${second}`, endTimeUnixNano: `${second}` };
    const client = { key: 'client', value: { intValue: '1' } };
    return JSON.stringify({ ...span, attributes: [client, { key: 'value', value }] });
  };
  const cas = { arrayValue: { values: [{}, { intValue: '7' }] } };
  const lines = [at(1, 'read', {}), at(2, 'cas', cas), at(3, 'read', { intValue: '7' })];
  const fields =
    'f=name,callAt=startTimeUnixNano,returnAt=endTimeUnixNano,process=attributes.client,value=attributes.value';
  expect(await read(lines, { fields })).toMatchObject({ verdict: 'valid' });
  expect(await read([...lines, at(4, 'read', {})], { fields })).toMatchObject({
    verdict: 'violation',
  });
});

test('pandas writes 5 as 5.0 in a column with gaps', async () => {
  const header = 'process,f,input,output,callAt,returnAt';
  const lines = [header, '0,write,5,,1,2', '0,cas,"[5, 6]",,3,4'];
  expect(await read([...lines, '0,read,,6.0,5,6'])).toMatchObject({ verdict: 'valid' });
  expect(await read([...lines, '0,read,,5.0,5,6'])).toMatchObject({ verdict: 'violation' });
  const elements = [header, '0,add,5.0,,1,2', '0,add,6.0,,3,4'];
  const all = '0,read,,"[5, 6]",5,6';
  const some = '0,read,,"[5]",5,6';
  expect(await read([...elements, all], {}, 'set')).toMatchObject({ verdict: 'valid' });
  expect(await read([...elements, some], {}, 'set')).toMatchObject({ verdict: 'violation' });
  // These values are strings, because a numeric column would not mix `5` and `5.0`.
  const versions = [header, '0,write,5.0,,1,2', '0,write,5,,3,4'];
  expect(await read([...versions, '0,read,,5,5,6'])).toMatchObject({ verdict: 'valid' });
  expect(await read([...versions, '0,read,,5.0,5,6'])).toMatchObject({ verdict: 'violation' });
});

test('the name of a column can say in which unit its times are', async () => {
  const fields = 'f=op,callAt=Start (ms),returnAt=Größe (ms),output=answer';
  const lines = ['op,input,answer,Start (ms),Größe (ms)', 'write,7,,0.5,1.25', 'read,,8,2.5,3'];
  expect((await read(lines, { fields })).why).toBe(
    'process 2 read 8 from the register (called at 0.002500 s, answered at 0.003000 s), but 8 was never written.',
  );
});

test('PostgreSQL writes t and f for truth values', async () => {
  const lines = [
    'f,input,output,callAt,returnAt',
    'add,t,,1,2',
    'contains,t,t,3,4',
    'contains,f,f,5,6',
  ];
  expect(await read(lines, {}, 'set')).toMatchObject({ verdict: 'valid' });
  expect(await read([...lines, 'contains,t,f,7,8'], {}, 'set')).toMatchObject({
    verdict: 'violation',
  });
});
