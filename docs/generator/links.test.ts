import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { basename, dirname, join, relative, resolve } from 'node:path';
import { expect, test } from 'vitest';
import { packageFolder } from '../../src/base/package-folder.ts';
import { makeAnchors } from './markdown.ts';

const ROOT = packageFolder();
/** Folders that are not ours, or that builds and runs write. */
const SKIPPED = /^(\.git|node_modules|dist.*|results\/(?!benchmarks$).*)$/;

function listDocuments(folder: string): string[] {
  return readdirSync(folder, { withFileTypes: true }).flatMap((entry) => {
    const path = join(folder, entry.name);
    if (!entry.isDirectory()) return path.endsWith('.md') ? [path] : [];
    return SKIPPED.test(relative(ROOT, path)) ? [] : listDocuments(path);
  });
}

function readWithoutCodeBlocks(file: string): string {
  return readFileSync(file, 'utf8').replaceAll(/^```.*?^```/gms, '');
}

function listAnchors(file: string): string[] {
  const headings = readWithoutCodeBlocks(file).match(/(?<=^#+ ).*/gm) ?? [];
  return makeAnchors(headings.map((heading) => heading.replaceAll(/\]\([^)]*\)/g, '')));
}

/** The relative links of a document, with the absolute paths of their files. */
function listLinks(file: string): { link: string; path: string; anchor: string | undefined }[] {
  const text = readWithoutCodeBlocks(file).replaceAll(/`[^`\n]*`/g, '');
  return (text.match(/(?<=\]\()[^):\s]+(?=\))/g) ?? []).map((link) => {
    const [target = '', anchor] = link.split('#');
    return { link, path: target === '' ? file : resolve(dirname(file), target), anchor };
  });
}

const documents = listDocuments(ROOT);

test('every relative link in a Markdown file leads to a file, and to its heading', () => {
  const anchors = new Map(documents.map((file) => [file, listAnchors(file)]));
  const links = documents.flatMap((file) => listLinks(file).map((link) => ({ file, ...link })));
  expect(links.length).toBeGreaterThan(100);
  const broken = links.filter(({ path, anchor }) =>
    anchor === undefined ? !existsSync(path) : !anchors.get(path)?.includes(anchor),
  );
  expect(broken.map(({ file, link }) => `${relative(ROOT, file)}: ${link}`)).toEqual([]);
});

test('docs/README.md links to every guide in docs/', () => {
  const index = join(ROOT, 'docs/README.md');
  const guides = documents.filter((file) => dirname(file) === dirname(index) && file !== index);
  const linked = listLinks(index).map(({ path }) => path);
  expect(guides.length).toBeGreaterThan(10);
  const unlinked = guides.filter((guide) => !linked.includes(guide));
  // Releases name these paths, which only point to the reference.
  expect(unlinked.map((guide) => basename(guide))).toEqual(['history-format.md', 'models.md']);
});

/** Releases have these in their messages, their doc comments or their files. Never remove one. */
const RELEASED_LINKS = [
  'docker/README.md',
  'docs/check-a-history.md',
  'docs/check-in-typescript.md',
  'docs/check-raft-rules.md',
  'docs/check-transactions.md',
  'docs/drivers.md',
  'docs/history-format.md',
  'docs/install.md',
  'docs/models.md',
  'docs/reference/blame.md',
  'docs/run-nightly.md',
  'docs/test-your-store.md',
  'docs/watches.md',
  'docs/write-a-model.md',
  'docs/simulate-javascript.md#a-store-with-its-own-transport',
  'examples/etcd/track-record/README.md',
];

test.each(RELEASED_LINKS)('%s, which a release names, still exists', (link) => {
  const [file = '', anchor] = link.split('#');
  expect(documents).toContain(join(ROOT, file));
  if (anchor !== undefined) expect(listAnchors(join(ROOT, file))).toContain(anchor);
});
