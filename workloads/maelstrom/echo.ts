import { sameJson } from '../../checker/history/json.ts';
import { plural } from '../../checker/plural.ts';
import type { Invocation, Workload, WrongAnswer } from '../workload.ts';
import { listOperations, type RecordedOperation } from './operations.ts';

/** Nodes return what they get. This shows whether they speak the protocol. */
export const echo: Workload = {
  name: 'echo',
  describe: 'Clients send texts, which nodes must send back.',
  model: 'echo',
  guarantee: {
    describe: 'every text came back',
    check: (history, nameOf) => changedTexts(listOperations(history, nameOf)),
  },
  reads: [],
  writes: ['echo'],
  generator: () => {
    let sent = 0;
    // A node that mixes up two requests returns another text.
    const next = (): Invocation => ({ f: 'echo', value: `text ${++sent}` });
    return { next, completed: () => {}, finalOperations: () => [next()] };
  },
};

/** The first text that came back changed, as a list. Empty if there is none. */
function changedTexts(operations: readonly RecordedOperation[]): readonly WrongAnswer[] {
  const changed = operations.filter(
    ({ type, input, output }) => type === 'ok' && !sameJson(input, output),
  );
  const [found, ...others] = changed;
  if (found === undefined) return [];
  const { by, input, output, endedAt, call } = found;
  const more =
    others.length === 0
      ? ''
      : `. ${plural(others.length, 'more answer was', 'more answers were')} wrong`;
  const [sent, received] = [input, output].map((value) => JSON.stringify(value));
  return [
    {
      kind: 'wrong echo',
      explanation: `${by} answered ${sent} with ${received} at ${endedAt}${more}`,
      operation: call,
      contradicts: [],
    },
  ];
}
