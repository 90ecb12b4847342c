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

test("README's results are the figures of the benchmarks", () => {
  const find = (page: string, pattern: RegExp) =>
    pattern.exec(read(`results/benchmarks/${page}.md`))?.slice(1) ?? [`no ${pattern} in ${page}`];
  const seconds = (time = '') =>
    (Number.parseFloat(time) / (/ms/.test(time) ? 1000 : 1)).toFixed(1);
  const wholeCommand = (operations: string) =>
    find('checker', new RegExp(`^\\| ${operations} \\|.+?\\|.+?\\| (.+?),.+?\\| (.+?),`, 'm')).map(
      seconds,
    );
  const [million, theirMillion] = wholeCommand('1,000,000');
  const [ours, theirs] = wholeCommand('100,000');
  const ownModels = [
    ...read('results/benchmarks/checker.md').matchAll(
      /^\| own model, 1 %[^|]+\|[^|]+\| (\d[^|]+) \|/gm,
    ),
  ].map(([, time]) => Number(seconds(time)));
  const readme = unbroken(read('README.md'));
  const inNights = (issue: string) =>
    `#${issue} in ${find('track-record', new RegExp(`#${issue}\\].+?\\| (\\d+ of \\d+ nights?) `))}`;
  for (const figure of [
    ...['14370', '14685', '13766'].map(inNights),
    `ZOOKEEPER-4925 in ${find('track-record', /ZOOKEEPER-4925\].+?\| (\d+ of \d+ nights?) /)}`,
    `${find('mutants', /^(\d+ of \d+) bugs were found/m)} bugs`,
    `${find('container-mutants', /^(\d+ of \d+) mistakes were found/m)} mistakes`,
    `no false alarm in ${find('false-alarms', /\*\*0 of (\d+) runs/)} runs`,
    `${find('program-mutants', /^(\d+ of \d+) mistakes from public/m)} bugs`,
    `${find('program-mutants', /^(\d+ of \d+) mistakes of our own/m)} of our own`,
    `a million operations in ${million} s`,
    `Porcupine takes ${theirMillion} s`,
    `splitbrain takes ${ours} s and Porcupine ${theirs} s`,
    `in ${Math.min(...ownModels)} to ${Math.max(...ownModels)} s`,
  ]) {
    expect(readme).toContain(figure);
  }
});

test('every guide links to the glossary', () => {
  const guides = readdirSync(join(packageFolder(), 'docs')).filter((name) => name.endsWith('.md'));
  const without = guides.filter((name) => !read(`docs/${name}`).includes('](glossary.md)'));
  expect(without).toEqual(['glossary.md']);
});
