import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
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

/** Together these two clients are a violation: the second read misses a completed write. */
const WRITER = '0 1 9 write 7';
const LATER = '1 20 30 read null';
const formatDate = (ms: number) => new Date(1_790_000_000_000 + ms).toISOString();

test('files whose operations name no client are one history, unless each has several at the same time', async () => {
  const at = (f: string, value: unknown, callAt: number, returnAt: number) => {
    return { f, [f === 'read' ? 'output' : 'input']: value, callAt, returnAt } as unknown as Line;
  };
  const writer = [at('write', 1, 10, 20), at('write', 2, 60, 70)];
  const reader = [at('read', null, 30, 40), at('read', null, 50, 55)];
  const files = [writer, reader].map((lines, n) => writeHistory(`unnamed/${n}.jsonl`, lines));
  expect(await getVerdicts(files)).toEqual(['violation', 'violation']);
  expect(await getVerdicts([join(folder, 'unnamed')])).toEqual(['violation', 'violation']);
  const tests = [writer, reader].map((lines, n) => {
    return writeHistory(`unnamed-tests/${n}.jsonl`, [...lines, at('write', 3, 5, 75)]);
  });
  expect(await getResults(tests)).toMatchObject([
    { verdict: 'valid', reading: expect.stringMatching(/at the same time.*--merge/) },
    { verdict: 'valid' },
  ]);
});

test('a client may write any file into its own folder, and whole tests in folders stay separate', async () => {
  for (const name of ['history.jsonl', 'client.log', 'ops.ndjson']) {
    const top = `own-${name}`;
    const files = [WRITER, LATER].map((text, at) => {
      return writeHistory(`${top}/client-${at}/${name}`, parseLines(text));
    });
    writeHistory(`${top}/summary.json`, []);
    const results = await getResults([join(folder, top)]);
    expect(results).toMatchObject([0, 1].map(() => ({ verdict: 'violation', files })));
  }
  const tests = [`${WRITER} \n 1 20 30 read 7`, '2 40 50 read null \n 3 40 50 write 8'];
  for (const [at, text] of tests.entries())
    writeHistory(`tests/${at}/history.jsonl`, parseLines(text));
  expect(await getVerdicts([join(folder, 'tests')])).toEqual(['valid', 'valid']);
  for (const at of [0, 1]) writeHistory(`runs-of-ours/${at}/history.jsonl`, parseLines(WRITER));
  for (const at of [0, 1]) writeHistory(`runs-of-ours/${at}/run.json`, []);
  expect(await getResults([join(folder, 'runs-of-ours')])).toMatchObject([
    { verdict: 'refused', problem: expect.stringContaining('did you mean') },
  ]);
});

test('a folder may have a table for each client, but next to files with events a table is a result', async () => {
  const tables = [WRITER, LATER].map((text) => {
    const rows = parseLines(text).map(({ process, type, f, value = '', time }) => {
      return [process, type, f, value, time].join();
    });
    return ['process,type,f,value,time', ...rows, ''].join('\n');
  });
  for (const nameOf of [(at: number) => `ops-${at}.csv`, (at: number) => `client-${at}/ops.tsv`]) {
    const top = `tables-${nameOf(0).length}`;
    for (const [at, text] of tables.entries()) {
      writeFileSync(writeHistory(`${top}/${nameOf(at)}`, []), text);
    }
    writeHistory(`${top}/summary.json`, []);
    expect(await getVerdicts([join(folder, top)])).toEqual(['violation', 'violation']);
    writeHistory(`${top}/ops.jsonl`, parseLines(WRITER));
    // The tables are left out. The empty summary.json counts as a file of its own.
    expect(await getVerdicts([join(folder, top)])).toEqual(['valid', 'refused']);
  }
});

test('the result says what may have caused a false alarm', async () => {
  const dated = parseLines('0 1 9 write 7 \n 1 10 20 read null').map((line) => {
    return { ...line, time: formatDate(Number(line.time) / 1e6) };
  });
  expect(await getResults([writeHistory('dated.jsonl', dated)])).toMatchObject([
    { verdict: 'violation', timeUnit: null },
  ]);
  const back = dated.map((line, at) => {
    return { ...line, time: formatDate(at < 2 ? at + 3_600_000 : at).replace('Z', '') };
  });
  expect(await getResults([writeHistory('set-back.jsonl', back)])).toMatchObject([
    { reading: expect.stringContaining('when daylight saving time ends') },
  ]);
  const [older, newer] = ['write', 'read'].map((f, at) => {
    return writeHistory(
      at === 0 ? 'cut.log.1' : 'cut.log',
      parseLines(`0 1 2 ${f} 7`, { time: undefined }),
    );
  });
  expect(await getResults([newer ?? ''])).toMatchObject([
    { verdict: 'violation', reading: expect.stringContaining(`may be in ${older}: npx`) },
  ]);
});

/** Writes a file for each host. Every host calls its client 0, and has the time since 1970. */
function writeHosts(name: string, ...texts: string[]): string[] {
  return texts.map((text, at) => {
    const lines = parseLines(text).map((line) => {
      return { ...line, time: formatDate(Number(line.time) / 1e6) };
    });
    return writeHistory(`${name}/host-${at}.jsonl`, lines);
  });
}

test.each([
  ['a stale read', 1, 'violation if the files come from the hosts of one test'],
  ['a correct store', 2, 'valid if the files come from the hosts of one test'],
])('two hosts with the same clients are refused with both readings: %s', async (_, seen, claim) => {
  const first = `0 0 10 write 1 \n 0 40 50 read ${seen}`;
  const files = writeHosts(`hosts-${seen}`, first, '0 20 30 write 2 \n 0 60 70 read 2');
  for (const paths of [files, [join(folder, `hosts-${seen}`)]]) {
    const problem = expect.stringMatching(`${claim}; pass --merge; or .*; pass --no-merge`);
    expect(await getResults(paths)).toMatchObject(
      files.map(() => ({ verdict: 'refused', problem })),
    );
  }
  await expect(getResults(files, { stream: true })).rejects.toThrow('--stream cannot merge');
});

test('two hosts are also refused if their clock has begun only minutes before the test', async () => {
  const texts = ['0 0 10 write 1 \n 0 40 50 read 1', '0 20 30 write 2 \n 0 60 70 read 2'];
  const files = texts.map((text, at) => {
    const lines = parseLines(text).map((line) => ({ ...line, time: 3e11 + Number(line.time) }));
    return writeHistory(`booted/host-${at}.jsonl`, lines);
  });
  expect(await getVerdicts(files)).toEqual(['refused', 'refused']);
});

test('files with the same clients keep their verdicts if both readings agree, or their times are apart', async () => {
  const agreeing = writeHosts('agree', '0 0 10 write 1 \n 0 40 50 read 1', '0 20 30 write 1');
  expect(await getVerdicts(agreeing)).toEqual(['valid', 'valid']);
  const apart = writeHosts('apart', '0 0 10 write 1', '0 20 30 read null \n 0 31 32 write 2');
  expect(await getVerdicts(apart)).toEqual(['valid', 'valid']);
  expect(await getVerdicts(apart, { stream: true })).toEqual(['valid', 'valid']);
});

test.each([
  ['misses the write', '1 20 30 read null', 'violation', 'valid'],
  ['sees the write', '1 20 30 read 7', 'valid', 'violation'],
  ['has the same process', '0 5 30 read 7', 'valid', 'violation'],
])('a file that only reads and %s has both readings', async (name, text, together, apart) => {
  const files = [WRITER, text].map((one, at) => writeHistory(`${name}/${at}`, parseLines(one)));
  const problem = expect.stringMatching(`${together} if .*--merge; or ${apart} if .*--no-merge`);
  expect(await getResults(files)).toMatchObject([{ problem }, { problem }]);
  expect(await getVerdicts(files, { merge: true })).toEqual([together, together]);
  expect(await getVerdicts(files, { merge: false })).toEqual(['valid', apart]);
  await expect(getResults(files, { stream: true })).rejects.toThrow('--stream cannot merge');
});

test('a file that only reads joins the files that write its keys, and no others', async () => {
  const write = (name: string, text: string, key: string, change = {}) =>
    writeHistory(
      `readers/${name}`,
      parseLines(text).map((line) => ({ ...line, key, ...change }) as Line),
    );
  const files = [
    write('w', `${WRITER} \n 0 10 11 write 8`, 'a'),
    write('r', '1 20 30 read 7', 'a'),
  ];
  const other = write('other', '2 40 50 read null', 'b');
  expect(await getResults([...files, other])).toMatchObject([
    { verdict: 'violation', files, reading: expect.stringContaining('only reads') },
    { verdict: 'violation', files },
    { verdict: 'valid', reading: expect.stringContaining('checked alone') },
  ]);
  const untimed = [WRITER, LATER].map((text, at) => write(`${at}`, text, 'a', { time: undefined }));
  expect(await getResults(untimed)).toMatchObject([
    { verdict: 'valid' },
    { problem: expect.stringMatching(/valid if it is a test of its own.*join them/) },
  ]);
});
