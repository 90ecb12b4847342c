import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { Random } from '../base/random.ts';
import { SimCluster } from '../systems/raft-kv/sim/sim-cluster.ts';
import { restoreMembers } from './changes/member-operator.ts';
import { drawScenario } from './draw/draw.ts';
import type { FaultRecord } from './fault-record.ts';
import { latestRecords, type NemesisNote, runNemesis } from './nemesis.ts';
import { checkScenario } from './scenario/check-scenario.ts';
import { scenarioPath } from './scenario/named-scenarios.ts';
import { readScenario } from './scenario/read-scenario.ts';
import type { Scenario } from './scenario/scenario.ts';
import { clockProfiles } from './targets/clock-profiles.ts';
import { IDLE_RUN } from './testing/idle-run.ts';
import { offerOf, SIMULATED_KINDS } from './testing/offer.ts';

const ELECTION_TIMEOUT_MS = 150;
const FAULT_PHASE_MS = 15_000;

/** Without clients, nothing is written, so nodes may not notice that a disk fails. */
const KINDS = SIMULATED_KINDS.filter((kind) => !kind.includes('disk'));

let folder: string;
beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), 'splitbrain-nemesis-'));
});
afterAll(() => rmSync(folder, { recursive: true }));

function drawn(seed: number, nodes: readonly number[]): Scenario {
  return drawScenario(new Random(seed), {
    kinds: KINDS,
    nodes,
    faultPhaseMs: FAULT_PHASE_MS,
    electionTimeoutMs: ELECTION_TIMEOUT_MS,
  });
}

/** Runs a scenario on a simulated cluster without clients. */
async function run(seed: number, nodes: readonly number[], scenario: Scenario) {
  const cluster = new SimCluster({
    seed,
    nodes,
    clients: 1,
    settings: { electionTimeoutMs: ELECTION_TIMEOUT_MS, heartbeatMs: 50, reads: 'log' },
    clockProfiles: clockProfiles(scenario, nodes),
    powerCuts: false,
    nodesFolder: folder,
    runId: 'test',
  });
  checkScenario(scenario, { system: offerOf(), nodes });
  await cluster.start();
  await cluster.clock.sleep(1000);
  const notes: NemesisNote[] = [];
  const startNs = cluster.clock.nowNs();
  const recorded: FaultRecord[] = [];
  await runNemesis({
    ...IDLE_RUN,
    cluster,
    scenario,
    startNs,
    endNs: startNs + FAULT_PHASE_MS * 1e6,
    electionTimeoutMs: ELECTION_TIMEOUT_MS,
    note: (note) => notes.push(note),
    record: (record) => recorded.push(record),
  });
  await restoreMembers(cluster, 10_000, { stopped: false });
  await cluster.clock.sleep(1000);
  const observed = await cluster.observe();
  await cluster.stop();
  return { records: latestRecords(recorded), notes, observed };
}

describe('on the simulated cluster', () => {
  test.each([
    [1, 5],
    [2, 3],
    [3, 5],
    [4, 7],
  ])(
    'every kind of fault except disk faults has an effect, and is healed (seed %i, %i nodes)',
    async (seed, count) => {
      const nodes = Array.from({ length: count }, (_, i) => i + 1);
      const { records, observed } = await run(seed, nodes, drawn(seed, nodes));
      const effective = new Set(
        records.filter(({ hadEffect }) => hadEffect).map(({ kind }) => kind),
      );
      expect([...effective].sort()).toEqual([...KINDS].sort());
      expect(observed.every(({ status }) => status !== null)).toBe(true);
      expect(new Set(observed.map(({ status }) => status?.term)).size).toBe(1);
    },
  );

  test('the same seed gives the same records and notes (seed 1)', async () => {
    const nodes = [1, 2, 3, 4, 5];
    const first = await run(1, nodes, drawn(1, nodes));
    const second = await run(1, nodes, drawn(1, nodes));
    expect(second).toEqual(first);
  });

  test.each([
    ['follower-crash', false],
    ['leader-crash', true],
    ['leader-in-minority', true],
    ['old-leader-heals', true],
  ])('the scenario %s has an effect (seed 1)', async (name, leaderChanged) => {
    const nodes = [1, 2, 3, 4, 5];
    const { scenario } = readScenario(scenarioPath(name));
    const { records } = await run(1, nodes, scenario);
    expect(records).toMatchObject([{ state: 'done', hadEffect: true, leaderChanged }]);
  });
});
