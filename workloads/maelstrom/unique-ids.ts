import { uniqueIds as model } from '../../checker/other-criteria/guarantees/answers.ts';
import { toGuarantee } from '../guarantee.ts';
import type { Invocation, Workload } from '../workload.ts';

const GENERATE: Invocation = { f: 'generate', value: null };

/** Nodes generate ids, which may be values of any type. */
export const uniqueIds: Workload = {
  name: 'unique-ids',
  describe: 'Clients ask nodes for new ids.',
  model: model.name,
  guarantee: toGuarantee(model),
  reads: [],
  writes: ['generate'],
  generator: () => ({
    next: () => GENERATE,
    completed: () => {},
    finalOperations: () => [GENERATE],
  }),
};
