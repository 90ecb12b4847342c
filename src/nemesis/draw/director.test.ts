import { expect, test } from 'vitest';
import { Random } from '../../base/random.ts';
import type { SystemTraits } from '../faults/fault-type.ts';
import type { Fault, FaultKind } from '../faults/list.ts';
import { listFaultKinds } from '../kinds.ts';
import { checkScenario } from '../scenario/check-scenario.ts';
import { scenarioFile, toScenario, toScenarioFile } from '../scenario/file-schema.ts';
import { getTarget } from '../targets/fault-aim.ts';
import { faultsOf } from '../testing/faults-of.ts';
import { offerOf } from '../testing/offer.ts';
import { DIRECTED_KINDS } from './director.ts';
import { drawScenario } from './draw.ts';

const RAFT: SystemTraits = {
  ...offerOf({ evidence: ['raft', 'leader'] }),
  cluster: 'sim',
  messageTypes: ['RequestVote', 'AppendEntries', 'AppendEntriesReply'],
};
const FAULT_PHASE_MS = 20_000;

/**
 * The faults of ten directed seeds. Each scenario can run and be stored, and has just these kinds.
 */
function draw(nodeCount: number, kinds: readonly FaultKind[], system = RAFT): (readonly Fault[])[] {
  const nodes = Array.from({ length: nodeCount }, (_, i) => i + 1);
  const context = { system, nodes, faultPhaseMs: FAULT_PHASE_MS };
  return Array.from({ length: 10 }, (_, seed) => {
    const timing = { electionTimeoutMs: 300, pace: 'relentless' } as const;
    const options = { ...context, ...timing, kinds, isDirected: true };
    const scenario = drawScenario(new Random(seed), options);
    checkScenario(scenario, context);
    expect(listFaultKinds(scenario)).toEqual(kinds);
    expect(toScenario(scenarioFile.parse(toScenarioFile(scenario))).steps).toEqual(scenario.steps);
    return faultsOf(scenario);
  });
}

const endOf = ({ atMs, forMs }: Fault) => atMs + forMs;
const holdsEntries = (fault: Fault) => fault.kind === 'hold' && fault.from === 'all';
const holdsClients = (fault: Fault) => fault.kind === 'hold' && fault.from === 'clients';
const isInForce = (fault: Fault, atMs: number) => fault.atMs <= atMs && atMs <= endOf(fault);

test.each([2, 3, 4, 5, 7])('acts on %i nodes end in time, with any kinds of fault', (nodeCount) => {
  const choices: readonly (readonly FaultKind[])[] = [
    DIRECTED_KINDS,
    ['hold'],
    ['partition', 'hold', 'crash'],
    ['partition', 'hold', 'power-cut'],
    ['partition', 'crash'],
  ];
  for (const fault of choices.flatMap((kinds) => draw(nodeCount, kinds).flat())) {
    expect(fault.forMs).toBeGreaterThan(0);
    expect(endOf(fault)).toBeLessThanOrEqual(FAULT_PHASE_MS);
  }
});

test('entries reach one of five nodes, without a break between most acts', () => {
  for (const faults of draw(5, ['hold'])) {
    const holds = faults.filter(holdsEntries);
    for (const hold of holds) {
      expect(hold).toMatchObject({ type: 'AppendEntries', to: { nodes: { length: 4 } } });
    }
    const overlaps = holds.filter((hold, i) => endOf(hold) > (holds[i + 1]?.atMs ?? Infinity));
    expect(overlaps.length).toBeGreaterThan(20);
  }
});

test('no entries are held if no type of message is named like them', () => {
  const seeds = draw(5, ['hold'], { ...RAFT, messageTypes: ['vote', 'sync'] });
  expect(seeds.flat().filter(holdsEntries)).toEqual([]);
});

test('a node often loses power soon after a failed sync, while clients wait', () => {
  const cuts = draw(3, DIRECTED_KINDS).flatMap((faults) =>
    faults.filter(
      (cut) =>
        cut.kind === 'power-cut' &&
        faults.some((hold) => holdsClients(hold) && isInForce(hold, cut.atMs)) &&
        faults.some(
          (error) =>
            error.kind === 'disk-error' &&
            error.target === getTarget(cut) &&
            endOf(error) < cut.atMs,
        ),
    ),
  );
  expect(cuts.length).toBeGreaterThan(30);
});

test('held requests often arrive just after a restart', () => {
  const restarts = draw(3, DIRECTED_KINDS).flatMap((faults) =>
    faults.filter(
      (cut) =>
        cut.kind === 'power-cut' &&
        faults.some((hold) => {
          const laterMs = endOf(hold) - endOf(cut);
          const isExact = hold.kind === 'hold' && hold.jitter === 0 && !holdsClients(hold);
          return isExact && laterMs > 0 && laterMs < 20;
        }),
    ),
  );
  expect(restarts.length).toBeGreaterThan(15);
});
