import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { afterAll, describe, expect, test } from 'vitest';
import { packageFolder } from '../../base/package-folder.ts';
import { planRun } from '../../run/plan/plan.ts';
import { simulate } from '../../run/simulate/simulate.ts';
import { loadProgram } from './index.ts';
import { skipsGo, temporaryFolder } from './simulated/wasi/testing/go-programs.ts';

const { folder, remove } = temporaryFolder();
afterAll(remove);

const SCENARIO = `
name: bad-disk
steps:
  - { at: 200ms, disk-error: n0, for: 300ms }
  - { at: 2500ms, power-cut: n0, for: 100ms }
`;

async function build() {
  const program = join(folder, 'raft.wasm');
  const cwd = join(packageFolder(), 'examples', 'raft-go');
  const env = { GOOS: 'wasip1', GOARCH: 'wasm' };
  await execa('go', ['build', '-buildvcs=false', '-o', program, '.'], { cwd, env });
  return program;
}

describe.skipIf(skipsGo('examples/raft-go'))('examples/raft-go', { tags: 'nightly' }, () => {
  test('survives a failed sync before a power cut', async () => {
    const scenario = join(folder, 'bad-disk.yaml');
    writeFileSync(scenario, SCENARIO);
    const system = await loadProgram(await build(), 1);
    const load = { durationMs: 10_000, rate: 30, keys: 3 };
    const { sentence } = await simulate(planRun({ seed: 1, system, scenario, ...load }));
    expect(sentence).toMatch(/^valid: .* while 2 faults hit the cluster$/);
  });

  test('is understood with more nodes than its trial had', async () => {
    const system = await loadProgram(await build());
    const planned = planRun({ seed: 7, system, durationMs: 15_000 });
    expect(planned.config.nodes).toHaveLength(5);
    const { verdict, invariants } = await simulate(planned);
    expect(verdict).toBe('valid');
    expect(invariants?.rules?.messages).toHaveLength(10);
    for (const [rule, { decided, blind }] of Object.entries(invariants?.cases?.messages ?? {})) {
      expect(20 * blind, rule).toBeLessThanOrEqual(decided + blind);
    }
  });
});
