import type { ClockKind, Operation } from '../../core/history/operation.ts';
import { recordedId, toRecordedIds } from '../../core/history/sub-operations.ts';
import { visible } from '../../core/history/visible.ts';
import type { Model } from '../../core/models/model.ts';
import { asProof, mention, type Phrase, phrase, printPhrase } from '../../core/models/phrase.ts';
import {
  createWording,
  describeCall,
  describeTies,
  type ObjectHistory,
  type Wording,
} from '../../core/models/wording.ts';
import { plural } from '../../plural.ts';
import type { Counterexample } from '../../result.ts';
import { LazyCounterexample } from '../../verdict/counterexample/counterexample.ts';
import { describeUnexplained } from '../../verdict/counterexample/explain.ts';
import { toStatement, withStatement } from '../../verdict/counterexample/statement.ts';
import type { Obstacle, TimeoutViolation } from './obstacle.ts';
import type { Regression } from './schedule.ts';

const NOUN = 'the object';

/** Says the most that is known about an object without a verdict, without the final period. */
export function describeObstacle(history: ObjectHistory, obstacle: Obstacle, model: Model): string {
  const { lateness } = obstacle;
  const operation = findRecorded(history, obstacle.operation);
  const say = createWording(history, NOUN, [operation]);
  const before = `everything before ${say.at(operation.returnAt)} is explained`;
  const call = printPhrase(describeOperation(operation, model, say));
  if (lateness === null) return visible(`${before}; no order was found yet for ${call}`);
  return visible(`${before}; ${call} is not, ${describeException(lateness, history.clock)}`);
}

/** Builds the counterexample of a violation that a search for timeouts has found. */
export function buildTimeoutCounterexample(
  history: ObjectHistory,
  violation: TimeoutViolation,
  model: Model,
): Counterexample {
  const { key, operations } = history;
  const linearizedPrefix = toRecordedIds(violation.order ?? [], operations);
  if (violation.kind === 'regression') {
    const { higher, lower, order } = violation;
    const reason = describeRegression(history, violation, model);
    const ties = describeTies(history.clock, [higher, lower]);
    const counterexample = {
      key,
      linearizedPrefix,
      violatingOperation: recordedId(lower),
      explanation: visible(`${printPhrase(reason)}.${ties === null ? '' : ` ${ties}.`}`),
      culprits: [recordedId(higher), recordedId(lower)],
      minimal: true,
      earliest: order !== null,
      refutedBy: 'numbers',
    };
    return withStatement(counterexample, toStatement(reason, lower, ties));
  }
  const operation = findRecorded(history, violation.operation);
  const reason = describeUnexplained(operation, createWording(history, NOUN, [operation]));
  const exception = Number.isFinite(violation.lateness)
    ? `, ${describeException(violation.lateness, history.clock)}. The check was told to assume that none does`
    : '';
  // Numbers and simplifications use later answers, which can stop a search at a correct one.
  const earliest = model.monotonic === undefined && model.simplify === undefined;
  const doubt = earliest ? '' : ' The wrong answer may be a later one that contradicts it.';
  const text = visible(`${printPhrase(reason)}${exception}.${doubt}`);
  // The search does not tell which operations it needed, so all that it saw are the culprits.
  const untilAt = earliest ? operation.returnAt : Number.POSITIVE_INFINITY;
  const culprits = Number.isFinite(violation.lateness)
    ? []
    : operations.filter(({ callAt, outcome }) => callAt <= untilAt && outcome !== 'fail');
  return new LazyCounterexample(
    key,
    { violatingOperation: operation, prefix: linearizedPrefix, earliest },
    { operations: culprits, minimal: false, refutedBy: 'search' },
    () => ({ text, statement: { proof: text }, namedOperations: [recordedId(operation)] }),
  );
}

function describeRegression(history: ObjectHistory, pair: Regression, model: Model): Phrase {
  const say = createWording(history, NOUN, [pair.higher, pair.lower]);
  const name = model.monotonic?.name ?? '';
  const describe = (operation: Operation) =>
    phrase`${describeOperation(operation, model, say)} saw ${name} ${model.monotonic?.inAnswer(operation) ?? null}`;
  const proof = phrase`${describe(pair.higher)}, and later ${describe(pair.lower)}`;
  return phrase`the ${name} of ${say.where} ${mention('went back', [pair.lower])}${asProof(': ', proof)}`;
}

function describeOperation(operation: Operation, model: Model, say: Wording): Phrase {
  const text = model.describeOperation?.(operation);
  const call =
    text === undefined ? describeCall(operation) : `'${text}' by process ${operation.process}`;
  return phrase`${call} ${say.when(operation)}`;
}

function describeException(lateness: number, clock: ClockKind): string {
  const effect = 'unless an operation took effect';
  if (lateness === 0) return `${effect} after its timeout`;
  const time = lateness < 1e9 ? `${lateness / 1e6} ms` : `${lateness / 1e9} s`;
  return `${effect} more than ${clock === 'time' ? time : plural(lateness, 'event')} after its timeout`;
}

/** A search may have seen `append(3)` as `cas([2], [3])`. */
function findRecorded({ operations }: ObjectHistory, operation: Operation): Operation {
  return operations.find(({ id }) => id === operation.id) ?? operation;
}
