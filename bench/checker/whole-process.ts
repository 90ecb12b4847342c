import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { syntheticHistory } from '../../checker/testing/histories/synthetic.ts';
import { median } from './measure.ts';
import type { Row } from './report.ts';
import { writeHistory } from './source.ts';

const RUNS = 3;
const TARGET_RATIO = 1.5;
const TARGET_MIB = 1024;

/** Makes a process print its peak memory in KiB and its CPU time in microseconds when it exits. */
const PRINT_USAGE = `data:text/javascript,process.on('exit', () => {
  const { maxRSS, userCPUTime, systemCPUTime } = process.resourceUsage();
  process.stderr.write('\\n' + maxRSS + ' ' + (userCPUTime + systemCPUTime));
})`;

/** The baseline: Node reads the lines of the file and parses each. */
const READ_AND_PARSE = `
  const { createReadStream } = require('node:fs');
  const lines = require('node:readline').createInterface({ input: createReadStream(process.argv[1]) });
  let count = 0;
  lines.on('line', (line) => { if (JSON.parse(line)) count += 1; });
  lines.on('close', () => process.stdout.write(String(count)));`;

/**
 * Measures the process `splitbrain check` on a long history file, compared with Node only parsing
 * the file.
 */
export function wholeProcess(root: string, folder: string, operations: number): Row[] {
  const file = join(folder, 'long.jsonl');
  const plan = { operations, clients: 10, keys: 10, crashedPerMille: 5, seed: 9 };
  writeHistory(file, syntheticHistory(plan));
  const ours: number[] = [];
  const theirs: number[] = [];
  const peaks: number[] = [];
  let exitCode: number | null = null;
  for (let run = 0; run < RUNS; run++) {
    theirs.push(timed(['-e', READ_AND_PARSE, file]).ms);
    const { ms, status, peakMiB } = timeCheck(root, file);
    peaks.push(peakMiB);
    ours.push(ms);
    exitCode = status;
  }
  const [mine, parse] = [median(ours), median(theirs)];
  const name = `splitbrain check, ${operations} operations in JSON Lines, whole process`;
  const peakMiB = Math.max(...peaks);
  const memory: Row = {
    ...{ name: `${name}: peak resident memory`, verdicts: '', engines: '' },
    ...{ ms: `${peakMiB.toFixed(0)} MiB`, otherMs: null, other: '' },
    ...{ target: `<= ${TARGET_MIB} MiB`, isMet: peakMiB <= TARGET_MIB },
  };
  const time: Row = {
    name,
    verdicts: `exit code ${exitCode}`,
    engines: '',
    ...{ ms: mine, otherMs: parse, other: 'Node: readline and JSON.parse' },
    target: `<= ${TARGET_RATIO}x`,
    isMet: exitCode === 0 && mine <= TARGET_RATIO * parse,
  };
  return [time, memory];
}

interface Timed {
  readonly ms: number;
  readonly status: number | null;
  /** NaN if the process does not print it. */
  readonly peakMiB: number;
  /** Of all threads. NaN if the process does not print it. */
  readonly cpuSeconds: number;
}

/** Runs `splitbrain check` on a history of registers, in a process of its own. */
export function timeCheck(root: string, file: string): Timed {
  const command = join(root, 'bin', 'splitbrain.js');
  return timed(['--import', PRINT_USAGE, command, 'check', file, '--model', 'cas-register']);
}

function timed(args: readonly string[]): Timed {
  const startMs = performance.now();
  const stdio = ['ignore', 'ignore', 'pipe'] as const;
  const { status, stderr } = spawnSync(process.execPath, args, {
    stdio: [...stdio],
    encoding: 'utf8',
  });
  const ms = performance.now() - startMs;
  const [, peakKiB, cpuUs] = /\n(\d+) (\d+)$/.exec(stderr) ?? [];
  return { ms, status, peakMiB: Number(peakKiB) / 1024, cpuSeconds: Number(cpuUs) / 1e6 };
}
