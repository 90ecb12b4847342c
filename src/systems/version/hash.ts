import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { basename } from 'node:path';

const DIGITS = 12;
const OUR_PACKAGE = 'splitbrain';
const DEPENDENCY_KEYS = [
  'dependencies',
  'devDependencies',
  'optionalDependencies',
  'peerDependencies',
] as const;
/** A line that begins with our name, and the lines that are indented below it. */
const OUR_LOCK_ENTRY = /^( *)["'/]?splitbrain["'@:].*\n(?:\1 .*\n)*/gm;

/** A `package.json`, or an entry of `package-lock.json`. */
type Package = {
  readonly [key in (typeof DEPENDENCY_KEYS)[number]]?: Readonly<Record<string, string>>;
} & { readonly version?: string; readonly integrity?: string; readonly resolved?: string };

/** A short hash of some texts. */
export function hashTexts(texts: readonly string[]): string {
  return hash(texts.join('\n'));
}

/** A hash of plain data, in which the order of keys does not count. */
export function hashValue(value: unknown): string {
  const sortKeys = (_key: string, part: unknown) =>
    typeof part === 'object' && part !== null && !Array.isArray(part)
      ? Object.fromEntries(Object.entries(part).sort(([a], [b]) => (a < b ? -1 : 1)))
      : part;
  return hash(JSON.stringify(value, sortKeys));
}

/** A hash of a file's contents. An update of splitbrain does not change that of npm's files. */
export function hashFile(path: string): string {
  let content: Buffer;
  try {
    content = readFileSync(path);
    // Git may check out text with the line ends of the machine.
    if (content.includes('\r\n') && !content.includes(0)) {
      content = Buffer.from(content.toString('latin1').replaceAll('\r\n', '\n'), 'latin1');
    }
  } catch {
    return 'unreadable';
  }
  try {
    return hashWithoutUs(basename(path), content);
  } catch {
    // Such a file may be no JSON, or a lock file of npm 6.
    return hash(content);
  }
}

function hashWithoutUs(name: string, content: Buffer): string {
  switch (name) {
    case 'package.json': {
      const manifest: Package = JSON.parse(content.toString());
      const lists = DEPENDENCY_KEYS.map((key) => [key, listDependencies(manifest, key)]);
      return hashValue({ ...manifest, ...Object.fromEntries(lists) });
    }
    case 'package-lock.json':
    case 'npm-shrinkwrap.json':
      return hashTexts(listUsedPackages(JSON.parse(content.toString()).packages));
    case 'yarn.lock':
    case 'pnpm-lock.yaml':
      return hash(content.toString().replaceAll(OUR_LOCK_ENTRY, ''));
    default:
      return hash(content);
  }
}

function listDependencies(manifest: Package, key: (typeof DEPENDENCY_KEYS)[number]) {
  const { [OUR_PACKAGE]: _ours, ...others } = manifest[key] ?? {};
  return others;
}

/** Leaves out the packages that only splitbrain needs, and the folders that npm has chosen. */
function listUsedPackages(packages: Readonly<Record<string, Package>>): readonly string[] {
  const findInstalled = (from: string, name: string): string | undefined => {
    const path = `${from === '' ? '' : `${from}/`}node_modules/${name}`;
    if (path in packages) return path;
    return from === '' ? undefined : findInstalled(from.replace(/\/?[^/]*$/, ''), name);
  };
  // The project and its workspaces. Paths that begin with `..` are linked packages.
  const paths = new Set(Object.keys(packages).filter((path) => !/node_modules|^\.\./.test(path)));
  const used = new Set<string>();
  for (const path of paths) {
    const needs = DEPENDENCY_KEYS.map((key) => listDependencies(packages[path] ?? {}, key));
    for (const name of needs.flatMap(Object.keys)) {
      const installed = findInstalled(path, name);
      if (installed === undefined) continue;
      paths.add(installed);
      const { version, integrity, resolved } = packages[installed] ?? {};
      used.add(`${name} ${version} ${integrity ?? resolved}`);
    }
  }
  return [...used].sort();
}

function hash(content: string | Buffer): string {
  return createHash('sha256').update(content).digest('hex').slice(0, DIGITS);
}
