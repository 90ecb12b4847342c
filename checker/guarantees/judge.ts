import { NOTHING_ANSWERED } from '../check.ts';
import type { Operation } from '../history/operation.ts';
import { keyText } from '../history/text.ts';
import { visible } from '../history/visible.ts';
import { rejectUnknownOperation } from '../models/objections.ts';
import { plural } from '../plural.ts';
import {
  type Circumstances,
  type Context,
  ensureEntry,
  type GuaranteeModel,
  type Judgement,
  type WrongAnswer,
} from './guarantee-model.ts';

/** The judgement of one key. */
export interface JudgedObject extends Judgement<unknown> {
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
 * Checks each key of a history alone.
 *
 * @param all the operations, in the order of their calls
 */
export function judgeObjects(
  model: GuaranteeModel,
  all: Iterable<Operation>,
  circumstances: Circumstances,
): JudgedObject[] {
  const byKey = new Map<string | null, Operation[]>();
  for (const operation of all) {
    const problem = rejectUnknownOperation(operation, model.operationNames);
    if (problem !== null) circumstances.refuse(operation, problem);
    ensureEntry(byKey, operation.key, () => []).push(operation);
  }
  return [...byKey].map(([key, operations]) => judgeObject(model, key, operations, circumstances));
}

/** Why a history is not valid, even if no answer is wrong. Null if it is. */
export function findDoubt(objects: readonly JudgedObject[]): string | null {
  const unchecked = objects.find(({ doubt, isVacuous }) => doubt !== null && !isVacuous);
  if (unchecked !== undefined) return unchecked.doubt;
  if (objects.some(({ doubt }) => doubt === null)) return null;
  return objects[0]?.doubt ?? NOTHING_ANSWERED;
}

function judgeObject(
  model: GuaranteeModel,
  key: string | null,
  operations: readonly Operation[],
  circumstances: Circumstances,
): JudgedObject {
  const { nodeOf } = circumstances;
  const groups = new Map<string, { first: Reported; readonly ids: Set<number> }>();
  const context: Context = {
    ...circumstances,
    who: (operation) => nodeOf?.(operation) ?? `process ${visible(String(operation.process))}`,
    report: (kind, operation, contradicts, explain) => {
      const reported = { kind, operation, contradicts, explain };
      const name = `${kind} ${nodeOf?.(operation)}`;
      const group = ensureEntry(groups, name, () => ({ first: reported, ids: new Set<number>() }));
      group.ids.add(operation.id);
      if (operation.returnAt < group.first.operation.returnAt) group.first = reported;
    },
  };
  const { doubt, ...judgement } = model.judge(operations, context);
  const where = key === null ? '' : `in ${keyText(key)}, `;
  const wrongAnswers = [...groups.values()].map(({ first, ids }): WrongAnswer => {
    const others = plural(ids.size - 1, 'more answer is', 'more answers are');
    const more = ids.size === 1 ? '' : `. ${others} wrong in the same way`;
    const contradicts = new Set(first.contradicts.map(({ id }) => id));
    contradicts.delete(first.operation.id);
    return {
      kind: first.kind,
      explanation: `${where}${first.explain()}${more}`,
      operation: first.operation.id,
      contradicts: [...contradicts],
    };
  });
  return { ...judgement, key, operations, wrongAnswers, doubt: doubt && `${where}${doubt}` };
}
