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
  expect(guides.filter((guide) => !linked.includes(guide))).toEqual([]);
});

test("every page that the product's messages and doc comments name exists, with its heading", () => {
  const source = ['src', 'checker', 'workloads']
    .flatMap((folder) =>
      readdirSync(join(ROOT, folder), { recursive: true, encoding: 'utf8' })
        .filter((name) => name.endsWith('.ts') && !name.includes('test'))
        .map((name) => readFileSync(join(ROOT, folder, name), 'utf8')),
    )
    .join('\n');
  const links = new Set(source.match(/\b(docs|docker|examples)\/[\w/-]+\.md(#[\w-]+)?/g));
  expect(links.size).toBeGreaterThan(10);
  const broken = [...links].filter((link) => {
    const [file = '', anchor] = link.split('#');
    if (!documents.includes(join(ROOT, file))) return true;
    return anchor !== undefined && !listAnchors(join(ROOT, file)).includes(anchor);
  });
  expect(broken).toEqual([]);
});
