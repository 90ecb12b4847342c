import { cpSync, existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { UsageError } from './base/errors.ts';
import { packageFolder } from './base/package-folder.ts';
import { testNode } from './test-node.ts';
import { temporaryFolder } from './user-stores/programs/simulated/wasi/testing/go-programs.ts';

const { folder, remove } = temporaryFolder();
afterAll(remove);

const EXAMPLE = join(packageFolder(), 'examples', 'raft-ts');
const node = `"${join(EXAMPLE, 'raft.ts')}"`;
const results = join(folder, 'results');

const BAD_DISK = `
name: bad-disk
steps:
  - { at: 200ms, disk-error: n0, for: 300ms }
  - { at: 2500ms, power-cut: n0, for: 100ms }
`;

test('examples/raft-ts survives lossy links and power cuts, and leaves no files', async () => {
  const options = { node, results, seeds: 1, seed: 2, durationMs: 30_000, rate: 30 };
  const counts = await testNode({ ...options, faults: ['lossy', 'power-cut'] });
  expect(counts).toEqual({ valid: 1, inconclusive: 0 });
  expect(existsSync(results)).toBe(false);
});

test('examples/raft-ts survives a failed sync before a power cut', async () => {
  const scenario = join(folder, 'bad-disk.yaml');
  writeFileSync(scenario, BAD_DISK);
  const options = { node, results, scenario, nodes: 1, seeds: 1, durationMs: 10_000, rate: 30 };
  expect(await testNode(options)).toEqual({ valid: 1, inconclusive: 0 });
});

test('examples/raft-ts repairs a flipped bit, and without its checksums it serves the wrong value', {
  tags: 'nightly',
}, async () => {
  const copy = join(folder, 'unchecked');
  cpSync(EXAMPLE, copy, { recursive: true });
  const disk = readFileSync(join(copy, 'disk.ts'), 'utf8');
  writeFileSync(join(copy, 'disk.ts'), disk.replace(/^.*!== checksum.*$/m, ''));
  const scenario = join(copy, 'flip.yaml');
  writeFileSync(scenario, 'name: flip\nsteps: [{ damage: n1, for: 100ms }]');
  const options = { results: join(copy, 'results'), scenario, seeds: 1, seed: 1 };
  const load = { durationMs: 10_000, rate: 30 };
  expect(await testNode({ node, ...options, ...load })).toEqual({ valid: 1, inconclusive: 0 });
  await expect(
    testNode({ node: `"${join(copy, 'raft.ts')}"`, ...options, ...load }),
  ).rejects.toThrow(/\[value never written\].*✗[^\n]*→ 98765\d\d1\b/s);
});

test('a failure names the seed, the command that repeats it, and the page', async () => {
  const copy = join(folder, 'broken');
  cpSync(EXAMPLE, copy, { recursive: true });
  const store = readFileSync(join(copy, 'store.ts'), 'utf8');
  writeFileSync(join(copy, 'store.ts'), store.replace('this.#values.set(key, command.to);', ''));
  const options = {
    results: join(copy, 'results'),
    seed: 7,
    jobs: 2,
    durationMs: 10_000,
    rate: 30,
    faults: [],
  };
  const message = await testNode({ node: `"${join(copy, 'raft.ts')}"`, ...options }).then(
    String,
    String,
  );
  expect(message).toMatch(/^Error: seed 7: violation: /);
  expect(message).toMatch(
    /npx splitbrain run --seed 7 --node .* --duration 10000ms --rate 30 --faults none\n/,
  );
  expect(existsSync(/report +(.*report\.html)$/.exec(message)?.[1] ?? '')).toBe(true);
  expect(readdirSync(options.results)).toHaveLength(1);
});

test('no seeds is a mistake, not a pass', async () => {
  await expect(testNode({ node, seeds: 0 })).rejects.toThrow(UsageError);
});
