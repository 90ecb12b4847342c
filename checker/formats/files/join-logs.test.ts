import { appendFileSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { afterAll, expect, test } from 'vitest';
import { syntheticHistory } from '../../testing/histories/synthetic.ts';
import { readPart } from '../file-part.ts';
import { findSplitLog, joinLogs, toLog } from './join-logs.ts';

const folder = mkdtempSync(join(tmpdir(), 'splitbrain-join-logs-'));
afterAll(() => rmSync(folder, { recursive: true }));

const PLAN = { operations: 600, clients: 10, infoPerMille: 0, keys: 1, seed: 20_261_224 };
const HISTORY = syntheticHistory(PLAN);

/** Splits the text into equal parts, writes each to a file, and returns the paths. */
function cut(text: string, names: readonly string[], atLines: boolean): string[] {
  let from = 0;
  return names.map((name, at) => {
    const near = Math.round((text.length * (at + 1)) / names.length);
    const to = atLines ? text.indexOf('\n', near - 1) + 1 : near;
    const part = text.slice(from, to);
    from = to;
    const file = join(folder, name);
    writeFileSync(file, name.endsWith('.gz') ? gzipSync(part) : part);
    return file;
  });
}

function linesIn(file = ''): number {
  return readFileSync(file, 'utf8').split('\n').length - 1;
}

const FORMS = {
  times: { index: undefined },
  indexes: { time: undefined },
  neither: { index: undefined, time: undefined },
};

test.each<[string, readonly string[], boolean]>([
  ['split by lines', ['part-aa', 'part-ab', 'part-ac'], true],
  ['split in the middle of a line', ['xaa', 'xab', 'xac'], false],
  ['rotated by number', ['a.jsonl.10', 'a.jsonl.9.gz', 'a.jsonl'], true],
  ['rotated by date', ['b.log-20261222', 'b.log-20261223', 'b.log'], true],
])('a log that was %s is read as one, in its order', async (_, names, atLines) => {
  for (const changes of Object.values(FORMS)) {
    const lines = HISTORY.map((event) => `${JSON.stringify({ ...event, ...changes })}\n`);
    const files = cut(lines.join(''), names, atLines);
    for (const given of [files, files.toReversed()]) {
      const [log, ...others] = await joinLogs(given, {});
      expect([log?.files, others]).toEqual([files, []]);
      const { history, locate } = log?.part ?? {};
      expect(history?.table.length).toBe(PLAN.operations);
      const location = locate?.(HISTORY.length - 1);
      expect(location?.file).toBe(files.at(-1));
      if (atLines) expect(location?.line).toBe(linesIn(files.at(-1)));
    }
    expect(await findSplitLog(files, {})).toEqual(files);
  }
});

test('a log without times that was rotated between two operations is read as one', async () => {
  const files = ['d.log.1', 'd.log'].map((name, at) => {
    const file = join(folder, name);
    const event = { process: 0, f: 'write', value: at };
    writeFileSync(
      file,
      ['invoke', 'ok'].map((type) => `${JSON.stringify({ ...event, type })}\n`).join(''),
    );
    return file;
  });
  expect((await joinLogs(files, {})).map((log) => log.files)).toEqual([files]);
  const others = files.map((file, at) => {
    const other = join(folder, `e${at}${at === 0 ? '.log.1' : '.log'}`);
    writeFileSync(other, readFileSync(file));
    return other;
  });
  expect(await joinLogs(others, {})).toEqual(others.map(toLog));
});

test('an error in a part names its own line', async () => {
  const lines = HISTORY.map((event) => `${JSON.stringify(event)}\n`);
  const files = cut(lines.join(''), ['c.log.1', 'c.log'], true);
  appendFileSync(files[1] ?? '', 'nonsense\n');
  const [first = '', ...continuedBy] = files;
  const line = linesIn(files[1]);
  await expect(readPart(first, { continuedBy })).rejects.toThrow(
    `c.log:${line}: expected an event`,
  );
});

test('the rotated logs of two clients are two logs', async () => {
  const files = [0, 1].flatMap((client) => {
    const events = HISTORY.filter(({ process }) => Number(process) % 2 === client);
    const lines = events.map((event) => `${JSON.stringify(event)}\n`);
    return cut(lines.join(''), [`client-${client}.jsonl.1`, `client-${client}.jsonl`], true);
  });
  const logs = await joinLogs(files, {});
  expect(logs.map((log) => log.files)).toEqual([files.slice(0, 2), files.slice(2)]);
});

test('files of several formats are not joined', async () => {
  const files = [
    ['a.log', 'INFO  jepsen.util - 0\t:invoke\t:read\tnil\n'],
    ['b.edn', '{:process 0 :type :ok :f :read :value 1}\n'],
    ['c.csv', 'process,type\n'],
  ].map(([name = '', content = '']) => {
    writeFileSync(join(folder, name), content);
    return join(folder, name);
  });
  expect(await joinLogs(files, {})).toEqual(files.map(toLog));
  expect(await joinLogs(files.toSpliced(1, 1), {})).toEqual(files.toSpliced(1, 1).map(toLog));
});

test('whole histories are not joined, even if one was recorded after the other', async () => {
  for (const changes of Object.values(FORMS)) {
    const files = [0, 1].map((run) => {
      const later = HISTORY.map((event) => {
        const time = (event.time ?? 0) + 1e9 * run;
        return `${JSON.stringify({ ...event, time, ...changes })}\n`;
      });
      const file = join(folder, `run-${run}.jsonl`);
      writeFileSync(file, later.join(''));
      return file;
    });
    expect(await joinLogs(files, {})).toEqual(files.map(toLog));
    expect(await findSplitLog(files, {})).toEqual([]);
  }
});
