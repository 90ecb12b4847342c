const PHRASE = ' let an error escape';

/** The start of the message for an error that has escaped from a user's client. */
export function describeStrayError(client: string, error: string): string {
  return `${client}${PHRASE}: ${error}`;
}

/** Whether the key of a failure stands for such an error. It is the message up to the colon. */
export function isStrayError(key: string): boolean {
  return key.endsWith(PHRASE);
}
