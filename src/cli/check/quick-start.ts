/**
 * The entry of the one file from which the usual `check` starts. `bin/load-cached.cjs` loads it.
 */
import { isModelPath } from '../../../checker/formats/files/options.ts';
import { checkOptions } from '../check.ts';
import { main } from '../main.ts';
import { parsePlainArguments } from '../usage/plain-arguments.ts';
import { findRunFolder } from './check-files.ts';

/**
 * Runs `check`, and returns true. Or does nothing, if the command needs code that this file lacks:
 * the parser of unusual arguments, or the verdict of a run. A model of one's own must share its
 * classes with the package that it imports.
 *
 * @param args with the name of the command
 */
export async function checkQuickly(args: readonly string[]): Promise<boolean> {
  const parsed = parsePlainArguments(args.slice(1), checkOptions);
  if (parsed === null || isModelPath(String(parsed.model ?? ''))) return false;
  if ((parsed.file as readonly string[]).some((path) => findRunFolder(path) !== null)) return false;
  await main(args);
  return true;
}
