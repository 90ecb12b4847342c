import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { packageFolder } from '../../src/base/package-folder.ts';

const read = (path: string) => readFileSync(join(packageFolder(), path), 'utf8');
const unbroken = (text: string) => text.replaceAll(/\s+/g, ' ');

test('the product prints the words that the page of common failures quotes', () => {
  const source = ['src', 'checker']
    .flatMap((folder) =>
      readdirSync(join(packageFolder(), folder), { recursive: true, encoding: 'utf8' })
        .filter((name) => name.endsWith('.ts') && !name.includes('test'))
        .map((name) => read(join(folder, name)).replaceAll(/\/\*\*.*?\*\//gs, '')),
    )
    .join('\n');
  const cells = read('docs/common-failures.md').match(/^\|[^|]+/gm) ?? [];
  const quotes = cells.flatMap((cell) => [...cell.matchAll(/`(.+?)`/g)].map(([, words]) => words));
  expect(quotes.length).toBeGreaterThan(15);
  expect(quotes.filter((words) => !source.includes(words ?? ''))).toEqual([]);
});

test("README's times are those of the checker's benchmark", () => {
  const rows = read('results/benchmarks/checker.md').split('\n');
  const seconds = (time: string) =>
    (Number.parseFloat(time) / (/ms/.test(time) ? 1000 : 1)).toFixed(1);
  /** JSON Lines and Porcupine, on Node 20. */
  const wholeCommand = (operations: string) =>
    rows
      .filter((row) => row.startsWith(`| ${operations} | 20 |`))
      .flatMap((row) => row.split('|').slice(5, 7).map(seconds));
  const [million, theirMillion] = wholeCommand('1,000,000');
  const [ours, theirs] = wholeCommand('100,000');
  const readme = unbroken(read('README.md'));
  for (const figure of [
    `a million operations in ${million} s`,
    `Porcupine takes ${theirMillion} s`,
    `splitbrain takes ${ours} s and Porcupine ${theirs} s`,
  ]) {
    expect(readme).toContain(figure);
  }
});

test("README's sentence about default nights is that of the track record", () => {
  const page = read('results/benchmarks/track-record.md').replaceAll('**', '');
  const [figures = 'no sentence'] = /nights have found \d+ of .*?\./.exec(page) ?? [];
  expect(unbroken(read('README.md'))).toContain(figures);
});

test('the headline of each benchmark has only figures of its page', () => {
  const rows = read('results/benchmarks/README.md').matchAll(/^\| \[.+?\]\((.+?)\).*\| (.+) \|$/gm);
  const listFigures = (text: string) => [
    ...(text.match(/\d+([.,]\d+)*( of \d+([.,]\d+)*)?/g) ?? []),
  ];
  const headlines = [...rows].map(([, page = '', headline = '']) => {
    const figures = listFigures(read(`results/benchmarks/${page}`).replaceAll(' of the ', ' of '));
    return { page, wrong: listFigures(headline).filter((figure) => !figures.includes(figure)) };
  });
  const pages = readdirSync(join(packageFolder(), 'results/benchmarks'));
  expect(headlines).toHaveLength(pages.filter((name) => name.endsWith('.json')).length);
  expect(headlines.filter(({ wrong }) => wrong.length > 0)).toEqual([]);
});

test.each(['test-your-store', 'test-a-node', 'check-a-history'])(
  'the guide %s takes five minutes to read',
  (name) => {
    expect(read(`docs/${name}.md`).split(/\s+/).length).toBeLessThan(950);
  },
);

test('the guide for a store has a client of at most 20 lines, power cuts and ambushes', () => {
  const guide = read('docs/test-your-store.md');
  expect(/```js\n(.*?)\n```/s.exec(guide)?.[1]?.split('\n').length).toBeLessThanOrEqual(20);
  expect(/```yaml\n(.*?)```/s.exec(guide)?.[1]).toMatch(/^faults: \[.*power-cut, ambush/m);
});

test('every guide links to the glossary', () => {
  const guides = readdirSync(join(packageFolder(), 'docs')).filter((name) => name.endsWith('.md'));
  const without = guides.filter((name) => !read(`docs/${name}`).includes('](glossary.md)'));
  expect(without).toEqual(['glossary.md']);
});
