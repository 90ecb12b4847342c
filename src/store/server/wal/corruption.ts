/** Where a file of the log or a snapshot is corrupted. @internal */
export interface Corruption {
  readonly file: string;
  readonly offset: number;
  /** Size of the whole file. */
  readonly bytes: number;
  readonly problem: string;
}

/** A server does not start, because its own files are corrupted or incomplete. */
export class CorruptionError extends Error {
  override readonly name = 'CorruptionError';
}

/** A copy of the files would not do: the node would forget what it has promised since. */
export const REPLACE_ADVICE =
  "replace this node: start one with a new number and an empty disk, and run 'splitbrain admin add-learner' and 'splitbrain admin replace'";

/** Why a server refuses to start on a corrupted file. */
export function corruptionMessage(
  what: 'log' | 'snapshot',
  { file, offset, bytes, problem }: Corruption,
): string {
  const location = `${file}, byte ${offset} of ${bytes}`;
  return `the ${what} is corrupted at ${location}: ${problem}; ${REPLACE_ADVICE}`;
}
