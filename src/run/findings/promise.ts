import type { Result } from '../../../checker/criteria.ts';
import {
  ADJECTIVES,
  type Consistency,
  listLevels,
} from '../../../checker/other-criteria/transactions/consistency.ts';
import { SINGLE_OPERATIONS_MODEL } from '../../../checker/other-criteria/transactions/result.ts';
import { inflect, plural } from '../../../checker/plural.ts';

/** The fields that say what was promised. Results, verdicts and the claims of nights have them. */
export interface Promised {
  readonly model?: string | undefined;
  readonly consistency?: Consistency | undefined;
  readonly guarantee?: string | undefined;
}

/** How the terminal, pages and JUnit files describe what a history had to satisfy. */
export interface PromiseWords {
  /** `linearizable`, `serializable`, `no element is lost` */
  readonly name: string;
  /** For tables of evidence: `linearizability` */
  readonly evidence: string;
  /** The row of a page that names the promise. */
  readonly fact: readonly [title: string, value: string];
  /** What the history consists of. */
  readonly unit: 'operation' | 'transaction';
  /** Whether the promise is that some order of the operations explains all answers. */
  readonly isOrder: boolean;
  /** Whether advice on stale reads and lost writes applies. */
  readonly isLinearizability: boolean;
  /** The label of a violating operation. */
  readonly violation: string;
  /** Completes "Clients got answers that". */
  readonly broken: string;
  /** Says that these operations kept the promise: `12 operations on 3 keys are linearizable`. */
  describeKept(count: number, operations: string): string;
}

/** The words for what a store promised: linearizability, a consistency or a guarantee. */
export function describePromise(promised: Promised | null): PromiseWords {
  const { model = '', consistency, guarantee } = promised ?? {};
  if (guarantee !== undefined) {
    return {
      name: guarantee,
      evidence: model,
      fact: ['What must hold', guarantee],
      unit: 'operation',
      isOrder: false,
      isLinearizability: false,
      violation: 'wrong answer',
      broken: 'correct nodes never give',
      describeKept: (count) => `${guarantee}, after ${plural(count, 'operation')}`,
    };
  }
  const name =
    consistency === undefined
      ? 'linearizable'
      : nameLevel(consistency, model, ADJECTIVES[consistency]);
  const linearizability: PromiseWords = {
    name,
    evidence: 'linearizability',
    fact: ['Model', model],
    unit: 'operation',
    isOrder: true,
    isLinearizability: true,
    violation: `not ${name}`,
    broken: `a ${name} store never gives`,
    describeKept: (count, operations) => `${operations} ${inflect(count, 'is', 'are')} ${name}`,
  };
  if (consistency === undefined) return linearizability;
  return {
    ...linearizability,
    evidence: consistency,
    fact: ['Consistency', consistency],
    isLinearizability: false,
    unit: model === SINGLE_OPERATIONS_MODEL ? 'operation' : 'transaction',
  };
}

/** After a check of all consistencies: what holds and what does not. */
export function listLevelFacts(
  result: Pick<Result, 'model' | 'verdicts' | 'strongestValid' | 'weakestViolated'>,
): (readonly [name: string, value: string])[] {
  const { verdicts, model, strongestValid = [], weakestViolated = [] } = result;
  if (verdicts === undefined) return [];
  const list = (levels: readonly Consistency[]) =>
    levels.map((level) => nameLevel(level, model, level)).join(', ') || 'none';
  const undecided = listLevels(model === SINGLE_OPERATIONS_MODEL).filter(
    (level) => verdicts[level] === 'inconclusive',
  );
  return [
    [`Strongest that ${strongestValid.length > 1 ? 'hold' : 'holds'}`, list(strongestValid)],
    ...(undecided.length === 0 ? [] : [['Undecided', list(undecided)] as const]),
    [`Weakest that ${weakestViolated.length > 1 ? 'fail' : 'fails'}`, list(weakestViolated)],
  ];
}

/** For single reads and writes, strict serializability has a better-known name. */
function nameLevel(level: Consistency, model: string, usual: string): string {
  return level === 'strict-serializable' && model === SINGLE_OPERATIONS_MODEL
    ? 'linearizable'
    : usual;
}
