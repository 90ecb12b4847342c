import { echo as model } from '../../checker/other-criteria/guarantees/answers.ts';
import { toGuarantee } from '../guarantee.ts';
import type { Invocation, Workload } from '../workload.ts';

/** Nodes return what they get. This shows whether they speak the protocol. */
export const echo: Workload = {
  name: 'echo',
  describe: 'Clients send texts, which nodes must send back.',
  model: model.name,
  guarantee: toGuarantee(model),
  reads: [],
  writes: ['echo'],
  generator: () => {
    let sent = 0;
    // A node that mixes up two requests returns another text.
    const next = (): Invocation => ({ f: 'echo', value: `text ${++sent}` });
    return { next, completed: () => {}, finalOperations: () => [next()] };
  },
};
