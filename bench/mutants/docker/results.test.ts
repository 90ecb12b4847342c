import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { MUTANTS } from '../catalogue/index.ts';
import { GROUPS } from '../mutant.ts';
import { type DockerResult, dockerPart, IN_DOCKER, readResults, writeResults } from './results.ts';

const FOUND: DockerResult = {
  found: { evidence: ['linearizability'], sentence: 'violation: not linearizable' },
  ...{ runs: 2, minutes: 2.5, others: ['valid: 9 operations are linearizable'] },
  ...{ commit: 'abc1234', date: '2030-01-31' },
};

let root: string;
beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'splitbrain-mutants-'));
});
afterEach(() => rmSync(root, { recursive: true }));

it('replaces only the part of the page about Docker', () => {
  const page = join(root, 'results/benchmarks/mutants.md');
  mkdirSync(join(root, 'results/benchmarks'), { recursive: true });
  writeFileSync(page, '# Bugs\n\n## Found\n\nMany in the simulator.\n');
  writeResults(root, { A3: { ...FOUND, found: null } });
  writeResults(root, { ...readResults(root), B2: FOUND });
  const text = readFileSync(page, 'utf8');
  expect(text).toMatch(/^# Bugs\n\n## Found\n\nMany in the simulator.\n\n## In Docker\n/);
  expect(text.match(/^## .*$/gm)).toEqual(['## Found', '## In Docker']);
  expect(text).toContain(
    'in that time: 1 of 1. Stopped earlier, without a result: 1. Not run: 13.',
  );
  expect(text).toMatch(/^\| B2 \| .* \| linearizability \| 2 \| 2.5 \| abc1234, 2030-01-31 \|$/m);
  expect(text).toMatch(/^\| A3 \| .* \| nothing; stopped after 2.5 minutes \|/m);
  expect(text).toMatch(/^\| A6 \| .* \| not run \|/m);
});

it('counts a miss only after the whole time', () => {
  const missed = { ...FOUND, found: null, minutes: 10.4 };
  expect(dockerPart({ A3: missed, B2: FOUND })).toContain('in that time: 1 of 2. Not run: 13.');
});

it('forgets results that do not say where they were measured', () => {
  const { commit: _, ...unstamped } = FOUND;
  writeResults(root, { A3: unstamped as DockerResult, B2: FOUND });
  expect(Object.keys(readResults(root))).toEqual(['B2']);
});

it('takes 15 bugs, and at least one of each group, to Docker', () => {
  const groups = IN_DOCKER.map((id) =>
    GROUPS.find((group) => MUTANTS[group].some((mutant) => mutant.id === id)),
  );
  expect(groups).toHaveLength(15);
  expect(new Set(groups)).toEqual(new Set(GROUPS));
});
