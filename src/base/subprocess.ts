/** Starts the programs that splitbrain drives, such as `docker`. */
import { createRequire } from 'node:module';
import type { Subprocess as ExecaSubprocess, execa } from 'execa';

let library: typeof import('execa') | undefined;

/**
 * Loads execa on its first use, because most commands do not need it, and it delays their start.
 */
export function loadExeca(): typeof execa {
  library ??= createRequire(import.meta.url)('execa') as typeof import('execa');
  return library.execa;
}

/**
 * Options with which Ctrl-C in a terminal reaches only splitbrain, which then stops its programs in
 * an orderly way. On Windows, a hidden console does that, and the children of a detached program
 * would open windows.
 */
export function shieldFromCtrlC(): { readonly detached: boolean; readonly windowsHide: true } {
  return { detached: process.platform !== 'win32', windowsHide: true };
}

/**
 * A running program with three pipes. It resolves when the program has ended or could not start,
 * and never rejects.
 */
export type Subprocess = ExecaSubprocess<{ buffer: false }> & Promise<unknown>;

/** Starts a program that runs until its caller kills it. */
export function startSubprocess([file, ...args]: readonly [string, ...string[]]): Subprocess {
  return loadExeca()(file, args, { ...shieldFromCtrlC(), buffer: false, reject: false });
}
