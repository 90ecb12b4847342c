/** Time limit for removing the cluster after an unexpected error. */
const TIME_LIMIT_MS = 60_000;

let lastAction: (() => Promise<void>) | null = null;
let ending: Promise<boolean> | null = null;

/**
 * Sets what must be done before an uncaught error ends the process, such as removing containers.
 */
export function setLastAction(action: () => Promise<void>): void {
  lastAction = action;
}

/**
 * Does what `setLastAction` set, within a minute. Further calls wait for the first one.
 *
 * @returns whether it succeeded, or there was nothing to do
 */
export function runLastAction(): Promise<boolean> {
  ending ??= end();
  return ending;
}

async function end(): Promise<boolean> {
  if (lastAction === null) return true;
  const late = new Promise<boolean>((resolve) => setTimeout(resolve, TIME_LIMIT_MS, false));
  const done = lastAction().then(
    () => true,
    () => false,
  );
  return await Promise.race([done, late]);
}
