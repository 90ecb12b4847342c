import type { PlannedRun } from '../../src/run/plan/plan.ts';
import { KvStore } from '../../src/store/kv/index.ts';
import { type ServerRules, withDefaults } from '../../src/store/server/rules.ts';
import type { Mutant } from './mutant.ts';
import { runWith } from './search.ts';

type Rule = (...args: readonly unknown[]) => unknown;
type RulesByPart = Record<string, Record<string, unknown>>;

/** Calling both the right and the wrong clock would set timers twice. */
const NOT_COMPARED = 'timeMs';

/**
 * Counts the runs in which a mutant would have made a difference. The servers follow the correct
 * rules, and each result is compared with what the mutants would have returned. So the same runs
 * serve all mutants.
 *
 * @returns by id, the number of runs in which at least one result differed. Mutants that are values
 * instead of functions are missing.
 */
export async function countReach(
  mutants: readonly Mutant[],
  plans: readonly PlannedRun[],
): Promise<ReadonlyMap<string, number>> {
  const runs = new Map<string, number>();
  for (const plan of plans) {
    const reached = new Set<string>();
    await runWith(plan, spyingRules(mutants, runs, reached));
    for (const id of reached) runs.set(id, (runs.get(id) ?? 0) + 1);
  }
  return runs;
}

/**
 * The correct rules. They also call the rules of the mutants, and add the mutants to `known`, and
 * to `reached` if the result differs.
 */
function spyingRules(
  mutants: readonly Mutant[],
  known: Map<string, number>,
  reached: Set<string>,
): ServerRules {
  const spies: RulesByPart = { raft: {}, node: {}, kv: {} };
  const right = withDefaults({}) as unknown as RulesByPart;
  for (const { id, rules } of mutants) {
    for (const [part, overrides] of Object.entries(rules() as RulesByPart)) {
      for (const [name, wrong] of Object.entries(overrides)) {
        if (typeof wrong !== 'function' || name === NOT_COMPARED) continue;
        known.set(id, known.get(id) ?? 0);
        const before = (spies[part]?.[name] ?? right[part]?.[name]) as Rule;
        const spy: Rule = (...args) => {
          const answer = before(...args);
          if (!reached.has(id) && !isSame(answer, (wrong as Rule)(...args))) reached.add(id);
          return answer;
        };
        spies[part] = { ...spies[part], [name]: spy };
      }
    }
  }
  return spies as ServerRules;
}

function isSame(value: unknown, other: unknown): boolean {
  if (value instanceof KvStore && other instanceof KvStore)
    return value.stateHash === other.stateHash;
  return value === other || JSON.stringify(value) === JSON.stringify(other);
}
