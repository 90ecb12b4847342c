import { addCases, type CasesByRule, type RuleName } from '../contract/rule-cases.ts';

/** The cases of one rule so far. */
interface Count {
  decided: number;
  readonly blindBy: Map<string, number>;
}

/** Counts the cases of each rule in the events of one source. */
export class CaseCounts {
  readonly #counts = new Map<RuleName, Count>();

  /**
   * @param blindBy the unclear evidence that lets anything pass here; missing if the case is
   *   decided
   */
  add(rule: RuleName, blindBy?: string): void {
    const count = this.#counts.get(rule) ?? { decided: 0, blindBy: new Map<string, number>() };
    this.#counts.set(rule, count);
    if (blindBy === undefined) count.decided += 1;
    else count.blindBy.set(blindBy, (count.blindBy.get(blindBy) ?? 0) + 1);
  }

  /** The cases of these rules, also of those that had none. */
  list(rules: readonly RuleName[]): CasesByRule {
    const cases = rules.map((rule) => {
      const { decided = 0, blindBy = new Map<string, number>() } = this.#counts.get(rule) ?? {};
      const blind = [...blindBy.values()].reduce((sum, count) => sum + count, 0);
      return [rule, { decided, blind, blindBy: Object.fromEntries(blindBy) }];
    });
    return addCases([Object.fromEntries(cases)]);
  }
}
