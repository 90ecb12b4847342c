import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { forReader } from '../../base/command-line.ts';
import { UsageError } from '../../base/errors.ts';
import { DEFINITION_FILE, findDefinitionIn } from '../../systems/find-definition.ts';

/**
 * The folder of the project's store: the one that the user named, the project itself, or a folder
 * directly below.
 *
 * @param flag the flag of `init` that needs a store
 * @throws UsageError if there is none, or if there are several
 */
export function findStore(project: string, flag: string, given?: string): string {
  const isStore = (folder: string) => findDefinitionIn(join(project, folder)) !== null;
  if (given !== undefined) {
    if (isStore(given)) return given;
    const init = forReader.command('init', given);
    throw new UsageError(
      `there is no ${DEFINITION_FILE} in '${given}'. To write one, run: ${init}`,
    );
  }
  if (isStore('.')) return '.';
  const found = readdirSync(project).filter(isStore);
  const [first] = found;
  if (first === undefined) {
    const init = forReader.command('init', 'my-store');
    throw new UsageError(
      `there is no ${DEFINITION_FILE} here. To describe your store, run: ${init}`,
    );
  }
  if (found.length === 1) return first;
  const example = forReader.command('init', flag, first);
  throw new UsageError(
    `there are several stores: ${found.join(', ')}. Name one, as in: ${example}`,
  );
}
