/**
 * Declares the packages that a client imports, each with the source from which it was installed.
 */
import { readFileSync, realpathSync } from 'node:fs';
import { homedir } from 'node:os';
import { basename, dirname, join, relative, sep } from 'node:path';
import { parseObject } from '../../report/records/run-folder.ts';
import { isFile, listFoldersUpward } from '../../systems/find-definition.ts';
import type { Inventory } from './inventory.ts';

const PUBLIC_REGISTRY = /^https?:\/\/registry\.(npmjs\.(org|com)|yarnpkg\.com)(\/|$)/;
/** A URL, a path, or `owner/repository`. */
const OTHER_SOURCE = /^(?!npm:|catalog:).*[:/]|^\.|\.(tgz|tar(\.gz)?)$/;
const LOCAL_SOURCE =
  /^(file:|link:|portal:|patch:|workspace:|git\+file:|[./~])|^[^:]*$(?<=gz|\.tar)/;
const LOCK_FILES = ['node_modules/.package-lock.json', 'package-lock.json', 'npm-shrinkwrap.json'];

/**
 * Only a package of the public registry is declared by its version: a stranger may own any other
 * name there.
 */
export function addPackage(inventory: Inventory, specifier: string, importer: string): void {
  const name = /^(@[^/]+\/)?[^/]+/.exec(specifier)?.[0] ?? specifier;
  if (name === 'splitbrain') return;
  const folders = listFoldersUpward(dirname(importer));
  const installed = folders
    .map((folder) => join(folder, 'node_modules', name))
    .find((folder) => isFile(join(folder, 'package.json')));
  const found = installed === undefined ? {} : readObject(join(installed, 'package.json'));
  const source = findSource(name, installed, folders);
  const registry = source ? undefined : findRegistry(found.name ?? name, folders);
  const ask = (note: string) =>
    inventory.needed.push({ name, note: `a package that ${basename(importer)} imports${note}` });
  if (source && LOCAL_SOURCE.test(source)) ask(`, which was installed from ${source}`);
  else if (source && !PUBLIC_REGISTRY.test(source)) {
    inventory.packages.set(name, dropLogin(source));
    ask(`. npm must be able to fetch it from ${dropLogin(source)}`);
  } else if (registry) ask(`, which was installed from ${dropLogin(registry)}`);
  else if (!installed || !found.version || found.private || !isCopy(installed))
    ask(', which is private or was not installed');
  else {
    const alias = found.name === name ? '' : `npm:${found.name}@`;
    inventory.packages.set(name, `${alias}${found.version}`);
  }
}

/** What npm has recorded, or else what a `package.json` asks for, unless that is only a version. */
function findSource(
  name: string,
  installed: string | undefined,
  folders: readonly string[],
): string | undefined {
  const locked = folders.flatMap((folder) => {
    const key = installed && relative(folder, installed).replaceAll(sep, '/');
    return LOCK_FILES.map((file) => readObject(join(folder, file)).packages?.[key ?? name]);
  });
  const { resolved, link } = locked.find((entry) => entry?.resolved) ?? {};
  const wanted = folders
    .map((folder) => readObject(join(folder, 'package.json')))
    .flatMap((manifest) => [
      manifest.dependencies,
      manifest.devDependencies,
      manifest.optionalDependencies,
    ])
    .find((list) => list?.[name])?.[name];
  if (resolved && !link) return resolved;
  return OTHER_SOURCE.test(wanted ?? '') ? wanted : undefined;
}

/**
 * A registry for all packages in the user's own `.npmrc` is taken for a mirror of the public one.
 */
function findRegistry(name: string, folders: readonly string[]): string | undefined {
  const scoped = `${name.split('/')[0]}:registry`;
  const find = (key: string, among: readonly string[]) =>
    among
      .flatMap((folder) => readText(join(folder, '.npmrc')).split('\n'))
      .map((line) => line.split('=').map((part) => part.trim()))
      .find(([left]) => left === key)?.[1];
  const ofProject = folders.filter((folder) => folder !== homedir());
  const registry = find(scoped, [...folders, homedir()]) ?? find('registry', ofProject);
  return registry && !PUBLIC_REGISTRY.test(registry) ? registry : undefined;
}

function isCopy(installed: string): boolean {
  return realpathSync(installed).includes('node_modules');
}

/** A token may stand in the place of a user, or in the query. */
function dropLogin(url: string): string {
  return url.replace(/(?<=https?:\/\/)[^/]*@|(?<=:\/\/[^/:]*):[^/]*(?=@)|\?[^#]*/g, '');
}

function readObject(file: string) {
  return Object(parseObject(readText(file)));
}

function readText(file: string): string {
  return isFile(file) ? readFileSync(file, 'utf8') : '';
}
