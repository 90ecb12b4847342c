import { expect, test } from 'vitest';
import { Random } from '../../base/random.ts';
import type { SystemTraits } from '../faults/fault-type.ts';
import type { Fault, FaultKind } from '../faults/list.ts';
import { listFaultKinds } from '../kinds.ts';
import { checkScenario } from '../scenario/check-scenario.ts';
import { getTarget } from '../targets/fault-aim.ts';
import { faultsOf } from '../testing/faults-of.ts';
import { offerOf } from '../testing/offer.ts';
import { drawScenario } from './draw.ts';

const RAFT: SystemTraits = {
  ...offerOf({ evidence: ['raft'] }),
  cluster: 'sim',
  messageTypes: ['vote'],
};
const RAFT_WITH_LEADER = { ...RAFT, ...offerOf({ evidence: ['raft', 'leader'] }) };

/** The faults of ten seeds. Each scenario can run, and has just the requested kinds. */
function draw(system: SystemTraits, kinds: readonly FaultKind[]): readonly (readonly Fault[])[] {
  const context = { system, nodes: [1, 2, 3], faultPhaseMs: 20_000 };
  return Array.from({ length: 10 }, (_, seed) => {
    const options = { ...context, kinds, electionTimeoutMs: 200, pace: 'hectic' } as const;
    const scenario = drawScenario(new Random(seed), options);
    checkScenario(scenario, context);
    expect(listFaultKinds(scenario)).toEqual(kinds);
    return faultsOf(scenario);
  });
}

const holdsType = (fault: Fault) => fault.kind === 'hold' && fault.type !== undefined;

test('most seeds of a Raft program hold one type of message, and many split the nodes after a blackout', () => {
  const seeds = draw(RAFT, ['partition', 'hold', 'power-cut']);
  expect(seeds.filter((faults) => faults.some(holdsType)).length).toBeGreaterThan(5);
  const withRivals = seeds.filter((faults) => {
    const blackouts = faults.filter(
      (fault) => fault.kind === 'power-cut' && fault.target === 'all',
    );
    const splits = faults.filter(
      (fault) => fault.kind === 'partition' && fault.groups !== undefined,
    );
    return (
      splits.filter((split) => blackouts.some(({ atMs, forMs }) => atMs + forMs === split.atMs))
        .length >= 2
    );
  });
  expect(withRivals.length).toBeGreaterThan(2);
});

test('most seeds of a Raft program cut off four leaders in a row', () => {
  const counts = draw({ ...RAFT_WITH_LEADER, cluster: 'sim' }, ['partition']).map(
    (faults) =>
      faults.filter((fault) => getTarget(fault) === 'leader' && fault.forMs <= 400).length,
  );
  expect(counts.filter((count) => count >= 4).length).toBeGreaterThan(5);
});

test('the clock of a leader is often held back just after it was cut off', () => {
  const moved = draw(offerOf(), ['partition', 'skew']).flatMap((faults) =>
    faults.filter(
      (fault) =>
        fault.kind === 'skew' &&
        fault.target === 'leader' &&
        ((fault.offset ?? 0) < 0 || (fault.rate ?? 1) < 1) &&
        faults.some((cut) => cut.kind === 'partition' && cut.atMs + 20 === fault.atMs),
    ),
  );
  expect(moved.length).toBeGreaterThan(10);
});

test('a transfer is often aimed at a node that does not hear the leader', () => {
  const stalled = draw({ ...RAFT_WITH_LEADER, cluster: 'sim' }, ['hold', 'transfer']).filter(
    (faults) =>
      faults.some(
        (fault) =>
          fault.kind === 'transfer' &&
          faults.some(
            (cut) =>
              cut.kind === 'hold' &&
              cut.from === 'leader' &&
              JSON.stringify(cut.to) === JSON.stringify({ node: fault.order[0] }) &&
              cut.atMs <= fault.atMs &&
              fault.atMs + fault.forMs < cut.atMs + cut.forMs,
          ),
      ),
  );
  expect(stalled.length).toBeGreaterThan(5);
});

test('no type of message is held if the system names none', () => {
  expect(draw(offerOf(), ['hold', 'pause']).flat().filter(holdsType)).toEqual([]);
});

test('a node of any store sometimes crashes again just after its restart', () => {
  const again = draw(offerOf({ evidence: [] }), ['crash']).flatMap((faults) =>
    faults.filter((fault, i) => {
      const next = faults[i + 1];
      const upMs = (next?.atMs ?? 0) - fault.atMs - fault.forMs;
      return next && upMs > 0 && upMs <= 100 && getTarget(next) === getTarget(fault);
    }),
  );
  expect(again.length).toBeGreaterThan(10);
});
