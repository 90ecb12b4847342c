import { expect, test } from 'vitest';
import { checkHistoryFiles, type FileResult } from '../../../checker/formats/index.ts';
import {
  parseLines,
  useFolder,
  writeHistory,
} from '../../../checker/formats/testing/history-files.ts';
import { Checker, check, type Model, paired, withInitialValues } from '../../../checker/index.ts';
import { historyOf } from '../../../checker/testing/histories/history-of.ts';
import { formatResult, suggestInitialValue } from './show.ts';
import { formatTable } from './table.ts';

useFolder();

test('no initial value is suggested where none helps', () => {
  expect(hintFor('register', '0 1 2 write 1 \n 0 3 4 read 9')).toBe('');
  expect(hintFor(withInitialValues('register', 'any'), '0 1 2 read 8 \n 0 3 4 read 9')).toBe('');
});

test('a stream suggests no initial value after a write', () => {
  const streamHint = (text: string) => {
    const checker = new Checker('register');
    for (const event of historyOf(text)) checker.push(event);
    const result = checker.verdict();
    if (result.violation === null) throw new Error('expected a violation');
    return suggestInitialValue({ history: null, result }, result.violation).join();
  };
  expect(streamHint('0 1 2 write 1 \n 0 3 4 read 9')).toBe('');
});

function createResult(operations: number, partitions: number): FileResult {
  const result = {
    verdict: 'valid',
    model: 'cas-register',
    engine: 'zones',
    durationMs: 3,
    operations,
    partitions,
    exhausted: null,
    counterexample: null,
  };
  const file = {
    file: 'h.jsonl',
    verdict: 'valid',
    format: 'jsonl',
    truncated: false,
    timeUnit: null,
    readMs: 1,
    history: null,
    details: {
      hasTimes: true,
      readsAppendedStrings: false,
      anomalyLines: [],
    },
    skipped: 0,
    notes: { fields: [], unused: [], remarks: [], timeouts: {} },
    evidence: { answers: operations, writtenValues: 1, acquisitions: 0, order: 'some' },
  };
  return { ...file, result } as unknown as FileResult;
}

test('uses singular and plural correctly', () => {
  expect(formatResult(createResult(1, 1)).at(-1)).toMatch(/^ {2}1 operation on 1 object, model/);
  expect(formatResult(createResult(2, 3)).at(-1)).toMatch(/^ {2}2 operations on 3 objects, model/);
  expect(formatTable([createResult(1, 1)]).at(-1)).toBe('1 file: 1 valid');
  expect(formatTable([createResult(1, 1), createResult(1, 1)]).at(-1)).toBe('2 files: 2 valid');
});

test('a table keeps the names of files in a narrow terminal', () => {
  const all = [createResult(1, 1), createResult(20, 1)];
  expect(formatTable(all, 80)[0]).toMatchInlineSnapshot(
    `"verdict  operations  objects  read ms  check ms  engine  file"`,
  );
  expect(formatTable(all, 40).slice(0, 3)).toMatchInlineSnapshot(`
    [
      "verdict  operations  file",
      "valid             1  h.jsonl",
      "valid            20  h.jsonl",
    ]
  `);
});

test('a violation between files of several clients says that it depends on their clocks', () => {
  const result = check(historyOf('0 1 2 write 1 \n 1 3 4 read null'), 'register');
  const shown = { ...createResult(2, 1), verdict: result.verdict, result } as FileResult;
  const alone = formatResult(shown);
  const merged = formatResult({ ...shown, calledAt: 'b.jsonl:1' } as FileResult);
  expect(merged.filter((line) => !alone.includes(line))).toMatchInlineSnapshot(`
    [
      "  the violating operation was invoked in b.jsonl:1",
      "  this may be a false alarm if the clocks of the clients differ",
    ]
  `);
});

test.each([
  ['register', '0 1 2 write 1 \n 1 3 4 read null'],
  ['lock', '0 1 2 acquire \n 1 3 4 acquire'],
  ['lock', '0 1 2 acquire \n 0 3 4 acquire'],
])('without times, the violating call is named exactly once (%s: %j)', async (model, text) => {
  const file = writeHistory('untimed.jsonl', parseLines(text, { time: undefined }));
  for (const stream of [false, true]) {
    const results = await checkHistoryFiles([file], { model, stream });
    expect(
      results.flatMap((result) => formatResult(result)).filter((line) => line.includes('event 2')),
    ).toHaveLength(1);
  }
});

function hintFor(model: string | Model, text: string): string {
  const history = paired(historyOf(text));
  const result = check(history, model);
  if (result.counterexample === null) throw new Error('expected a violation');
  return suggestInitialValue({ history, result }, result.counterexample).join('\n');
}
