import type { FieldEntry } from '../reading/reading.ts';

/** The paths of the event fields, and the `--fields` entries that are no paths. */
export class Entries {
  readonly paths: Map<string, string> = new Map();
  /** The paths that the reader finds without an entry, such as `ts`. */
  readonly implied: string[] = [];
  readonly others: FieldEntry[] = [];
  readonly assumed: string[] = [];
  readonly unclear: string[] = [];
  /** The fields of operations' inputs and outputs, beside their arguments and answers. */
  readonly operationFields: string[] = [];

  /** Whether a path has a role, or lies inside one that has. */
  isTaken(path: string): boolean {
    return [...this.paths.values(), ...this.implied].some(
      (taken) => path === taken || path.startsWith(`${taken}.`),
    );
  }
}
