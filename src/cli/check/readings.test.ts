import { expect, test } from 'vitest';
import { folder, useFolder } from '../../../checker/formats/testing/history-files.ts';
import { checkText, jsonl, type Row } from '../testing/check-text.ts';
import { normalize } from '../testing/transcript.ts';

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

/** Asserts the verdict, which no snapshot may change, and returns what is printed. */
async function checkExpecting(expected: string, text: string): Promise<string> {
  const { verdict, output } = await checkText(text);
  expect(verdict).toBe(expected);
  return normalize(output, folder);
}

test('the JSON has the evidence, and the fields that were left out', async () => {
  const at = (ms: number) => ({
    ts: 1_790_000_000_000 + ms,
    slot: 'a',
    host: 'n1',
    trace: `t${ms}`,
  });
  const rows = [...pair(0, 'write', 1, at(1), at(2)), ...pair(1, 'read', 1, at(3), at(4))];
  const { json } = await checkText(jsonl(rows), { fields: 'key=slot' });
  expect(json).toMatchObject({
    notes: { unused: ['host', 'trace'] },
    evidence: { writtenValues: 1 },
  });
});

test('a second part of the key is asked about, however long the history is', async () => {
  const rounds = (count: number) =>
    Array.from({ length: count }, (_, at) => [
      ...pair(0, 'write', `a${at}`, { key: 'x', bucket: 'a' }),
      ...pair(0, 'write', `b${at}`, { key: 'x', bucket: 'b' }),
      ...pair(0, 'read', `a${at}`, { key: 'x', bucket: 'a' }),
    ]).flat();
  const short = await checkExpecting('refused', jsonl(rounds(1)));
  expect(short).toMatchInlineSnapshot(
    `"refused: <folder>/reading: the verdict depends on how the file is read: violation if bucket does not matter; pass --fields ignore=bucket; or valid if bucket is a part of the key; pass --fields key=bucket+key"`,
  );
  expect(await checkExpecting('refused', jsonl(rounds(9)))).toBe(short);
  expect((await checkText(jsonl(rounds(9)), { fields: 'key=bucket+key' })).verdict).toBe('valid');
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
  const [, reason] = (await checkExpecting('violation', text)).split('\n');
  expect(reason).toMatchInlineSnapshot(
    `"  process 2 read 1 from x (called at 5 ns, answered at 6 ns), but 1 had already been overwritten: write(2) by process 1 finished at 4 ns, and nothing wrote 1 again."`,
  );
  expect((await checkText(text.replace(/1(, ?5)/, '2$1'))).verdict).toBe('valid');
});

test('a value that is too deep or too long is refused with the limit', async () => {
  const deepCell = csv(HEADER, `0,write,x,${'['.repeat(9_000)}${']'.repeat(9_000)},,1,2`);
  const deepPrinted = `{ process: 0, type: 'invoke', f: 'write', value: ${'['.repeat(9_000)} }\n`;
  const longCell = csv(HEADER, `0,write,x,"${`${'a'.repeat(20_000)}\n`.repeat(6)}",,1,2`);
  expect(await checkExpecting('refused', deepCell)).toMatchInlineSnapshot(
    `"refused: <folder>/reading:2: expected value to be nested 500 deep at most"`,
  );
  expect(await checkExpecting('refused', deepPrinted)).toMatchInlineSnapshot(
    `"refused: <folder>/reading:1: expected value to be nested 500 deep at most"`,
  );
  expect(await checkExpecting('refused', longCell)).toMatchInlineSnapshot(
    `"refused: <folder>/reading:6: a row of several lines may have 100,000 characters at most, and that of line 2 has more; if no closing " is missing, write the history as JSON Lines"`,
  );
});

test('a field that many operations share does not explain a violation away', async () => {
  const rows = Array.from({ length: 30 }, (_, at) => {
    const more = `${['ash', 'elm', 'oak'][at % 3]},${at % 4 < 2}`;
    return `0,write,x,${at},,${2 * at},${2 * at + 1},${more}`;
  });
  const text = csv(`${HEADER},site,warm`, ...rows, '1,read,x,,28,70,71,ash,true');
  expect(await checkExpecting('violation', text)).toMatchInlineSnapshot(`
    "violation: <folder>/reading
      process 1 read 28 from x (called at 70 ns, answered at 71 ns), but 28 had already been overwritten: write(29) by process 0 finished at 59 ns, and nothing wrote 28 again.
      the violating operation was invoked in line 32
      not used: site, warm
      times are read as nanoseconds since the start of the test
      31 operations on 1 object, model cas-register, … ms"
  `);
});
