import { setTimeout as sleep } from 'node:timers/promises';
import { UsageError } from '../../../base/errors.ts';
import { within } from '../../../base/within.ts';
import { errorText } from './session/client-error.ts';
import type { ClusterOptions, ConnectOptions, UserClient } from './user-client.ts';

const POLL_MS = 200;
/** One attempt gets a part of the time, so that a node that hangs leaves some for the others. */
const MIN_ATTEMPTS = 3;

/**
 * Lets the user's client create what it needs, on the first node that can do it.
 *
 * @throws UsageError with the error of each node if none can
 */
export async function setUpStore(
  { setup }: Pick<UserClient, 'setup'>,
  nodes: readonly (ConnectOptions & ClusterOptions)[],
  timeoutMs: number,
  signal: AbortSignal,
): Promise<void> {
  if (setup === undefined) return;
  const untilMs = performance.now() + timeoutMs;
  for (;;) {
    const errors: string[] = [];
    for (const node of nodes) {
      signal.throwIfAborted();
      try {
        await within(Promise.resolve(setup(node)), timeoutMs / MIN_ATTEMPTS);
        return;
      } catch (error) {
        errors.push(`${node.name}: ${errorText(error)}`);
      }
    }
    if (performance.now() > untilMs) {
      throw new UsageError(
        `the client's setup failed on every node for ${timeoutMs / 1000} s. ${errors.join('; ')}. ` +
          "Check 'port' in splitbrain.yaml, or raise 'timeouts.setup' there if the store needs longer.",
      );
    }
    await sleep(POLL_MS);
  }
}
