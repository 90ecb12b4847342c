import { Recorder } from '../../checker/index.ts';
import { Random } from '../../src/base/random.ts';
import type { NodeAddress } from '../../src/contract/client-factory.ts';
import { UserClientFactory } from '../../src/user-stores/common/client/factory.ts';
import { scopes } from '../../src/user-stores/common/client/guard/scope.ts';
import type { Connection, UserClient } from '../../src/user-stores/common/client/user-client.ts';
import { deriveTimeouts } from '../../src/user-stores/common/timeouts.ts';
import { load, loadInRun } from './load.ts';
import type { Way } from './ways.ts';

/** Long enough for a busy machine. */
export const TIMEOUT_MS = 10_000;

export const ALONE = 'the client alone';
export const IN_RUN = 'as in `splitbrain run`, with the history on disk';

/** What to measure with a user's client. */
export interface ClientPlan {
  readonly client: UserClient;
  /** One for each client. */
  readonly addresses: readonly NodeAddress[];
  readonly operations: number;
  /** The way that both ways to record are compared with. */
  readonly comparedWith?: string;
  readonly folder: string;
}

export async function connectTo(client: UserClient, address: NodeAddress): Promise<Connection> {
  if (client.connect === undefined) throw new Error(`${client.name} has no connect`);
  return await client.connect({ ...address, settings: {} });
}

/** Measures the same client alone, with the `Recorder` of the library, and as in a run. */
export async function waysOf(plan: ClientPlan): Promise<Way[]> {
  const { client, addresses, operations, comparedWith, folder } = plan;
  const connections = await Promise.all(addresses.map((address) => connectTo(client, address)));
  // Sessions come from the factory, so they are guarded as in a sealed run.
  const timeouts = deriveTimeouts(TIMEOUT_MS);
  const factory = new UserClientFactory(client, {}, { nodes: [], port: 0, timeouts, outside: [] });
  const options = { home: 1, pinnedTo: 1, timeoutMs: TIMEOUT_MS, random: new Random(1) };
  const sessions = addresses.map((address) => factory.session([address], options, () => {}));
  const recorded = () => {
    const recorder = new Recorder();
    return connections.map((connection) => recorder.wrap(connection));
  };
  return [
    { name: ALONE, measure: () => load(connections, operations) },
    {
      name: 'with a `Recorder`',
      measure: () => load(recorded(), operations),
      comparedWith,
    },
    {
      name: IN_RUN,
      // Scopes slow down every promise of the process, which the other ways must not pay for.
      measure: () => loadInRun(sessions, operations, folder).finally(() => scopes.disable()),
      comparedWith,
    },
  ];
}
