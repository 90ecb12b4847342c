import type { WithRoles } from '../../base/roles.ts';
import { NS_PER_MS } from '../../base/time.ts';
import type { NodeId } from '../../contract/system.ts';
import type { FaultRecord } from '../fault-record.ts';
import type { Fault } from '../faults/list.ts';
import { latestRecords, type NemesisNote, runNemesis } from '../nemesis.ts';
import { timedScenario } from '../scenario/scenario.ts';
import { ELECTION_TIMEOUT_MS, FlawedCluster, type Flaws } from './flawed-cluster.ts';
import { IDLE_RUN } from './idle-run.ts';

export const PHASE_MS = 20_000;

type TimedNote = NemesisNote['value'] & { readonly atMs: number };

/** What a test's faults did to its cluster. */
interface FaultsRun {
  readonly cluster: FlawedCluster;
  /** The last record of each fault. */
  readonly records: readonly FaultRecord[];
  /** All records, in order. */
  readonly recorded: readonly FaultRecord[];
  readonly notes: readonly TimedNote[];
  /** For runs with one fault: its last record. */
  readonly only: FaultRecord;
}

/** The cluster on which a test runs its faults, and for how long. */
interface Setup extends WithRoles {
  readonly flaws?: Flaws;
  readonly hasOnlyDriver?: boolean;
  readonly endMs?: number;
  readonly releases?: readonly string[];
  readonly stopAtMs?: number;
  /** Called before time begins to pass. */
  readonly meanwhile?: (cluster: FlawedCluster) => void;
}

/** Injects faults into a simulated cluster of five nodes that n3 leads. */
export async function runFaults(faults: readonly Fault[], setup: Setup = {}): Promise<FaultsRun> {
  const cluster = await new FlawedCluster(5, setup.flaws).startWith(3);
  const { startNs } = cluster;
  const notes: TimedNote[] = [];
  const stop = {
    get stopped() {
      return setup.stopAtMs !== undefined && cluster.nowMs >= setup.stopAtMs;
    },
  };
  setup.meanwhile?.(cluster);
  const recorded: FaultRecord[] = [];
  await runNemesis({
    ...IDLE_RUN,
    cluster,
    roles: setup.roles,
    releases: setup.releases,
    hasOnlyDriver: setup.hasOnlyDriver,
    scenario: timedScenario('test', faults),
    startNs,
    runStartNs: startNs,
    endNs: startNs + (setup.endMs ?? PHASE_MS) * NS_PER_MS,
    electionTimeoutMs: ELECTION_TIMEOUT_MS,
    note: (note) => notes.push({ ...note.value, atMs: cluster.nowMs }),
    record: (record) => recorded.push(record),
    stop,
    abort: stop,
  });
  const records = latestRecords(recorded);
  return { cluster, records, recorded, notes, only: records[0] as FaultRecord };
}

/** When a fault begins, and how long it lasts. */
export function at(atMs: number, forMs: number, id = 'f1'): Pick<Fault, 'id' | 'atMs' | 'forMs'> {
  return { id, atMs, forMs };
}

export const isolateLeader = { kind: 'partition', target: 'leader' } as const;

export function isolate(node: NodeId): { kind: 'partition'; target: { node: NodeId } } {
  return { kind: 'partition', target: { node } };
}

export function crash(node: NodeId): { kind: 'crash'; target: { node: NodeId } } {
  return { kind: 'crash', target: { node } };
}
