/** The pages in `results/samples/`, which people open without running anything. */
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { UsageError } from '../../src/base/errors.ts';

/** A link to another file of a run or a night. */
export const LINK_TO_FILE: RegExp = /<a ([^>]*?)href="(?!#|https?:|data:)[^"]*"/g;

const NODE_FILES = /<p class="node-files">.*?<\/p>/;

/**
 * Copies a page. The files beside it stay behind, so it loses their list, and its other links to
 * them become plain text.
 *
 * @param localPaths folders of this machine
 * @throws UsageError if the page names one of them
 */
export function saveSample(page: string, target: string, localPaths: readonly string[]): void {
  const html = readFileSync(page, 'utf8')
    .replace(NODE_FILES, '')
    .replaceAll(LINK_TO_FILE, '<a $1style="color:inherit"');
  const named = localPaths.find((path) => html.includes(path.replace(/\/$/, '')));
  if (named !== undefined) throw new UsageError(`${page} names the local folder ${named}.`);
  mkdirSync(dirname(target), { recursive: true });
  writeFileSync(target, html);
}
