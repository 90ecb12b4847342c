import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { TraceFile } from './trace-file.ts';

let folder: string;
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'splitbrain-trace-'));
});
afterEach(() => rmSync(folder, { recursive: true }));

describe('TraceFile', () => {
  const traceAfter = (before: string): string[] => {
    const file = join(folder, 'trace.jsonl');
    writeFileSync(file, before);
    const trace = new TraceFile(file, 3, () => 1);
    trace.write({ incarnation: 2, term: 5, ev: 'commit', index: 9 });
    trace.close();
    return readFileSync(file, 'utf8').split('\n');
  };
  const LINE = '{"time":1000000,"node":3,"incarnation":2,"term":5,"ev":"commit","index":9}';

  it('appends to the lines of earlier processes', () => {
    expect(traceAfter('')).toEqual([LINE, '']);
    expect(traceAfter('{"a":1}\n')).toEqual(['{"a":1}', LINE, '']);
  });

  it('starts a new line after an incomplete one', () => {
    expect(traceAfter('{"time":10')).toEqual(['{"time":10', LINE, '']);
  });
});
