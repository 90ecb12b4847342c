import { existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { thisProcess } from '../../base/process-identity.ts';
import { planRun } from '../plan/plan.ts';
import { writeJson } from '../records/folder.ts';
import { RUN_FORMAT } from '../records/results.ts';
import { usualRun } from '../testing/usual-run.ts';
import { readShrunk, saveShrunk } from './shrunk-folder.ts';

let original: string;
beforeEach(() => {
  original = mkdtempSync(join(tmpdir(), 'splitbrain-shrunk-'));
});
afterEach(() => rmSync(original, { recursive: true }));

function save(name: string, harness = thisProcess()): void {
  const { config, scenario } = planRun(usualRun({ seed: 1 }));
  const folder = join(original, name);
  const run = { format: RUN_FORMAT, config, harness };
  mkdirSync(folder);
  writeJson(join(folder, 'run.json'), run);
  const facts = { faults: { before: 1, left: 1 }, isMinimal: true };
  saveShrunk(original, { folder, run } as never, scenario, facts);
}

const listRuns = () => readdirSync(join(original, 'shrunk')).filter((name) => !name.includes('.'));

it("a new result replaces the earlier one, and keeps the user's runs", () => {
  save('first');
  mkdirSync(join(original, 'shrunk/repeated'));
  save('second');
  expect(listRuns()).toEqual(['repeated', 'second']);
});

it('the run of a search that is still going on stays, also if it has the same name', () => {
  const parent = process.ppid;
  const stat = existsSync('/proc') ? readFileSync(`/proc/${parent}/stat`, 'utf8') : '';
  const startedAt = stat.split(') ').at(-1)?.split(' ')[19] ?? '';
  save('run', { ...thisProcess(), pid: parent, startedAt });
  save('run');
  expect(listRuns()).toEqual(['run', 'run-2']);
  expect(readShrunk(original)?.run).toBe(join('shrunk', 'run-2'));
});
