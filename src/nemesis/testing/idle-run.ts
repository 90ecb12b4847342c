import type { NemesisOptions } from '../nemesis.ts';
import { NO_SERVICE } from '../scenario/clients.ts';

/** What the nemesis needs from a run, for tests without clients that nobody stops. */
export const IDLE_RUN: Pick<
  NemesisOptions,
  | 'seed'
  | 'keptValues'
  | 'runStartNs'
  | 'steerClients'
  | 'measureService'
  | 'stop'
  | 'abort'
  | 'betweenChains'
> = {
  seed: 0,
  keptValues: [],
  runStartNs: 0,
  steerClients: () => {},
  measureService: () => NO_SERVICE,
  betweenChains: {
    recovery: { wait: async () => true },
    paceMs: 0,
    isReadBack: () => undefined,
    awaitNodes: async () => true,
    retireKeys: () => {},
    onDeadStore: () => {},
    recordChain: () => {},
  },
  stop: { stopped: false },
  abort: { stopped: false },
};
