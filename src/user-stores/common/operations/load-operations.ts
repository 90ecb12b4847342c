import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { basename, dirname } from 'node:path';
import { pathToFileURL } from 'node:url';
import { KNOWN_OPERATIONS } from '../../../../checker/core/models/known-operations.ts';
import type { Model } from '../../../../checker/core/models/model.ts';
import { explainWithOwnWords } from '../../../../checker/core/models/model-words.ts';
import type { OperationSpec } from '../../../../checker/core/models/operation-table.ts';
import {
  importUserModule,
  OWN_PACKAGE,
  resolveOwnPackage,
} from '../../../../checker/faster/workers/import-module.ts';
import { loadModel } from '../../../../checker/faster/workers/load-model.ts';
import { guaranteeModels } from '../../../../checker/other-criteria/guarantees/index.ts';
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
  const exported = (await importUserModule(url)) as Partial<OwnOperations>;
  const { generate, read = findUsualRead(model) } = exported;
  if (typeof generate !== 'function') {
    const fix = "Write: export const generate = ({ unique }) => ({ f: 'put', value: unique })";
    throw new UsageError(`${file} exports no function 'generate'. ${fix}`);
  }
  if (read !== null && (typeof read !== 'string' || read === '')) {
    throw new UsageError(
      `${file}: 'read' must be the name of the operation that reads a key. Write: export const read = 'get'`,
    );
  }
  const guarantee = model.guaranteeName;
  if (guarantee !== undefined) requireKnownRead(file, model, read);
  const source = await joinModules(path, file);
  const digest = createHash('sha256').update(source).digest('hex');
  const own = {
    file,
    model: explainWithOwnWords(model),
    read,
    guarantee,
    generate,
    source,
    digest,
  };
  const generator = findWorkload(OWN_WORKLOAD, own).generator(new Random(1), {
    keys: TRIAL_OPERATIONS,
  });
  const drawn = Array.from({ length: TRIAL_OPERATIONS }, (_, i) => generator.next(i, 'writes'));
  const known = guarantee === undefined ? undefined : listOperations(model);
  const unknown = known && drawn.find(({ f }) => !known.includes(f));
  if (unknown !== undefined) {
    throw new UsageError(
      `${file}: generate returned '${unknown.f}', which ${guarantee} does not know. Choose from ${known?.join(', ')}.`,
    );
  }
  return own;
}

/** The operations of a built-in model. Undefined for one that the user wrote. */
function listOperations({ guaranteeName, operations }: Model): readonly string[] | undefined {
  const guarantee = guaranteeModels.find(({ name }) => name === guaranteeName);
  return (
    guarantee?.operationNames ?? (operations instanceof Map ? [...operations.keys()] : undefined)
  );
}

/** The read of a module that names none. Null if its model has none, like a lock. */
function findUsualRead(model: Model): string | null {
  const known = listOperations(model);
  if (known === undefined) return 'read';
  const showsValue = (spec?: OperationSpec) => spec?.arguments === 0 && spec.answer === 'value';
  const guarantee = guaranteeModels.find(({ name }) => name === model.guaranteeName);
  return guarantee?.finalRead ?? known.find((f) => showsValue(KNOWN_OPERATIONS.get(f))) ?? null;
}

/** @throws UsageError unless a guarantee can use this read. Its final operations depend on that. */
function requireKnownRead(file: string, model: Model, read: string | null): void {
  const usual = findUsualRead(model);
  if (read === usual || (usual === 'drain' && read === 'dequeue')) return;
  const has = usual === null ? 'has no read' : `reads with '${usual}'`;
  throw new UsageError(`${file}: ${model.name} ${has}. Remove the export 'read'.`);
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
