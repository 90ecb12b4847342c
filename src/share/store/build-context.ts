/** Finds the files that a build gets from its context, without Docker. */
import { readFileSync } from 'node:fs';
import { join, relative, sep } from 'node:path';
import dockerignore from '@balena/dockerignore';
import { UsageError } from '../../base/errors.ts';
import { listCopyPatterns } from '../../systems/version/dockerfile.ts';
import { isFile, listSourceFiles } from '../../systems/version/source-files.ts';
import { type Inventory, listAllFiles } from './inventory.ts';

/** What a build does with its context. */
export interface Recipe {
  /** The text of its Dockerfile. */
  readonly text: string;
  /** The files that may say what to ignore. The first that exists counts. */
  readonly ignoreFiles: readonly string[];
  readonly args: Readonly<Record<string, unknown>>;
}

const NEVER_COPIED = /(^|\/)(\.git|node_modules)\//;

/**
 * Adds the sources among the files that Docker would send, and those that the Dockerfile names.
 *
 * @throws UsageError if a pattern is invalid
 */
export function addBuildContext(inventory: Inventory, root: string, recipe: Recipe): void {
  const toName = (path: string) => relative(root, path).replaceAll(sep, '/');
  const ignoreFile = recipe.ignoreFiles.find(isFile);
  const rules = ignoreFile === undefined ? [] : readFileSync(ignoreFile, 'utf8').split('\n');
  const isIgnored = createMatcher(rules, ignoreFile ?? root);
  const isSent = (path: string) => !isIgnored(toName(path));
  const patterns = listCopyPatterns(recipe.text, recipe.args);
  const isRead = createMatcher(patterns, `the Dockerfile for ${root}`);
  const isUsed = (path: string) => isRead(toName(path)) && isSent(path);
  const starts = [
    ...new Set(patterns.map((pattern) => join(root, pattern.replace(/[^/]*[*?[].*/, ''), '.'))),
  ];
  // What is named counts even if it is hidden or Git ignores it, such as a compiled program.
  const named = starts
    .flatMap((start) => (isFile(start) ? [start] : listSourceFiles(start, { hasDocuments: true })))
    .filter((path) => isUsed(path) && !NEVER_COPIED.test(toName(path)));
  const sources = listSourceFiles(root);
  if (ignoreFile !== undefined) inventory.add(ignoreFile);
  inventory.addFolder(root, [...sources.filter(isSent), ...named]);
  inventory.unsent.push(...sources.filter((path) => !isSent(path)));
  inventory.addUsed(root, starts.flatMap(listAllFiles).filter(isUsed));
}

/**
 * Matches paths as Docker does: from the root of the context, and with all that is below a match.
 */
function createMatcher(patterns: readonly string[], file: string): (name: string) => boolean {
  const matcher = dockerignore.default({ ignorecase: false }).add(patterns.map(adaptPattern));
  return (name) => {
    try {
      return matcher.ignores(name);
    } catch {
      throw new UsageError(`${file} has a pattern that is not valid. Check its square brackets.`);
    }
  };
}

/**
 * The library follows Docker 19. Since then, `+` and its like are plain, and `**.log` is any such
 * file.
 */
function adaptPattern(pattern: string): string {
  return pattern
    .replace(/^\uFEFF/, '')
    .replace(/(?<=^!?)\*\*(?=[^/*?[][^*?[]*$)/, '**/*')
    .replaceAll(/(?<!\\)[+()|{}]/g, '\\$&');
}
