import { NOTHING_ANSWERED } from '../../check.ts';
import { justAfter } from '../../core/history/event-order.ts';
import { HistoryError } from '../../core/history/history-error.ts';
import type { ClockKind, Operation } from '../../core/history/operation.ts';
import type { Paired } from '../../core/history/paired.ts';
import { keyText, momentText } from '../../core/history/text.ts';
import { visible } from '../../core/history/visible.ts';
import { rejectUnknownOperation } from '../../core/models/objections.ts';
import { describeTies } from '../../core/models/wording.ts';
import { plural } from '../../plural.ts';
import type { CheckResult, PartitionResult } from '../../result.ts';
import { withStatement } from '../../verdict/counterexample/statement.ts';
import {
  type Circumstances,
  type Context,
  ensureEntry,
  type GuaranteeModel,
  listCulprits,
  type ObjectJudgement,
  type WrongAnswer,
} from './guarantee-model.ts';

const ENGINE = 'guarantee';

/** The judgement of one key. */
interface JudgedObject extends ObjectJudgement<unknown> {
  readonly key: string | null;
  readonly operations: readonly Operation[];
  /** The first of each kind. If nodes are known, the first of each kind from each node. */
  readonly wrongAnswers: readonly WrongAnswer[];
}

/** The first of several answers that are wrong in the same way. */
interface Reported {
  readonly kind: string;
  readonly operation: Operation;
  readonly contradicts: readonly Operation[];
  readonly explain: () => string;
}

/**
 * Checks whether each key of a history keeps a guarantee.
 *
 * @returns the result, and sentences that the user must see with it
 * @throws HistoryError if the model cannot interpret an operation
 */
export function checkGuarantee(
  history: Paired,
  model: GuaranteeModel,
  known: Pick<Circumstances, 'initialValue' | 'nodeOf'> = {},
): {
  readonly result: CheckResult & { guarantee: string; wrongAnswers: readonly WrongAnswer[] };
  readonly remarks: readonly string[];
} {
  const startMs = globalThis.performance.now();
  const { table, clock, extras } = history;
  const circumstances: Circumstances = {
    ...known,
    extras,
    settledAt: findSettledAt(history, known.nodeOf !== undefined),
    when: momentText(clock, [0, table.callsAt[table.length - 1] ?? 0]),
    refuse: ({ id }, problem) => {
      const line = table.lineOf(table.ids.indexOf(id));
      throw new HistoryError(line, id, `${problem} (model ${model.name})`);
    },
  };
  const byKey = new Map<string | null, Operation[]>();
  const names = new Set(model.operationNames);
  for (const operation of table.list) {
    const problem = rejectUnknownOperation(operation, names);
    if (problem !== null) circumstances.refuse(operation, problem);
    ensureEntry(byKey, operation.key, () => []).push(operation);
  }
  const objects = [...byKey].map(([key, some]) =>
    judgeObject(model, key, some, circumstances, clock),
  );
  const results = objects.map(toPartitionResult);
  const wrongAnswers = listWrongAnswers(objects, known.nodeOf);
  const [first] = wrongAnswers.toSorted(byCall);
  const doubt = findDoubt(objects);
  const verdict = first !== undefined ? 'violation' : doubt ? 'inconclusive' : 'valid';
  const counterexamples = results.flatMap(({ counterexample }) => counterexample ?? []);
  const result = {
    verdict,
    model: model.name,
    guarantee: model.describe,
    engine: ENGINE,
    partitions: results.length,
    operations: results.reduce((sum, { operations }) => sum + operations, 0),
    exhausted: verdict === 'inconclusive' ? doubt : null,
    counterexample:
      counterexamples.find(
        (counterexample) => counterexample.violatingOperation === first?.operation,
      ) ?? null,
    wrongAnswers,
    results,
    durationMs: globalThis.performance.now() - startMs,
  } as const;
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
function findSettledAt({ notes = [], table }: Paired, isRun: boolean): number | undefined {
  const findPhase = (name: string) => notes.find(({ f, value }) => f === 'phase' && value === name);
  const at = findPhase('final')?.at;
  if (at === undefined) return isRun || findPhase('warm-up') ? Number.POSITIVE_INFINITY : undefined;
  // In virtual time, the phase begins at the very moment of the last answer.
  return table.returnsAt.includes(at) ? justAfter(at) : at;
}

function judgeObject(
  model: GuaranteeModel,
  key: string | null,
  operations: readonly Operation[],
  circumstances: Circumstances,
  clock: ClockKind,
): JudgedObject {
  const { nodeOf } = circumstances;
  let { when } = circumstances;
  /** Words a sentence twice: the first time only collects the times that it must distinguish. */
  const word = (explain: () => string) => {
    const moments: number[] = [];
    when = (at) => String(moments.push(at));
    explain();
    when = momentText(clock, moments);
    return explain();
  };
  const groups = new Map<string, { first: Reported; readonly ids: Set<number> }>();
  const context: Context = {
    ...circumstances,
    when: (at) => when(at),
    who: (operation) => nodeOf?.(operation.id) ?? `process ${visible(String(operation.process))}`,
    report: (kind, operation, contradicts, explain) => {
      const reported = { kind, operation, contradicts, explain };
      const name = `${kind} ${nodeOf?.(operation.id)}`;
      const group = ensureEntry(groups, name, () => ({ first: reported, ids: new Set<number>() }));
      group.ids.add(operation.id);
      if (operation.returnAt < group.first.operation.returnAt) group.first = reported;
    },
  };
  const { doubt, ...judgement } = model.judge(operations, context);
  const where = key === null ? '' : `in ${keyText(key)}, `;
  const wrongAnswers = [...groups.values()].map(({ first, ids }): WrongAnswer => {
    const others = plural(ids.size - 1, 'more answer is', 'more answers are');
    const claim = `${where}${word(first.explain)}`;
    const ties = describeTies(clock, [first.operation, ...first.contradicts]);
    const proof = [ties && visible(ties), ids.size > 1 && `${others} wrong in the same way`]
      .filter(Boolean)
      .join('. ');
    const contradicts = new Set(first.contradicts.map(({ id }) => id));
    contradicts.delete(first.operation.id);
    const wrong = {
      kind: first.kind,
      explanation: proof ? `${claim}. ${proof}` : claim,
      operation: first.operation.id,
      contradicts: [...contradicts],
    };
    return withStatement(wrong, { claim, ...(proof && { proof }) });
  });
  return { ...judgement, key, operations, wrongAnswers, doubt: doubt && `${where}${doubt}` };
}

/** If nodes are known, each has one of each kind: those of other keys have the same cause. */
function listWrongAnswers(objects: readonly JudgedObject[], nodeOf: Circumstances['nodeOf']) {
  const all = objects.flatMap(({ wrongAnswers }) => wrongAnswers);
  if (nodeOf === undefined) return all.sort(byCall);
  const first = new Map<string, WrongAnswer>();
  for (const wrong of all) {
    const name = `${wrong.kind} ${nodeOf(wrong.operation)}`;
    if (wrong.operation < (first.get(name)?.operation ?? Infinity)) first.set(name, wrong);
  }
  return [...first.values()];
}

/** Why a history is not valid, even if no answer is wrong. Null if it is. */
function findDoubt(objects: readonly JudgedObject[]): string | null {
  const unchecked = objects.find(({ doubt, isVacuous }) => doubt !== null && !isVacuous);
  if (unchecked !== undefined) return unchecked.doubt;
  if (objects.some(({ doubt }) => doubt === null)) return null;
  return objects[0]?.doubt ?? NOTHING_ANSWERED;
}

function toPartitionResult(object: JudgedObject): PartitionResult {
  const { key, operations } = object;
  const doubt = object.isVacuous ? null : object.doubt;
  const [first] = object.wrongAnswers.toSorted(byCall);
  const answered = operations.filter(({ outcome }) => outcome === 'ok').length;
  return {
    key,
    verdict: first !== undefined ? 'violation' : doubt === null ? 'valid' : 'inconclusive',
    engine: ENGINE,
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
            refutedBy: ENGINE,
          },
    exhausted: first === undefined ? doubt : null,
    explained: 0,
    answered,
  };
}

function byCall(a: WrongAnswer, b: WrongAnswer): number {
  return a.operation - b.operation;
}
