import { messageOf, NoAnswerError } from './errors.ts';

/** How often a probe is tried before its silence counts. */
export const PROBE_TRIES = 3;

/**
 * Asks what a machine or a store can do, and asks again if there is no answer. Silence does not
 * mean "not supported", so callers must not go on with fewer faults after a `NoAnswerError`.
 *
 * @throws NoAnswerError if no try got an answer
 * @throws any other error of `probe`, at once
 */
export async function retryProbe<T>(probe: () => Promise<T>): Promise<T> {
  for (let tries = 1; ; tries++) {
    try {
      return await probe();
    } catch (error) {
      const silence = findSilence(error);
      if (silence === null) throw error;
      if (tries === PROBE_TRIES) throw new NoAnswerError(`${messageOf(silence)} (${tries} tries)`);
    }
  }
}

/** The errors around a timeout only guess at its cause. */
function findSilence(error: unknown): NoAnswerError | null {
  if (error instanceof NoAnswerError) return error;
  return error instanceof Error ? findSilence(error.cause) : null;
}
