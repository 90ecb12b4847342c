import {
  appendFileSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { writeReport } from '../../report/write.ts';
import { findBundledStore } from '../../systems/index.ts';
import { readRunFile, readVerdictFile, writeJson } from './folder.ts';
import { concludeFolder } from './run-records.ts';

/** The files of a run in containers, by their paths in its folder. */
const STORED = new URL('../testing/docker-run.json.gz', import.meta.url);

let folder: string;
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'splitbrain-stored-'));
  const files = JSON.parse(gunzipSync(readFileSync(STORED)).toString()) as Record<string, string>;
  for (const [path, content] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), content);
  }
});
afterEach(() => rmSync(folder, { recursive: true }));

test('the records of a run in containers still lead to its verdict, and to a report', async () => {
  const stored = readVerdictFile(folder);
  rmSync(join(folder, 'verdict.json'));
  const { verdict, sentence, faults, invariants } = await concludeFolder(folder, findBundledStore);
  expect({ verdict, sentence, faults }).toEqual({
    verdict: stored?.verdict,
    sentence: stored?.sentence,
    faults: stored?.faults,
  });
  expect(invariants?.findings).toEqual([]);
  const page = readFileSync(await writeReport(folder), 'utf8');
  expect(page).toContain('crashed');
});

const LOG = [
  '{"level":"error","msg":"lost peer 2"}',
  '{"level":"error","msg":"lost peer 3"}',
  '{"level":"info","msg":"no ERROR"}',
  'WARN digest mismatch at 0x1f',
  'WARN length mismatch',
].map((line, i) => `2030-01-01T00:00:0${i}Z ${line}\n`);

async function concludeWithLog(logFindings: readonly string[]) {
  const { config, ...run } = readRunFile(folder);
  const system = { ...config.system, logFindings };
  writeJson(join(folder, 'run.json'), { ...run, config: { ...config, system } });
  writeFileSync(join(folder, 'nodes', '1.log'), LOG.join(''));
  return await concludeFolder(folder, findBundledStore);
}

test('error lines are counted, and only listed lines decide, each as a bug of its own', async () => {
  const { verdict, logged } = await concludeWithLog([]);
  expect(verdict).toBe('valid');
  expect(logged?.lines).toMatchObject([{ text: 'lost peer 2', count: 2 }]);
  expect(readFileSync(await writeReport(folder), 'utf8')).toContain('>lost peer 2</code>');
  const { sentence, symptoms } = await concludeWithLog(['mismatch']);
  expect(sentence).toMatch(/^violation: log finding: n1 logged 'WARN digest mismatch at 0x1f'/);
  expect(symptoms?.map(({ detail }) => detail)).toEqual([
    "with 'WARN digest mismatch at …'",
    "with 'WARN length mismatch'",
  ]);
});

test('a second verdict neither repeats the marks in a log, nor takes them for findings', async () => {
  const logMs = Date.parse('2030-01-01T00:00:00.5Z');
  const crash = { type: 'life', node: 1, event: 'crash', atNs: 1, logMs };
  appendFileSync(join(folder, 'observations.jsonl'), `${JSON.stringify(crash)}\n`);
  await concludeWithLog(['killed by']);
  expect((await concludeFolder(folder, findBundledStore)).verdict).toBe('valid');
  const mark = '2030-01-01T00:00:00.500000000Z --- splitbrain: the node was killed by a fault\n';
  expect(readFileSync(join(folder, 'nodes', '1.log'), 'utf8')).toBe(
    LOG.toSpliced(1, 0, mark).join(''),
  );
});

test('the first screen of a valid run says if it served nobody for most of its time', async () => {
  const verdict = await concludeFolder(folder, findBundledStore);
  const render = async (withoutServiceMs: number) => {
    const ending = { ...verdict.ending, atNs: 179e9 };
    writeJson(join(folder, 'verdict.json'), { ...verdict, ending, withoutServiceMs });
    return readFileSync(await writeReport(folder), 'utf8');
  };
  expect(await render(153_000)).toContain('no operation succeeded for 153 s of 179 s');
  expect(await render(20_000)).not.toContain('so this run has tested little');
});
