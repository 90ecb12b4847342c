import { type JsonKey, jsonKey } from '../../checker/history/json.ts';
import { plural } from '../../checker/plural.ts';
import type { Invocation, Workload, WrongAnswer } from '../workload.ts';
import { listOperations, type RecordedOperation } from './operations.ts';

const GENERATE: Invocation = { f: 'generate', value: null };

/** Nodes generate ids, which may be values of any type. */
export const uniqueIds: Workload = {
  name: 'unique-ids',
  describe: 'Clients ask nodes for new ids.',
  model: 'unique-ids',
  guarantee: {
    describe: 'all ids are unique',
    check: (history, nameOf) => repeatedIds(listOperations(history, nameOf)),
  },
  reads: [],
  writes: ['generate'],
  generator: () => ({
    next: () => GENERATE,
    completed: () => {},
    finalOperations: () => [GENERATE],
  }),
};

/** The first id that was generated twice, as a list. Empty if there is none. */
function repeatedIds(operations: readonly RecordedOperation[]): readonly WrongAnswer[] {
  const first = new Map<JsonKey, RecordedOperation>();
  const repeated: (readonly [RecordedOperation, RecordedOperation])[] = [];
  for (const one of operations.filter(({ type }) => type === 'ok')) {
    const earlier = first.get(jsonKey(one.output));
    if (earlier === undefined) first.set(jsonKey(one.output), one);
    else repeated.push([earlier, one]);
  }
  const [found, ...others] = repeated;
  if (found === undefined) return [];
  const [earlier, later] = found;
  const id = JSON.stringify(later.output);
  const more =
    others.length === 0 ? '' : `. ${plural(others.length, 'more id was', 'more ids were')} not new`;
  return [
    {
      kind: 'repeated id',
      explanation: `${later.by} generated ${id} at ${later.endedAt}, as ${earlier.by} had at ${earlier.endedAt}${more}`,
      operation: later.call,
      contradicts: [earlier.call],
    },
  ];
}
