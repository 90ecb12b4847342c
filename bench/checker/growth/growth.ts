import { execFileSync } from 'node:child_process';
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { paired } from '../../../checker/core/history/operations.ts';
import { count } from '../../../src/report/format.ts';
import { formatMs, NOT_RUN, table } from '../../page.ts';
import type { Porcupine } from '../porcupine.ts';
import type { Measurement } from './measure-check.ts';
import { SHAPES, type Shape } from './shapes.ts';

const COMPARED_SIZE = 100_000;
const SIZES = [10_000, COMPARED_SIZE, 1_000_000] as const;
const PORCUPINE_LIMITS = { timeoutMs: 10_000, memoryMiB: 4_096, runs: 1 };

export const GROWTH_INTRO: string = `Ten clients are always busy, and half of the operations with an unknown outcome take effect.

* A time is the CPU time of the check, without reading the file. The verdict is \`valid\` unless the cell names another.
* A check is \`inconclusive\` after a minute. Longer histories of that kind are then not tried.
* Memory is what the process grew by during the longest check.
* "Own model" is a model as a user writes it. Porcupine gets the same model in Go, and at most ${PORCUPINE_LIMITS.timeoutMs / 1_000} s.
  "Number declared" adds the hint [\`monotonic\`](../../docs/write-a-model.md).
* Transfers are slow because they commute, so a wrong order shows only at a later read.`;

/** How time and memory grow with the length of the histories of one shape. */
export interface Growth {
  readonly name: string;
  /** By size. It ends after the first size that was not decided. */
  readonly measured: readonly Measurement[];
  readonly peer: string;
}

/**
 * Measures how time and memory grow with the length of a history, for each shape.
 *
 * @param only part of a shape's name
 */
export function measureGrowth(folder: string, porcupine: Porcupine | null, only = ''): Growth[] {
  return SHAPES.filter(({ name }) => name.includes(only)).map((shape) => {
    const measured: Measurement[] = [];
    for (const size of SIZES) {
      const measurement = measureShape(folder, shape.name, size);
      measured.push(measurement);
      if (measurement.verdict === 'inconclusive') break;
    }
    return { name: shape.name, measured, peer: measurePeer(shape, porcupine) };
  });
}

/** Writes a history in one process, and checks it in another. */
function measureShape(folder: string, name: string, size: number): Measurement {
  const file = join(folder, 'growth.jsonl');
  run('write-shape.js', [file, name, `${size}`]);
  const measured = JSON.parse(run('measure-check.js', [file, name])) as Measurement;
  rmSync(file);
  return measured;
}

function measurePeer(shape: Shape, porcupine: Porcupine | null): string {
  if (shape.porcupine === undefined) return '';
  if (porcupine === null) return NOT_RUN;
  const history = paired(shape.history(COMPARED_SIZE));
  const timed = porcupine.time(shape.porcupine, 'register', [history], PORCUPINE_LIMITS);
  return typeof timed === 'string' ? timed : formatMs(timed[0]?.[0] ?? Number.NaN);
}

export function growthTable(all: readonly Growth[]): string {
  const sizes = SIZES.map((size) => `${count(size)} operations`);
  return table(
    ['history', ...sizes, 'memory', `Porcupine, ${count(COMPARED_SIZE)}`],
    all.map(({ name, measured, peer }) => [
      name,
      ...SIZES.map((_, index) => formatMeasurement(measured[index])),
      `${count(Math.round((measured.at(-1)?.bytes ?? 0) / 1e6))} MB`,
      peer,
    ]),
  );
}

function formatMeasurement(measurement: Measurement | undefined): string {
  if (measurement === undefined) return '';
  return measurement.verdict === 'valid'
    ? formatMs(measurement.ms)
    : `${measurement.verdict} after ${formatMs(measurement.ms)}`;
}

function run(script: string, args: readonly string[]): string {
  const path = fileURLToPath(new URL(script, import.meta.url));
  const options = ['--expose-gc', '--max-old-space-size=16384'];
  return execFileSync(process.execPath, [...options, path, ...args], { encoding: 'utf8' });
}
