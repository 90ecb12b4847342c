import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { writeReport } from '../../report/write.ts';
import { findBundledStore } from '../../systems/index.ts';
import { readVerdictFile } from './folder.ts';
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
