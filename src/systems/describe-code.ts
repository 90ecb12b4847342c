import { createHash } from 'node:crypto';
import { readdirSync, readFileSync, statSync } from 'node:fs';
import { basename, dirname, extname, join, relative, resolve } from 'node:path';
import type { PluginBuild } from 'esbuild';

const DIGITS = 12;
const JAVASCRIPT = /\.[cm]?[jt]sx?$/;
/** The imports of these languages are not followed, so all sources near the script count. */
const OTHER_SCRIPT = /\.(py|rb|pl|php|lua|clj|exs|sh)$/;
const MAX_DEPTH = 3;
const NOT_SOURCES = /^(\..*|node_modules|venv|results)$/;

/**
 * Identifies a program by its contents and those of its imports, as in `raft.js (1f2e3d4c5b6a)`.
 * The hash does not depend on where the files are. Null if no path is a file.
 *
 * @param paths the words of its command as absolute paths. The first file and all scripts count
 */
export async function describeCode(paths: readonly string[]): Promise<string | null> {
  const [main, ...others] = paths.filter(isFile);
  if (main === undefined) return null;
  const scripts = others.filter((path) => JAVASCRIPT.test(path) || OTHER_SCRIPT.test(path));
  const imports = (await Promise.all([main, ...scripts].map(listSources))).flat();
  const own = hash(readFileSync(main));
  const hashes = new Set([own, ...imports.map((path) => hash(readFileSync(path)))]);
  const digest = hashes.size === 1 ? own : hash([...hashes].sort().join());
  return `${basename(main)} (${digest.slice(0, DIGITS)})`;
}

/**
 * Identifies what Compose builds by the `build` of each service and the files that it names. The id
 * of an image would change with each build on a new machine.
 *
 * @param folder to which a context is relative
 */
export function describeBuilds(
  builds: readonly Readonly<Record<string, unknown>>[],
  folder: string,
): string {
  const parts = builds.flatMap(({ context = '.', dockerfile = 'Dockerfile', ...options }) => {
    const root = resolve(folder, String(context));
    const files = [resolve(root, String(dockerfile)), ...listContext(root)].filter(isFile);
    const hashes = files.map((path) => `${relative(root, path)} ${hash(readFileSync(path))}`);
    return [JSON.stringify(options), ...hashes.sort()];
  });
  return `build ${hash(parts.join('\n')).slice(0, DIGITS)}`;
}

/** Follows only the plain paths in `.dockerignore`, and none if it has exceptions. */
function listContext(root: string): readonly string[] {
  const file = join(root, '.dockerignore');
  const lines = isFile(file) ? readFileSync(file, 'utf8').split(/\r?\n/) : [];
  const paths = lines.some((line) => line.startsWith('!')) ? [] : lines;
  const ignored = new Set(paths.map((path) => resolve(join(root, path))));
  return listFiles(root, Infinity, ignored);
}

async function listSources(file: string): Promise<readonly string[]> {
  if (JAVASCRIPT.test(file)) return await listImports(file);
  if (!OTHER_SCRIPT.test(file)) return [];
  const near = listFiles(dirname(file), MAX_DEPTH, new Set());
  return [file, ...near.filter((path) => extname(path) === extname(file))];
}

/** Includes the module itself, and packages. */
async function listImports(file: string): Promise<readonly string[]> {
  const { build } = await import('esbuild');
  const files = [file];
  const setup = ({ onLoad }: PluginBuild) =>
    onLoad({ filter: /./, namespace: 'file' }, ({ path }) => void files.push(path));
  await build({
    entryPoints: [file],
    bundle: true,
    write: false,
    platform: 'node',
    format: 'esm',
    // Like Node, ignore what packages offer only to bundlers.
    conditions: [],
    logLevel: 'silent',
    plugins: [{ name: 'list', setup }],
  }).catch((error: unknown) => {
    // Native addons and missing optional packages fail the build, but all other files are still read.
    if (!('errors' in Object(error))) throw error;
  });
  return files;
}

function listFiles(folder: string, depth: number, ignored: ReadonlySet<string>): readonly string[] {
  return readFolder(folder).flatMap((entry) => {
    const path = join(folder, entry.name);
    if (NOT_SOURCES.test(entry.name) || ignored.has(path)) return [];
    if (entry.isDirectory()) return depth > 1 ? listFiles(path, depth - 1, ignored) : [];
    return isFile(path) ? [path] : [];
  });
}

/** A folder that cannot be read, such as the data of a container, has no sources. */
function readFolder(folder: string) {
  try {
    return readdirSync(folder, { withFileTypes: true });
  } catch {
    return [];
  }
}

/** A word of a command need not be a valid path. */
function isFile(path: string): boolean {
  try {
    return statSync(path).isFile();
  } catch {
    return false;
  }
}

function hash(content: string | Buffer): string {
  return createHash('sha256').update(content).digest('hex');
}
