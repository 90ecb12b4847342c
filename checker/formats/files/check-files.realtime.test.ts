import { appendFileSync } from 'node:fs';
import { join } from 'node:path';
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { check } from '../../index.ts';
import { randomHistory } from '../../testing/histories/random-run.ts';
import { type CheckFilesOptions, checkHistoryFiles, FileFormatError } from '../index.ts';
import {
  folder,
  getResults,
  getVerdicts,
  type Line,
  parseLines,
  useFolder,
  writeHistory,
} from '../testing/history-files.ts';

useFolder();

test('a violation counts even if every operation failed', async () => {
  const lines = parseLines('0 1 2 acquire fail').map((line) =>
    line.type === 'fail' ? { ...line, error: 'locked' } : line,
  );
  const file = writeHistory('never-free.jsonl', lines);
  for (const stream of [false, true]) {
    expect(await getVerdicts([file], { model: 'lock', stream })).toEqual(['violation']);
  }
});

/** Together these two clients are a violation: the second read misses a completed write. */
const WRITER = '0 1 9 write 7';
const READER = '1 2 3 read null \n 1 15 20 read null';
/** It also writes, so it may be a test of its own. */
const WHOLE = `${READER} \n 1 21 22 write 8`;

test('a history that is split by process into several files, in any order, gets the verdict of the whole', async () => {
  await fc.assert(
    fc.asyncProperty(
      randomHistory(),
      fc.integer({ min: 1, max: 4 }),
      fc.nat(),
      async (...drawn) => {
        const [events, count, turn] = drawn;
        fc.pre(events.some(({ time }) => time !== undefined));
        const merged = events.map((event) => ({ ...event, recorder: 'a' }));
        const names = [...new Set(events.map(({ process }) => process))];
        const parts = Array.from({ length: count }, (_, part) =>
          merged.filter(({ process }) => names.indexOf(process) % count === part),
        );
        const files = parts
          .filter((part) => part.length > 0)
          .map((part, at) => writeHistory(`part-${at}.jsonl`, part));
        const turned = files.map((_, at) => files[(at + turn) % files.length] ?? '');
        const { verdict, operations } = check(merged, 'cas-register');
        const [result] = await getResults(turned, { merge: true });
        if (result === undefined || !('result' in result)) throw new Error(JSON.stringify(result));
        expect([result.result.verdict, result.result.operations]).toEqual([verdict, operations]);
      },
    ),
    { seed: 20_261_224, numRuns: 100 },
  );
});

test('files of different clients at the same time are one history, and the violation names file and line', async () => {
  const files = [
    writeHistory('a.jsonl', parseLines(WRITER)),
    writeHistory('b.jsonl', parseLines(READER)),
  ];
  const [first, second] = await getResults(files);
  expect(first).toBe(second);
  expect(first).toMatchObject({
    verdict: 'violation',
    files,
    calledAt: `${files[1]}:3`,
    reading: expect.stringMatching(/^read as one history, .*--no-merge/),
  });
  expect(await getVerdicts(files, { merge: false })).toEqual(['valid', 'valid']);
});

test('times since 1970 are compared to the nanosecond', async () => {
  const verdictsAt = (readAt: number) => {
    const lines = [WRITER, `1 2 3 read null \n 1 ${readAt} 20 read null`].map((text) =>
      parseLines(text),
    );
    const files = lines.map((some, at) =>
      writeHistory(
        `since-1970-${at}.jsonl`,
        some.map((line) => ({
          ...line,
          time: `${1_790_000_000_000_000_000n + BigInt(line.time ?? 0)}`,
        })),
      ),
    );
    return getVerdicts(files);
  };
  expect(await verdictsAt(9)).toEqual(['valid', 'valid']);
  expect(await verdictsAt(9.000001)).toEqual(['violation', 'violation']);
});

test('files with the same processes are checked alone, unless the caller says that they are one history', async () => {
  const files = [WRITER, WHOLE.replaceAll(/\b1 /g, '0 ')].map((text, at) =>
    writeHistory(`runs/${at}/history.jsonl`, parseLines(text)),
  );
  const results = await getResults(files);
  expect(results).toMatchObject(
    [0, 1].map(() => ({
      verdict: 'valid',
      reading: expect.stringMatching(/same processes.*--merge/),
    })),
  );
  const [merged] = await getResults(files, { merge: true });
  expect(merged).toMatchObject({ verdict: 'violation', files });
  expect(JSON.stringify(merged)).toContain(`process 0 of ${files[1]} read null`);
});

test('clients of two nights are two histories', async () => {
  const hour = 3_600_000;
  const later = (text: string) =>
    text.replace(
      /(\d+) (\d+) (\d+) (\w+)/g,
      (_, client, call, end, f) => `${client} ${hour + +call} ${hour + +end} ${f}`,
    );
  const texts = [WRITER, later(WRITER), READER.replace('15', '8'), later(READER)];
  const files = texts.map((text, at) => writeHistory(`nights/${at}.jsonl`, parseLines(text)));
  const results = await getResults(files);
  expect(results.map(({ verdict }) => verdict)).toEqual([
    'valid',
    'violation',
    'valid',
    'violation',
  ]);
  expect(results.map(({ files }) => files)).toEqual(
    [0, 1, 0, 1].map((night) => [files[night], files[night + 2]]),
  );
});

test('the folders of clients, and the clients of a folder, are one history', async () => {
  const texts = [WRITER, READER];
  const ofEtcd = texts.map((text, at) =>
    writeHistory(`report/client-${at}/operations.json`, parseLines(text)),
  );
  writeHistory('report/client-0/watch.json', []);
  const plain = texts.map((text, at) => writeHistory(`clients/${at}.jsonl`, parseLines(text)));
  const results = await getResults([join(folder, 'report'), join(folder, 'clients')]);
  expect(results).toMatchObject(
    [ofEtcd, ofEtcd, plain, plain].map((files) => ({ verdict: 'violation', files })),
  );
  const together = await getResults([join(folder, 'report'), join(folder, 'clients')], {
    merge: true,
  });
  expect(new Set(together).size).toBe(1);
});

test('an unpacked archive may hold one folder with the files of the clients', async () => {
  writeHistory('unpacked/recorded/0.jsonl', parseLines(WRITER));
  writeHistory('unpacked/recorded/1.jsonl', parseLines(READER));
  writeHistory('unpacked/__MACOSX/0.jsonl', parseLines(WRITER));
  expect(await getVerdicts([join(folder, 'unpacked')])).toEqual(['violation', 'violation']);
});

test('in a folder, a client may end before the next one begins', async () => {
  for (const [at, text] of [WRITER, '1 20 30 read null'].entries()) {
    writeHistory(`phases/${at}.jsonl`, parseLines(text));
  }
  expect(await getVerdicts([join(folder, 'phases')])).toEqual(['violation', 'violation']);
  const named = [0, 1].map((at) => join(folder, `phases/${at}.jsonl`));
  expect(await getVerdicts(named)).toEqual(['refused', 'refused']);
});

test.each<[string, string, (ns: number) => number, string | null]>([
  ['milliseconds since 1970', WRITER, (ns) => 1.79e12 + ns / 1e6, 'milliseconds since 1970'],
  ['nanoseconds', READER.replace('null', '7'), (ns) => ns, null],
  [
    'milliseconds since the start, with a violation',
    READER.replace('null', '7'),
    (ns) => ns / 1e6,
    'nanoseconds since the start of the test',
  ],
])(
  'times in %s: the result names the unit if it may surprise',
  async (_, text, timeOf, timeUnit) => {
    const lines = parseLines(text).map((line) => ({ ...line, time: timeOf(Number(line.time)) }));
    for (const stream of [false, true]) {
      const results = await getResults([writeHistory('unit.jsonl', lines)], { stream });
      expect(results).toMatchObject([{ timeUnit }]);
    }
  },
);

const SINCE_1970_MS = 1_790_000_000_000;
const formatDate = (ms: number) => new Date(SINCE_1970_MS + ms).toISOString();

test.each<[string, (ms: number) => object]>([
  ['ts of zap', (ms) => ({ ts: (SINCE_1970_MS + ms) / 1_000 })],
  ['time of pino', (ms) => ({ time: SINCE_1970_MS + ms })],
  ['time of bunyan, logrus and slog', (ms) => ({ time: formatDate(ms) })],
  ['@timestamp of logstash', (ms) => ({ '@timestamp': formatDate(ms) })],
  ['@t of Serilog', (ms) => ({ '@t': formatDate(ms) })],
  ['TIMESTAMP', (ms) => ({ TIMESTAMP: SINCE_1970_MS + ms })],
  ['timestamp since the start', (ms) => ({ timestamp: 1e6 * ms })],
  ['time, next to a counter', (ms) => ({ ts: 100 - ms, time: 1e6 * ms })],
])('files of loggers are one history by their times: %s', async (_, timeOf) => {
  const files = [WRITER, READER].map((text, at) => {
    const lines = parseLines(text).map(({ time, ...line }) => ({
      level: 'info',
      msg: 'done',
      ...timeOf(Number(time) / 1e6),
      ...line,
    }));
    return writeHistory(`logger-${at}.jsonl`, lines);
  });
  expect(await getResults(files)).toMatchObject(
    [0, 1].map(() => ({ verdict: 'violation', files })),
  );
});

test.each<[string, string, (ns: number) => number, string]>([
  ['a call and its timeout', '1 12000 999000 read null', (ns) => 1.79e9 + ns / 1e9, 'seconds'],
  ['a single call', '1 12000 999000 read null', (ns) => 1.79e12 + ns / 1e6, 'milliseconds'],
])(
  'the unit of a file with few events is that of the files next to it: %s',
  async (what, text, timeOf, unit) => {
    const writer = Array.from(
      { length: 20 },
      (_, at) => `0 ${1000 * at} ${1000 * at + 900} write 7`,
    );
    const timed = (some: string) =>
      parseLines(some).map((line) => ({ ...line, time: timeOf(Number(line.time)) }));
    const reader = timed(text);
    const files = [
      writeHistory('many.jsonl', timed(writer.join('\n'))),
      writeHistory('few.jsonl', what === 'a single call' ? reader.slice(0, 1) : reader),
    ];
    for (const merge of [undefined, true]) {
      const results = await getResults(files, merge === undefined ? {} : { merge });
      expect(results).toMatchObject(
        [0, 1].map(() => ({ files, timeUnit: `${unit} since 1970`, result: { operations: 21 } })),
      );
    }
  },
);

test('a file that cannot be read leaves no verdict for the files that belong to it', async () => {
  const good = writeHistory('good.jsonl', parseLines(READER));
  const bad = writeHistory('bad.jsonl', parseLines(WRITER));
  appendFileSync(bad, 'nonsense\n');
  expect(await getResults([good, bad])).toMatchObject(
    [0, 1].map(() => ({ verdict: 'refused', problem: expect.stringMatching(/^\S+bad.jsonl:3: /) })),
  );
});

test.each<[string, Partial<Line>, CheckFilesOptions, RegExp]>([
  [
    'files without times',
    { time: undefined },
    {},
    /^checked alone, because only files with a time in each event/,
  ],
  ['each file by itself', {}, { merge: false }, /^checked alone, as --no-merge says$/],
])('%s are checked alone, and the result says why', async (_, changes, options, reading) => {
  const files = [WRITER, WHOLE].map((text, at) =>
    writeHistory(`alone-${at}.jsonl`, parseLines(text, changes)),
  );
  const results = await getResults(files, { ...options });
  expect(results).toMatchObject(
    [0, 1].map(() => ({ verdict: 'valid', reading: expect.stringMatching(reading) })),
  );
});

test('what cannot be merged is refused by name', async () => {
  const untimed = [WRITER, READER].map((text, at) =>
    writeHistory(`untimed-${at}.jsonl`, parseLines(text, { time: undefined })),
  );
  const [refused] = await getResults(untimed, { merge: true });
  expect(refused).toMatchObject({
    verdict: 'refused',
    problem: expect.stringMatching(/has no times, so it cannot be merged/),
  });
  const [utc, inUtc, local] = ['Z', '', ''].map((zone, at) => {
    const hours = at === 2 ? 2 : 0;
    const lines = parseLines(`${at} 1 9 write 7`).map((line) => {
      const time = formatDate(Number(line.time) / 1e6 + 3_600_000 * hours);
      return { ...line, time: time.replace('Z', zone) };
    });
    return writeHistory(`dated-${at}.jsonl`, lines);
  });
  expect(await getVerdicts([utc ?? '', inUtc ?? ''])).toEqual(['valid', 'valid']);
  expect(await getResults([utc ?? '', local ?? ''], { merge: true })).toMatchObject(
    [0, 1].map(() => ({ verdict: 'refused', problem: expect.stringContaining('time zone') })),
  );
  const keyed = [{}, { key: undefined }].map((changes, at) =>
    writeHistory(`keyed-${at}.jsonl`, parseLines(`${at} 1 9 write 7`, changes)),
  );
  expect(await getResults(keyed)).toMatchObject(
    [0, 1].map(() => ({ verdict: 'refused', problem: expect.stringContaining('has no keys') })),
  );
  const timed = [WRITER, READER].map((text, at) =>
    writeHistory(`timed-${at}.jsonl`, parseLines(text)),
  );
  await expect(getResults(timed, { stream: true })).rejects.toThrow('--no-merge');
  expect(await getVerdicts(timed, { stream: true, merge: false })).toEqual(['valid', 'valid']);
});

test('checkHistoryFiles returns one result for each history, and refuses only the bad one', async () => {
  const clients = [WRITER, READER].map((text, at) =>
    writeHistory(`api/${at}.jsonl`, parseLines(text)),
  );
  const broken = writeHistory('api-broken.jsonl', parseLines(WRITER).slice(1));
  const [merged, refused, ...others] = await checkHistoryFiles([join(folder, 'api'), broken]);
  expect(merged).toMatchObject({
    verdict: 'violation',
    files: clients,
    calledAt: `${clients[1]}:3`,
  });
  expect(refused).toMatchObject({
    file: broken,
    verdict: 'refused',
    error: expect.any(FileFormatError),
  });
  expect(others).toEqual([]);
  const alone = await checkHistoryFiles(clients, { merge: false, model: 'register' });
  expect(alone.map(({ verdict }) => verdict)).toEqual(['valid', 'valid']);
});

test.each<[CheckFilesOptions, string]>([
  [{ model: 'regster' }, "there is no model 'regster'"],
  [{ fields: 'op' }, 'expected fields like'],
  [{ merge: true, stream: true }, 'leave out --stream'],
])('checkHistoryFiles throws a RangeError for the options %j', async (options, message) => {
  const checking = checkHistoryFiles(['a.jsonl', 'b.jsonl'], options);
  await expect(checking).rejects.toThrow(RangeError);
  await expect(checking).rejects.toThrow(message);
});

test('only a completion without a call points to the older files of a rotated log', async () => {
  const lines = parseLines('0 1 2 write 7 \n 0 3 4 read 7');
  writeHistory('rotated/ops.log.1', lines);
  const findProblem = async (kept: readonly Line[]) => {
    const [result] = await checkHistoryFiles([writeHistory('rotated/ops.log', kept)]);
    return result !== undefined && 'problem' in result ? result.problem : '';
  };
  expect(await findProblem(lines.slice(1))).toMatch(/without a call.*may be in \S+ops\.log\.1/);
  expect(await findProblem(lines.toSpliced(1, 1))).toMatch(/is open; [^;]*$/);
});
