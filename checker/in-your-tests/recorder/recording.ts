import type { Json, RecordedEvent } from '../../core/history/event.ts';
import { jsonKey, sameJson } from '../../core/history/json.ts';
import { AnswerSummary, parseFlag, parseYesNo } from '../../core/models/answer-meanings.ts';
import {
  ACKNOWLEDGEMENT,
  applyMeaning,
  getOperations,
  mayAcknowledge,
} from '../../core/models/answer-readings.ts';
import { modelOfKey, namedModels } from '../../core/models/index.ts';
import { interpret, rewrite } from '../../core/models/interpret.ts';
import { READ_NAMES } from '../../core/models/known-operations.ts';
import type { Model } from '../../core/models/model.ts';
import { writtenValue } from '../../core/models/register/facts.ts';
import { operation } from '../../core/models/state-operations.ts';
import type { CheckResult } from '../../result.ts';
import { hasOptionalAnswer, isVariant, type Method } from './methods.ts';

/** An event as a `Recorder` keeps it, before a model is known. */
export interface RecorderEntry {
  /** The method's name in the client. */
  readonly name: string;
  readonly method: Method;
  /** If the answer is optional, the value of an `ok` repeats the argument. */
  readonly event: RecordedEvent;
  /** The optional answer of an `ok`. Undefined if it is no plain data. */
  readonly answer: Json | undefined;
}

/** What clients did that a check does not see. */
export type Omissions = Pick<CheckResult, 'unrecordedMethods' | 'uncheckedAnswers'>;

/** The history that a `Recorder` has for a model. */
export interface Recording {
  readonly events: readonly RecordedEvent[];
  readonly omissions: Omissions;
  /** Whether it has only reads, although methods were called that may have changed the store. */
  readonly lacksChanges: boolean;
}

/**
 * Lists the built-in models that have all basic operations of the history, and accept its reads.
 */
export function listFittingModels(entries: readonly RecorderEntry[]): Model[] {
  const basic = [...new Set(entries.map(({ method }) => method))].filter(
    (method) => !isVariant(method),
  );
  const reads = entries
    .filter(({ event }) => event.type === 'ok' && READ_NAMES.includes(event.f))
    .map(({ event }) => operation(event.f, undefined, event.value));
  return namedModels.filter(
    (model) =>
      basic.every(({ f }) => model.operations?.has(f)) &&
      reads.every((read) => model.objection(read) === null),
  );
}

/**
 * Selects the calls and the answers that mean something in one of the models.
 *
 * @param skipped the methods that were called without an entry
 */
export function selectRecording(
  entries: readonly RecorderEntry[],
  models: readonly Model[],
  skipped: ReadonlySet<string>,
): Recording {
  const declared = new Set(models.flatMap((model) => [...getOperations(model).keys()]));
  const checked = new Set(models.flatMap((model) => listCheckedAnswers(entries, model)));
  const unrecorded = new Set(skipped);
  const unchecked = new Set<string>();
  const events: RecordedEvent[] = [];
  for (const entry of entries) {
    const { name, method, event, answer } = entry;
    if (isVariant(method) && !declared.has(event.f)) unrecorded.add(name);
    else if (!isOptionalAnswer(entry)) events.push(event);
    else if (checked.has(event.f) && answer !== undefined) events.push({ ...event, value: answer });
    else {
      if (saysMore(entry)) unchecked.add(name);
      // Beside answers that are checked, the echo of a 0 would look like a no.
      const isBit = checked.size > 0 && parseYesNo(event.value) !== undefined;
      events.push(isBit ? { ...event, value: null } : event);
    }
  }
  const omissions: { -readonly [K in keyof Omissions]: Omissions[K] } = {};
  if (unrecorded.size > 0) omissions.unrecordedMethods = [...unrecorded];
  if (unchecked.size > 0) omissions.uncheckedAnswers = [...unchecked];
  const isChange = ({ name, method }: RecorderEntry) => !method.isReadOnly && !unrecorded.has(name);
  return { events, omissions, lacksChanges: unrecorded.size > 0 && !entries.some(isChange) };
}

function isOptionalAnswer({ method, event }: RecorderEntry): boolean {
  return event.type === 'ok' && hasOptionalAnswer(method);
}

/** Whether an optional answer is more than an acknowledgement. */
function saysMore({ event, answer }: RecorderEntry): boolean {
  return answer === undefined || !mayAcknowledge(event.value, answer);
}

/** Lists the operations whose optional answers the model can check. */
function listCheckedAnswers(entries: readonly RecorderEntry[], model: Model): string[] {
  const optional = entries.filter(isOptionalAnswer);
  const mayBeYes = ({ method, answer }: RecorderEntry) =>
    method.answer !== 'none' && parseFlag(answer);
  if (!optional.some((entry) => saysMore(entry) || mayBeYes(entry))) return [];
  const operations = getOperations(model);
  const summary = new AnswerSummary(operations);
  for (const entry of entries) {
    const { type, f, value } = entry.event;
    if (type === 'invoke') summary.addCall(f, value);
    else if (isOptionalAnswer(entry)) summary.addAnswer(f, value, entry.answer);
  }
  return [...operations]
    .filter(([f, spec]) => {
      const answers = optional.filter(({ event }) => event.f === f);
      // A lock may return a handle or a count. Only its refusals say something.
      if (spec.answer === 'granted') return spec.isTranslated === true || summary.isFlag(f);
      return summary.listMeanings(f).some((meaning) => {
        if (meaning === ACKNOWLEDGEMENT || !answers.every((answer) => fits(answer, meaning, model)))
          return false;
        const form = operations.get(meaning);
        return (
          form?.answer !== 'before' ||
          form.accumulates === true ||
          areOldValues(answers, entries, model)
        );
      });
    })
    .map(([f]) => f);
}

/** Whether the model accepts the answer in this meaning. */
function fits({ event, answer }: RecorderEntry, meaning: string, model: Model): boolean {
  if (answer === undefined) return false;
  const recorded = operation(event.f, event.value, answer);
  const meant = rewrite(recorded, applyMeaning(recorded, meaning, getOperations(model)));
  return model.objection(interpret(model, meant)) === null;
}

/**
 * Distinguishes old values from revisions and sizes, which may equal a value by chance. Either one
 * answer is its key's initial value, or each was written to its key.
 */
function areOldValues(
  answers: readonly RecorderEntry[],
  entries: readonly RecorderEntry[],
  model: Model,
): boolean {
  const isInitial = ({ event, answer = null }: RecorderEntry) =>
    sameJson(answer, modelOfKey(model, event.key ?? null).init());
  if (answers.some(isInitial)) return true;
  const written = new Set(
    entries
      .filter(({ event }) => event.type === 'invoke')
      .map(({ event: { f, key = null, value } }) =>
        jsonKey([key, writtenValue(operation(f, value))]),
      ),
  );
  return answers.every(({ event: { key = null }, answer = null }) =>
    written.has(jsonKey([key, answer])),
  );
}
