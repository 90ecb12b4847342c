import type { EngineViolation } from '../engines/engine.ts';
import { askEngines } from '../engines/index.ts';
import type { Json } from '../history/event.ts';
import { isList, type JsonKey, jsonKey, sameJson } from '../history/json.ts';
import type { Operation } from '../history/operation.ts';
import { callText, momentText, valueText } from '../history/text.ts';
import type { Partition } from '../partition/partition.ts';
import { explainSearch, explainUnknown } from './explain-search.ts';
import type { FirstViolation } from './first-violation.ts';
import type { Culprits } from './minimize.ts';
import { type RefuteContext, runSearch } from './refute.ts';
import { unlessFailed } from './unless-failed.ts';
import { valuesUsedFor } from './values-used.ts';

/** More operations would make the sentence too long. */
const MAX_LISTED = 8;
/** How a reason ends if no operation put a value there. */
const NEVER = /\bnever (?:written|added|appended|enqueued)(?=\.$)/;
/** This takes far less than a second. */
const MAX_STEPS = 200_000;

/**
 * Explains why the culprits have no linearization. The explanation comes from the engine that found the
 * violation, from the model if it has a proof, or is a list of the culprits.
 *
 * The engine explains the minimized culprits only if they contain all operations on each of their values.
 * Otherwise it might claim that something never happened which was only removed.
 */
export function explainCulprits(
  partition: Partition,
  decided: EngineViolation | null,
  culprits: Culprits,
  first: FirstViolation,
  { hasTime, ...context }: RefuteContext & { readonly hasTime: boolean },
): string {
  const reason = explainReason(partition, decided, culprits, first, context);
  const other = NEVER.test(reason) ? otherType(partition.operations, culprits.operations) : null;
  if (other !== null) return reason.replace(NEVER, `$&, only ${other}. Record values in one type`);
  if (!hasTime) return reason;
  const uncached = { ...context, cache: undefined };
  const unless = unlessFailed(partition.operations, culprits.operations, uncached);
  return unless === null ? reason : `${reason.replace(/\.$/, '')}, ${unless}.`;
}

/**
 * What was written instead of a value that an answer has with another type. Drivers of databases often return text for
 * numbers.
 */
function otherType(
  operations: readonly Operation[],
  culprits: readonly Operation[],
): string | null {
  const written = operations.flatMap(({ input }) => partsOf(input));
  const known = new Set(written.map(jsonKey));
  const byText = new Map(written.map((value) => [String(value), value]));
  for (const value of culprits.flatMap(({ output }) => partsOf(output))) {
    const other = byText.get(String(value));
    if (other === undefined || known.has(jsonKey(value)) || typeof value === 'object') continue;
    return typeof other === 'number' ? `the number ${other}` : `the text ${valueText(other)}`;
  }
  return null;
}

function partsOf(value: Json | undefined): readonly Json[] {
  return isList(value) ? value : value === undefined ? [] : [value];
}

function explainReason(
  { subject, operations }: Partition,
  decided: EngineViolation | null,
  culprits: Culprits,
  first: FirstViolation,
  context: RefuteContext,
): string {
  const { model, engines } = context;
  const found = decided?.decision ?? null;
  if (found !== null && found.explanation !== null) {
    const isComplete = valuesUsedFor(model, culprits.operations) !== null;
    const few = { ...subject, operations: culprits.operations };
    const again = isComplete ? askEngines(few, model, engines)?.decision : found;
    const explanation = again?.verdict === 'violation' ? again.explanation : null;
    return explanation ?? found.explanation;
  }
  const { clock } = subject;
  // The search may have had simpler values than those that were recorded.
  const recorded = (operation: Operation) =>
    operations.find(({ id }) => id === operation.id) ?? operation;
  const violatingOperation = recorded(findViolatingAmong(culprits, first, context));
  const proof = model.explain?.({ operations, clock, violatingOperation }) ?? null;
  if (proof !== null) return `${proof}.`;
  if (culprits.operations.length <= MAX_LISTED) {
    // The culprits may have changed to `info`, so list the operations as they were recorded.
    const ids = new Set(culprits.operations.map(({ id }) => id));
    const listed = operations.filter(({ id }) => ids.has(id));
    return listText(subject.key, clock, listed, found?.values ?? []);
  }
  if (first.latestAt !== undefined) {
    return explainUnknown({ operations, clock }, first.violatingOperation, first.latestAt);
  }
  return explainSearch(
    { operations, clock, violatingOperation: recorded(first.violatingOperation) },
    first.prefix,
  );
}

/** The violating operation if the culprits are the whole history. */
function findViolatingAmong(
  culprits: Culprits,
  first: FirstViolation,
  context: RefuteContext,
): Operation {
  // The explanation may be read long after the check, so its time limit does not apply.
  const { violatingOperation, mayStopEarly } = runSearch(
    culprits.operations,
    { ...context, goOn: () => true },
    MAX_STEPS,
  );
  if (mayStopEarly) return first.violatingOperation;
  return (
    culprits.operations.find(({ id }) => id === violatingOperation) ?? first.violatingOperation
  );
}

/**
 * `no order explains the answers of these 3 operations on x: write(1) by process 0 (…); …`.
 *
 * @param about the values that matter in long answers
 */
function listText(
  key: string | null,
  clock: Parameters<typeof momentText>[0],
  operations: readonly Operation[],
  about: readonly JsonKey[],
): string {
  const moments = operations.flatMap(({ callAt, returnAt }) => [callAt, returnAt]);
  const at = momentText(clock, moments.filter(Number.isFinite));
  const list = operations.map((operation) => operationText(operation, at, about)).join('; ');
  const how = operations.length === 1 ? 'this operation' : `these ${operations.length} operations`;
  const where = key === null ? '' : ` on ${key}`;
  return `no order explains the answers of ${how}${where}: ${list}.`;
}

function operationText(
  operation: Operation,
  at: (moment: number) => string,
  about: readonly JsonKey[],
): string {
  const { process, input, output, outcome, error, callAt, returnAt } = operation;
  // An answer may repeat the argument.
  const hasValue = output !== undefined && (input === undefined || !sameJson(output, input));
  // What failed with an error such as `not-found` or `locked` may have been interpreted as another operation.
  const isOther = error !== undefined && outcome === 'ok' && operation.f !== 'dequeue';
  const answer =
    error !== undefined
      ? ` fail ${valueText(error)}`
      : hasValue || outcome !== 'ok'
        ? ` ${outcome} ${hasValue ? answerText(output, about) : ''}`
        : '';
  const end = Number.isFinite(returnAt)
    ? `answered${answer.trimEnd()} at ${at(returnAt)}`
    : 'not answered';
  const name = isOther ? 'an operation' : callText(operation);
  return `${name} by process ${process} (called at ${at(callAt)}, ${end})`;
}

/** `600 values without 7`, if an answer is too long to be shown. */
function answerText(output: Json | undefined, about: readonly JsonKey[]): string {
  const text = valueText(output);
  if (about.length === 0 || !isList(output) || !text.endsWith('…')) return text;
  const known = new Set(output.map(jsonKey));
  const parts = about.map((key) => {
    const value = typeof key === 'string' && key.startsWith('"') ? key.slice(1) : key;
    return `${known.has(key) ? 'with' : 'without'} ${valueText(value)}`;
  });
  return `${output.length} values ${parts.join(' and ')}`;
}
