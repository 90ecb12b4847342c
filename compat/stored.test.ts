import { createHash } from 'node:crypto';
import { readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { commandHere } from '../src/cli/testing/command-here.ts';
import { readScenario } from '../src/nemesis/scenario/read-scenario.ts';
import { handOver, readPastNights } from '../src/nightly/ledger/past-nights.ts';
import type { OlderBug } from '../src/nightly/migration/older-records.ts';
import {
  listNightFolders,
  makeNightFolder,
  readNightFolder,
  saveNight,
} from '../src/nightly/night-folder.ts';
import {
  type Bug,
  NIGHT_FORMAT,
  type Reproducer,
  type RunCount,
  type Sample,
} from '../src/nightly/records.ts';
import { nightOf } from '../src/nightly/testing/nights.ts';
import { readRunFile, readVerdictFile } from '../src/run/records/folder.ts';
import { readJsonLines } from '../src/run/records/json-lines.ts';
import { RUN_FORMAT, type VerdictFile } from '../src/run/records/results.ts';
import { copyStored, listStored, readStored } from './testing/stored.ts';

/** Of all files of each release. Add a line for a new release, and never change one. */
const DIGESTS = {
  d203c12: 'a261d695efa66189',
  '9a44489f': '3e620f63c170f54d',
  '4c6e1618': '5824a11e3ca41fef',
  '946719f3': 'bf6305b638f6a9f0',
  '103a1085': 'c176a6658b93a4cc',
  c1d8e473: 'fab08659f63a4192',
  '79e8ce10': 'cfbf0430c1eb790b',
  '202e7035': '9d5c029cea663355',
  'night-format-4': 'ac8110a2944eda0a',
  'night-format-5': '20d2f1c91dd4bf4f',
};

const RELEASES = listStored(/^[^/]+$/);
const readJson = (...path: string[]) => JSON.parse(readFileSync(join(...path), 'utf8'));

test('the stored files are as their releases wrote them', () => {
  const digests = RELEASES.map((release) => {
    const hash = createHash('sha256');
    for (const part of readStored(release).flat()) hash.update(part);
    return [release, hash.digest('hex').slice(0, 16)];
  });
  expect(Object.fromEntries(digests)).toEqual(DIGESTS);
});

test.each([
  ['run.json', RUN_FORMAT],
  ['night.json', NIGHT_FORMAT],
])('there is a stored %s of the current format, %d', (file, format) => {
  const stored = RELEASES.flatMap(readStored).filter(([name]) => name.endsWith(`/${file}`));
  expect(stored.map(([, bytes]) => JSON.parse(`${bytes}`).format)).toContain(format);
});

/** What a verdict says, without its words. */
function listFacts({ verdict, operations, faults }: VerdictFile) {
  const facts = faults.map(({ id, kind, state, nodes, startNs, endNs, hadEffect }) => {
    return { id, kind, state, nodes, startNs, endNs, hadEffect };
  });
  return { verdict, operations, faults: facts };
}

test.each(listStored(/^[^/]+\/runs\/[^/]+$/))('the run %s opens whole', async (path) => {
  const folder = copyStored(path);
  const [run, verdict] = [readJson(folder, 'run.json'), readJson(folder, 'verdict.json')];
  expect(readRunFile(folder)).toMatchObject(run);
  expect(readVerdictFile(folder)).toMatchObject(verdict);
  const { scenario } = readScenario(join(folder, 'scenario.json'), run.config.system.nodeNames);
  expect(scenario.steps).toHaveLength(readJson(folder, 'scenario.json').steps.length);
  expect(await commandHere('report', folder)).toMatchObject({ exitCode: 0 });
  expect(readFileSync(join(folder, 'report.html'), 'utf8')).toContain(`<title>${verdict.verdict}`);
  // The records alone lead to the same verdict.
  rmSync(join(folder, 'verdict.json'));
  const { stdout } = await commandHere('check', folder, '--json');
  expect(listFacts(JSON.parse(stdout))).toEqual(listFacts(verdict));
});

/**
 * A ledger of any format, without what is no promise: which scenarios a bug keeps, the passes
 * towards its fix, and the flags that each night derives again.
 */
function omitInnerShape(ledger: unknown) {
  const { trials, counts = trials, bugs, doubts = [], ...rest } = Object(ledger);
  const listFailures = ({ reproducer, version, failed }: Sample) => [reproducer, version, failed];
  const isUsual = ({ source }: Reproducer) => source === 'claim';
  const usual = bugs.flatMap((bug: Bug) => bug.reproducers.filter(isUsual).map(({ id }) => id));
  const countUsual = (all: readonly RunCount[]) =>
    all.flatMap(({ reproducer, claimId, runs, passed, withFaults }) =>
      claimId || usual.includes(reproducer) ? { reproducer, runs, passed, withFaults } : [],
    );
  return {
    ...rest,
    counts: Object.entries<RunCount[]>(counts).map(([version, all]) => [version, countUsual(all)]),
    bugs: bugs.map(({ olderSymptoms: _, symptomFaults: _faults, ...bug }: OlderBug) => ({
      ...bug,
      isListed: null,
      isOver: null,
      reproducers: bug.reproducers.filter(isUsual),
      samples: bug.samples.map(listFailures),
    })),
    doubts: doubts.map(({ name, since, faults }: Bug) => ({ name, since, faults })),
  };
}

describe.each(listStored(/^[^/]+\/nights[^/]*$/))('the nights in %s', (path) => {
  test('are read with all their fields', () => {
    const folders = listNightFolders(copyStored(path));
    expect(folders).not.toEqual([]);
    for (const folder of folders) {
      expect(readNightFolder(folder)).toMatchObject({
        night: readJson(folder, 'night.json'),
        failures: readJsonLines(join(folder, 'failures.jsonl')),
      });
    }
  });

  test('hand all that they know to the next night', () => {
    const results = copyStored(path);
    const ledger = readJson(results, 'ledger.json');
    const { system, node } = readJson(listNightFolders(results)[0] ?? '', 'night.json');
    // If a store's own file is gone, its nights are known by its name.
    const store = { name: system, node, definition: system === 'raft-kv' ? null : results };
    const { night } = nightOf(ledger.number + 1, { system });
    const next = makeNightFolder(results, '2100-01-01T00:00:00Z');
    handOver(readPastNights(results, store), next, night);
    expect(omitInnerShape(readNightFolder(next)?.night.ledger)).toMatchObject(
      omitInnerShape(ledger),
    );
  });
});

test.each([
  ['as it was stored', {}],
  ['after an older version has dropped it from the ledger', { doubts: undefined }],
])('a doubt stays open %s', async (_, change) => {
  const folder = copyStored('202e7035');
  const results = join(folder, 'nights');
  const last = listNightFolders(results).at(-1) ?? '';
  const night = readJson(last, 'night.json');
  saveNight(last, { ...night, ledger: { ...night.ledger, ...change } });
  const options = ['--system', join(folder, 'store'), '--results', results, '--json'];
  const { stdout } = await commandHere('nightly', 'merge', join(folder, 'shards'), ...options);
  expect(JSON.parse(stdout).page).toMatchObject({
    verdict: 'inconclusive',
    doubts: [{ name: 'unexpected-exit-12c0', failed: 1, runs: 2, passed: 3 }],
  });
});
