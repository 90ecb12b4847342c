import { UsageError } from '../../base/errors.ts';
import { getTraits, RUNTIME_PHRASES } from '../../contract/runtime.ts';
import type { Situation } from '../../contract/situations.ts';
import type { RuntimeName, System } from '../../contract/system.ts';
import { type FaultKind, getFaultType } from '../../nemesis/faults/list.ts';
import { drawableFaults } from '../../nemesis/needs.ts';
import { type PlanOptions, planRun } from '../../run/plan/plan.ts';
import type { Claim } from './claim.ts';
import { toRunOptions } from './claim-runs.ts';

/** Which claims a night can test in each runtime. */
export interface ClaimsByRuntime {
  readonly claims: ReadonlyMap<RuntimeName, readonly Claim[]>;
  /**
   * The runtimes, claims, kinds of fault and situations that the night leaves out, each with the
   * reason.
   */
  readonly leftOut: Readonly<Record<string, string>>;
}

/** What a night is asked to test. */
interface Assignment {
  /** The store in each runtime. The claims were written for the first one. */
  readonly systems: readonly System[];
  readonly claims: readonly Claim[];
  readonly durationMs: number;
  readonly budgetMs: number;
}

/** Plans one run of each claim in each runtime, to see what the night cannot do. */
export function assignClaims(
  { systems, claims, durationMs, budgetMs }: Assignment,
  estimateRunMs: (cluster: RuntimeName) => number,
): ClaimsByRuntime {
  const possible = new Map<RuntimeName, readonly Claim[]>();
  const leftOut: Record<string, string> = {};
  for (const system of systems) {
    const where = RUNTIME_PHRASES[system.cluster];
    const runMs = estimateRunMs(system.cluster);
    if (budgetMs <= runMs) {
      leftOut[`runs ${where}`] =
        `the budget is too short: a single run needs more than ${runMs / 1000}s`;
    }
    const refused = new Set<Claim>();
    const configs = claims.flatMap((claim) => {
      const length = { durationMs: claim.durationMs ?? durationMs };
      const config = tryPlan({ seed: 1, system, ...length, ...toRunOptions(claim) });
      if (!(config instanceof UsageError)) return config;
      // In its own runtime, a claim that cannot run is an error of the night.
      if (system === systems[0] || claim.expect === 'violation') return [];
      refused.add(claim);
      leftOut[`'${claim.name}' ${where}`] = config.message;
      return [];
    });
    for (const [kind, reason] of configs.flatMap((config) =>
      Object.entries(config.leftOut ?? {}),
    )) {
      const isAskedFor = configs.some(({ faults }) => faults.some((other) => other === kind));
      if (!isAskedFor) leftOut[systems.length > 1 ? `${kind} ${where}` : kind] = reason;
    }
    const { hasVirtualTime, usesContainers } = getTraits(system);
    if (!system.servesWithMajority && (hasVirtualTime || usesContainers)) {
      leftOut['bare-majority-serves' satisfies Situation] =
        "nights try this only with 'quorum: majority' in splitbrain.yaml";
    }
    possible.set(
      system.cluster,
      claims.filter((claim) => !refused.has(claim)),
    );
  }
  return { claims: possible, leftOut };
}

/** The kinds of fault that seeds draw from, for claims that should hold and specify no faults. */
export function listDrawnKinds(system: System, claims: readonly Claim[]): readonly FaultKind[] {
  if (!claims.some((claim) => claim.expect === 'linearizable' && !claim.faults && !claim.scenario))
    return [];
  const { nodeCount = Infinity } = system;
  return drawableFaults(system).filter(
    (kind) => (getFaultType({ kind }).drawing.nodesMin ?? 1) <= nodeCount,
  );
}

function tryPlan(options: PlanOptions) {
  try {
    return planRun(options).config;
  } catch (error) {
    if (error instanceof UsageError) return error;
    throw error;
  }
}
