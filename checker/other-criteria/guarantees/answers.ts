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
    for (const one of operations.filter(({ outcome }) => outcome === 'ok')) {
      const { input = null, output = null, returnAt } = one;
      const text = Object(output)[':echo'] ?? output;
      if (sameJson(input, text)) continue;
      const answered = () => `${who(one)} answered ${valueText(input)} with ${valueText(text)}`;
      report('wrong echo', one, [], () => `${answered()} at ${when(returnAt)}`);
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
    for (const one of answered.sort((a, b) => a.returnAt - b.returnAt)) {
      const earlier = first.get(jsonKey(one.output ?? null));
      if (earlier === undefined) first.set(jsonKey(one.output ?? null), one);
      else {
        report('repeated id', one, [earlier], () => {
          const generated = `${who(one)} generated ${valueText(one.output)} at ${when(one.returnAt)}`;
          return `${generated}, as ${who(earlier)} had at ${when(earlier.returnAt)}`;
        });
      }
    }
    return NO_DOUBT;
  },
  describeBasis: () => [],
};
