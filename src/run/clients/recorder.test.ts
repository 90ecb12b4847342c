import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import type { HistoryEvent } from '../../../checker/core/history/event.ts';
import { readJsonLines } from '../records/json-lines.ts';
import { RunRecorder } from './recorder.ts';

let folder: string;
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'splitbrain-recorder-'));
});
afterEach(() => rmSync(folder, { recursive: true }));

const filesIn = (path: string) => ({
  history: join(path, 'history.jsonl'),
  observations: join(path, 'observations.jsonl'),
});

it('reports an event only after it has been written', () => {
  const files = filesIn(folder);
  const reported: HistoryEvent[] = [];
  const recorder = new RunRecorder(
    files,
    () => 7,
    (event) => {
      expect(readFileSync(files.history, 'utf8')).toContain(`${JSON.stringify(event)}\n`);
      reported.push(event);
    },
  );
  recorder.note('phase', 'faults');
  recorder.invoke(0, { f: 'read', key: 'x', value: null });
  recorder.close();
  expect(reported).toEqual(recorder.events);
  expect(reported).toHaveLength(2);
});

it('writes each event at once, without a buffer in the process', () => {
  const files = filesIn(folder);
  const file = files.history;
  let nowNs = 0;
  const recorder = new RunRecorder(files, () => (nowNs += 10));
  const write = { f: 'write', key: 'x', value: 1 };
  recorder.invoke(0, write);
  expect(readFileSync(file, 'utf8').split('\n')).toHaveLength(2);
  recorder.complete(0, write, { type: 'ok', value: 1, node: 2, logIndex: 5, term: 1 });
  recorder.note('phase', 'faults');
  recorder.observe({ type: 'final reads', unreadKeys: 2 });
  expect(readJsonLines(files.observations)).toEqual(recorder.observations);
  recorder.close();
  const lines = readFileSync(file, 'utf8').trimEnd().split('\n');
  expect(lines.map((line) => JSON.parse(line))).toEqual(recorder.events);
  expect(recorder.events).toEqual([
    { index: 0, time: 10, process: 0, type: 'invoke', f: 'write', key: 'x', value: 1 },
    {
      index: 1,
      time: 20,
      process: 0,
      type: 'ok',
      f: 'write',
      key: 'x',
      value: 1,
      node: 2,
      logIndex: 5,
      term: 1,
    },
    { index: 2, time: 30, process: 'nemesis', type: 'info', f: 'phase', value: 'faults' },
  ]);
  expect(recorder.counts).toEqual({ ok: 1, fail: 0, info: 0 });
});
