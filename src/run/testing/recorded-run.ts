import type { Strike } from '../../contract/crash-points.ts';
import type { FaultRecord } from '../../nemesis/fault-record.ts';
import { type FaultBody, getKind } from '../../nemesis/faults/list.ts';
import { timedScenario } from '../../nemesis/scenario/scenario.ts';
import type { RunConfig } from '../plan/config.ts';
import type { RecordedRun } from '../shrink/played/played.ts';

/** A fault as it was planned, the nodes that it hit, and from when until when, in seconds. */
export type Happening = readonly [
  FaultBody,
  readonly number[],
  number,
  number,
  Partial<FaultRecord>?,
];

export function strikeAt(point: string, atS: number, ...nodes: readonly number[]): Strike {
  const times = { startNs: atS * 1e9, inForceNs: atS * 1e9, healingNs: atS * 1e9 };
  return {
    what: `struck n${nodes} at ${point}`,
    point,
    nodes,
    how: 'power-cut',
    hold: 'disk',
    ...times,
  };
}

/**
 * The records of a run of three nodes in containers, in which n1 leads. Its plan has quite other
 * times.
 */
export function makeRecordedRun(...happenings: readonly Happening[]): RecordedRun {
  const planned = happenings.map(([body], at) => ({
    ...body,
    id: `f${at}`,
    atMs: at * 50_000,
    forMs: 40_000,
  }));
  const faults = happenings.map(([body, nodes, fromS, toS, changes], at) => ({
    id: `f${at}`,
    kind: getKind(body),
    state: 'done',
    what: `${getKind(body)} of n${nodes}`,
    nodes,
    hadEffect: true,
    startNs: fromS * 1e9,
    inForceNs: fromS * 1e9,
    healingNs: toS * 1e9,
    endNs: toS * 1e9,
    ...changes,
  })) as FaultRecord[];
  const system = { name: 'store', abilities: ['crash-points'], evidence: ['leader'] };
  return {
    config: {
      system,
      cluster: 'docker',
      nodes: [1, 2, 3],
      durationMs: 180_000,
      electionTimeoutMs: 1000,
    } as unknown as RunConfig,
    scenario: { ...timedScenario('drawn', planned), followsCluster: true },
    verdict: {
      faults,
      leaders: [{ atNs: 0, node: 1, term: null }],
      ending: { how: 'complete', atNs: 180e9, ofNs: 180e9 },
    },
  };
}
