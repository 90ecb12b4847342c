import type { Json } from '../../history/event.ts';
import { isList, sameJson } from '../../history/json.ts';
import type { Meaning, Operation } from '../../history/operation.ts';
import { listTextPrefixStates, takeUntilValueIsKnown } from '../growing-states.ts';
import { type Growth, UNREAD_STATE } from '../hints.ts';
import { UNREAD_APPEND } from '../kv/appends.ts';
import { type Model, REFUSED } from '../model.ts';
import {
  describeWrongType,
  rejectDifferentAnswer,
  rejectMissingAnswer,
  rejectUnknownOperation,
} from '../objections.ts';
import { explainWith } from '../phrase.ts';
import { createPrefixTest } from '../prefixes.ts';
import { registerHolding } from '../register/facts.ts';
import { stepExchange } from '../register/registers.ts';
import { createSingleValueStates } from '../state-operations.ts';
import { explainLostText } from './explain.ts';
import { isAppend, showsText } from './facts.ts';
import { TEXT_OPERATIONS } from './operations.ts';
import { rewriteTextsAsRegister, toTextKey } from './texts.ts';

/** Between puts the string only grows, so it must be a prefix of the next get's result. */
const growth: Growth = {
  replaces: ({ f }) => !isAppend(f) && f !== 'get',
  becomes: (operation) => registerHolding.sets(operation) ?? '',
  leadsTo: (state, { output }) => text(output).startsWith(text(state)),
  staysOn: (state, { input }, { output }) =>
    text(output).startsWith(text(input), text(state).length),
  startsFor(operations) {
    const gets = operations.filter(showsText);
    const appends = operations.filter(({ f }) => isAppend(f));
    const appended = appends.reduce((sum, { input }) => sum + text(input).length, 0);
    return listTextPrefixStates(
      gets.map(({ output }) => text(output)),
      appended,
    );
  },
  mergeUnread(operations) {
    if (!operations.some(({ f }) => f === 'append')) return null;
    const readers = operations.filter(({ f }) => f === 'get' || f === 'get-and-append');
    const isPrefix = createPrefixTest(readers.map(({ output }) => text(output)));
    return (state) => (isPrefix(text(state)) ? toTextKey(state) : UNREAD_STATE);
  },
};

/**
 * The model for Porcupine's kv histories: each key holds a string, initially empty.
 * `get-and-append` is an append that returns the old string.
 */
export const porcupineKv: Model = {
  name: 'porcupine-kv',
  describe: 'a text per key with get, put and append, as in Porcupine’s kv files',
  perKey: true,
  onlyValuesCount: true,
  init: (value = '') => value,
  objectionToInitial: (value) =>
    typeof value === 'string' ? null : describeWrongType('the initial value', 'a text', value),
  possibleInitialValues: (operations) => growth.startsFor(takeUntilValueIsKnown(operations)),
  step: stepText,
  keyOf: toTextKey,
  isPure: ({ f }) => f === 'get',
  operations: TEXT_OPERATIONS,
  interpret: interpretText,
  interpretsOnlyErrors: true,
  objection: validateTextOperation,
  growth,
  simplify: rewriteTextsAsRegister,
  holding: (operations) => (operations.some(({ f }) => isAppend(f)) ? null : registerHolding),
  states: createSingleValueStates('put', 'get'),
  explain: explainWith(explainLostText),
  firstWrong: (order, initial) => {
    let parts: string[] = [text(initial)];
    for (const operation of order) {
      const { f, input, output } = operation;
      if (showsText(operation) && parts.join('') !== output) return operation;
      if (f === 'put') parts = [];
      if (f !== 'get') parts.push(text(input));
    }
    return null;
  },
};

/** Without an answer, a `get-and-append` is a plain append. */
function interpretText(operation: Operation): Meaning {
  const { f, outcome } = operation;
  return f === 'get-and-append' && outcome !== 'ok'
    ? { f: 'append', outcome, output: undefined }
    : operation;
}

function stepText(state: Json, { f, input = '', output }: Operation): Json | typeof REFUSED {
  if (f === 'get') return output === state || sameJson(output ?? '', state) ? state : REFUSED;
  if (f === 'append') return text(state) + text(input);
  if (f === 'get-and-append') return stepExchange(state, output, text(state) + text(input));
  // The other operations come from `rewriteTextsAsRegister`. It turns an append into a `cas` if a
  // get saw the appended string, and otherwise into an `UNREAD_APPEND`.
  if (f === 'put' || f === UNREAD_APPEND) return input;
  const [from = '', to = ''] = isList(input) ? input : [];
  return sameJson(state, from) ? to : REFUSED;
}

function validateTextOperation(operation: Operation): string | null {
  const unknown = rejectUnknownOperation(operation, TEXT_OPERATIONS);
  if (unknown !== null) return unknown;
  const { f, input, output, outcome } = operation;
  if (f !== 'get') {
    if (typeof input !== 'string') return describeWrongType(`the value of ${f}`, 'a text', input);
    if (f !== 'get-and-append') return rejectDifferentAnswer(operation);
  }
  if (outcome !== 'ok' || typeof output === 'string') return rejectMissingAnswer(operation);
  return describeWrongType(`the answer of ${f}`, 'a text', output);
}

function text(value: Json | undefined): string {
  return typeof value === 'string' ? value : '';
}
