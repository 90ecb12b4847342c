import { once } from 'node:events';
import { existsSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import type { Readable } from 'node:stream';
import { getHeapSpaceStatistics, getHeapStatistics } from 'node:v8';
import { FileFormatError } from '../../../checker/formats/file-format-error.ts';
import { findHistory } from '../../../checker/formats/files/find-history.ts';
import { findWatchFiles } from '../../../checker/formats/watches/add-watches.ts';
import { packageFolder } from '../../base/package-folder.ts';
import { EXIT_CODES, EXIT_USAGE } from '../process/exit-codes.ts';
import { tell } from '../terminal/print.ts';

const MIB = 2 ** 20;
/** The part of the heap that V8 reserves for its young generation. */
const YOUNG_BYTES = 48 * MIB;
/** Stop at this share of the heap. At the limit, V8 aborts with an error that cannot be caught. */
const REFUSED_SHARE = 0.8;
/** More heap than a check and its page need for each byte of a file. */
const PLAIN_FACTOR = 20;
const COMPRESSED_FACTOR = 400;
const DEFAULT_SEARCH_MIB = 1024;
/** How V8 begins its dump when the heap has run out. */
const DUMP = /^<--- Last few GCs|^FATAL ERROR: .*(?:memory|heap)/;
const SUPERVISED = 'splitbrain (supervised)';
const SIGNALS = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;

const limit = getHeapStatistics().heap_size_limit - YOUNG_BYTES;
const mebibytes = Math.round(limit / MIB);
const FULL = `needs more memory than Node's heap of ${mebibytes} MiB has; raise it with NODE_OPTIONS=--max-old-space-size=${4 * mebibytes}`;

/**
 * The `beforeParse` hook. It refuses a file long before V8 would give up.
 *
 * @throws FileFormatError if the heap is nearly full
 */
export function watchHeap(file: string, bytes: number): void {
  const old = getHeapSpaceStatistics().filter(({ space_name }) => !space_name.startsWith('new_'));
  // Reserve three times the piece's size: once for its text, and twice for the parsed objects.
  const used = old.reduce((sum, space) => sum + space.space_used_size, 3 * bytes);
  if (used < REFUSED_SHARE * limit) return;
  const facts = { kind: 'out of memory' } as const;
  throw new FileFormatError(file, null, `${FULL}, or pass --stream`, { facts });
}

/**
 * Runs a command in a child process if its files could exhaust the heap. No
 * model can know what it will need, and only a parent can turn V8's abort into a message.
 *
 * @returns whether the child has done the command, and the exit code is set
 */
export async function superviseIfNeeded(args: readonly string[]): Promise<boolean> {
  if (process.argv0 === SUPERVISED || args.includes('--stream')) return false;
  const searchMib = /--memory-limit[= ](\d+)/.exec(args.join(' '))?.[1] ?? DEFAULT_SEARCH_MIB;
  const bytes = args.reduce((sum, word) => sum + estimateBytes(word), Number(searchMib) * MIB);
  if (bytes < limit) return false;
  const { spawn } = await import('node:child_process');
  const stdio: (number | 'ignore' | 'pipe')[] = [0, 1, 'pipe'];
  // A shell passes `<(command)` as a descriptor.
  for (const word of args) {
    const descriptor = Number(/^\/(?:dev|proc\/self)\/fd\/(\d+)$/.exec(word)?.[1]);
    if (descriptor > 2 && existsSync(word)) stdio[descriptor] = descriptor;
  }
  const bin = join(packageFolder(), 'bin', 'splitbrain.js');
  const child = spawn(process.execPath, [...process.execArgv, bin, ...args], {
    stdio: Array.from(stdio, (stream) => stream ?? 'ignore'),
    argv0: SUPERVISED,
  });
  let isFull = false;
  createInterface(child.stderr as Readable).on('line', (line) => {
    isFull ||= DUMP.test(line);
    if (!isFull && line !== '') tell(line);
  });
  const forward = (signal: NodeJS.Signals) => child.kill(signal);
  for (const signal of SIGNALS) process.on(signal, forward);
  const [code, signal] = await once(child, 'close');
  for (const signal of SIGNALS) process.off(signal, forward);
  if (isFull) tell(`splitbrain: the check ${FULL}`);
  process.exitCode = isFull ? EXIT_USAGE : (code ?? EXIT_CODES.error);
  if (!isFull && signal !== null) process.kill(process.pid, signal);
  return true;
}

/** Infinity for a pipe, and 0 for an argument that names no history. */
function estimateBytes(word: string): number {
  if (word === '-') return Number.POSITIVE_INFINITY;
  try {
    const files = findHistory(word);
    return [...files, ...(findWatchFiles(files[0])?.files ?? [])].reduce((sum, file) => {
      const stats = statSync(file);
      const factor = /\.(?:gz|zst|zip)$/i.test(file) ? COMPRESSED_FACTOR : PLAIN_FACTOR;
      return sum + (stats.isFile() ? factor * stats.size : Number.POSITIVE_INFINITY);
    }, 0);
  } catch {
    return 0;
  }
}
