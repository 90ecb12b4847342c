import fc from 'fast-check';
import { expect, test } from 'vitest';
import { Random } from '../../../base/random.ts';
import { raftKv } from '../../../systems/raft-kv/raft-kv.ts';
import { checkScenario } from '../../scenario/check-scenario.ts';
import { scenarioFile, toScenario, toScenarioFile } from '../../scenario/file-schema.ts';
import { faultActions, listInner, withRepeated } from '../../scenario/scenario.ts';
import { drawScenario } from '../draw.ts';
import type { DrawOptions } from '../options.ts';
import { Script } from './script.ts';

const system = raftKv('docker');
const OPTIONS: DrawOptions = {
  system,
  nodes: [1, 2, 3],
  kinds: ['partition', 'crash', 'restart'],
  faultPhaseMs: 160_000,
  electionTimeoutMs: 1000,
  isHurried: true,
  clients: { usual: { patient: 20 }, mayChangeRate: true, mayChangeMix: true },
};

function drawSequences(changes: Partial<DrawOptions> = {}) {
  return Array.from({ length: 20 }, (_, seed) => new Random(seed))
    .flatMap((random) => drawScenario(random, { ...OPTIONS, ...changes }).steps)
    .map((step) => withRepeated(listInner(step)))
    .filter(({ length }) => length > 0);
}

test('whatever the store, a scenario has only the requested kinds, and can be stored and run again', () => {
  const kinds = [
    'partition',
    'slow',
    'hold',
    'crash',
    'restart',
    'power-cut',
    'pause',
    'disk-error',
    'ambush',
  ];
  const property = fc.property(
    fc.nat(),
    fc.integer({ min: 2, max: 7 }),
    fc.subarray(kinds, { minLength: 1 }),
    fc.boolean(),
    (seed, count, kinds, reportsLeader) => {
      const store = {
        system: reportsLeader ? system : { ...system, evidence: new Set([]) },
        nodes: Array.from({ length: count }, (_, i) => i + 1),
      };
      const drawn = drawScenario(new Random(seed), { ...OPTIONS, ...store, kinds });
      const stored = toScenario(scenarioFile.parse(toScenarioFile(drawn)));
      checkScenario(stored, store);
      expect(stored.steps).toEqual(drawn.steps);
      expect(new Set(faultActions(drawn).map(({ fault }) => fault.kind))).toEqual(new Set(kinds));
    },
  );
  fc.assert(property, { seed: 1, numRuns: 40 });
});

test('a node that returns stops, loses its source, has to vote, or has to teach', () => {
  const stories = drawSequences().map((steps) =>
    steps
      .flatMap(({ action, waitUntil }) => {
        if (action?.type === 'heal') return 'heal';
        if (action?.type !== 'fault') return waitUntil ?? [];
        const { kind, target } = action.fault as { kind: string; target?: unknown };
        return `${kind} ${Object(target).node ?? target}`;
      })
      .join(', '),
  );
  expect(stories).toEqual(
    expect.arrayContaining([
      'partition 1, restart 1, n1 serves',
      'partition 1, n1 serves, crash 1, n1 serves',
      'partition 1, crash leader, n1 serves',
      'partition 1, partition 2, n1 serves',
      'crash 2, a write succeeds, partition 1, n1 serves, partition leader, heal, n2 serves',
    ]),
  );
});

test("absences pass the limits of stock configurations, or the store's own", () => {
  const listWrites = (changes = {}) =>
    new Set(
      faultActions({ steps: drawSequences(changes).flat() }).flatMap(
        ({ until }) => Object(until).writes ?? [],
      ),
    );
  expect(listWrites({ areKindsDrawn: true })).toEqual(new Set([1100, 5500, 11_000]));
  expect(listWrites({ system: { ...system, snapshotWrites: 70 } })).toEqual(new Set([70]));
});

test("most runs open by cutting a node off past the store's limit, if they have the time", () => {
  const drawOpening = (seed: number, snapshotWrites: number) => {
    const options = { ...OPTIONS, system: { ...system, snapshotWrites } };
    const steps = drawScenario(new Random(seed), options).steps.filter(({ atMs }) => atMs === 0);
    return faultActions({ steps })[0] ?? [];
  };
  const seeds = [...Array(20).keys()];
  const openings = seeds.flatMap((seed) => drawOpening(seed, 6000));
  expect(openings.length).toBeGreaterThan(10);
  for (const one of openings)
    expect(one).toMatchObject({ fault: { kind: 'partition' }, until: { writes: 6000 } });
  expect(seeds.flatMap((seed) => drawOpening(seed, 100_000))).toEqual([]);
});

test('clients avoid a node that must miss many writes, unless their driver chooses the nodes', () => {
  const hasAvoid = (changes = {}) => JSON.stringify(drawSequences(changes)).includes('"avoid"');
  expect(hasAvoid()).toBe(true);
  expect(hasAvoid({ system: { ...system, hasOnlyDriver: true } })).toBe(false);
});

test('clients are sometimes idle, but keep a rate that the user chose, and a mix that the workload needs', () => {
  const listOrders = (changes = {}) =>
    drawSequences(changes)
      .flat()
      .flatMap(({ action }) => (action?.type === 'clients' ? action : []));
  expect(listOrders()).toContainEqual({ type: 'clients', patient: 20, rate: 0 });
  const fixed = listOrders({ clients: { usual: { patient: 20 } } });
  expect([...new Set(fixed.map((one) => JSON.stringify(one)))]).toEqual([
    '{"type":"clients","patient":20}',
  ]);
});

test('faults that were drawn for fixed times keep their order and their pauses', () => {
  const script = new Script(OPTIONS);
  const body = { kind: 'crash', target: 'leader' } as const;
  script.follow(
    [
      { body, to: 0.25 },
      { body, from: 0.25 },
    ],
    4,
  );
  expect(script.finish().steps).toMatchObject([
    { action: { id: 'f1' } },
    { waitMs: 1000 },
    { action: { id: 'f2' } },
    { action: { what: 'f1' } },
    { waitMs: 3000 },
    { action: { what: 'f2' } },
  ]);
});
