import { execFileSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { formatMs, formatRatio, NOT_RUN, table } from '../page.ts';
import { type Case, publishedFolder } from './cases.ts';
import { measure, measureEach, median } from './measure.ts';
import type { Porcupine } from './porcupine.ts';
import { sourceOf, sourceOfPlan } from './source.ts';

const PORCUPINE_LIMITS = { timeoutMs: 5_000, memoryMiB: 4_096, runs: 5 };
const FIRST_PASSES = 5;

export const DECIDING_INTRO: string = `* A time is the median of warm runs in one process: the later half of the runs that fit into four seconds.
  Porcupine makes ${PORCUPINE_LIMITS.runs} runs, with at most ${PORCUPINE_LIMITS.timeoutMs / 1_000} s and ${PORCUPINE_LIMITS.memoryMiB} MiB for a history.
* Reading the file and pairing its events to operations do not count, for either checker.
* A check divides the history into objects, decides each, replays a linearization, and minimizes and verifies a counterexample.
  "Decision only" skips minimizing (\`minimizingMs: 0\`), which Porcupine does not do either.
* The etcd logs and the Kv histories are those of Porcupine's tests. They are measured if
  \`SPLITBRAIN_HISTORIES\` has them.`;

/** How long both checkers took for one history. */
export interface Row {
  readonly name: string;
  readonly verdicts?: string;
  readonly engines?: string;
  readonly ms: number;
  /** Porcupine's milliseconds, or why it has none. */
  readonly peer?: number | string;
  /** See `Case`. */
  readonly isUnequal?: boolean;
}

/** Times both checkers on one case. */
export async function compare(
  testCase: Case,
  porcupine: Porcupine | null,
  folder: string,
): Promise<Row[]> {
  const { name, model, timeLimitMs = 60_000 } = testCase;
  const source =
    'plan' in testCase
      ? sourceOfPlan(testCase.plan, folder)
      : sourceOf(await testCase.histories(), folder);
  const options = testCase.hasDetails ? { timeLimitMs, minimizingMs: 0 } : { timeLimitMs };
  const { verdicts, engines, ms } = await measure(source, model, options);
  const row = {
    name,
    verdicts,
    engines,
    ms: median(ms),
    ...(testCase.isUnequal && { isUnequal: true }),
  };
  // Porcupine comes second, because preparing its input leaves garbage.
  const timed =
    porcupine?.time(testCase.porcupine, model, await source(), PORCUPINE_LIMITS) ?? NOT_RUN;
  if (typeof timed === 'string') return [{ ...row, peer: timed }];
  const theirs = timed.map(median);
  const compared = { ...row, peer: theirs.reduce((sum, each) => sum + each, 0) };
  if (!testCase.hasDetails) return [compared];
  const minimized = await measure(source, model, { timeLimitMs });
  return [
    compared,
    { name: '… with minimal counterexamples', ms: median(minimized.ms) },
    { name: '… in a new process, before the code is compiled', ms: measureFirstPass() },
    findWorst(await measureEach(source, model, options), theirs),
  ];
}

function findWorst(ours: readonly number[], theirs: readonly number[]): Row {
  const logs = ours
    .map((ms, log) => ({ ms, peer: theirs[log] ?? Number.NaN }))
    .sort((a, b) => a.peer / a.ms - b.peer / b.ms);
  const lost = logs.filter(({ ms, peer }) => peer < ms).length;
  const name = `… the log with the worst ratio (Porcupine is faster on ${lost} of ${logs.length})`;
  return { name, ms: Number.NaN, ...logs[0] };
}

function measureFirstPass(): number {
  const args = [
    fileURLToPath(new URL('./first-pass.js', import.meta.url)),
    publishedFolder() ?? '',
  ];
  const run = () => Number(execFileSync(process.execPath, args, { encoding: 'utf8' }));
  return median(Array.from({ length: FIRST_PASSES }, run));
}

export function decidingTable(rows: readonly Row[]): string {
  return table(
    ['history', 'verdict', 'engine', 'splitbrain', 'Porcupine', 'ratio'],
    rows.map(({ name, verdicts = '', engines = '', ms, peer = '', isUnequal }) => {
      const compared =
        typeof peer === 'string'
          ? [peer, '']
          : [formatMs(peer), isUnequal ? '' : formatRatio(peer / ms)];
      return [name, verdicts, engines, formatMs(ms), ...compared];
    }),
  );
}
