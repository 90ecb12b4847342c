/**
 * A mistake of the user: a wrong option, a malformed file, a fault that the cluster does not
 * support. The command ends with exit code 64. The message says what is wrong, where, and how to
 * fix it.
 */
export class UsageError extends Error {
  readonly code = 'SPLITBRAIN_USAGE';
  override readonly name = 'UsageError';
}

/** A mistake with several fixes. Each is printed on a line of its own. */
export class ChoiceError extends UsageError {
  readonly lines: readonly string[];

  constructor(lines: readonly string[]) {
    super(lines.join('\n'));
    this.lines = lines;
  }
}

/** A user's program does not run as a node. The message may end with lines of its log. */
export class ProgramError extends UsageError {}

/**
 * A failure of the harness or the cluster: Docker is missing, a node does not start, Toxiproxy
 * stopped. It says nothing about the store. The command ends with exit code 3.
 */
export class HarnessError extends Error {
  readonly code = 'SPLITBRAIN_HARNESS';
  override readonly name = 'HarnessError';
}

/** A command or a container did not answer in time. On a busy machine, another try may succeed. */
export class NoAnswerError extends HarnessError {}

/**
 * The machine of the nodes is about to run out of disk space or memory, so their run had to end.
 */
export class ShortageError extends HarnessError {}

/** The message of a caught error, which may be any value. */
export function messageOf(error: unknown): string {
  return error instanceof Error ? error.message : String(error);
}
