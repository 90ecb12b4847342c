import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';
import type { TraceLine } from '../../invariants/events.ts';
import { RUN_FILES, readRunFile, readVerdictFile } from '../records/folder.ts';

/** The scenarios that lectures on Raft use. */
export const LECTURES = [
  'follower-crash',
  'leader-crash',
  'leader-in-minority',
  'old-leader-heals',
] as const;

export type Lecture = (typeof LECTURES)[number];

/** What was recorded when a lecture ran. Its scenario has one fault. */
interface LectureRun {
  /**
   * The trace of each node, in its original order. Without a common clock, there is no order across
   * nodes.
   */
  readonly traces: ReadonlyMap<number, readonly TraceLine[]>;
  /** Who led when the fault began, and in which term. */
  readonly old: { readonly node: number; readonly term: number };
  /** The nodes that the fault hit. */
  readonly hit: readonly number[];
}

/**
 * Expects that what a lecture is about really happened in a run. This is read from the nodes'
 * traces, by terms and by the order of each node's own events, so it works in both clusters.
 */
export function expectLecture(lecture: Lecture, folder: string): void {
  const run = readLectureRun(folder);
  if (lecture === 'follower-crash') expectNoChange(run);
  else expectNewLeader(run);
  if (lecture === 'follower-crash' || lecture === 'leader-crash') expectReturn(run);
  else expectReplacedEntries(run);
}

function readLectureRun(folder: string): LectureRun {
  const { nodes } = readRunFile(folder).config;
  const verdict = readVerdictFile(folder);
  const [fault] = verdict?.faults ?? [];
  const led = verdict?.leaders.findLast(
    ({ atNs, node }) => node !== null && atNs <= (fault?.startNs ?? 0),
  );
  if (!fault || led?.node == null || led.term === null)
    throw new Error(`${folder}: no fault, or no leader before it`);
  const traces = nodes.map((node) => [node, traceOf(folder, node)] as const);
  const old = { node: led.node, term: led.term };
  return { traces: new Map(traces), old, hit: fault.nodes };
}

/** In containers, the file may also have lines that are not part of the trace. */
function traceOf(folder: string, node: number): TraceLine[] {
  const text = readFileSync(join(folder, RUN_FILES.nodes, `${node}.jsonl`), 'utf8');
  const lines = text.split('\n').filter((line) => line.startsWith('{"time":'));
  return lines.map((line) => JSON.parse(line) as TraceLine);
}

/** The leaders of later terms. */
function leadersAfter({ traces, old }: LectureRun): { node: number; term: number }[] {
  const all = [...traces.values()].flat();
  return all.flatMap((line) =>
    line.ev === 'role' && line.role === 'leader' && line.term > old.term
      ? [{ node: line.node, term: line.term }]
      : [],
  );
}

function expectNoChange(run: LectureRun): void {
  expect(run.hit, 'the leader was hit').not.toContain(run.old.node);
  expect(leadersAfter(run), 'leaders after the fault began').toEqual([]);
  const truncated = [...run.traces.values()].flat().filter(({ ev }) => ev === 'truncate');
  expect(truncated, 'entries that were removed').toEqual([]);
}

function expectNewLeader(run: LectureRun): void {
  expect(run.hit, 'the leader was not hit').toContain(run.old.node);
  const [first] = leadersAfter(run).sort((a, b) => a.term - b.term);
  expect(first, 'a leader of a later term').toBeDefined();
  expect(run.hit, 'the new leader is one that was hit').not.toContain(first?.node);
}

/** Each node that crashed restarted, caught up in the latest term, and did not lead again. */
function expectReturn(run: LectureRun): void {
  const nowTerm = Math.max(run.old.term, ...leadersAfter(run).map(({ term }) => term));
  for (const node of run.hit) {
    const trace = run.traces.get(node) ?? [];
    const restarted = trace.filter(({ incarnation }) => incarnation === 2);
    expect(restarted[0]?.ev, `n${node} restarted`).toBe('start');
    const caughtUp = restarted.some(({ ev, term }) => ev === 'commit' && term === nowTerm);
    expect(caughtUp, `n${node} received what was committed in term ${nowTerm}`).toBe(true);
    const led = restarted.filter((line) => isRole(line, 'leader'));
    expect(led, `n${node} led again`).toEqual([]);
  }
}

/**
 * The old leader stepped down, and entries of a later leader replaced those that it could not
 * commit.
 */
function expectReplacedEntries({ traces, old }: LectureRun): void {
  const trace = traces.get(old.node) ?? [];
  const rose = trace.findIndex((line) => isRole(line, 'leader') && line.term === old.term);
  const fell = trace.findIndex((line, i) => i > rose && isRole(line, 'follower'));
  expect(fell, `n${old.node} stepped down`).toBeGreaterThan(rose);
  const cut = trace.findIndex((line, i) => i > rose && line.ev === 'truncate');
  const line = trace[cut];
  const from = line?.ev === 'truncate' ? line.from : 0;
  expect(cut, `n${old.node} removed entries after it had stepped down`).toBeGreaterThan(fell);
  expect(line?.term, 'the term in which it removed them').toBeGreaterThan(old.term);
  const before = trace.slice(0, cut);
  expect(termsAt(before, from).at(-1), `the term of the removed entry ${from}`).toBe(old.term);
  expect(lastCommit(before), 'committed entries stayed').toBeLessThan(from);
  expect(
    termsAt(trace.slice(cut), from)[0],
    'the term of the entry that replaced it',
  ).toBeGreaterThan(old.term);
  expect(lastCommit(trace), 'the entry that replaced it was committed').toBeGreaterThanOrEqual(
    from,
  );
}

function isRole(line: TraceLine, role: 'follower' | 'leader'): boolean {
  return line.ev === 'role' && line.role === role;
}

/** The terms of the entries that were written at an index, one after the other. */
function termsAt(trace: readonly TraceLine[], index: number): number[] {
  const appended = trace.flatMap((line) => (line.ev === 'append' ? line.entries : []));
  return appended.flatMap(([at, term]) => (at === index ? [term] : []));
}

function lastCommit(trace: readonly TraceLine[]): number {
  return Math.max(0, ...trace.map((line) => (line.ev === 'commit' ? line.index : 0)));
}
