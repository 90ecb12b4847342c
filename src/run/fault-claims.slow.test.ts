import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { isNode } from '../base/network.ts';
import type { Ability, Cluster, EvidenceKind } from '../contract/system.ts';
import { scenarioFile, toScenario } from '../nemesis/scenario/file-schema.ts';
import { between } from '../nemesis/targets/links.ts';
import { writeReport } from '../report/write.ts';
import { plainStore } from './testing/plain-store.ts';
import { runInFolder } from './testing/run-in-folder.ts';

const run = runInFolder();
const ABILITIES: readonly Ability[] = ['block', 'hold', 'crash', 'pause', 'damage'];

/** Runs these steps on a store that cannot hand over leadership, and whose cluster is changed. */
function runSteps(
  steps: readonly object[],
  change: (cluster: Cluster) => void = () => {},
  {
    evidence = ['leader'],
    servesWithMajority = true,
    ...options
  }: { evidence?: EvidenceKind[]; servesWithMajority?: boolean; [option: string]: unknown } = {},
) {
  const scenario = toScenario(scenarioFile.parse({ name: 'test', steps }));
  const system = { ...plainStore({ abilities: ABILITIES, evidence }, change), servesWithMajority };
  return run({ seed: 1, nodes: 3, durationMs: 15_000, system, scenario, ...options });
}

async function readPage(folder: string): Promise<string> {
  await writeReport(folder);
  return readFileSync(join(folder, 'report.html'), 'utf8');
}

/** Links are cut 200 ms after the request, and heal 200 ms before the call returns. */
function delayCuts(cluster: Cluster): void {
  const { clock } = cluster;
  const [block, unblock] = [cluster.block.bind(cluster), cluster.unblock.bind(cluster)];
  cluster.block = (links) => clock.sleep(200).then(() => block(links));
  cluster.unblock = (links) => unblock(links).then(() => clock.sleep(200));
}

describe('a partition that takes 200 ms', () => {
  it('has the times of its requests, and those that are certain', async () => {
    const steps = [{ partition: { target: 'leader' }, for: '4s' }];
    const { folder, verdict } = await runSteps(steps, delayCuts, { settings: { reads: 'stale' } });
    const [fault] = verdict.faults;
    expect((fault?.inForceNs ?? 0) - (fault?.startNs ?? 0)).toBe(200e6);
    expect((fault?.endNs ?? 0) - (fault?.healingNs ?? 0)).toBe(200e6);
    expect(verdict.verdict).toBe('violation');
    expect(await readPage(folder)).toMatch(/requested at .*healed at /);
  });

  it('does not blame the leader for writes that it acknowledged meanwhile', async () => {
    const lieLater = (cluster: Cluster) => {
      delayCuts(cluster);
      const session = cluster.session.bind(cluster);
      cluster.session = (i, options) => {
        const store = session(i, options);
        return {
          invoke: async (operation) => {
            const answer = await store.invoke(operation);
            const isWrong = operation.f === 'read' && cluster.clock.nowNs() > 12e9;
            return isWrong ? { ...answer, value: -1 } : answer;
          },
        };
      };
    };
    const { verdict } = await runSteps([{ partition: { target: 'leader' }, for: '4s' }], lieLater);
    expect(verdict.verdict).toBe('violation');
    expect(verdict.advice?.cause).not.toBe('acknowledges alone');
    expect(JSON.stringify(verdict.story)).not.toContain('cut off');
  });
});

describe.each(['partition', 'hold'] as const)('a %s between clients and nodes', (kind) => {
  const steps = [
    { [kind]: { from: 'clients', to: 'all' }, for: '3s' },
    { wait: '4s' },
    { [kind]: { from: 'clients', to: 'leader' }, for: '2s' },
  ];

  it('is valid if it holds, however slowly it begins and ends', async () => {
    expect((await runSteps(steps, delayCuts)).verdict.sentence).toMatch(/^valid: .* 2 faults/);
  });

  it('is disproved if the writes of one host pass', async () => {
    const { folder, verdict } = await runSteps(steps, (cluster) => {
      const method = kind === 'hold' ? 'hold' : 'block';
      const stop = cluster[method]?.bind(cluster) ?? expect.unreachable();
      cluster[method] = (links) => stop(links.filter(({ from }) => isNode(from) || from !== 'c1'));
    });
    expect(verdict.sentence).toMatch(
      /^inconclusive: \d+ operations succeeded across a cut, so fault/,
    );
    expect(verdict.faults.map(({ hadEffect }) => hadEffect)).toEqual([false, false]);
    expect(await readPage(folder)).toContain('without its own links');
  });
});

describe('a store whose leader is paused', () => {
  const steps = [{ pause: { target: 'leader' }, for: '8s' }];
  const preventFailover = (cluster: Cluster) => {
    const pause = cluster.pause.bind(cluster);
    cluster.pause = (node) => cluster.block(between([[1], [2], [3]])).then(() => pause(node));
  };

  it('has an outage if no other node takes over, although a majority must serve', async () => {
    const { verdict } = await runSteps(steps, preventFailover);
    expect(verdict.sentence).toMatch(/^violation: no service: .* and are a majority/);
  });

  it('only stood still if it may need more than a majority', async () => {
    const options = { servesWithMajority: false };
    const { folder, verdict } = await runSteps(steps, preventFailover, options);
    expect(verdict.sentence).toMatch(
      /^inconclusive: the store took no write and showed no new leader for 8.0 s .* raise 'electionTimeout'/,
    );
    expect(verdict.reasons.join()).not.toMatch(/no (measurable )?effect|had a measurable/);
    expect(await readPage(folder)).toContain('Read the logs of the other nodes');
  });

  it('did not stand still by its own fault if a second node was down', async () => {
    const { verdict } = await runSteps(steps, (cluster) => {
      const pause = cluster.pause.bind(cluster);
      cluster.pause = (node) => pause((node % 3) + 1).then(() => pause(node));
    });
    expect(verdict.findings?.map(({ kind }) => kind)).not.toContain('standstill');
  });
});

describe('a damaged node that serves', () => {
  const steps = [{ damage: { target: 'leader', how: 'wipe' }, for: '200ms' }];
  const settings = { snapshotEvery: 0 };

  it.each([3, 5])('is elected among %i nodes, and only then counts as repaired', async (nodes) => {
    const { verdict } = await runSteps(steps, undefined, { nodes, settings });
    expect(verdict).toMatchObject({ verdict: 'valid', victim: expect.stringMatching(/repaired/) });
    expect(verdict.faults.map(({ id }) => id).slice(1)).toEqual(['election1a', 'election1b']);
    expect(verdict.leaders.at(-1)?.node).toBe(verdict.faults[0]?.nodes[0]);
  });

  it('is caught if it is wrong only as the leader', async () => {
    const { verdict } = await runSteps(
      steps,
      (cluster) => {
        let victim = 0;
        const [session, crash] = [cluster.session.bind(cluster), cluster.crash.bind(cluster)];
        cluster.crash = (node) => {
          victim = node;
          return crash(node);
        };
        cluster.session = (i, options) => {
          const store = session(i, options);
          return {
            invoke: async (operation) => {
              const answer = await store.invoke(operation);
              const seen = answer.node === victim ? await cluster.observe() : [];
              const leads = seen[victim - 1]?.status?.role === 'leader';
              return leads && answer.value === 98_765_000 ? { ...answer, value: 1 } : answer;
            },
          };
        };
      },
      { settings },
    );
    expect(verdict.verdict).toBe('violation');
    expect(verdict.advice?.look).toContain('after its files were damaged');
  });

  it('is unknown if the election fails', async () => {
    const leak = (cluster: Cluster) => Object.assign(cluster, { block: async () => {} });
    const { verdict } = await runSteps(steps, leak, { settings });
    expect(verdict).toMatchObject({
      verdict: 'valid',
      victim: expect.stringMatching(/it is unknown/),
    });
  });
});
