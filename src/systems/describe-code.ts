import { createHash } from 'node:crypto';
import { readdirSync, readFileSync, statSync } from 'node:fs';
import { basename, dirname, extname, join } from 'node:path';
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

async function listSources(file: string): Promise<readonly string[]> {
  if (JAVASCRIPT.test(file)) return await listImports(file);
  return OTHER_SCRIPT.test(file) ? [file, ...listFiles(dirname(file), extname(file), 1)] : [];
}

/** Includes the module itself, and packages. */
async function listImports(file: string): Promise<readonly string[]> {
  const { build } = await import('esbuild');
  const files = [file];
  const setup = ({ onLoad }: PluginBuild) =>
    onLoad({ filter: /./, namespace: 'file' }, ({ path }) => void files.push(path));
  await build({
    ...{ entryPoints: [file], bundle: true, write: false, platform: 'node', format: 'esm' },
    // Like Node, ignore what packages offer only to bundlers.
    ...{ conditions: [], logLevel: 'silent', plugins: [{ name: 'list', setup }] },
  }).catch((error: unknown) => {
    // Native addons and missing optional packages fail the build, but all other files are still read.
    if (!('errors' in Object(error))) throw error;
  });
  return files;
}

function listFiles(folder: string, extension: string, depth: number): readonly string[] {
  return readFolder(folder).flatMap((entry) => {
    const path = join(folder, entry.name);
    if (NOT_SOURCES.test(entry.name)) return [];
    if (entry.isDirectory()) return depth < MAX_DEPTH ? listFiles(path, extension, depth + 1) : [];
    return extname(path) === extension && isFile(path) ? [path] : [];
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
