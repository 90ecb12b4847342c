import type { Json } from '../history/event.ts';
import { HistoryError } from '../history/history-error.ts';
import type { Paired } from '../history/paired.ts';
import { momentText } from '../history/text.ts';
import type { PartitionResult } from '../result.ts';
import type { GuaranteeModel, WrongAnswer } from './guarantee-model.ts';
import { findDoubt, type JudgedObject, judgeObjects } from './judge.ts';
import { GUARANTEE_ENGINE, type GuaranteeResult, listCulprits } from './result.ts';

/**
 * Checks whether a history keeps a guarantee.
 *
 * @returns the result, and sentences that the user must see with it
 * @throws HistoryError if the model cannot interpret an operation
 */
export function checkGuarantee(
  history: Paired,
  model: GuaranteeModel,
  initialValue?: Json,
): { readonly result: GuaranteeResult; readonly remarks: readonly string[] } {
  const startMs = globalThis.performance.now();
  const { table, clock, extras } = history;
  const objects = judgeObjects(model, table.list, {
    initialValue,
    extras,
    settledAt: findSettledAt(history),
    when: momentText(clock, [0, table.callsAt[table.length - 1] ?? 0]),
    refuse: ({ id }, problem) => {
      const line = table.lineOf(table.ids.indexOf(id));
      throw new HistoryError(line, id, `${problem} (model ${model.name})`);
    },
  });
  const results = objects.map(toPartitionResult);
  const wrongAnswers = objects.flatMap((object) => object.wrongAnswers).sort(byCall);
  const [first] = wrongAnswers;
  const doubt = findDoubt(objects);
  const verdict = first !== undefined ? 'violation' : doubt ? 'inconclusive' : 'valid';
  const counterexamples = results.flatMap(({ counterexample }) => counterexample ?? []);
  const result: GuaranteeResult = {
    verdict,
    model: model.name,
    guarantee: model.describe,
    engine: GUARANTEE_ENGINE,
    partitions: results.length,
    operations: results.reduce((sum, { operations }) => sum + operations, 0),
    exhausted: verdict === 'inconclusive' ? doubt : null,
    counterexample:
      counterexamples.find((one) => one.violatingOperation === first?.operation) ?? null,
    wrongAnswers,
    results,
    durationMs: globalThis.performance.now() - startMs,
  };
  const otherKinds = [...new Set(wrongAnswers.map(({ kind }) => kind))].slice(1);
  const facts = objects.map((object) => object.facts);
  const remarks = [
    ...(verdict === 'valid' ? [model.describe] : []),
    ...(otherKinds.length === 0 ? [] : [`also found: ${otherKinds.join(', ')}`]),
    ...model.describeBasis(facts, verdict === 'valid'),
  ];
  return { result, remarks };
}

/** The history of a run marks its phases. Undefined for any other history. */
function findSettledAt({ notes = [] }: Paired): number | undefined {
  const findPhase = (name: string) => notes.find(({ f, value }) => f === 'phase' && value === name);
  return findPhase('final')?.at ?? (findPhase('warm-up') && Number.POSITIVE_INFINITY);
}

function toPartitionResult(object: JudgedObject): PartitionResult {
  const { key, operations } = object;
  const doubt = object.isVacuous ? null : object.doubt;
  const [first] = object.wrongAnswers.toSorted(byCall);
  const answered = operations.filter(({ outcome }) => outcome === 'ok').length;
  return {
    key,
    verdict: first !== undefined ? 'violation' : doubt === null ? 'valid' : 'inconclusive',
    engine: GUARANTEE_ENGINE,
    operations: operations.filter(({ outcome }) => outcome !== 'fail').length,
    linearization: null,
    counterexample:
      first === undefined
        ? null
        : {
            key,
            explanation: `${first.kind}: ${first.explanation}`,
            linearizedPrefix: [],
            violatingOperation: first.operation,
            culprits: listCulprits(first),
            minimal: true,
            refutedBy: GUARANTEE_ENGINE,
          },
    exhausted: first === undefined ? doubt : null,
    explained: 0,
    answered,
  };
}

function byCall(a: WrongAnswer, b: WrongAnswer): number {
  return a.operation - b.operation;
}
