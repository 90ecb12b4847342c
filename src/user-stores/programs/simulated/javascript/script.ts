import type { Tracing } from './origins/tracing.ts';

/** A program for Node with all its imports, as plain data that can be sent to a thread. */
export interface BundledScript {
  /** The absolute path of its main file. */
  readonly file: string;
  /** Whether that file is an ES module. */
  readonly isModule: boolean;
  /** An async function that takes `require` and runs the program. Its body begins in line 1. */
  readonly code: string;
  /** The source map of that body, as JSON. */
  readonly map: string;
  /** The paths in the source map are relative to it. */
  readonly folder: string;
  /** Only in a replay that looks for a line of its source. */
  readonly tracing?: Tracing;
  /** A command that runs the program as a process, for what the simulator cannot do. */
  readonly processCommand: string;
}
