import { existsSync, readFileSync, realpathSync, statSync } from 'node:fs';
import { isBuiltin } from 'node:module';
import { dirname, join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { BuildFailure, Message, Metafile, Plugin, PluginBuild } from 'esbuild';
import { quote } from 'shlex';
import { ProgramError, UsageError } from '../../../../base/errors.ts';
import { ThreadPool } from '../thread/thread-pool.ts';
import type { BundledScript } from './script.ts';

/** The stack is as small as Node's own, so that recursion fails where it would in a process. */
const RESOURCE_LIMITS = { maxOldGenerationSizeMb: 1024, stackSizeMb: 1.2 };
const MAX_SHOWN_ERRORS = 3;
const MAIN = 'splitbrain:main';
const BUILT_IN = 'built-in';

/**
 * Reads a program in JavaScript or TypeScript for `SimMachine`, with all that it imports.
 *
 * @param name its path as the user wrote it, relative to `folder`
 * @param cpuLimitS see `ThreadCode`
 * @throws UsageError if a file is missing or has a syntax error
 */
export async function readScript(
  name: string,
  folder: string,
  cpuLimitS?: number,
): Promise<ThreadPool> {
  const path = resolve(folder, name);
  if (statSync(path, { throwIfNoEntry: false })?.isFile() !== true) {
    throw new UsageError(`Cannot read the program: there is no file ${path}.`);
  }
  const file = realpathSync(path);
  const processCommand = `${/ts$/.test(name) ? 'npx tsx' : 'node'} ${quote(name)}`;
  const bundled = await bundle(file, realpathSync(folder)).catch((error: unknown) => {
    const { errors } = error as Partial<BuildFailure>;
    if (errors === undefined) throw error;
    const lines = errors.slice(0, MAX_SHOWN_ERRORS).map(describeError);
    throw new ProgramError(`Cannot load ${name}:\n${lines.join('\n')}`);
  });
  const program: BundledScript = { file, processCommand, ...bundled };
  return new ThreadPool({
    worker: 'javascript-worker.js',
    program,
    resourceLimits: RESOURCE_LIMITS,
    cpuLimitS,
  });
}

function describeError({ text, location }: Message): string {
  const where =
    location === null ? '' : `${location.file}:${location.line}:${location.column + 1}: `;
  const isMissing = text.startsWith('Could not resolve');
  return `${where}${text}${isMissing ? '. Check the path, or install the package.' : ''}`;
}

/** Only ES modules can have top-level await, so that is the format of the bundle. */
async function bundle(
  file: string,
  folder: string,
): Promise<Omit<BundledScript, 'file' | 'processCommand'>> {
  const { build } = await import('esbuild');
  const { outputFiles, metafile } = await build({
    // This module exports nothing, so the bundle can be the body of a function.
    stdin: { contents: `import '${MAIN}'`, sourcefile: MAIN },
    absWorkingDir: folder,
    outfile: 'program.js',
    write: false,
    bundle: true,
    platform: 'node',
    format: 'esm',
    target: `node${process.versions.node}`,
    // `import(name)` becomes a call of our `require`.
    supported: { 'dynamic-import': false },
    // Like Node, ignore what packages offer only to bundlers.
    conditions: [],
    ignoreAnnotations: true,
    keepNames: true,
    sourcemap: 'external',
    sourcesContent: false,
    metafile: true,
    logLevel: 'silent',
    plugins: [adaptModules(file)],
  });
  const readOutput = (end: string) =>
    outputFiles.find(({ path }) => path.endsWith(end))?.text ?? '';
  const formats = listFormats(metafile);
  // One function cannot be strict for some files only, and CommonJS may rely on sloppy mode.
  const mode = formats.every((format) => format === 'esm') ? "'use strict';" : '';
  const main = metafile.inputs[MAIN]?.imports[0]?.path ?? '';
  return {
    isModule: metafile.inputs[main]?.format === 'esm',
    // The source map needs no offset, because the bundler begins with a line of its own.
    code: `(async function (require) {${mode}${readOutput('.js')}\n})`,
    map: readOutput('.map'),
    folder,
  };
}

function listFormats({ inputs }: Metafile): (string | undefined)[] {
  return Object.entries(inputs)
    .filter(([name]) => !name.startsWith(`${BUILT_IN}:`) && !name.endsWith('.json'))
    .map(([, { format }]) => format);
}

/** Leaves no `import` in the bundle: Node's modules and native addons go to our `require`. */
function adaptModules(main: string): Plugin {
  const setup = (build: PluginBuild) => {
    build.onResolve({ filter: /./ }, ({ path, namespace }) => {
      if (path === MAIN) return { path: main };
      if (namespace === BUILT_IN) return { path, external: true };
      const isOurs = isBuiltin(path) || path.startsWith('node:') || path.endsWith('.node');
      return isOurs ? { path, namespace: BUILT_IN } : null;
    });
    build.onLoad({ filter: /./, namespace: BUILT_IN }, ({ path }) => ({
      contents: `module.exports = require(${JSON.stringify(path)})`,
    }));
    build.onLoad({ filter: /\.[cm]?[jt]s$/, namespace: 'file' }, async ({ path }) => {
      const source = readFileSync(path, 'utf8');
      if (!ASKS_ABOUT_ITSELF.test(source)) return null;
      const transforming = build.esbuild.transform(source, {
        loader: /ts$/.test(path) ? 'ts' : 'js',
        tsconfigRaw: readTsconfig(dirname(path)),
        define: describeModule(path, main),
        sourcefile: path,
        sourcemap: 'inline',
      });
      // The bundler finds a syntax error again, and reports it like any other.
      return await transforming.then(
        ({ code }) => ({ contents: code, loader: 'js' as const }),
        () => null,
      );
    });
  };
  return { name: 'splitbrain', setup };
}

/** The closest `tsconfig.json`. It decides what decorators and class fields mean. */
function readTsconfig(folder: string): string {
  const file = join(folder, 'tsconfig.json');
  if (existsSync(file)) return readFileSync(file, 'utf8');
  return dirname(folder) === folder ? '{}' : readTsconfig(dirname(folder));
}

const ASKS_ABOUT_ITSELF = /import\.meta|__dirname|__filename|require\.main|module\.parent/;

/** What a module knows about its file. A bundle would have one answer for all modules. */
function describeModule(path: string, main: string): Record<string, string> {
  const isMain = path === main;
  const meta = {
    url: pathToFileURL(path).href,
    filename: path,
    dirname: dirname(path),
    main: isMain,
  };
  const mainModule = JSON.stringify({ filename: main });
  return {
    'import.meta': JSON.stringify(meta),
    __filename: JSON.stringify(meta.filename),
    __dirname: JSON.stringify(meta.dirname),
    'require.main': isMain ? 'module' : mainModule,
    'module.parent': isMain ? 'null' : mainModule,
  };
}
