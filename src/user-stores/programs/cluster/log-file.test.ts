import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { LogFile } from './log-file.ts';

let folder: string;
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'splitbrain-records-'));
});
afterEach(() => rmSync(folder, { recursive: true }));

const read = (name: string) => readFileSync(join(folder, name), 'utf8');

test('a log has the same content under its name and its number at every moment', () => {
  const log = new LogFile(folder, 5, 'n0');
  for (let i = 0; i < 25; i++) {
    log.write(`${i} ${'x'.repeat(100_000)}`);
    expect(read('n0.log') === read('5.log')).toBe(true);
  }
  log.close();
  expect(readdirSync(folder)).toEqual(['5.log', 'n0.log']);
  expect(read('n0.log') === read('5.log')).toBe(true);
  expect(read('n0.log')).toMatch(/^2\d{3}-\S+\.\d{3}Z 11 x/);
});

test('virtual times count from the start of the run, also those of earlier lines', () => {
  const log = new LogFile(folder, 1, 'n1');
  log.write('started at\r1970-01-01T00:00:00.000000000Z', 88_000_001);
  log.countFrom(488_000_000);
  log.write('voted', 14_942_000_000);
  log.close();
  expect(read('n1.log')).toBe(
    '1969-12-31T23:59:59.600000001Z started at\r1970-01-01T00:00:00.000000000Z\n' +
      '1970-01-01T00:00:14.454000000Z voted\n',
  );
});
