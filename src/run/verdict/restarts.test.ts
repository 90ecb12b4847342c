import { expect, test } from 'vitest';
import type { HistoryEvent } from '../../../checker/index.ts';
import { bundledSystem } from '../../systems/index.ts';
import { planRun } from '../plan/plan.ts';
import type { RunObservation } from '../records/records.ts';
import { runFileOf } from '../run.ts';
import { conclude } from './conclude.ts';

const S = 1e9;

/** A run on Kubernetes whose clients were served only in the first ten seconds. */
function concludeOutage(faults: readonly 'crash'[], seen: readonly RunObservation[]) {
  const planned = planRun({ system: bundledSystem('sim'), seed: 1, workload: 'register', faults });
  const system = { name: 'db', abilities: [], evidence: [] };
  const config = { ...planned.config, cluster: 'kubernetes', system } as const;
  const phases = { 0: 'warm-up', 10: 'faults', 20: 'healed', 50: 'final' };
  const history: Omit<HistoryEvent, 'index'>[] = [];
  for (let second = 0; second < 60; second += 1) {
    const time = second * S;
    const value = phases[second as keyof typeof phases];
    if (value !== undefined)
      history.push({ process: 'nemesis', type: 'info', f: 'phase', value, time });
    const write = { process: 0, f: 'write', key: 'x', value: second };
    history.push({ ...write, type: 'invoke', time: time + 1 });
    const node = 1 + (second % config.nodes.length);
    history.push({ ...write, type: second < 10 ? 'ok' : 'fail', node, time: time + 2 });
  }
  const end = { atNs: 60 * S, isComplete: true, failure: null, stream: null, wallDurationMs: 1 };
  return conclude({
    run: runFileOf({ runId: 'test', config, command: '', startedAt: '' }),
    history: history.map((event, index) => ({ ...event, index })),
    observations: [...seen, { type: 'end', ...end }],
    checkTraces: () => null,
  });
}

const CRASH: RunObservation = {
  type: 'fault',
  fault: {
    id: 'f1',
    kind: 'crash',
    state: 'done',
    what: 'crashed n1',
    nodes: [1],
    startNs: 11 * S,
    inForceNs: 11 * S,
    healingNs: 15 * S,
    endNs: 15 * S,
    hadEffect: true,
    evidence: '',
    aimedAtLeader: false,
    leaderChangeRequired: false,
    leaderChanged: null,
  },
};
const restart = (node: number, startS: number) =>
  ({ type: 'restart', node, startNs: startS * S, endNs: (startS + 5) * S }) as const;

test('an outage after our own faults is a violation, and our restarts are not listed', () => {
  const { sentence, restarts } = concludeOutage(['crash'], [CRASH, restart(1, 10.9)]);
  expect(sentence).toMatch(/^violation: no service: no operation succeeded for 44 s/);
  expect(restarts).toBeUndefined();
});

test.each([
  ['another node restarted', ['crash'], [CRASH, restart(2, 11)], [2]],
  ['the same node restarted later', ['crash'], [CRASH, restart(1, 16)], [1]],
  ['the run had no faults of its own', [], [], undefined],
] as const)('an outage is not blamed on the store if %s', (_, faults, seen, nodes) => {
  const { verdict, restarts } = concludeOutage(faults, seen);
  expect([verdict, restarts?.map(({ node }) => node)]).toEqual(['inconclusive', nodes]);
});
