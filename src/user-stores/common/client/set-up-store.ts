import { explainErrors, type NodeFacts } from '../../../base/diagnosis.ts';
import { UsageError } from '../../../base/errors.ts';
import { type Machine, REAL_MACHINE } from '../../../base/machine.ts';
import { poll } from '../../../base/waits.ts';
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
  inspect?: () => Promise<readonly NodeFacts[]>,
  machine: Machine = REAL_MACHINE,
): Promise<void> {
  if (setup === undefined) return;
  const errors = new Map<string, string>();
  const tryEach = async (note: (error: string) => void) => {
    for (const node of nodes) {
      signal.throwIfAborted();
      try {
        await within(Promise.resolve(setup(node)), timeoutMs / MIN_ATTEMPTS, machine);
        return true;
      } catch (error) {
        errors.set(node.name, errorText(error));
        note(errorText(error));
      }
    }
    return false;
  };
  if (
    await poll(tryEach, {
      time: machine,
      goal: "the client's setup",
      limitMs: timeoutMs,
      pauseMs: POLL_MS,
    })
  )
    return;
  const why = explainErrors(errors, (await inspect?.()) ?? [], 'setup');
  throw new UsageError(
    `the client's setup failed on every node for ${timeoutMs / 1000} s (timeouts.setup). ${why}`,
  );
}
