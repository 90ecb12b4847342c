import { expect, test } from 'vitest';
import type { HistoryEvent } from '../../../checker/index.ts';
import { historyOf } from '../../../checker/testing/histories/history-of.ts';
import type { FaultRecord } from '../../nemesis/fault-record.ts';
import { bundledSystem } from '../../systems/index.ts';
import { formatSymptom } from '../findings/symptom.ts';
import { planRun } from '../plan/plan.ts';
import type { RunObservation, RunRecords } from '../records/records.ts';
import { runFileOf } from '../run.ts';
import { conclude } from './conclude.ts';
import type { NodeRoles } from './service/service.ts';

const MS = 1e6;

function concludeWith(records: Pick<RunRecords, 'history' | 'observations' | 'readMessageLog'>) {
  const { config } = planRun({ system: bundledSystem('sim'), seed: 1, workload: 'register' });
  const system = { name: 'program', abilities: [], evidence: [] };
  const run = runFileOf({ runId: '', config: { ...config, system }, command: '', startedAt: '' });
  return conclude({ ...records, run, checkTraces: () => null });
}

/** Odd processes use n2, and the others n1. */
function explainHistory(text: string, ...observations: readonly RunObservation[]) {
  const history = historyOf(text).map((event) => ({
    ...event,
    node: 1 + (Number(event.process) % 2),
  }));
  const { advice, assumptions = [] } = concludeWith({ history, observations });
  return { ...advice, assumptions };
}

function fault(kind: FaultRecord['kind'], node: number, atMs: number): RunObservation {
  const [startNs, endNs] = [atMs * MS, atMs * MS + 1];
  const times = { startNs, inForceNs: startNs, healingNs: endNs, endNs };
  const leader = { aimedAtLeader: false, leaderChangeRequired: false, leaderChanged: null };
  const done = { state: 'done', what: '', hadEffect: true, evidence: '' } as const;
  return { type: 'fault', fault: { id: 'f1', kind, nodes: [node], ...times, ...leader, ...done } };
}

function repeat(value: number, atMs: number): RunObservation {
  const text = JSON.stringify({ id: 1, key: 'x', value });
  return { type: 'repeated', requests: [{ atNs: atMs * MS, from: 1, to: 2, key: 'x', text }] };
}

const STALE = '0 1 2 write 1 \n 0 3 4 write 2 \n 1 8 9 read 1';
const MISMATCH = '0 1 2 write 1 \n 1 8 9 cas 1 2 mismatch';
const LOSSY = fault('lossy', 1, 0);

test('a repeated request is blamed, and quoted, only if it has the value that came back', () => {
  const blamed = explainHistory(STALE, LOSSY, repeat(1, 5));
  expect(blamed.look).toContain('executed twice');
  expect(blamed.assumptions).toEqual([expect.stringContaining('"value":1')]);
  expect(JSON.stringify(explainHistory(STALE, LOSSY, repeat(2, 5)))).not.toContain('twice');
  expect(explainHistory(STALE, LOSSY, repeat(1, 2)).look).toBeUndefined();
});

test.each([STALE, MISMATCH, '0 1 2 write 1 \n 1 8 9 read null', '0 1 2 read 7'])(
  'an answer that fits several causes gets none, also after a restart: %j',
  (text) => {
    expect(explainHistory(text).look).toBeUndefined();
    expect(explainHistory(text, fault('crash', 2, 4)).look).toBeUndefined();
  },
);

test.each([
  ['stale read', { kind: 'partition', withoutMajority: [2] }],
  ['stale read', { kind: 'pause', nodes: [2] }],
  ['missed write', { kind: 'partition', withoutMajority: [3] }],
  ['missed write', { kind: 'slow', nodes: [2] }],
] as const)('two reads of n2 that miss a write are a %s during %j', (kind, changes) => {
  const history = historyOf(`${STALE} \n 1 10 11 read 1`).map((event) => ({
    ...event,
    node: 1 + Number(event.process),
  }));
  const { fault: brief } = fault('partition', 3, 2) as Extract<RunObservation, { type: 'fault' }>;
  const lasting = { ...brief, healingNs: 20 * MS, endNs: 20 * MS, ...changes };
  const verdict = concludeWith({ history, observations: [{ type: 'fault', fault: lasting }] });
  expect(verdict.symptom).toEqual({ kind });
  expect(verdict.symptoms).toMatchObject([{ kind, formerKind: 'lost write' }]);
});

test('each finding of a run has a symptom, also on a second key', () => {
  const onKey = (key: string, text: string) => historyOf(text).map((event) => ({ ...event, key }));
  const history = [
    ...onKey('x', `${STALE} \n 1 10 11 read 2`),
    ...onKey('y', '0 12 13 read 7'),
  ].map((event, index) => ({ ...event, index }));
  const end = {
    what: 'n1 ended',
    thrown: 'RangeError: no',
    hasExited: true,
    output: ['    at store (a.js:1:2)', '    at put (a.js:3:4)'],
  };
  const observations = [{ type: 'uncaught exception', node: 1, message: 'n1 ended', end }] as const;
  const { symptoms = [] } = concludeWith({ history, observations });
  expect(symptoms.map(formatSymptom).sort()).toEqual([
    'RangeError in store',
    'stale read',
    'value never written',
  ]);
});

test('an outage names the exchange that repeats, and a run that serves does not', () => {
  const line = (time: number, from: string, to: string, body: object) =>
    JSON.stringify({ time, from, to, body });
  const log = Array.from({ length: 30 }, (_, i) => [
    line((25 + i) * 1e9, 'n1', 'n2', { type: 'AppendEntries', prevLogIndex: 9, msg_id: i }),
    line((25 + i) * 1e9, 'n2', 'n1', { success: false, in_reply_to: i }),
  ]).flat();
  const serveUntil = (lastSecond: number, roles: NodeRoles = [], lines = log) => {
    const phases: Record<number, string> = {
      0: 'warm-up',
      10: 'faults',
      20: 'healed',
      50: 'final',
    };
    const events = Array.from({ length: 60 }, (_, second) => {
      const [time, value] = [second * 1e9, phases[second]];
      const write = { process: 0, f: 'write', key: 'x', value: second, time };
      return [
        ...(value ? [{ process: 'nemesis', type: 'info', f: 'phase', value, time }] : []),
        { ...write, type: 'invoke' },
        { ...write, type: second <= lastSecond ? 'ok' : 'fail' },
      ];
    });
    const history = events.flat().map((event, index) => ({ ...event, index }) as HistoryEvent);
    const end = { atNs: 60e9, isComplete: true, failure: null, stream: null, wallDurationMs: 1 };
    const readMessageLog = () => [...lines, '{"time":59000000000,"fr'];
    const observations = [
      { type: 'end', ...end },
      { type: 'roles', roles },
    ] as const;
    return concludeWith({ history, observations, readMessageLog });
  };
  const { advice, clues } = serveUntil(15);
  expect(advice?.loop).toBe(
    'n1 sent n2 the same AppendEntries, and n2 refused it 30 times, between 25.0 s and 54.0 s.',
  );
  const numberFrom = (first: number) =>
    log.map((text, at) => JSON.stringify({ ...JSON.parse(text), id: first + at }));
  expect(serveUntil(15, [], numberFrom(1)).advice?.loop).toBe(advice?.loop);
  expect(serveUntil(15, [], numberFrom(900)).advice?.loop).toContain(
    'refused it at least 30 times, from 25.0 s or earlier to 54.0 s.',
  );
  expect(clues?.map(({ node }) => node)).toEqual([1, 2]);
  expect(advice?.waits).toBe('n1 waits for n2 to accept its log after entry 9.');
  const cast = (...roles: readonly string[]) =>
    roles.map((role, at) => ({ node: at + 1, role, isUp: role !== 'down' }));
  expect(serveUntil(15, cast('leader', 'follower', 'follower')).advice?.waits).toMatch(
    /, and clients wait for n1.$/,
  );
  const findWaits = (...roles: readonly string[]) =>
    serveUntil(15, cast(...roles), []).advice?.waits;
  expect(findWaits('follower', 'follower', 'down')).toMatch(/^Clients wait for a leader/);
  expect(findWaits('leader', 'down', 'down')).toMatch(/^Clients wait for n2 and n3/);
  expect(findWaits('unknown', 'follower', 'follower')).toBeUndefined();
  expect(serveUntil(60).advice).toBeUndefined();
});
