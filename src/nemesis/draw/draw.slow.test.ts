import { describe, expect, test } from 'vitest';
import { UsageError } from '../../base/errors.ts';
import { Random } from '../../base/random.ts';
import { bundledSystem } from '../../systems/index.ts';
import { type Fault, type FaultKind, getFaultType } from '../faults/list.ts';
import { faultKinds, listFaultKinds, parseKinds } from '../kinds.ts';
import { checkScenario } from '../scenario/check-scenario.ts';
import { clockProfiles, mayHit } from '../targets/clock-profiles.ts';
import { getTarget, isAimedAtLeader } from '../targets/fault-aim.ts';
import { faultsOf } from '../testing/faults-of.ts';
import { offerOf, SIMULATED_KINDS } from '../testing/offer.ts';
import { drawDisruptions } from './disruptions.ts';
import { drawScenario, shortestFaultPhaseMs } from './draw.ts';
import type { DrawOptions } from './options.ts';
import { type Pace, timingFor } from './timing.ts';

const SEEDS = 100;
const FIVE = [1, 2, 3, 4, 5];
const DEFAULT: DrawOptions = {
  kinds: ['partition', 'crash', 'skew'],
  nodes: FIVE,
  faultPhaseMs: 20_000,
  electionTimeoutMs: 150,
};

/** Many tests look at the same scenarios. */
const scenarios = new WeakMap<object, ReturnType<typeof drawScenario>[]>();

function draw(seed: number, options: Partial<DrawOptions> = {}) {
  const bySeed = scenarios.get(options) ?? [];
  scenarios.set(options, bySeed);
  bySeed[seed] ??= drawScenario(new Random(seed), { ...DEFAULT, ...options });
  return bySeed[seed];
}

function forEachSeed(
  options: Partial<DrawOptions>,
  check: (faults: readonly Fault[], seed: number) => void,
) {
  for (let seed = 0; seed < SEEDS; seed++) check(faultsOf(draw(seed, options)), seed);
}

const endMs = (fault: Fault) => fault.atMs + fault.forMs;

/** Different kinds of fault, and clusters of three to seven nodes. */
const CASES: readonly Partial<DrawOptions>[] = [
  {},
  { kinds: SIMULATED_KINDS },
  { kinds: ['partition'] },
  { kinds: ['crash'], nodes: [1, 2, 3] },
  { kinds: ['skew'] },
  { kinds: ['slow', 'lossy'] },
  { kinds: ['hold'], nodes: [1, 2, 3] },
  { kinds: ['pause', 'skew'], nodes: [1, 2, 3] },
  { kinds: ['membership'], nodes: [1, 2, 3] },
  { kinds: ['skew', 'transfer', 'membership'] },
  { kinds: ['partition', 'transfer'] },
  { kinds: ['partition', 'power-cut'], nodes: [1, 2, 3, 4, 5, 6, 7] },
  { faultPhaseMs: 4000 },
  { faultPhaseMs: 45_000, electionTimeoutMs: 600, kinds: SIMULATED_KINDS },
];

describe.each(CASES)('a schedule drawn for %o', (options) => {
  const { kinds, nodes, faultPhaseMs, electionTimeoutMs } = { ...DEFAULT, ...options };

  test(`has all requested kinds of fault and no other, for ${SEEDS} seeds`, () => {
    const expected = faultKinds.filter((kind) => kinds.includes(kind));
    for (let seed = 0; seed < SEEDS; seed++)
      expect(listFaultKinds(draw(seed, options))).toEqual(expected);
  });

  test(`has two faults that keep the leader away for three longest election timeouts, for ${SEEDS} seeds`, () => {
    const unseats = (fault: Fault) =>
      isAimedAtLeader(fault) &&
      fault.forMs >= 6 * electionTimeoutMs &&
      (!kinds.some((kind) => getFaultType({ kind }).drawing.schedule === 'disruptions') ||
        unseatsLeader(fault));
    forEachSeed(options, (faults) => {
      expect(faults.filter(unseats).length).toBeGreaterThanOrEqual(2);
    });
  });

  test(`stays within the fault phase, in order, with unique ids, for ${SEEDS} seeds`, () => {
    forEachSeed(options, (faults) => {
      expect(faults.map(({ id }) => id)).toEqual(faults.map((_, i) => `f${i + 1}`));
      expect(faults).toEqual([...faults].sort((a, b) => a.atMs - b.atMs));
      const isWithin = (fault: Fault) =>
        Number.isInteger(fault.atMs) &&
        Number.isInteger(fault.forMs) &&
        fault.forMs > 0 &&
        endMs(fault) <= faultPhaseMs - electionTimeoutMs;
      expect(faults.filter((fault) => !isWithin(fault))).toEqual([]);
    });
  });

  test(`leaves time between disruptions, except in pairs, series and shapes, for ${SEEDS} seeds`, () => {
    const timing = timingFor(faultPhaseMs, electionTimeoutMs);
    forEachSeed(options, (faults, seed) => {
      const groups = drawDisruptions(
        new Random(seed).fork('outages'),
        { ...DEFAULT, ...options },
        timing,
      );
      const continuesShape = (fault: Fault) =>
        groups.some(
          ({ item, atMs, forMs }) =>
            item.keepsTimes && fault.atMs > atMs && fault.atMs < atMs + forMs,
        );
      const disruptions = faults.filter((fault) => isDisruption(fault) && !continuesShape(fault));
      const isShort = (fault: Fault) =>
        isAimedAtLeader(fault) && fault.forMs <= 3 * electionTimeoutMs + 1;
      for (const [i, fault] of disruptions.entries()) {
        for (const later of disruptions.slice(i + 1)) {
          if (later.atMs >= endMs(fault) + 3 * electionTimeoutMs) continue;
          // In a series, short faults hit one leader after the other.
          if (later.atMs >= endMs(fault)) {
            expect([isShort(fault), isShort(later)]).toEqual([true, true]);
            continue;
          }
          // Only pairs overlap: one node is isolated, and another one fails meanwhile.
          expect([fault.kind, nodes.length >= 5]).toEqual(['partition', true]);
          expect(endMs(later)).toBeLessThan(endMs(fault));
          const isolated = getTarget(fault);
          const taken = getTarget(later);
          expect(isolated).toHaveProperty('node');
          expect(taken).toHaveProperty('node');
          expect(taken).not.toEqual(isolated);
        }
      }
      const skews = faults.filter(({ kind }) => kind === 'skew');
      for (const [i, skew] of skews.entries()) {
        expect(skews[i + 1]?.atMs ?? Number.POSITIVE_INFINITY).toBeGreaterThan(endMs(skew));
      }
    });
  });

  test(`pauses between orders, except where nodes replace others, for ${SEEDS} seeds`, () => {
    forEachSeed(options, (faults) => {
      const orders = faults.filter(({ kind }) => kind === 'transfer' || kind === 'membership');
      for (const [i, fault] of orders.entries()) {
        const later = orders[i + 1];
        if (later === undefined || later.atMs >= endMs(fault) + 3 * electionTimeoutMs) continue;
        expect(later.atMs).toBe(endMs(fault));
        expect([fault.kind, later.kind]).toEqual(['membership', 'membership']);
        expect(namedBy(later).filter((node) => namedBy(fault).includes(node))).toEqual([]);
      }
    });
  });

  test(`leaves a majority of the nodes in the cluster, for ${SEEDS} seeds`, () => {
    forEachSeed(options, (faults) => {
      const takesTooMany = (fault: Fault) =>
        fault.kind === 'membership' && 2 * namedBy(fault).length >= nodes.length;
      expect(faults.filter(takesTooMany)).toEqual([]);
    });
  });

  test(`keeps a blackout of all nodes short, for ${SEEDS} seeds`, () => {
    forEachSeed(options, (faults) => {
      for (const fault of faults.filter(
        (each) => isDisruption(each) && getTarget(each) === 'all',
      )) {
        expect(fault.forMs).toBeLessThanOrEqual(3 * electionTimeoutMs);
      }
    });
  });

  test(`can run on a system that supports everything, for ${SEEDS} seeds`, () => {
    const context = { system: offerOf(), nodes, faultPhaseMs };
    for (let seed = 0; seed < SEEDS; seed++) checkScenario(draw(seed, options), context);
  });

  test(`skews each clock in only one way, for ${SEEDS} seeds`, () => {
    for (let seed = 0; seed < SEEDS; seed++) {
      const profiles = Object.values(clockProfiles(draw(seed, options), nodes));
      expect(new Set(profiles.filter((each) => each !== 'none')).size).toBe(
        kinds.includes('skew') ? 1 : 0,
      );
    }
  });
});

/** Whether a fault takes nodes away, so that the others need time to recover. */
function isDisruption(fault: Fault): boolean {
  return getFaultType(fault).drawing.schedule === 'disruptions';
}

/** The nodes that a fault's target names. */
function namedBy(fault: Fault): readonly number[] {
  const target = getTarget(fault);
  return target === null || typeof target === 'string' ? [] : mayHit(target, []);
}

function unseatsLeader(fault: Fault): boolean {
  if (fault.kind === 'skew') return false;
  return fault.kind !== 'partition' || (fault.from ?? fault.to) === undefined;
}

/** What the seed can choose: targets by kind of fault, and the shapes of cuts and clocks. */
const DRAWN = {
  partition: ['leader', 'node', 'nodes'],
  slow: ['leader', 'nodes'],
  hold: ['leader', 'node'],
  lossy: ['all'],
  crash: ['all', 'leader', 'node', 'nodes'],
  'power-cut': ['all', 'leader', 'node', 'nodes'],
  ambush: ['all'],
  pause: ['leader', 'node'],
  'slow-disk': ['leader', 'nodes'],
  'stalled-disk': ['leader', 'node'],
  'full-disk': ['leader', 'node', 'nodes'],
  'disk-error': ['leader', 'node', 'nodes'],
  skew: ['leader', 'node', 'nodes'],
  membership: ['follower', 'leader', 'node', 'nodes'],
  cuts: ['from', 'halves', 'isolate', 'leader-minority', 'to'],
  clocks: ['rate', 'wall'],
};

describe('drawScenario', () => {
  test('draws the same scenario from the same seed, and another one from another seed', () => {
    expect(draw(7)).toEqual(draw(7));
    expect(draw(7)).not.toEqual(draw(8));
  });

  test('covers every shape, target and clock profile over many seeds', () => {
    const drawn = new Map<string, Set<string>>();
    const add = (about: string, what: string) =>
      drawn.set(about, (drawn.get(about) ?? new Set()).add(what));
    forEachSeed({ kinds: SIMULATED_KINDS, faultPhaseMs: 60_000, pace: 'hectic' }, (faults) => {
      for (const fault of faults) {
        if (fault.kind === 'partition') {
          const { split, from, to } = fault;
          add('cuts', split ?? (from && 'from') ?? (to && 'to') ?? 'isolate');
        }
        const target = getTarget(fault);
        if (target !== null) {
          add(fault.kind, typeof target === 'string' ? target : `${Object.keys(target)[0]}`);
        }
        if (fault.kind === 'skew') add('clocks', fault.rate === undefined ? 'wall' : 'rate');
      }
    });
    for (const [about, expected] of Object.entries(DRAWN)) {
      expect([...(drawn.get(about) ?? [])].sort(), about).toEqual(expected);
    }
  });

  test('removes the nodes that an isolated leader cannot reach', () => {
    let aimed = 0;
    forEachSeed({ kinds: ['partition', 'membership'] }, (faults) => {
      for (const cut of faults) {
        if (cut.kind !== 'partition' || cut.split !== 'leader-minority') continue;
        const far = cut.order?.slice(-2).sort().join();
        const isSoon = ({ atMs }: Fault) => atMs >= cut.atMs && atMs < cut.atMs + 75;
        const removals = faults.filter((fault) => fault.kind === 'membership' && isSoon(fault));
        aimed += removals.filter((fault) => namedBy(fault).join() === far).length;
      }
    });
    expect(aimed).toBeGreaterThan(SEEDS / 10);
  });

  test('at a relentless pace, has far more faults, and all of them can run', () => {
    const count = (pace: Pace) => {
      let faults = 0;
      for (let seed = 0; seed < SEEDS; seed++) {
        const scenario = draw(seed, { kinds: SIMULATED_KINDS, pace });
        checkScenario(scenario, { system: offerOf(), nodes: FIVE, faultPhaseMs: 20_000 });
        faults += faultsOf(scenario).filter(isDisruption).length;
      }
      return faults;
    };
    expect(count('relentless')).toBeGreaterThan(1.3 * count('hectic'));
  });

  test('moves clocks by 0.1 s to 60 s, or changes their speed by 8% if the store states no bound', () => {
    forEachSeed({ kinds: ['skew'] }, (faults) => {
      for (const fault of faults) {
        if (fault.kind !== 'skew') continue;
        const { offset = 0, rate } = fault;
        const [size, least, most] =
          rate === undefined ? [Math.abs(offset), 100, 60_000] : [Math.abs(rate - 1), 0.08, 0.08];
        expect(size).toBeGreaterThanOrEqual(least - 1e-9);
        expect(size).toBeLessThanOrEqual(most + 1e-9);
      }
    });
  });

  test('draws no kind of skew that the system does not support', () => {
    forEachSeed({ kinds: ['skew'], system: offerOf({ abilities: ['skew-wall'] }) }, (faults) => {
      expect(faults.every((fault) => 'offset' in fault)).toBe(true);
    });
  });

  test('aims at nodes by their number if the system cannot tell who leads', () => {
    const kinds = ['partition', 'crash', 'pause', 'skew'] as const;
    const system = offerOf({ evidence: ['clocks'] });
    for (let seed = 0; seed < SEEDS; seed++) {
      const scenario = draw(seed, { kinds, system });
      checkScenario(scenario, { system, nodes: FIVE });
      expect(faultsOf(scenario).filter(isAimedAtLeader)).toEqual([]);
    }
  });

  test('lets connections come back one by one after some faults', () => {
    const kinds = ['partition', 'hold', 'crash'] as const;
    const drawn = Array.from({ length: SEEDS }, (_, seed) =>
      faultsOf(draw(seed, { kinds })),
    ).flat();
    const hasJitter = drawn.filter((fault) => 'jitter' in fault);
    expect(new Set(hasJitter.map(({ kind }) => kind))).toEqual(new Set(['partition', 'hold']));
    expect(hasJitter.length).toBeGreaterThan(SEEDS / 10);
    expect(hasJitter.length).toBeLessThan(drawn.length / 2);
  });

  test('draws no faults if no kind is requested', () => {
    expect(faultsOf(draw(1, { kinds: [] }))).toEqual([]);
  });

  test('sometimes makes nodes replace others, one or several at once', () => {
    const relays = new Set<string>();
    forEachSeed({ kinds: ['membership'], faultPhaseMs: 40_000 }, (faults) => {
      for (const [i, fault] of faults.entries()) {
        const later = faults[i + 1];
        if (later?.atMs === endMs(fault))
          relays.add(`${namedBy(fault).length} ${namedBy(later).length}`);
      }
    });
    expect([...relays].sort()).toEqual(['0 0', '1 0', '1 1', '1 2', '2 0', '2 1', '2 2']);
  });

  test('can draw for a single node, except for faults that need more', () => {
    expect(listFaultKinds(draw(1, { kinds: ['crash', 'skew'], nodes: [1] }))).toEqual([
      'crash',
      'skew',
    ]);
    expect(() => draw(1, { kinds: ['partition'], nodes: [1] })).toThrow(/at least 2 nodes/);
    expect(() => draw(1, { kinds: ['transfer'], nodes: [1] })).toThrow(/at least 2 nodes/);
    expect(() => draw(1, { kinds: ['membership'], nodes: [1, 2] })).toThrow(
      /needs at least 3 nodes. Raise --nodes/,
    );
    const system = { ...bundledSystem('sim'), nodeCount: 2 };
    expect(() => draw(1, { kinds: ['damage'], nodes: [1, 2], system })).toThrow(
      /needs at least 3 nodes. Add some to the store/,
    );
  });

  test('fits all faults into the shortest phase', () => {
    for (const options of CASES) {
      const faultPhaseMs = shortestFaultPhaseMs({ ...DEFAULT, ...options });
      forEachSeed({ ...options, faultPhaseMs }, (faults) => {
        const ends = faults.map(({ atMs, forMs }) => atMs + forMs);
        expect(Math.max(...ends)).toBeLessThanOrEqual(faultPhaseMs);
      });
    }
  });

  test('has room for the default kinds in 4 s', () => {
    const kinds: readonly FaultKind[] = ['partition', 'crash', 'skew'];
    expect(shortestFaultPhaseMs({ ...DEFAULT, kinds })).toBeLessThanOrEqual(4000);
  });
});

describe('parseKinds', () => {
  test('reads kinds in any order, each once, or none', () => {
    expect(parseKinds('skew, partition,skew')).toEqual(['partition', 'skew']);
    expect(parseKinds('none')).toEqual([]);
  });

  test('refuses an unknown kind with a suggestion and a list', () => {
    expect(() => parseKinds('partition,crsh')).toThrow(UsageError);
    expect(() => parseKinds('partition,crsh')).toThrow(
      `--faults: there is no fault 'crsh'. Did you mean 'crash'? Choose from ${faultKinds.join(', ')}, or none.`,
    );
    expect(() => parseKinds('')).toThrow("there is no fault ''");
  });
});
