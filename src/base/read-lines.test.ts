import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import fc from 'fast-check';
import { afterAll, expect, test } from 'vitest';
import { temporaryFolder } from '../cli/testing/command.ts';
import { readLines } from './read-lines.ts';

const { path, remove } = temporaryFolder();
afterAll(remove);

test('the lines of a file are those of its text, wherever a chunk ends', () => {
  const file = join(path, 'lines');
  const parts = fc.array(fc.constantFrom('\n', '\r\n', 'a', '🥐'.repeat(65_535), 'ö'));
  const property = fc.property(parts, (some) => {
    writeFileSync(file, some.join(''));
    const lines = some.join('').split(/\r?\n/);
    expect([...readLines(file)]).toEqual(lines.slice(0, -1));
    expect([...readLines(file, 'keep')]).toEqual(lines.at(-1) ? lines : lines.slice(0, -1));
  });
  fc.assert(property, { seed: 1, numRuns: 30 });
});

test('a folder and a missing file have no lines', () => {
  expect([...readLines(path), ...readLines(join(path, 'missing'))]).toEqual([]);
});
