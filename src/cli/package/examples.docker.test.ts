import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { packageFolder } from '../../base/package-folder.ts';
import { skipsDocker } from '../../runtimes/containers/machine/testing/skip.ts';
import { loadSystem } from '../../user-stores/load-system.ts';
import { temporaryFolder } from '../testing/command.ts';
import { installPacked } from '../testing/package/install.ts';

const isSkipped = await skipsDocker('the examples');
const { path: folder, remove } = temporaryFolder();
afterAll(remove);

/**
 * The examples and the command come from the packed package, so the tests fail if a file is missing
 * in it.
 */
const installed = join(folder, 'node_modules/splitbrain');
const systemOf = (example: string) => join(installed, 'examples', example);
const command = (...args: readonly string[]) => {
  const bin = join(installed, 'bin/splitbrain.js');
  return execa(process.execPath, [bin, ...args], { cwd: folder, reject: false });
};

/** For runs that need not find anything. It leaves CPU time for the test that runs beside them. */
const LIGHT = ['--rate', '60'];

/** Tests an example with partitions for 30 s, unless the options say otherwise. */
async function run(example: string, ...options: readonly string[]) {
  const duration = options.includes('--duration') ? [] : ['--duration', '30s'];
  const faults = options.includes('--faults') ? [] : ['--faults', 'partition'];
  const common = [...faults, ...duration, '--seed', '1', '--json'];
  const ended = await command('run', '--system', systemOf(example), ...common, ...options);
  expect(ended.stderr).toBe('');
  return { exitCode: ended.exitCode, ...JSON.parse(ended.stdout) };
}

describe.skipIf(isSkipped)('the examples', { tags: 'nightly' }, () => {
  beforeAll(async () => {
    await installPacked(folder);
  });

  it.each(['etcd/under-load', 'postgres/under-load'])(
    '%s has a compose file that works',
    async (example) => {
      const system = await loadSystem(join(packageFolder(), 'examples', example));
      await expect(system.checkFiles?.(system.chooseSettings({}))).resolves.toBeUndefined();
    },
  );

  it('a queue in Redis loses no value in a crash', async () => {
    const options = ['--faults', 'crash', '--duration', '26s', '--seed', '1', ...LIGHT];
    const { stdout } = await command('run', '--system', systemOf('redis/queue'), ...options);
    expect(stdout).toContain('valid: no value is lost or made up');
  });

  it('etcd is valid', async () => {
    const { exitCode, sentence, effects, invariants, watches, coverage } = await run(
      'etcd',
      ...LIGHT,
    );
    expect(invariants.rules.logs).toEqual(
      expect.arrayContaining(['one vote per term', 'election safety']),
    );
    expect(sentence).toMatch(/^valid: /);
    expect(exitCode).toBe(0);
    expect(watches.events).toBeGreaterThan(0);
    expect(coverage.delete).toBeGreaterThan(0);
    expect(effects.partition.effective).toBeGreaterThan(0);
  });

  it('etcd with serializable reads is a violation, with a report', async () => {
    // It differs from run to run how soon a client reads from a node that is cut off.
    const patience = ['--duration', '150s', '--stop-on-violation'];
    const { exitCode, report } = await run('etcd', '--set', 'reads=serializable', ...patience);
    expect(exitCode).toBe(1);
    expect(readFileSync(join(folder, report), 'utf8')).toContain('serializable');
  });

  it('Redis loses acknowledged writes', async () => {
    // Just after the start, the Sentinels sometimes abort a failover with `no-good-slave`.
    const patience = ['--duration', '150s', '--stop-on-violation'];
    expect((await run('redis', ...patience)).exitCode).toBe(1);
  });

  it('Redis Cluster loses acknowledged writes', async () => {
    const patience = ['--duration', '200s', '--stop-on-violation'];
    const { exitCode, assumptions } = await run('redis/cluster', ...patience);
    expect(assumptions).toContainEqual(expect.stringContaining('The store has shards'));
    expect(exitCode).toBe(1);
  });

  it('PostgreSQL is serializable through crashes, but not with READ COMMITTED', async () => {
    const options = ['--set', 'version=15', '--faults', 'crash', '--stop-on-violation'];
    const [good, bad] = await Promise.all([
      run('postgres', ...options, ...LIGHT),
      run('postgres', ...options, '--set', 'isolation=read-committed'),
    ]);
    expect(good.sentence).toMatch(/^valid: \d+ transactions on \d+ keys are serializable, while/);
    expect(bad.sentence).toMatch(/^violation: not serializable: /);
  });

  it("MongoDB's driver follows a failover, and faults of its links are measured", async () => {
    const scenario = join(systemOf('mongodb'), 'failover.yaml');
    const options = ['--scenario', scenario, '--json'];
    const { stdout, stderr } = await command('run', '--system', systemOf('mongodb'), ...options);
    expect(stderr).toBe('');
    const { sentence, check, phases, effects, leaderChanges } = JSON.parse(stdout);
    // On a busy machine, so short a run may have too few operations to be valid as a whole.
    expect(check.verdict, sentence).toBe('valid');
    expect(phases.at(-1).okReads).toBeGreaterThan(0);
    expect(effects.partition.effective).toBe(1);
    expect(leaderChanges.total).toBeGreaterThan(0);
  });

  it('doctor finds nothing wrong with a client', async () => {
    const { exitCode, stdout } = await command('doctor', '--system', systemOf('redis'));
    expect(exitCode, stdout).toBe(0);
    expect(stdout).toContain('ok      one node reports that it is the leader');
  });
});
