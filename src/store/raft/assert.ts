/** Something happened that Raft rules out. The server must stop at once. */
export class RaftAssertionError extends Error {
  override readonly name = 'RaftAssertionError';
  /** The message without the details. */
  readonly problem: string;
  readonly detail: Readonly<Record<string, unknown>>;

  constructor(problem: string, detail: Readonly<Record<string, unknown>>) {
    super(`${problem} ${JSON.stringify(detail)}`);
    this.problem = problem;
    this.detail = detail;
  }
}

/**
 * Checks an invariant, in production too. A failure stops the server and makes the run a violation.
 *
 * @throws RaftAssertionError if `condition` is false
 */
export function assert(
  condition: boolean,
  message: string,
  detail: () => Readonly<Record<string, unknown>>,
): asserts condition {
  if (!condition) throw new RaftAssertionError(message, detail());
}
