import { existsSync, readdirSync, realpathSync } from 'node:fs';
import { basename, dirname, isAbsolute, join, posix, relative, resolve, sep } from 'node:path';
import type { Secret } from '../../base/secrets/secret.ts';
import { listFoldersUpward } from '../../systems/find-definition.ts';
import { isFile, listSourceFiles } from '../../systems/version/source-files.ts';
import type { ShareEntry } from '../contents.ts';
import { isSharedFolder } from '../replace-folder.ts';

/** How a file is copied. Of `variables` only the names are, and of a `secret` nothing. */
export type FileRole = 'plain' | 'definition' | 'compose' | 'variables' | 'secret';

/** A path in a file that works only on this machine, and the folder from which it should count. */
interface Reference {
  readonly written: string;
  readonly path: string;
  readonly base: string;
}

/**
 * Collects all that a store needs, by absolute paths, and gives each a place in the shared folder.
 */
export class Inventory {
  readonly files = new Map<string, FileRole>();
  /** Folders whose source files are copied, each with those files. */
  readonly folders = new Map<string, readonly string[]>();
  /** Files that are written for the receiver, unless the store has them. */
  readonly generated = new Map<string, string>();
  /** Paths that are not copied, each with the reason. */
  readonly leftOut = new Map<string, string>();
  /** The same for those that the receiver must supply. */
  readonly withheld = new Map<string, string>();
  /** By the file that has them. */
  readonly references = new Map<string, readonly Reference[]>();
  /** Files that a build does not get. They are read only to learn their secrets. */
  readonly unsent: string[] = [];
  /** The keys of each compose service, as they are written. */
  readonly services = new Map<string, Readonly<Record<string, unknown>>>();
  /** Images that Docker cannot pull. */
  readonly localImages = new Set<string>();
  /** Packages of npm, each with its version or its address. */
  readonly packages = new Map<string, string>();
  readonly secrets: Secret[] = [];
  /** The words in the names of images and services, which no mask can hide. */
  readonly publicWords = new Set<string>();
  /** Variables without which the run cannot start. */
  readonly variables = new Set<string>();
  readonly needed: ShareEntry[] = [];
  readonly #used: { readonly folder: string; readonly files: readonly string[] }[] = [];
  #roots: readonly string[] = [];

  /**
   * The folders that are mirrored. Relative paths work within each, and nothing above them shows.
   */
  get roots(): readonly string[] {
    return this.#roots;
  }

  /** Makes a folder a part of what is mirrored. */
  addRoot(folder: string): void {
    if (this.#roots.some((root) => isInside(folder, root))) return;
    this.#roots = [
      ...new Set([...this.#roots.map((root) => (isInside(root, folder) ? folder : root)), folder]),
    ];
  }

  /**
   * Resolves a path that a file names, and makes sure that it also works in the copy.
   *
   * @param expanded `written` with the values of its variables
   */
  follow(file: string, written: string, expanded = written, base = dirname(file)): string {
    const path = resolve(base, expanded);
    let root = isFile(path) || !existsSync(path) ? dirname(path) : path;
    if (isAbsolute(expanded)) {
      this.references.set(file, [...(this.references.get(file) ?? []), { written, path, base }]);
    } else {
      root = resolve(base, /^(\.\.(\/|$))*/.exec(join(expanded))?.[0] ?? '');
    }
    this.addRoot(root);
    return path;
  }

  /** Adds a file, or the source files of a folder. */
  add(path: string, role: FileRole = 'plain'): void {
    if (!existsSync(path)) this.leftOut.set(path, 'it does not exist');
    else if (!isFile(path)) this.addFolder(path, listSourceFiles(path));
    else if (role !== 'plain' || !this.files.has(path)) this.files.set(path, role);
  }

  addFolder(folder: string, files: readonly string[]): void {
    const real = realpathSync(folder);
    const own = new Set(this.folders.get(folder));
    for (const file of files) {
      if (isInside(realpathSync(file), real)) own.add(file);
      else this.leftOut.set(file, 'it is a link that leaves its folder');
    }
    // An earlier report may lie in the store's folder.
    const reports = [...own]
      .filter((file) => basename(file) === 'share.json')
      .map(dirname)
      .filter(isSharedFolder);
    this.folders.set(
      folder,
      [...own].filter(
        (file) => !reports.some((report) => report !== folder && isInside(file, report)),
      ),
    );
  }

  /** Asks the receiver to replace some placeholders by hand. */
  askToFill(names: readonly string[], where: string): void {
    for (const name of names)
      this.needed.push({ name, note: `write its value in place of \${${name}} in ${where}` });
  }

  /** Notes the files of a folder that a build or a service gets, whether they are copied or not. */
  addUsed(folder: string, files: readonly string[]): void {
    this.#used.push({ folder, files });
  }

  /**
   * The used files that were not added. A folder without any added file stands for all that it has.
   */
  listSkipped(): readonly string[] {
    const added = [...this.files.keys(), ...[...this.folders.values()].flat()];
    const present = new Set(
      added.filter((file) => basename(file) !== '.env').flatMap(listFoldersUpward),
    );
    const skipped = this.#used.flatMap(({ folder, files }) =>
      files.flatMap(
        (file) =>
          listFoldersUpward(file).findLast(
            (path) => path !== folder && isInside(path, folder) && !present.has(path),
          ) ?? [],
      ),
    );
    return [...new Set(skipped)].sort();
  }

  /**
   * Replaces the absolute paths in some text of a file by relative ones.
   *
   * @param from the folder of the copy from which they count. Default: as for relative paths of
   *   that file
   */
  relocate(file: string, text: string, from?: string): string {
    let result = text;
    for (const { written, path, base } of this.references.get(file) ?? []) {
      const moved = posix.relative(from ?? this.locate(base), this.locate(path));
      // After a colon, the same path is the target of a mount.
      const whole = new RegExp(
        `(?<=^|[\\s"'=])${written.replaceAll(/\W/g, '\\$&')}(?=$|[\\s"':])`,
        'g',
      );
      result = result.replace(whole, () => (moved.startsWith('..') ? moved : `./${moved}`));
    }
    return result;
  }

  /** Where a path is in the shared folder. Call it only after all paths were added. */
  locate(path: string): string {
    const at = this.#roots.findIndex((root) => isInside(path, root));
    const inner = relative(this.#roots[at] ?? dirname(path), path);
    return join(at < 1 ? 'store' : `store-${at + 1}`, inner).replaceAll(sep, '/');
  }
}

/**
 * All files below a path. Links, and paths that are empty, unreadable or missing, count as files.
 */
export function listAllFiles(path: string): readonly string[] {
  try {
    const files = readdirSync(path, { withFileTypes: true }).flatMap((entry) =>
      entry.isDirectory() ? listAllFiles(join(path, entry.name)) : join(path, entry.name),
    );
    return files.length > 0 ? files : [path];
  } catch {
    return [path];
  }
}

/** Whether a path is this folder, or is below it. */
export function isInside(path: string, folder: string): boolean {
  return path === folder || path.startsWith(join(folder, sep));
}
