/**
 * A file or folder of the user's that a service can write to, and that a run has therefore
 * replaced.
 */
export interface CopiedPath {
  /** Relative to the compose file, if it is in that folder. */
  readonly path: string;
  /** The size of its files. Null if it does not exist, so that the services got an empty volume. */
  readonly bytes: number | null;
  /** Those that mount it, or a part of it. They share the copy. */
  readonly services: readonly string[];
}
