import { type Machine, REAL_MACHINE } from './machine.ts';

/**
 * Waits for a promise, but only for `limitMs`.
 *
 * @throws Error `timeout` if the promise is still pending after this time
 */
export function within<T>(
  promise: Promise<T>,
  limitMs: number,
  machine: Machine = REAL_MACHINE,
): Promise<T> {
  return new Promise((resolve, reject) => {
    const timer = machine.setTimer(limitMs, () => reject(new Error('timeout')));
    promise.then(resolve, reject).finally(() => timer.cancel());
  });
}
