import { expect, test } from 'vitest';
import { Random } from '../../../../base/random.ts';
import { FileContent } from './file-content.ts';

function write(file: FileContent, from: number, text: string): void {
  file.write(from, Buffer.from(text));
}

function textOf(file: FileContent): string {
  return Buffer.from(file.read(0, file.size)).toString();
}

test('a power cut undoes what was not synced: overwriting, growing, holes and truncation', () => {
  const file = new FileContent();
  write(file, 0, 'synced');
  file.sync();
  write(file, 2, 'XX');
  write(file, 10, 'far');
  expect(textOf(file)).toBe('syXXed\0\0\0\0far');
  file.resize(1);
  file.resize(3);
  expect(textOf(file)).toBe('s\0\0');
  file.cutPower(null);
  expect(textOf(file)).toBe('synced');
});

test('what a failed sync lost can be read until the power fails', () => {
  const file = new FileContent();
  write(file, 0, 'old');
  file.sync();
  write(file, 0, 'NEWER');
  file.failSync();
  file.sync();
  expect(textOf(file)).toBe('NEWER');
  file.cutPower(null);
  expect(textOf(file)).toBe('old\0\0');
});

test('what is written again after a failed sync is safe after the next one', () => {
  const file = new FileContent();
  write(file, 0, 'abcdef');
  file.failSync();
  write(file, 2, 'CD');
  file.sync();
  file.cutPower(null);
  expect(textOf(file)).toBe('\0\0CD\0\0');
});

test('of lines that were not synced, only the last ones get lost, and one may be torn between sectors', () => {
  const lines = Array.from({ length: 10 }, (_, n) => `line ${n}\n`.padStart(300));
  const all = lines.join('');
  const lengths = new Set<number>();
  for (let seed = 0; seed < 200; seed++) {
    const file = new FileContent();
    for (const [n, line] of lines.entries()) {
      write(file, file.size, line);
      if (n === 4) file.sync();
    }
    file.cutPower(new Random(seed));
    expect(all.startsWith(textOf(file))).toBe(true);
    lengths.add(file.size);
  }
  const synced = 5 * 300;
  expect(Math.min(...lengths)).toBe(synced);
  expect(Math.max(...lengths)).toBe(all.length);
  expect(new Set([...lengths].filter((length) => length % 300 !== 0))).toEqual(
    new Set([1536, 2048, 2560]),
  );
});
