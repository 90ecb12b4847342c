import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { dirname, join, relative, resolve } from 'node:path';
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
  const links = documents.flatMap((file) => listLinks(file).map((one) => ({ file, ...one })));
  expect(links.length).toBeGreaterThan(100);
  const broken = links.filter(({ path, anchor }) =>
    anchor === undefined ? !existsSync(path) : !anchors.get(path)?.includes(anchor),
  );
  expect(broken.map(({ file, link }) => `${relative(ROOT, file)}: ${link}`)).toEqual([]);
});

test('README.md links to every guide in docs/', () => {
  const guides = documents.filter((file) => dirname(file) === join(ROOT, 'docs'));
  const linked = listLinks(join(ROOT, 'README.md')).map(({ path }) => path);
  expect(guides.length).toBeGreaterThan(10);
  expect(guides.filter((guide) => !linked.includes(guide))).toEqual([]);
});
