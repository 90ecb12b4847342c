import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { basename, dirname } from 'node:path';
import { pathToFileURL } from 'node:url';
import { explainWithOwnWords } from '../../../../checker/models/model-words.ts';
import {
  importUserModule,
  OWN_PACKAGE,
  resolveOwnPackage,
} from '../../../../checker/workers/import-module.ts';
import { loadModel } from '../../../../checker/workers/load-model.ts';
import { findWorkload } from '../../../../workloads/own/own.ts';
import { OWN_WORKLOAD, type OwnOperations } from '../../../../workloads/own/own-operations.ts';
import { forReader } from '../../../base/command-line.ts';
import { messageOf, UsageError } from '../../../base/errors.ts';
import { Random } from '../../../base/random.ts';

/** The first lines of a module that has all its imports in it. Packages may call `require`. */
const HEADER = [
  '// The operations of a run of splitbrain, with all that they import.',
  "import { createRequire as splitbrainRequire } from 'node:module';",
  'const require = splitbrainRequire(import.meta.url);',
].join('\n');
const TRIAL_OPERATIONS = 50;

/**
 * Imports a module with a generator and a model, and tries the generator.
 *
 * @param path absolute
 * @throws UsageError that names the file and the fix
 */
export async function loadOperations(path: string): Promise<OwnOperations> {
  const url = pathToFileURL(path);
  const file = forReader.path(path);
  const model = await loadModel(url).catch((error: unknown) => {
    throw new UsageError(messageOf(error));
  });
  const { generate, read = 'read' } = (await importUserModule(url)) as Partial<OwnOperations>;
  if (typeof generate !== 'function') {
    const fix = "Write: export const generate = ({ unique }) => ({ f: 'put', value: unique })";
    throw new UsageError(`${file} exports no function 'generate'. ${fix}`);
  }
  if (typeof read !== 'string' || read === '') {
    throw new UsageError(
      `${file}: 'read' must be the name of the operation that reads a key. Write: export const read = 'get'`,
    );
  }
  const source = await joinModules(path, file);
  const digest = createHash('sha256').update(source).digest('hex');
  const own = { file, model: explainWithOwnWords(model), read, generate, source, digest };
  const generator = findWorkload(OWN_WORKLOAD, own).generator(new Random(1), {
    keys: TRIAL_OPERATIONS,
  });
  for (let i = 0; i < TRIAL_OPERATIONS; i++) generator.next(i, 'writes');
  return own;
}

/** Makes one file of a module and its imports, which works in any folder. */
async function joinModules(path: string, file: string): Promise<string> {
  const text = readFileSync(path, 'utf8');
  if (text.startsWith(HEADER)) return text;
  const { build } = await import('esbuild');
  try {
    const { outputFiles } = await build({
      entryPoints: [`./${basename(path)}`],
      absWorkingDir: dirname(path),
      bundle: true,
      write: false,
      platform: 'node',
      format: 'esm',
      logLevel: 'silent',
      // Like Node, ignore what packages offer only to bundlers.
      conditions: [],
      plugins: [
        {
          name: 'running-copy',
          setup: ({ onResolve }) =>
            onResolve({ filter: OWN_PACKAGE }, ({ path }) => ({ path: resolveOwnPackage(path) })),
        },
      ],
      banner: { js: HEADER },
    });
    return outputFiles.map((output) => output.text).join('');
  } catch (error) {
    const problem = messageOf(error).replaceAll('\n', ' ');
    throw new UsageError(
      `${file}: cannot copy the module for the folders of runs: ${problem}. Import only JavaScript, TypeScript and JSON in it.`,
    );
  }
}
