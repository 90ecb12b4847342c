import { expect, test } from 'vitest';
import { useFolder } from '../../../checker/formats/testing/history-files.ts';
import { checkText, jsonl, type Row, tsv } from '../testing/check-text.ts';

useFolder();

const pair = (
  process: number,
  f: string,
  value: unknown,
  call: Row = {},
  end: Row = call,
): Row[] => [
  { process, type: 'invoke', f, value: f === 'read' ? null : value, ...call },
  { process, type: 'ok', f, value, ...end },
];
const HEADER = 'process,f,key,input,output,callAt,returnAt';
const STALE = ['0,write,x,1,,1,2', '1,write,x,2,,3,4', '2,read,x,,1,5,6'];
const csv = (...lines: readonly string[]) => `${lines.join('\n')}\n`;

test('one line says what was guessed and what was left out, and a clean file has none', async () => {
  const at = (ms: number) => ({
    ts: 1_790_000_000_000 + ms,
    slot: 'a',
    host: 'n1',
    trace: `t${ms}`,
  });
  const rows = [...pair(0, 'write', 1, at(1), at(2)), ...pair(1, 'read', 1, at(3), at(4))];
  const { output, json } = await checkText(jsonl(rows), { fields: 'key=slot' });
  expect(output).toContain(
    '\n  1 of 2 answers showed a written value\n  read with key=slot, time=ts (ms); not used: host, trace\n',
  );
  expect(json).toMatchObject({
    notes: { unused: ['host', 'trace'] },
    evidence: { writtenValues: 1 },
  });
  const clean = await checkText(jsonl([...pair(0, 'write', 1), ...pair(1, 'read', 1)]));
  expect(clean.output.split('\n')).toHaveLength(3);
});

test.each([false, true])(
  'the flags of a refusal give the two verdicts that it names (stream: %s)',
  async (stream) => {
    const text = jsonl([
      ...pair(0, 'write', 1, { slot: 'a' }),
      ...pair(1, 'read', null, { slot: 'b' }),
    ]);
    const { output } = await checkText(text, { stream });
    expect(output).toContain(
      'valid if so, violation if not; pass --fields key=slot if so, or --fields ignore=slot',
    );
    expect((await checkText(text, { fields: 'key=slot', stream })).verdict).toBe('valid');
    expect((await checkText(text, { fields: 'ignore=slot', stream })).verdict).toBe('violation');
  },
);

test('a second part of the key is mentioned in a short history, and refused in a long one', async () => {
  const rounds = (count: number) =>
    Array.from({ length: count }, (_, at) => [
      ...pair(0, 'write', `a${at}`, { key: 'x', bucket: 'a' }),
      ...pair(0, 'write', `b${at}`, { key: 'x', bucket: 'b' }),
      ...pair(0, 'read', `a${at}`, { key: 'x', bucket: 'a' }),
    ]).flat();
  expect((await checkText(jsonl(rounds(1)))).output).toContain(
    'if bucket is a part of the key, the verdict is valid',
  );
  expect((await checkText(jsonl(rounds(9)))).output).toContain(
    'pass --fields key=bucket+key if so',
  );
  expect((await checkText(jsonl(rounds(9)), { fields: 'key=bucket+key' })).verdict).toBe('valid');
});

test('where lines and times give different verdicts, the times count, and the other verdict is named', async () => {
  const [late, early] = [
    pair(0, 'write', 1, { time: 5e6 }, { time: 6e6 }),
    pair(1, 'read', null, { time: 1e6 }, { time: 2e6 }),
  ];
  const events = jsonl([...late, ...early]);
  for (const text of [events, csv(HEADER, '0,write,x,1,,5,6', '1,read,x,,,1,2')]) {
    const { verdict, output } = await checkText(text);
    expect([verdict, (await checkText(text, { fields: 'time=' })).verdict]).toEqual([
      'valid',
      'violation',
    ]);
    expect(output).toMatch(
      /if a clock was set back.*, the verdict is violation: pass --fields time=\n/,
    );
  }
  const tied = jsonl([...pair(0, 'read', 1, { time: 5e6 }), ...pair(1, 'write', 1, { time: 5e6 })]);
  expect((await checkText(tied)).output).toContain(
    'the verdict is valid: pass --fields recorder=process',
  );
});

test('a pass lists what it took for timeouts, and says if every store would pass', async () => {
  const rows = [
    '0,write,x,1,,1,2,Busy',
    '0,write,x,2,,3,4,Busy',
    '1,write,x,3,,5,6,503',
    '2,read,x,,,7,8,',
  ];
  const { verdict, output } = await checkText(csv(`${HEADER},error`, ...rows));
  expect(verdict).toBe('valid');
  expect(output).toMatch(/taken for timeouts.*: Busy \(2\), 503 \(1\);/);
  expect(output).toMatch(/no read showed a written value.*every store would pass/);
  const frozen = await checkText(csv(HEADER, '0,write,x,1,,7,7', '1,read,x,,1,7,7'));
  expect(frozen).toMatchObject({
    verdict: 'inconclusive',
    output: expect.stringContaining('same time'),
  });
});

test.each<[string, string]>([
  ['an index column', csv(`,${HEADER}`, ...STALE.map((row, at) => `${at},${row}`))],
  ['a title', csv('"Run 7, Monday",,,,,,', ',,,,,,', HEADER, ...STALE)],
  [
    'empty last columns and rows',
    csv(`${HEADER},,`, ...STALE.map((row) => `${row},,`), ',,,,,,,,'),
  ],
  ['CR line ends', csv(HEADER, ...STALE).replaceAll('\n', '\r')],
  ['spaces after commas', csv(HEADER, ...STALE).replaceAll(',', ', ')],
  ['a repeated header', csv(HEADER, ...STALE.slice(0, 2), HEADER, ...STALE.slice(2))],
  ['NA for missing values', csv(HEADER, ...STALE).replaceAll(',,', ',NA,')],
  ['no last line break', csv(HEADER, ...STALE).trimEnd()],
])('a table with %s has the verdict of a clean one', async (_, text) => {
  expect((await checkText(text)).output).toMatch(/^violation.*\n {2}process 2 read 1 from x/);
  expect((await checkText(text.replace(/1(, ?5)/, '2$1'))).verdict).toBe('valid');
});

test.each<[string, string, string | undefined, string]>([
  [
    'NA that was written',
    csv(HEADER, '0,write,x,NA,,1,2', '1,read,x,,,3,4'),
    undefined,
    'violation:',
  ],
  ['NA that was only read', csv(HEADER, '1,read,x,,NA,3,4'), undefined, 'read with null=NA'],
  [
    'keys with commas',
    csv(HEADER, '0,write,1_5,1,,1,2', '1,read,1.5,,,3,4').replaceAll(',', ';').replace('_', ','),
    undefined,
    'valid:',
  ],
  [
    'a row without callAt',
    csv(HEADER, '0,write,x,1,,1,2', '1,read,x,,7,,4'),
    undefined,
    ':3: expected callAt in this read',
  ],
  [
    'rounded times',
    csv(HEADER, '0,write,x,1,,1.79001E+12,1.79002E+12'),
    undefined,
    'a spreadsheet has rounded it',
  ],
  [
    'a cut-off last cell',
    'process,type,f,value\n0,invoke,read,\n0,ok,read,1',
    undefined,
    'may be cut off',
  ],
  [
    'a duration in another unit',
    csv('f,input,output,at,took_ms', 'write,1,,1790000000.5,9', 'read,,,1790000000.6,9'),
    'callAt=at,returnAt=at+took_ms',
    'violation:',
  ],
  [
    'a time that may be in seconds',
    csv('f,input,output,at,took_ms', 'write,1,,0.5,9', 'read,,,0.6,9'),
    'callAt=at,returnAt=at+took_ms',
    'pass --fields callAt=at,returnAt=at+took_ms,unit=s if so',
  ],
  [
    'a deep cell',
    csv(HEADER, `0,write,x,${'['.repeat(9_000)}${']'.repeat(9_000)},,1,2`),
    undefined,
    'nested 500 deep at most',
  ],
  [
    'a deep printed value',
    `{ process: 0, type: 'invoke', f: 'write', value: ${'['.repeat(9_000)} }\n`,
    undefined,
    'nested 500 deep at most',
  ],
  [
    'a long cell',
    csv(HEADER, `0,write,x,"${`${'a'.repeat(20_000)}\n`.repeat(6)}",,1,2`),
    undefined,
    '100,000 characters at most',
  ],
])('%s is read as it is meant, or refused with its cause', async (_, text, fields, words) => {
  expect((await checkText(text, fields === undefined ? {} : { fields })).output).toContain(words);
});

test('a client goes on after a timeout in every format alike, unless it may hold a lock', async () => {
  const lost = (f: string) => pair(1, f, f === 'write' ? 1 : null, {}, { type: 'info' });
  const edn = (rows: readonly Row[]) =>
    rows
      .map(
        ({ process, type, f, value }) =>
          `{:process ${process} :type :${type} :f :${f} :value ${value ?? 'nil'}}\n`,
      )
      .join('');
  for (const form of [jsonl, tsv, edn]) {
    const goesOn = await checkText(
      form([...lost('write'), ...pair(1, 'read', null), ...pair(1, 'read', 1)]),
    );
    expect(goesOn).toMatchObject({
      verdict: 'valid',
      output: expect.stringContaining('such as 1.1'),
    });
    const releases = form([...lost('acquire'), ...pair(1, 'release', null)]);
    expect((await checkText(releases, { model: 'lock' })).output).toContain(
      'may still hold a lock',
    );
    expect((await checkText(releases, { model: 'knossos-mutex' })).verdict).toBe('valid');
  }
});

test("Jepsen's files: a cas of three, an error that is a list, and a read of nil", async () => {
  const op = (f: string, call: string, end: string) =>
    `{:process 0 :type :invoke :f :${f} :value ${call}}\n{:process 0 :f :${f} ${end}}\n`;
  const swapped = op('cas', '[:k nil 2]', ':type :ok :value [:k nil 2]');
  const read = (end: string) => checkText(swapped + op('read', '[:k nil]', end));
  expect((await read(':type :ok :value [:k 2]')).verdict).toBe('valid');
  expect((await read(':type :ok :value [:k nil]')).output).toContain(
    'Knossos lets a read of nil fit',
  );
  expect((await read(':type :fail :error [:not-found "k"]')).output).toContain(
    'the error [":not-found","k"]',
  );
});

test('a field that many operations share does not explain a violation away', async () => {
  const rows = Array.from({ length: 30 }, (_, at) => {
    const more = `${['ash', 'elm', 'oak'][at % 3]},${at % 4 < 2}`;
    return `0,write,x,${at},,${2 * at},${2 * at + 1},${more}`;
  });
  const text = csv(`${HEADER},site,warm`, ...rows, '1,read,x,,28,70,71,ash,true');
  expect((await checkText(text)).output).toMatch(/^violation.*not used: site, warm/s);
});

test.each<[string, string, string]>([
  [
    'a code',
    csv(`${HEADER},n`, '0,write,x,1,,1,2,', '1,write,x,2,,3,4,104', '2,read,x,,1,5,6,'),
    'info=104',
  ],
  [
    'a flag of a cas',
    csv(`${HEADER},n`, '0,write,x,1,,1,2,1', '1,cas,x,"[5,6]",,3,4,0'),
    'mismatch=0',
  ],
  [
    'an index of keys',
    csv(',f,input,output,callAt,returnAt', 'a,write,1,,1,2', 'b,read,,,3,4'),
    'key=column 1',
  ],
  [
    'a key with our name',
    jsonl([...pair(0, 'write', 1, { node: 1 }), ...pair(1, 'read', null, { node: 2 })]),
    'key=node',
  ],
  [
    'the text of a line',
    [...pair(0, 'write', 1), ...pair(1, 'read', null)]
      .map((row, at) => `${at === 1 ? 'WARN timed out' : 'INFO'} ${jsonl([row])}`)
      .join(''),
    'outcome=@text',
  ],
  [
    'the time of day',
    [...pair(1, 'read', null), ...pair(0, 'write', 1)]
      .map((row, at) => `May  4 09:00:0${[5, 7, 2, 4][at]} ${jsonl([row])}`)
      .join(''),
    'time=@text',
  ],
])('%s that decides the verdict is named', async (_, text, fields) => {
  expect(await checkText(text)).toMatchObject({
    verdict: 'refused',
    output: expect.stringContaining(fields),
  });
});

test("a cas that failed with Maelstrom's error is ignored until it is named, and a pass says so", async () => {
  const failed = { type: 'fail', error: 'precondition-failed' };
  const text = jsonl([...pair(0, 'write', 1), ...pair(0, 'cas', [1, 2], {}, failed)]);
  expect((await checkText(text)).output).toMatch(/^valid.*ignored: precondition-failed \(1\)/s);
  const named = await checkText(text, { fields: 'mismatch=precondition-failed' });
  expect(named.verdict).toBe('violation');
});
