import { readdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { configurationOf } from '../../store/raft/index.ts';
import type { TraceEvent } from '../../store/server/trace.ts';

/**
 * The events of one node in order, each after the node's term. A restart begins a new incarnation,
 * unless it names one.
 */
export type Trace = readonly (readonly [number, TraceEvent & { readonly incarnation?: number }])[];

type EventOf<E extends TraceEvent['ev']> = Extract<TraceEvent, { readonly ev: E }>;

const THREE = configurationOf([1, 2, 3]);

export const START: EventOf<'start'> = {
  ev: 'start',
  lastIndex: 0,
  lastTerm: 0,
  votedFor: null,
  repairedBytes: 0,
  configuration: THREE,
};

/** A start after the vote that elected node 1. */
export function restart(lastIndex: number, lastTerm: number): EventOf<'start'> {
  return { ...START, votedFor: 1, lastIndex, lastTerm };
}

export function role(
  newRole: 'leader' | 'candidate' | 'follower',
  lastTerm = 0,
  lastIndex = 0,
): EventOf<'role'> {
  return { ev: 'role', role: newRole, lastIndex, lastTerm, configuration: THREE };
}

/** @param entries each as index, term and hash of the command */
export function append(...entries: [number, number, string][]): EventOf<'append'> {
  return { ev: 'append', entries };
}

export function durable(index: number, durableTerm = 1): EventOf<'durable'> {
  return { ev: 'durable', index, durableTerm };
}

export function vote(voteTerm: number, votedFor: number): EventOf<'vote'> {
  return { ev: 'vote', voteTerm, votedFor };
}

export function commit(index: number): EventOf<'commit'> {
  return { ev: 'commit', index };
}

export function apply(index: number, stateHash: string): EventOf<'apply'> {
  return { ev: 'apply', index, stateHash };
}

export function capture(index: number, stateHash: string): EventOf<'capture'> {
  return { ev: 'capture', index, stateHash };
}

export function snapshot(index: number, lastTerm = 1): EventOf<'snapshot'> {
  return { ev: 'snapshot', index, lastTerm };
}

export function install(index: number, lastTerm = 1, keepsSuffix = false): EventOf<'install'> {
  return { ev: 'install', index, lastTerm, keepsSuffix, configuration: THREE };
}

export function restore(index: number, stateHash: string): EventOf<'restore'> {
  return { ev: 'restore', index, stateHash };
}

/**
 * Replaces all traces in a folder by these, of node 1, 2, and so on. Each event happens 1 ns after
 * the one before.
 */
export function writeTraces(folder: string, traces: readonly Trace[]): void {
  for (const name of readdirSync(folder)) rmSync(join(folder, name));
  for (const [i, trace] of traces.entries()) {
    let incarnation = 1;
    const lines = trace.map(([term, event], at) => {
      if (event.ev === 'start' && at > 0) incarnation += 1;
      return JSON.stringify({ time: at, node: i + 1, incarnation, term, ...event });
    });
    writeFileSync(join(folder, `${i + 1}.jsonl`), `${lines.join('\n')}\n`);
  }
}

/** Node 1 leads term 1 and commits an entry after two disks have it. */
export const LEADER: Trace = [
  [0, START],
  [1, vote(1, 1)],
  [1, role('leader')],
  [1, append([1, 1, 'a'])],
  [1, durable(1)],
  [1, commit(1)],
  [1, apply(1, 'h1')],
];

/** A node that votes for node 1 and receives no entry. */
export const IDLE: Trace = [
  [0, START],
  [1, vote(1, 1)],
];

/** A node that votes for node 1 and follows it. */
export const FOLLOWER: Trace = [
  ...IDLE,
  [1, append([1, 1, 'a'])],
  [1, durable(1)],
  [1, commit(1)],
  [1, apply(1, 'h1')],
];
