import { fromJsonKey, isList, type JsonKey, sameJson } from '../../core/history/json.ts';
import type { Operation } from '../../core/history/operation.ts';
import { recordedId } from '../../core/history/sub-operations.ts';
import { callText, isLongValue, valueText } from '../../core/history/text.ts';
import { visible } from '../../core/history/visible.ts';
import { findingIn } from '../../core/models/failures.ts';
import { isBuiltIn } from '../../core/models/index.ts';
import { KNOWN_OPERATIONS } from '../../core/models/known-operations.ts';
import type { Model, Violation } from '../../core/models/model.ts';
import type { AnswerKind } from '../../core/models/operation-table.ts';
import {
  aside,
  askModel,
  asProof,
  joinPhrases,
  listNamed,
  mention,
  type Phrase,
  phrase,
  printPhrase,
} from '../../core/models/phrase.ts';
import {
  answerText,
  createWording,
  describeCall,
  describeTies,
  nameProcess,
  type ObjectHistory,
  summarizeList,
  type Wording,
  wordViolation,
} from '../../core/models/wording.ts';
import type { ViolationDecision } from '../../faster/engines/engine.ts';
import { askEngines } from '../../faster/engines/index.ts';
import { hasAnswer } from '../../replay.ts';
import type { Culprits } from './minimize.ts';
import type { FirstViolation, RefuteContext } from './refute.ts';
import { type Statement, toStatement } from './statement.ts';
import { suggestFailedOperations } from './unless-failed.ts';
import { createValueLookup } from './values-used.ts';

/** An explanation lists at most this many operations. */
const MAX_LISTED_OPERATIONS = 8;
/** The answers that say only whether an operation worked. */
const ACKNOWLEDGEMENTS: readonly AnswerKind[] = ['none', 'changed', 'swapped', 'granted'];

/** All that is known about a violation before it is put into words. */
export interface ViolationFacts {
  readonly history: ObjectHistory;
  /** The verdict and evidence of the engine that found the violation, if an engine did. */
  readonly decision: ViolationDecision | undefined;
  readonly culprits: Culprits;
  readonly first: FirstViolation;
  /** True if `first` is proven to be the earliest wrong answer in the object's history. */
  readonly isEarliest: boolean;
  /** True if there is time left to look for operations that were wrongly recorded as `fail`. */
  readonly hasTime: boolean;
}

/** Why the operations of a counterexample have no linearization. */
interface Reason {
  /** The explanation, without its final punctuation. */
  readonly words: Phrase;
  /** The final punctuation. Default: a period. */
  readonly end?: string;
  /** True if the text says "one of these answers is wrong" instead of naming a single answer. */
  readonly isRange?: boolean;
}

/** A violation in words, with the operations that the words mention. */
export interface Explanation {
  readonly text: string;
  readonly statement: Statement;
  /** The text without its advice on how to record a history, if it has some. */
  readonly textWithoutHint?: string;
  /** The ids of the operations that its reason names. Not all of them are culprits. */
  readonly namedOperations?: readonly number[];
  /** The ids of the failed operations that its caveat names. */
  readonly failedOperations?: readonly number[];
}

/** The text may end with a caveat, such as `unless write(1) by process 2 took effect`. */
export function explainViolation(findings: ViolationFacts, context: RefuteContext): Explanation {
  const { history, culprits, first, isEarliest, hasTime } = findings;
  const { words, end = '.', isRange = false } = findReason(findings, context);
  const text = printPhrase(words);
  const namedOperations = [...new Set(listNamed(words).map(recordedId))];
  const unless = hasTime
    ? suggestFailedOperations(history.operations, culprits.operations, context)
    : null;
  const doubt = `The search for the first wrong answer stopped early${isRange ? '' : ', so it may be another one'}`;
  const ties = describeTies(history.clock, listNamed(words));
  const rest = `${ties === null ? '' : ` ${ties}.`}${isEarliest ? '' : ` ${doubt}.`}`;
  const statement = {
    ...toStatement(words, first.violatingOperation, ties),
    ...(!isEarliest && { doubt }),
  };
  if (unless === null) return { text: `${text}${end}${rest}`, statement, namedOperations };
  return {
    text: `${text}, ${unless.clause}. ${unless.hint}${rest}`,
    textWithoutHint: `${text}, ${unless.clause}.${rest}`,
    statement: { ...statement, caveat: visible(unless.clause) },
    namedOperations,
    failedOperations: unless.operations.map(recordedId),
  };
}

/**
 * Returns the first of these reasons that is available:
 *
 * 1. the explanation of the engine that found the violation
 * 2. the model's explanation
 * 3. a list of the counterexample's operations, if they are few
 * 4. how far the search got
 */
function findReason(findings: ViolationFacts, context: RefuteContext): Reason {
  const { history, culprits, first } = findings;
  const found = chooseEngineExplanation(findings, context);
  const told = typeof found === 'function' ? useIfFitting(found(history), findings) : null;
  if (told !== null) return { words: told };
  // A custom engine supplies its own punctuation.
  if (typeof found === 'string')
    return { words: asProof('', found.replace(/\.$/, '')), end: found.endsWith('.') ? '.' : '' };
  const { operations, clock } = history;
  // The search may have seen `append(3)` as `cas([2], [3])`, so look up the recorded operation.
  const recorded = (operation: Operation) =>
    operations.find(({ id }) => id === operation.id) ?? operation;
  const violation = { operations, clock, violatingOperation: recorded(first.violatingOperation) };
  const proof = findProof(violation, findings, context.model);
  if (proof !== null) return { words: proof };
  if (culprits.operations.length <= MAX_LISTED_OPERATIONS) {
    return { words: aside(listCulprits(findings)) };
  }
  if (first.latestAt !== undefined) {
    return {
      words: aside(explainRange(history, first.violatingOperation, first.latestAt)),
      isRange: true,
    };
  }
  return { words: aside(explainSearch(violation, first.prefix)) };
}

/**
 * Returns an engine's explanation of the violation; null if there is none.
 *
 * The original explanation may mention operations that minimizing has removed. So the engines run
 * again, on only the remaining operations. A list or set keeps the original explanation if that
 * still fits, or if its reads were reduced to a few elements and would be misquoted.
 */
function chooseEngineExplanation(
  { history, decision, culprits }: ViolationFacts,
  { model, engines, subject, hasTime }: RefuteContext,
): ViolationDecision['explanation'] {
  if (decision === undefined || decision.explanation === null) return null;
  const { explanation, values } = decision;
  if (createValueLookup(model, culprits.operations) === null) {
    if (values !== undefined || typeof explanation === 'string') return explanation;
    const named = listNamed(explanation(history));
    const ids = new Set(culprits.operations.map(({ id }) => id));
    if (named.every(({ id }) => ids.has(id))) return explanation;
  }
  const again = askEngines(
    { ...subject, operations: culprits.operations },
    model,
    engines,
    hasTime,
  )?.decision;
  return (again?.verdict === 'violation' ? again.explanation : null) ?? decision.explanation;
}

/** Asks the model for a proof that rests on the culprits, or else for any proof. */
function findProof(violation: Violation, findings: ViolationFacts, model: Model): Phrase | null {
  if (model.explain === undefined) return null;
  if (!isBuiltIn(model)) return askModel(model, violation);
  const culprits = new Set(findings.culprits.operations.map(({ id }) => id));
  // No proof needs a read to be absent, but it may need a write to be.
  const isSpare = (operation: Operation) =>
    hasAnswer(operation) && !culprits.has(operation.id) && model.isPure(operation);
  const operations = violation.operations.filter((operation) => !isSpare(operation));
  const ask = (about: Violation) => useIfFitting(askModel(model, about), findings);
  return ask({ ...violation, operations, culprits }) ?? ask(violation);
}

/**
 * Returns null if a text tells of other operations than the culprits, and these can be listed
 * instead. It may name what was called after the wrong answer, such as a write that came too late.
 */
function useIfFitting(words: Phrase | null, { culprits, first }: ViolationFacts): Phrase | null {
  const named = listNamed(words ?? []);
  const { violatingOperation: wrong } = first;
  const ids = new Set(culprits.operations.map(recordedId));
  const isFitting =
    named.some((operation) => recordedId(operation) === recordedId(wrong)) &&
    named.every((operation) => ids.has(recordedId(operation)) || operation.callAt > wrong.returnAt);
  const canList = culprits.minimal && culprits.operations.length <= MAX_LISTED_OPERATIONS;
  return canList && !isFitting ? null : words;
}

/**
 * Lists the culprits in a sentence, such as `no order explains the answers of these 3 operations on
 * x: write(1) by process 0 …`.
 */
function listCulprits({ history, culprits, decision, first }: ViolationFacts): Phrase {
  // Cutting the history short marks running operations as `info`. List them as they were recorded.
  const ids = new Set(culprits.operations.map(({ id }) => id));
  const listed = history.operations.filter(({ id }) => ids.has(id));
  const say = createWording(history, 'the object', listed);
  const isBlamed = (operation: Operation) =>
    recordedId(operation) === recordedId(first.violatingOperation);
  const list = joinPhrases(
    listed.map((operation) =>
      describeCulprit(operation, say, decision?.values ?? [], isBlamed(operation)),
    ),
    '; ',
  );
  const which = listed.length === 1 ? 'this operation' : `these ${listed.length} operations`;
  const where = history.key === null ? '' : ` on ${history.key}`;
  return phrase`no order explains the answers of ${which}${where}: ${list}`;
}

/** @param relevant the elements to mention when a long list is summarized */
function describeCulprit(
  operation: Operation,
  say: Wording,
  relevant: readonly JsonKey[],
  isBlamed: boolean,
): Phrase {
  const { f, output, outcome, error } = operation;
  if (error !== undefined) {
    // The model may have renamed the operation: a delete that failed with `not-found` becomes a get
    // of null. The user never recorded that get, so say "an operation" instead.
    const keepsName = outcome !== 'ok' || f === 'dequeue' || findingIn(error) === 'maybe';
    const name = keepsName ? callText(operation) : 'an operation';
    return phrase`${name} by ${nameProcess(operation)} ${say.when(operation, `fail ${valueText(error)}`)}`;
  }
  const hasValue = output !== undefined && (isBlamed || !isEcho(operation));
  const bare = outcome === 'ok' && !isBlamed ? undefined : outcome;
  const answer = hasValue ? `${outcome} ${describeOutput(operation, relevant)}` : bare;
  return phrase`${describeCall(operation)} ${say.when(operation, answer)}`;
}

/** Whether the output only repeats the input, as that of a write may. A read of null does not. */
function isEcho({ f, input, output }: Operation): boolean {
  const answer = KNOWN_OPERATIONS.get(f)?.answer;
  if (answer === undefined || input === undefined || output === undefined) return false;
  return ACKNOWLEDGEMENTS.includes(answer) && sameJson(output, input);
}

/** Formats an output. A long list is summarized, as in `600 values without 7`. */
function describeOutput(operation: Operation, relevant: readonly JsonKey[]): string {
  const { output } = operation;
  if (relevant.length === 0 || !isList(output) || !isLongValue(output))
    return answerText(operation);
  return summarizeList(output, relevant.map(fromJsonKey));
}

/**
 * Explains a violation whose first wrong answer is not known exactly, because the budget ran out.
 *
 * @param earliest the first operation whose answer may be wrong
 * @param latestAt the time by which a wrong answer had certainly arrived
 */
function explainRange(history: ObjectHistory, earliest: Operation, latestAt: number): Phrase {
  const { where, at } = createWording(history, 'the object', [earliest.returnAt, latestAt]);
  const possible = history.operations.filter((operation) => {
    return (
      hasAnswer(operation) &&
      operation.returnAt >= earliest.returnAt &&
      operation.returnAt <= latestAt
    );
  });
  const which = phrase`one of the ${possible.length} answers since ${at(earliest.returnAt)}, beginning with that to ${mention(`event ${recordedId(earliest)}`, [earliest])}`;
  return phrase`no order explains all answers on ${where} until ${at(latestAt)}. The first unexplained answer is ${which}`;
}

/**
 * Explains a violation by saying how far the search got. The text names the answer that the search
 * could not explain, and the last answered operation that it could linearize.
 *
 * @param prefix a linearization (as ids) of the history before the violating operation returned
 */
export function explainSearch(violation: Violation, prefix: readonly number[]): Phrase {
  const { operations, violatingOperation } = violation;
  const hadReturned = (operation: Operation) =>
    hasAnswer(operation) && operation.returnAt < violatingOperation.returnAt;
  // Skip operations that were still running at the wrong answer: their position in the
  // linearization is arbitrary.
  const answered = new Map(
    operations.filter(hadReturned).map((operation) => [operation.id, operation]),
  );
  const last = answered.get(prefix.findLast((id) => answered.has(id)) ?? Number.NaN);
  const say = wordViolation(violation, 'the object', (last ?? violatingOperation).callAt);
  const end =
    last === undefined
      ? 'it fails even as the first operation'
      : phrase`the last one answered in the longest of them is ${describeCall(last)}, called at ${say.at(last.callAt)}`;
  return phrase`${describeUnexplained(violatingOperation, say)}: every order of the operations that had returned before it fails there; ${end}`;
}

/** Returns a text such as `no order explains process 1's read on x, answered 'ok 7' (…)`. */
export function describeUnexplained(operation: Operation, say: Wording): Phrase {
  const { outcome, output, error } = operation;
  const value = output === undefined ? '' : ` ${answerText(operation)}`;
  const answer = error === undefined ? `${outcome}${value}` : `fail ${valueText(error)}`;
  return phrase`no order explains ${nameProcess(operation)}'s ${callText(operation)} on ${say.where}, answered '${answer}' ${say.when(operation)}`;
}
