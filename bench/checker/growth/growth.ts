import { execFileSync } from 'node:child_process';
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { NOT_RUN } from '../../page.ts';
import type { Measurement } from './measure-check.ts';
import { shapes } from './shapes.ts';

const SIZES = [10_000, 100_000, 1_000_000] as const;
const HEAD = `| history | ${SIZES.map((size) => `${size / 1_000}k operations`).join(' | ')} | memory |`;

/** How time and memory grow with the length of the histories of one shape. */
export interface Growth {
  readonly name: string;
  /** By size. It ends after the first size that was not decided. */
  readonly measured: readonly Measurement[];
}

/**
 * Measures every shape with 10,000 operations and more.
 *
 * @param only part of a shape's name
 */
export function measureGrowth(folder: string, only = ''): Growth[] {
  const all: Growth[] = [];
  for (const { name } of shapes) {
    if (!name.includes(only)) continue;
    const measured: Measurement[] = [];
    for (const size of SIZES) {
      const one = measureShape(folder, name, size);
      measured.push(one);
      if (one.verdict === 'inconclusive') break;
    }
    all.push({ name, measured });
  }
  return all;
}

/** Writes a history of a shape in one process, and checks it in another. */
export function measureShape(folder: string, name: string, size: number): Measurement {
  const file = join(folder, 'growth.jsonl');
  run('write-shape.js', [file, name, `${size}`]);
  const measured = JSON.parse(run('measure-check.js', [file, name])) as Measurement;
  rmSync(file);
  return measured;
}

/** A table in Markdown: the first size as a time, the others as time per operation, relative to the first. */
export function growthTable(all: readonly Growth[]): string {
  return [HEAD, '|---|---|---|---|---|', ...all.map(rowOf)].join('\n');
}

function rowOf({ name, measured }: Growth): string {
  const first = measured[0]?.ms ?? Number.NaN;
  const times = SIZES.map((size, index) => {
    const one = measured[index];
    if (one === undefined) return NOT_RUN;
    if (one.verdict !== 'valid') return one.verdict;
    const ratio = one.ms / size / (first / SIZES[0]);
    return index === 0 ? `${Number(one.ms.toPrecision(3))} ms` : `${ratio.toPrecision(2)}x`;
  });
  const decided = measured.filter(({ verdict }) => verdict === 'valid');
  const [last, size] = [decided.at(-1), SIZES[decided.length - 1] ?? 1];
  const memory = last === undefined ? '' : `${(last.bytes / size).toFixed(0)} bytes an operation`;
  return `| ${name} | ${times.join(' | ')} | ${memory} |`;
}

function run(script: string, args: readonly string[]): string {
  const path = fileURLToPath(new URL(script, import.meta.url));
  const options = ['--expose-gc', '--max-old-space-size=16384'];
  return execFileSync(process.execPath, [...options, path, ...args], { encoding: 'utf8' });
}
