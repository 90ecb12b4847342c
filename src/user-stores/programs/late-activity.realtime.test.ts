import { mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { repetitions } from '../../../checker/testing/random-cases.ts';
import { packageFolder } from '../../base/package-folder.ts';
import { Random } from '../../base/random.ts';
import { drawableFaults } from '../../nemesis/needs.ts';
import { withPlantedBug } from '../../nightly/runs/planted-bug.ts';
import { runTask } from '../../nightly/runs/tasks.ts';
import { findFollowedPlan, planRun, type RunOptions } from '../../run/plan/plan.ts';
import { executeRun } from '../../run/run.ts';
import { simulate, simulatePlan } from '../../run/simulate/simulate.ts';
import { programSystem } from './program-system.ts';

const folder = join(packageFolder(), 'src/user-stores/programs/testing');
const scratch = mkdtempSync(join(tmpdir(), 'splitbrain-test-'));
afterAll(() => rmSync(scratch, { recursive: true }));

const OPTIONS = { seed: 1, durationMs: 30_000, rate: 20 };

function load(command: string) {
  const definition = { name: 'small', folder, nodeCount: 3, electionTimeoutMs: 1000 };
  return programSystem({ ...definition, command, settings: {} });
}

async function plan(words: string, options: Partial<RunOptions> = {}) {
  return planRun({ ...OPTIONS, ...options, system: await load(`small-node.mjs ${words}`) });
}

test.each(repetitions(['timer', 'counts']))(
  'nodes that save late (%s) are crashed by every seed',
  async (word) => {
    const verdicts = [];
    for (const seed of [3, 4, 5]) {
      const verdict = await simulate(await plan(word, { seed }));
      expect(verdict.effects.crash?.effective).toBeGreaterThan(0);
      verdicts.push(verdict.verdict);
    }
    expect(verdicts).toContain('violation');
  },
);

test('a correct store that writes late passes, in one folder and with crashes', async () => {
  const planned = await plan('service timer');
  const results = mkdtempSync(join(scratch, 'results-'));
  const reasons: string[] = [];
  const { run, verdict } = await executeRun({
    ...planned,
    results,
    command: '',
    startedAt: new Date(),
    stop: { stopped: false },
    onProgress: () => {},
    onDelay: (reason) => reasons.push(reason),
  });
  expect(verdict.verdict).toBe('valid');
  expect(verdict.effects.crash?.effective).toBeGreaterThan(0);
  expect(reasons).toEqual([expect.stringMatching(/crash.*wrote data.json after their trial/)]);
  expect(readdirSync(results).filter((name) => name.includes('seed'))).toHaveLength(1);
  expect(findFollowedPlan(planned, run.config).config).toEqual(run.config);
});

test('a run that saw late files and had no crash is not valid', async () => {
  const verdict = await simulate({ ...(await plan('timer')), planForActivity: undefined });
  expect(verdict.sentence).toBe(
    'inconclusive: the nodes wrote data.json after their trial, but the run had no crash',
  );
});

test.each([
  ['nodes that never write', '', {}],
  ['faults that the user chose', 'timer', { faults: ['partition'] as const }],
])('%s get no crash, and pass', async (_, words, options) => {
  const first = await plan(words, options);
  const { planned, verdict } = await simulatePlan(first);
  expect(planned).toBe(first);
  expect([verdict.verdict, verdict.effects.crash]).toEqual(['valid', undefined]);
});

test('a violation of the first run stands', async () => {
  const first = await plan('timer stale');
  const { planned, verdict } = await simulatePlan(first);
  expect(planned).toBe(first);
  expect(verdict.verdict).toBe('violation');
});

test('nodes that send their first message late get partitions', async () => {
  const first = await plan('service chats');
  expect(drawableFaults(first.system)).not.toContain('partition');
  const { planned, verdict } = await simulatePlan(first);
  expect(planned.config.faults).toContain('partition');
  expect(verdict.verdict).toBe('valid');
});

test('a night counts the run with crashes, and keeps its planted bug in it', async () => {
  const system = await load('small-node.mjs service timer');
  const task = { options: OPTIONS, command: '', night: scratch, hasPlantedBug: false };
  const wanted = { verdicts: [], known: [] };
  const result = await runTask({ ...task, wanted, source: { definition: null } }, system);
  expect(result).toMatchObject({ verdict: 'valid', lateActivity: { files: ['data.json'] } });
  expect(result.faults.crash).toBeGreaterThan(0);
  const planted = planRun({ ...OPTIONS, system: withPlantedBug(system) });
  const followUp = planted.planForActivity?.({ files: ['data.json'] });
  expect(followUp?.system.makeCluster).toBe(planted.system.makeCluster);
});

test('the files of processes are noticed when their cluster stops', async () => {
  const system = await load('node small-node.mjs counts');
  const nodesFolder = mkdtempSync(join(scratch, 'nodes-'));
  const shape = { runId: 'test', seed: 1, nodes: [1, 2, 3], clients: 1, settings: {} };
  const cluster = system.makeCluster({
    ...shape,
    clockProfiles: {},
    powerCuts: false,
    nodesFolder,
  });
  try {
    await cluster.start();
    const session = cluster.session(0, { home: 1, timeoutMs: 300_000, random: new Random(1) });
    for (let value = 0; value < 20; value++) await session.invoke({ f: 'write', key: 'k1', value });
  } finally {
    await cluster.stop();
  }
  expect(drawableFaults(system)).not.toContain('crash');
  const revised = { ...system, ...system.reviseFaults?.(cluster.activity ?? {}) };
  expect(drawableFaults(revised)).toContain('crash');
});

test('a node that misses the question about the leader is asked again', async () => {
  expect([...(await load('small-node.mjs leads drowsy')).evidence]).toContain('leader');
});
