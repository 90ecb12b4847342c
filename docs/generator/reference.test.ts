import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, expect, test } from 'vitest';
import { packageFolder } from '../../src/base/package-folder.ts';
import { DESCRIBED_VARIABLES, findOwnVariables, findReadVariables } from './environment.ts';
import { matchDescriptions } from './markdown.ts';
import { renderReference, WRITTEN_PAGES } from './pages.ts';
import { Source } from './source.ts';

const FOLDER = join(packageFolder(), 'docs/reference');

let source: Source;
let pages: Record<string, string>;
beforeAll(async () => {
  source = new Source();
  pages = await renderReference(source);
});

test('docs/reference is what the code says; vitest -u updates it', async () => {
  for (const [name, text] of Object.entries(pages)) {
    await expect(text).toMatchFileSnapshot(join(FOLDER, name));
  }
});

test('docs/reference has no page that is no longer generated', () => {
  const others = readdirSync(FOLDER).filter((name) => !(name in pages));
  expect(others.sort()).toEqual(WRITTEN_PAGES.map(({ file }) => file).sort());
});

test('every environment variable that the product reads or sets is described', () => {
  const read = findReadVariables(source);
  // One for each way to read a variable: as a property, by destructuring, and by a constant.
  expect(read).toEqual(expect.arrayContaining(['COLUMNS', 'INIT_CWD', 'SPLITBRAIN_NODE']));
  const used = new Set([...read, ...findOwnVariables(source)]);
  // Node reads these two for us.
  expect([...used, 'NO_COLOR', 'FORCE_COLOR'].sort()).toEqual(DESCRIBED_VARIABLES.toSorted());
});

test('a key without a description is an error, and so is a description without a key', () => {
  expect(() => matchDescriptions('file', ['a', 'b'], { a: 'A' })).toThrow('describe b');
  expect(() => matchDescriptions('file', ['a'], { a: 'A', b: 'B' })).toThrow('remove b');
});
