import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { afterAll, beforeAll, expect, test } from 'vitest';
import type { HistoryEvent } from '../core/history/event.ts';
import { EventStream } from './event-stream.ts';
import { readHistoryFile } from './history-file.ts';

const JSONL = '{"index":0,"process":0,"type":"invoke","f":"read"}\n';
const CALL = '{:process 0, :type :invoke, :f :read, :value nil}';
const LOG = 'INFO  jepsen.util - 0\t:invoke\t:read\tnil\n';

let folder = '';
beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'splitbrain-stream-'));
});
afterAll(() => rm(folder, { recursive: true }));

async function writeTestFile(content: string | Uint8Array): Promise<string> {
  const file = join(folder, 'history');
  await writeFile(file, content);
  return file;
}

async function readAll(stream: EventStream): Promise<HistoryEvent[]> {
  const events: HistoryEvent[] = [];
  for await (const batch of stream.batches()) events.push(...batch);
  return events;
}

test.each([
  ['JSON Lines', JSONL],
  ['EDN over several lines', `; say\n[${CALL}\n\n ${CALL} ${CALL}]\n`],
  ['lines of a log', `2026-01-01 INFO  jepsen.core - go\n${LOG}${LOG}`],
  ['a gzip file', gzipSync(JSONL)],
  ['a file of many chunks', CALL.concat('\n').repeat(50_000)],
])('%s: streaming gives the same events and lines as reading at once', async (_, content) => {
  const file = await writeTestFile(content);
  const whole = await readHistoryFile(file);
  const stream = new EventStream(file);
  expect(await readAll(stream)).toEqual(whole.events);
  expect(stream.facts).toMatchObject({ format: whole.format, truncated: false });
  const some = [0, 1, 2, whole.events.length - 1];
  expect(some.map((event) => stream.lineOf(event))).toEqual(some.map(whole.lineOf));
});

test.each([
  ['a line that is not JSON', `${JSONL}nonsense\n${JSONL}`],
  ['an incomplete last line', JSONL.trim().slice(0, -3)],
  ['an empty file', ''],
  ['an empty list', '[]'],
])('%s: streaming gives the same error as reading at once', async (_, content) => {
  const file = await writeTestFile(content);
  const message = await readHistoryFile(file).catch((error: Error) => error.message);
  await expect(readAll(new EventStream(file))).rejects.toThrow(message as string);
});

test('an incomplete last line can be dropped, and the reader can stop early', async () => {
  const file = await writeTestFile(`${JSONL}{"ind`);
  const stream = new EventStream(file, { allowTruncated: true });
  expect(await readAll(stream)).toHaveLength(1);
  expect(stream.facts.truncated).toBe(true);
  for await (const batch of new EventStream(file, { format: 'jsonl' }).batches()) {
    expect(batch).toHaveLength(1);
    break;
  }
});

test('the events before a bad line are yielded before the error', async () => {
  const stream = new EventStream(await writeTestFile(`${JSONL}nonsense\n`));
  const seen: unknown[] = [];
  const walk = async () => {
    for await (const batch of stream.batches()) seen.push(...batch);
  };
  await expect(walk()).rejects.toThrow('2: expected an event as a JSON object');
  expect(seen).toHaveLength(1);
});
