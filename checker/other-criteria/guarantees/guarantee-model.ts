import type { Json } from '../../core/history/event.ts';
import type { Operation } from '../../core/history/operation.ts';
import type { Extras } from '../../core/history/paired.ts';
import { visible } from '../../core/history/visible.ts';

/** The ways in which an answer can break a guarantee. Nights store them, so they never change. */
export type BrokenGuarantee =
  | `${'lost' | 'made-up' | 'duplicate'} ${'element' | 'message' | 'value'}`
  | `wrong ${'total' | 'sum' | 'echo'}`
  | `${'missing' | 'negative'} balance`
  | `nonmonotonic ${'send' | 'poll'}`
  | `${'aborted' | 'precommitted'} read`
  | 'lost write'
  | 'repeated id'
  | 'inconsistent offsets'
  | 'skipped message'
  | 'uncommitted offset'
  | 'read cycle';

/** An answer that no correct node gives. */
export interface WrongAnswer {
  /** What is wrong, such as `lost element`. */
  readonly kind: string;
  /**
   * Who gave which answer, and why it is wrong: one or two sentences without the last full stop.
   */
  readonly explanation: string;
  /** The index of the `invoke` event of the operation that was answered. */
  readonly operation: number;
  /** The indices of the `invoke` events of the operations that the answer contradicts. */
  readonly contradicts: readonly number[];
}

/** The ids of the operations that contradict each other, in the order of their calls. */
export function listCulprits({ operation, contradicts }: WrongAnswer): number[] {
  return [operation, ...contradicts].sort((a, b) => a - b);
}

/** What the caller of a check knows besides the operations. */
export interface Circumstances {
  /** Formats a `callAt` or a `returnAt`: `3.102 s`. */
  when(at: number): string;
  /** Throws, because the model cannot interpret this operation. */
  refuse(operation: Operation, problem: string): never;
  /** The name of the node that answered the operation with this id, if that is known. */
  readonly nodeOf?: ((id: number) => string | undefined) | undefined;
  /**
   * In a run: when all faults had healed and the clients fell silent. Infinity if the run did not
   * get that far.
   */
  readonly settledAt?: number | undefined;
  readonly initialValue?: Json | undefined;
  readonly extras?: ReadonlyMap<number, Extras> | undefined;
}

/** What a model gets to check one object. */
export interface Context extends Circumstances {
  /** The node that answered, or else the process that asked. */
  who(operation: Operation): string;
  /** @param explain called only for the answers that are shown */
  report(
    kind: BrokenGuarantee | `${BrokenGuarantee} (${string})`,
    operation: Operation,
    contradicts: readonly Operation[],
    explain: () => string,
  ): void;
}

/** What a model found out about one object, besides its wrong answers. */
export interface ObjectJudgement<Facts> {
  /** Why the object is not valid, even if no answer is wrong. Null if it is. */
  readonly doubt: string | null;
  /** Whether the doubt is only that there was nothing to check. Other keys can make up for that. */
  readonly isVacuous: boolean;
  readonly facts: Facts;
}

/**
 * A promise that is weaker than linearizability, such as "no element is lost". It needs no search
 * for an order of the operations. Files and runs are checked by the same models.
 */
export interface GuaranteeModel<Facts = unknown> {
  readonly name: string;
  /** What holds, for the verdict: `no element is lost`. */
  readonly describe: string;
  readonly operationNames: readonly string[];
  /** The operation that shows all that a key holds in the end. Default: its read, if it has one */
  readonly finalRead?: string;
  /** Why an object cannot start with this value; null if it can. Default: it starts empty. */
  objectionToInitial?(value: Json): string | null;
  /** @param operations those of one key, in the order of their calls */
  judge(operations: readonly Operation[], context: Context): ObjectJudgement<Facts>;
  /** Says what a verdict rests on, from the facts of all objects. */
  describeBasis(facts: readonly Facts[], isValid: boolean): string[];
}

/** Adds up one count of all objects. */
export function sumOf<Name extends string>(
  facts: readonly Readonly<Record<Name, number>>[],
  name: Name,
): number {
  return facts.reduce((sum, counts) => sum + counts[name], 0);
}

/** Returns the entry of a map, after adding it if it is missing. */
export function ensureEntry<Key, Value>(map: Map<Key, Value>, key: Key, make: () => Value): Value {
  const found = map.get(key);
  if (found !== undefined) return found;
  const made = make();
  map.set(key, made);
  return made;
}

/** The name of an EDN keyword, which keeps its colon inside a value: `:send` is `send`. */
export function stripColon(word: Json | undefined): Json | undefined {
  return typeof word === 'string' && word.startsWith(':') ? word.slice(1) : word;
}

/** Says why a value cannot be there although a client tried to write it. */
export function describeFailedWrite({ f, error }: Operation): string {
  const how = error === undefined ? '' : ` with '${visible(error)}'`;
  return `although its ${f} had failed${how}, which means that it had no effect`;
}

/** Says when an operation gave its answer: `at 3.102 s`. */
export function describeEnd(
  { outcome, f, callAt, returnAt }: Operation,
  { when }: Context,
): string {
  if (outcome === 'ok') return `at ${when(returnAt)}`;
  return `in a ${f} that began at ${when(callAt)} and ${outcome === 'info' ? 'timed out' : 'failed'}`;
}

/** Whether a read began after the nodes had time to exchange their data. */
export function isFinal({ id, callAt }: Operation, { settledAt, extras }: Context): boolean {
  return callAt >= (settledAt ?? Number.POSITIVE_INFINITY) || extras?.get(id)?.['final?'] === true;
}
