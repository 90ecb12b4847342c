import { paired } from '../../../core/history/operations.ts';
import type { CheckVerdict } from '../../../result.ts';
import { Chance } from '../../../testing/histories/chance.ts';
import { checkGuarantee } from '../check-guarantee.ts';
import type { GuaranteeModel } from '../guarantee-model.ts';
import { judgeBank, judgeQueue, judgeRegister, judgeSet } from './brute-force.ts';
import { judgeKafka } from './brute-force-kafka.ts';
import { type Play, play, type ToyStore } from './plays.ts';
import { TOY_TOTAL, toyBank, toyKafka, toyQueue, toyRegister, toySet } from './toy-stores.ts';

type Judge = (plays: readonly Play[], total: number | undefined) => CheckVerdict;

export const SUBJECTS: Readonly<Record<string, readonly [(chance: Chance) => ToyStore, Judge]>> = {
  'set-full': [toySet, judgeSet],
  'unordered-queue': [toyQueue, (plays) => judgeQueue(plays, false)],
  'total-queue': [toyQueue, (plays) => judgeQueue(plays, true)],
  'no-lost-writes': [toyRegister, judgeRegister],
  kafka: [toyKafka, judgeKafka],
  bank: [toyBank, (plays, total) => judgeBank(plays, total, false)],
  'bank-negative-balances': [toyBank, (plays, total) => judgeBank(plays, total, true)],
};

/**
 * Compares a model with brute force on random histories of 3 to 9 operations.
 *
 * @returns how often each verdict and each kind of wrong answer occurred
 * @throws Error with the seed and the history, if the two disagree
 */
export function compareWithBruteForce(
  model: GuaranteeModel,
  firstSeed: number,
  runs: number,
): { verdicts: Record<CheckVerdict, number>; kinds: Record<string, number> } {
  const [makeStore, judge] = SUBJECTS[model.name] as (typeof SUBJECTS)[string];
  const verdicts = { valid: 0, violation: 0, inconclusive: 0 };
  const kinds: Record<string, number> = {};
  for (let seed = firstSeed; seed < firstSeed + runs; seed++) {
    const chance = new Chance(seed);
    const { events, plays } = play(chance, makeStore(chance), 3 + chance.int(7));
    const total = model.objectionToInitial && chance.percent(50) ? TOY_TOTAL : undefined;
    const { verdict, wrongAnswers } = checkGuarantee(paired(events), model, {
      initialValue: total,
    }).result;
    const expected = judge(plays, total);
    if (verdict !== expected) {
      const lines = [...wrongAnswers, ...events].map((item) => JSON.stringify(item)).join('\n');
      throw new Error(`seed ${seed}: ${verdict}, but brute force says ${expected}\n${lines}`);
    }
    verdicts[verdict] += 1;
    for (const { kind } of wrongAnswers) kinds[kind] = (kinds[kind] ?? 0) + 1;
  }
  return { verdicts, kinds };
}
