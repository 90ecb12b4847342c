/**
 * The optional features of a user's store, each with a flaw that shows only through that feature.
 */
import { resolveOwnPackage } from '../../../../checker/faster/workers/import-module.ts';
import { deliver, type Flaws, type StopKind } from '../../../testing/virtual/flaws.ts';
import type { AtReplica } from '../../../testing/virtual/server.ts';
import type { VirtualStoreOptions } from '../../../testing/virtual/virtual-store.ts';

/** One row of the table of features and commands. */
export interface Feature extends Pick<VirtualStoreOptions, 'keys' | 'files' | 'offers'> {
  /** The kinds of fault that its flaw needs. */
  readonly faults: readonly string[];
  readonly upgrade?: string;
  readonly flaws: Flaws;
  /** What nights call that flaw. */
  readonly bug: string;
  /** What the verdict of a run has if the feature was used. */
  readonly sign: RegExp;
  /** What an issue must say, so that a maintainer can repeat the failure. */
  readonly step: RegExp;
}

const COUNTER = `import { modelByName } from ${JSON.stringify(resolveOwnPackage('splitbrain/checker'))};
export default modelByName('counter');
export const generate = ({ unique }) => ({ f: 'add', value: unique });`;

/**
 * From such a start or stop of a node on, no read finds a value. So every run with that event
 * fails.
 */
function loseAllAfter(isFatal: (event: AtReplica & { readonly how?: StopKind }) => boolean): Flaws {
  const broken = new WeakSet<object>();
  const note = (event: AtReplica) => isFatal(event) && broken.add(event.set);
  return {
    onStart: note,
    onStop: note,
    answer: ({ f, set }, proceed) => (f === 'read' && broken.has(set) ? null : proceed()),
  };
}

const ROWS = {
  upgrade: {
    faults: [],
    upgrade: 'release=1..2',
    flaws: loseAllAfter(({ replica }) => replica.release === '2'),
    bug: 'lost-write',
    sign: /all nodes moved from 1 to 2/,
    step: /rolling upgrade from 1 to 2/,
  },
  'replace-node': {
    offers: ['retireNode', 'enrollNode', 'promoteNode'],
    faults: ['replace-node'],
    flaws: loseAllAfter(({ replica }) => replica.applied === null),
    bug: 'lost-write',
    sign: /"replace-node":\{[^}]*"effective":[1-9]/,
    step: /replaced n\d/i,
  },
  speed: {
    keys: { speed: 5 },
    faults: ['crash'],
    flaws: loseAllAfter(({ set, how }) => how === 'crash' && set.config.speed === 5),
    bug: 'lost-write',
    sign: /"speed":5/,
    step: /5 times as fast/,
  },
  watch: {
    offers: ['watch'],
    faults: ['crash'],
    // A run writes 0 last. Without that event, a watch would also count as silent.
    flaws: deliver((events, { set }) =>
      events.filter(
        ({ position, value }) => !set.hasRestarted || value === 0 || position % 3 !== 0,
      ),
    ),
    bug: 'missing-event',
    sign: /"watches":\{[^}]*"events":[1-9]/,
    step: /Let the clients use watches \(/,
  },
  delete: {
    offers: ['delete'],
    faults: ['crash'],
    flaws: {
      // A deleted value comes back, and hides all later writes.
      answer: ({ f, key, set }, proceed) => {
        if (f !== 'read' || !set.hasRestarted) return proceed();
        const values = set.changes.flatMap((change) => (change.key === key ? [change.value] : []));
        return values.find((value, i) => value !== null && values[i + 1] === null) ?? proceed();
      },
    },
    bug: 'lost-write',
    sign: /"delete":[1-9]/,
    step: /Let the clients use deletes \(\d+\)/,
  },
  'large values': {
    keys: { maxValueSize: '1kB' },
    faults: ['crash'],
    flaws: {
      answer: async ({ set }, proceed) => {
        const value = await proceed();
        return set.hasRestarted && typeof value === 'string' ? value.slice(0, 100) : value;
      },
    },
    bug: 'value-never-written',
    sign: /"large values":1000/,
    step: /Let the clients use values \(up to 1000 bytes/,
  },
  'no-lost-writes': {
    keys: { workload: 'no-lost-writes' },
    faults: ['crash'],
    flaws: loseAllAfter(({ how }) => how === 'crash'),
    bug: 'lost-write',
    sign: /no acknowledged write is lost/,
    step: /No acknowledged write is lost/,
  },
  'own operations': {
    keys: { operations: 'operations.mjs' },
    files: { 'operations.mjs': COUNTER },
    offers: ['perform'],
    faults: ['crash'],
    flaws: loseAllAfter(({ how }) => how === 'crash'),
    bug: 'not-linearizable',
    sign: /"model":"counter"/,
    step: /Their workload: own/,
  },
  'torn cuts': {
    faults: ['power-cut'],
    flaws: loseAllAfter(({ how }) => how === 'torn power-cut'),
    bug: 'lost-write',
    sign: /unsynced pages/,
    step: /cut the power/i,
  },
} satisfies Record<string, Feature>;

export const FEATURES: Readonly<Record<keyof typeof ROWS, Feature>> = ROWS;

/** A correct store with these features, whose one claim has their faults and an innocent one. */
export function combine(...features: readonly Feature[]): VirtualStoreOptions {
  const evidence = { operations: 100, time: '20s', faults: {} };
  const claims = [{ name: 'It works', ...chooseRun(features), evidence }];
  return {
    keys: Object.assign({ claims }, ...features.map(({ keys }) => keys)),
    files: Object.assign({}, ...features.map(({ files }) => files)),
    offers: features.flatMap(({ offers = [] }) => offers),
    operationMs: 400,
    // It reads each key back through each node, and would run out of time.
    ...(features.includes(FEATURES['no-lost-writes']) && { readMs: 40 }),
  };
}

/** The options of `run` that do what that claim does. */
export function listFlags(...features: readonly Feature[]): readonly string[] {
  const { faults, upgrade } = chooseRun(features);
  return ['--faults', faults.join(), ...(upgrade ? ['--upgrade', upgrade] : [])];
}

function chooseRun(features: readonly Feature[]) {
  const faults = [...new Set([...features.flatMap((feature) => feature.faults), 'slow'])];
  return { faults, upgrade: features.find((feature) => feature.upgrade)?.upgrade };
}
