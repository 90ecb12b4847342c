import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Program } from 'typescript';
import { entryPoints } from './install.ts';
import { type Snippet, snippetsOf } from './snippets.ts';
import { compile } from './type-check.ts';

/** The snippets use this variable without defining it: the events of a valid history. */
const EVENTS = [
  { process: 0, type: 'invoke', f: 'write', key: 'x', value: 7 },
  { process: 0, type: 'ok', f: 'write', key: 'x', value: 7 },
  { process: 1, type: 'invoke', f: 'read', key: 'x' },
  { process: 1, type: 'ok', f: 'read', key: 'x', value: 7 },
];

/**
 * The store that the test in docs/check-in-typescript.md connects to. It is correct, but slow
 * enough for operations to overlap.
 */
const STORE = `const values = new Map<string, string>();
const wait = () => new Promise((resolve) => setTimeout(resolve, 1));
export const connect = () => ({
  read: async (key: string) => (await wait(), values.get(key) ?? null),
  write: async (key: string, value: string) => void (await wait(), values.set(key, value)),
});`;

/** A project with everything that the documents show, compiled. */
export interface Project {
  readonly program: Program;
  /** The compiler's errors. */
  readonly problems: readonly string[];
  /** All code blocks of README.md and docs/. */
  readonly snippets: readonly Snippet[];
}

/** Files of the package, by their paths in it. */
export function filesOf(installed: string, ending: string): string[] {
  const all = readdirSync(installed, { recursive: true, encoding: 'utf8' });
  return all.filter((name) => name.endsWith(ending) && !name.includes('node_modules'));
}

/**
 * Writes the TypeScript code in documents and doc comments to `snippets/`, and compiles it. Code
 * that defines vitest tests becomes a test file. Another test file imports the rest.
 */
export function makeProject(folder: string, installed: string): Project {
  const documents = [
    'README.md',
    ...filesOf(installed, '.md').filter((name) => name.startsWith('docs/')),
  ];
  const snippets = documents.flatMap((name) => snippetsOf(installed, name));
  const examples = filesOf(installed, '.d.ts').flatMap((name) => snippetsOf(installed, name));
  // One that imports the reader's own store has a test of its own.
  const isWhole = ({ code }: Snippet) => !code.includes("from './store.ts'");
  const typescript = [...snippets, ...examples].filter(
    (snippet) => snippet.language === 'ts' && isWhole(snippet),
  );
  mkdirSync(join(folder, 'snippets'));
  const write = (name: string, text: string) => {
    writeFileSync(join(folder, 'snippets', name), text);
    return join(folder, 'snippets', name);
  };
  const isTest = ({ code }: Snippet) => /^(test|it|describe)\(/m.test(code);
  const files = typescript.map((snippet) =>
    write(`${snippet.name}${isTest(snippet) ? '.test' : ''}.ts`, snippet.code),
  );
  const others = typescript.filter((snippet) => !isTest(snippet)).map(({ name }) => `./${name}.js`);
  write(
    'others.test.js',
    `import { test } from 'vitest';
    globalThis.events = ${JSON.stringify(EVENTS)};
    test.each(${JSON.stringify(others)})('%s', (file) => import(file));`,
  );
  write('my-store.ts', STORE);
  const globals = `declare const events: import('splitbrain/checker').RecordedEvent[];`;
  const declarations = [write('globals.d.ts', globals), ...entryPoints(installed).values()];
  return { ...compile(folder, [...files, ...declarations]), snippets };
}

/** The relative links of a document. */
export function linksOf(installed: string, document: string): string[] {
  const text = readFileSync(join(installed, document), 'utf8');
  const links = [...text.matchAll(/\]\(([^)#:]+)(?:#[^)]*)?\)/g)];
  return links.map(([, target = '']) => target);
}
