import { type JsonKey, jsonKey, sameJson } from '../../core/history/json.ts';
import type { Operation } from '../../core/history/operation.ts';
import { valueText } from '../../core/history/text.ts';
import type { GuaranteeModel } from './guarantee-model.ts';

/** Callers already know that a history without answers proves nothing. */
const NO_DOUBT = { facts: null, doubt: null, isVacuous: true };

/** Maelstrom's `echo`. Its files have the whole reply, with the text in `:echo`. */
export const echo: GuaranteeModel = {
  name: 'echo',
  describe: 'every text came back',
  operationNames: ['echo'],
  judge: (operations, { who, when, report }) => {
    for (const operation of operations.filter(({ outcome }) => outcome === 'ok')) {
      const { input = null, output = null, returnAt } = operation;
      const text = Object(output)[':echo'] ?? output;
      if (sameJson(input, text)) continue;
      const answered = () =>
        `${who(operation)} answered ${valueText(input)} with ${valueText(text)}`;
      report('wrong echo', operation, [], () => `${answered()} at ${when(returnAt)}`);
    }
    return NO_DOUBT;
  },
  describeBasis: () => [],
};

/** Jepsen's `unique-ids`. An id may be a value of any type. */
export const uniqueIds: GuaranteeModel = {
  name: 'unique-ids',
  describe: 'all ids are unique',
  operationNames: ['generate'],
  judge: (operations, { who, when, report }) => {
    const first = new Map<JsonKey, Operation>();
    const answered = operations.filter(({ outcome }) => outcome === 'ok');
    for (const operation of answered.sort((a, b) => a.returnAt - b.returnAt)) {
      const earlier = first.get(jsonKey(operation.output ?? null));
      if (earlier === undefined) first.set(jsonKey(operation.output ?? null), operation);
      else {
        report('repeated id', operation, [earlier], () => {
          const generated = `${who(operation)} generated ${valueText(operation.output)} at ${when(operation.returnAt)}`;
          return `${generated}, as ${who(earlier)} had at ${when(earlier.returnAt)}`;
        });
      }
    }
    return NO_DOUBT;
  },
  describeBasis: () => [],
};
