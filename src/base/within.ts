/**
 * Waits for a promise, but only for `limitMs`.
 *
 * @throws Error `timeout` if the promise is still pending after this time
 */
export function within<T>(promise: Promise<T>, limitMs: number): Promise<T> {
  return new Promise((resolve, reject) => {
    const timer = setTimeout(() => reject(new Error('timeout')), limitMs);
    promise.then(resolve, reject).finally(() => clearTimeout(timer));
  });
}
