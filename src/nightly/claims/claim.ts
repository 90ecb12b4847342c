import { isDeepStrictEqual } from 'node:util';
import type { Consistency } from '../../../checker/other-criteria/transactions/consistency.ts';
import type { RuleName } from '../../contract/rule-cases.ts';
import type { OptionsOfRole } from '../../contract/run-options.ts';
import { CLAIM_ROLES, pickByRole } from '../../contract/run-options.ts';
import type { SituationCounts } from '../../contract/situations.ts';
import type { Settings, System } from '../../contract/system.ts';
import type { ByKind, FaultKind } from '../../nemesis/fault-record.ts';

/** One line of `claims:` in a `splitbrain.yaml`: the store is linearizable with these settings. */
export interface Claim extends OptionsOfRole<'store' | 'promise'> {
  readonly name: string;
  /** The system's own settings. */
  readonly settings: Settings;
  /**
   * The values of all other settings in the claim's runs. Missing if there are no other settings,
   * or if seeds draw them.
   */
  readonly defaults?: Settings;
  /**
   * If set, the claim is about transactions, which must satisfy this consistency model instead of
   * linearizability.
   */
  readonly consistency?: Consistency;
  /** The hash of the user's module, if the workload is their own. */
  readonly operations?: string;
  /** What its workload checks instead of linearizability. */
  readonly guarantee?: string;
  /** Kinds of fault in each run. Default: drawn from the seed. */
  readonly faults?: readonly FaultKind[];
  /** The kinds that its seeds draw from, if the store lists them. */
  readonly drawnFrom?: readonly FaultKind[];
  /** A scenario, by its name or as an absolute path. */
  readonly scenario?: string;
  /** The hash of the scenario's contents. */
  readonly scenarioHash?: string | undefined;
  /**
   * `violation`: the store is known not to be linearizable with these settings. A night that misses
   * this violation would miss others too.
   */
  readonly expect: 'linearizable' | 'violation';
  /** Whether the clients of its runs are broken on purpose. */
  readonly hasPlantedBug?: boolean;
  readonly evidence: RequiredEvidence;
  /** The length of its runs, if the night's usual one is too short for its faults. */
  readonly durationMs?: number;
}

/** What runs without a violation must add up to before a claim counts as upheld. */
export interface RequiredEvidence {
  readonly operations: number;
  /** In the time of the cluster. */
  readonly timeMs: number;
  /** How many faults of each kind had an effect. */
  readonly faults: ByKind<number>;
  /**
   * Set if the user did not specify `faults`. Only then may a night waive a kind that it avoids.
   * @internal
   */
  readonly hasDefaultFaults?: true;
  /** Whether chains must have tried each kill of all nodes, and each kind once. @internal */
  readonly hasBasics?: true;
  /** How many runs reached each situation. */
  readonly situations?: SituationCounts;
  /** In how many cases each rule of Raft was decided. */
  readonly rules?: { readonly [R in RuleName]?: number };
}

/**
 * The evidence required in the simulator for claims that specify none, and for stores without
 * claims. Every store supports these faults.
 */
export const DEFAULT_EVIDENCE: RequiredEvidence = {
  operations: 10_000,
  timeMs: 600_000,
  faults: { partition: 5, crash: 5, pause: 5 },
  hasDefaultFaults: true,
};

/**
 * The default evidence outside the simulator. One cluster gathers it in a night of the default
 * length, even for two claims.
 */
export const REAL_TIME_EVIDENCE: RequiredEvidence = {
  operations: 2000,
  timeMs: 120_000,
  faults: { partition: 2, crash: 2, pause: 2 },
  hasDefaultFaults: true,
};

export const DEFAULT_CLAIM: Claim = {
  name: 'Linearizable',
  settings: {},
  expect: 'linearizable',
  evidence: DEFAULT_EVIDENCE,
};

/**
 * The self-check for stores without a known violation, so that each night has a violation to find.
 */
export const PLANTED_BUG: Claim = {
  ...DEFAULT_CLAIM,
  name: 'Planted bug: clients that sometimes read old values',
  expect: 'violation',
  hasPlantedBug: true,
};

/**
 * A claim's name on one line. In YAML, a name that is written on several lines may end with a line
 * break.
 */
export function nameOnOneLine(name: string): string {
  return name.trim().replaceAll(/\s+/g, ' ');
}

/**
 * What the runs of a claim have in common. Evidence from other settings or faults does not count,
 * so a claim that was edited starts again.
 */
export function encodeConditions(claim: Claim): string {
  const { settings, faults, drawnFrom, scenario, scenarioHash, consistency, workload, operations } =
    claim;
  // Nights have stored this text, so the order of these keys must stay.
  return JSON.stringify({
    settings,
    faults,
    drawnFrom,
    scenario: scenario?.split(/[/\\]/).at(-1),
    scenarioHash,
    consistency,
    workload,
    operations,
    ...pickByRole(claim, ...CLAIM_ROLES),
  });
}

/**
 * The current claims that promise what an earlier claim did. If none of them tests the same
 * releases, the successor is the claim with the same name, whichever releases it tests now.
 */
export function findSuccessors(
  claims: readonly Claim[],
  name: string,
  conditions: string,
): readonly Claim[] {
  const earlier: Partial<Claim> = { settings: {}, ...JSON.parse(conditions) };
  const agreeIn = (read: (claim: Partial<Claim>) => unknown) => (claim: Claim) =>
    isDeepStrictEqual(read(claim), read({ ...earlier, defaults: claim.defaults ?? {} }));
  const alike = claims.filter(
    agreeIn((part) => [
      { ...part.defaults, ...part.settings },
      pickByRole(part, 'promise'),
      Object.keys(pickByRole(part, 'store')),
    ]),
  );
  const same = alike.filter(agreeIn((part) => pickByRole(part, 'store')));
  const named = (same.length > 0 ? same : alike).filter((claim) => claim.name === name);
  return named.length > 0 ? named : same;
}

/** The store's default settings, unless seeds draw them. */
export function findDefaults(system: System): Pick<Claim, 'defaults'> {
  const defaults = system.drawSettings ? {} : system.chooseSettings({});
  return Object.keys(defaults).length > 0 ? { defaults } : {};
}

/** What the claims add to the version of their store, such as `upgrade version=1.4..1.5`. */
export function describeStoreOptions(claims: readonly Claim[]): readonly string[] {
  const all = claims.flatMap((claim) => Object.entries(pickByRole(claim, 'store')));
  return [...new Set(all.map((entry) => entry.join(' ')))].sort();
}
