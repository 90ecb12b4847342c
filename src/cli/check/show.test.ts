import { afterAll, expect, test } from 'vitest';
import { checkHistoryFiles, type FileResult } from '../../../checker/formats/index.ts';
import {
  parseLines,
  removeFiles,
  writeHistory,
} from '../../../checker/formats/testing/history-files.ts';
import { check, type Model, paired, withInitialValue } from '../../../checker/index.ts';
import { historyOf } from '../../../checker/testing/histories/history-of.ts';
import { formatResult } from './show.ts';
import { formatTable } from './table.ts';

afterAll(removeFiles);

function createResult(operations: number, partitions: number): FileResult {
  const result = {
    ...{ verdict: 'valid', model: 'cas-register', engine: 'zones', durationMs: 3 },
    ...{ operations, partitions, exhausted: null, counterexample: null },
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
  expect(formatTable(all, 80)[0]).toBe(
    'verdict  operations  objects  read ms  check ms  engine  file',
  );
  expect(formatTable(all, 40).slice(0, 3)).toEqual([
    'verdict  operations  file',
    'valid             1  h.jsonl',
    'valid            20  h.jsonl',
  ]);
});

test('a read of a value that was never written suggests that keys start with it', () => {
  const linesFor = (seen: string, model: string | Model) => {
    const history = paired(historyOf(`0 1 2 ${model === 'kv' ? 'get' : 'read'} ${seen}`));
    const result = check(history, model);
    const one = { ...createResult(1, 1), verdict: result.verdict, result, history };
    return formatResult(one as FileResult).join('\n');
  };
  const hint = 'if keys start with 42 in this test, pass --initial-value 42';
  expect(linesFor('42', 'cas-register')).toContain(hint);
  expect(linesFor('"a"', 'cas-register')).toContain(`pass --initial-value '"a"'`);
  expect(linesFor('42', withInitialValue('cas-register', 42))).toMatch(/^valid/);
  expect(linesFor('[]', 'kv')).toContain("pass --initial-value '[]'");
});

test.each([false, true])(
  'kv: only appended strings suggest the model for strings (stream: %s)',
  async (stream) => {
    const linesFor = async (text: string) => {
      const results = await checkHistoryFiles([writeHistory('kv.jsonl', parseLines(text))], {
        model: 'kv',
        stream,
      });
      return results.flatMap(formatResult).join('\n');
    };
    const hint = 'for strings use --model porcupine-kv';
    expect(await linesFor('0 1 2 append "a" \n 0 3 4 append "b" \n 0 5 6 get "ab"')).toContain(
      hint,
    );
    expect(await linesFor('0 1 2 append 1 \n 0 3 4 append 2 \n 0 5 6 get [2,1]')).not.toContain(
      hint,
    );
  },
);

test('a violation between files of several clients says that it depends on their clocks', () => {
  const result = check(historyOf('0 1 2 write 1 \n 1 3 4 read null'), 'register');
  const one = { ...createResult(2, 1), verdict: result.verdict, result } as FileResult;
  const hint = 'this may be a false alarm if the clocks of the clients differ';
  expect(formatResult(one).join('\n')).not.toContain(hint);
  expect(formatResult({ ...one, calledAt: 'b.jsonl:1' } as FileResult).join('\n')).toContain(hint);
});

test.each([
  ['register', '0 1 2 write 1 \n 1 3 4 read null'],
  ['lock', '0 1 2 acquire \n 1 3 4 acquire'],
  ['lock', '0 1 2 acquire \n 0 3 4 acquire'],
])('without times, the violating call is named exactly once (%s: %j)', async (model, text) => {
  const file = writeHistory('untimed.jsonl', parseLines(text, { time: undefined }));
  for (const stream of [false, true]) {
    const results = await checkHistoryFiles([file], { model, stream });
    expect(results.flatMap(formatResult).filter((line) => line.includes('event 2'))).toHaveLength(
      1,
    );
  }
});
