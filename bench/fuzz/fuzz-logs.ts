/**
 * Feeds the readers of logs with lines that repeat a few pieces. Their time must be linear in the
 * bytes.
 */
import { listEntries } from '../../src/base/logs/entries.ts';
import { splitLine } from '../../src/base/logs/lines.ts';
import { Random } from '../../src/base/random.ts';
import { findUncaught, readLastWords } from '../../src/base/uncaught.ts';
import { nameCrash } from '../../src/run/verdict/symptom/crash-symptom.ts';

const STARTS = [
  ...['', '', ' ', '    at ', '  File "', '{"msg":"', 'panic: ', "thread '", 'Caused by: ', '1: '],
  ...['10:00:01.100 ERROR ', 'goroutine 1 ', 'Exception in thread "', 'TypeError: ', 'fork '],
];
const PIECES = [
  ...'a.-_/:()[]{}<>"\'=*#$,…\\1 \t',
  ...['::', 'ab cd', 'at ', 'msg=', 'Error', 'panicked at ', 'lib/python', 'zap.', '10:00', 'exit'],
];
const BEFORE = ['', 'ERROR cannot go on', 'Traceback (most recent call last):'];
const BYTES = 10_000;
const GROWTH = 8;
/**
 * Linear time grows by `GROWTH`, and quadratic time by its square. Below the least time, chance
 * decides.
 */
const SLOW = { factor: 3 * GROWTH, leastMs: 100 };

/** The log of a seed, with a last line of about so many bytes. */
export function drawLog(seed: number, bytes: number): readonly string[] {
  const random = new Random(seed);
  const unit = Array.from({ length: 1 + random.int(3) }, () => random.pick(PIECES)).join('');
  const line = random.pick(STARTS) + unit.repeat(bytes / unit.length) + random.pick(PIECES);
  return [random.pick(BEFORE), line];
}

/** Does all that verdicts and reports do with a log. */
export function readAll(log: readonly string[]) {
  const entries = listEntries(log).map((entry) => ({
    ...splitLine(entry.line),
    kind: entry.findKind(undefined),
    lines: entry.lines,
    stack: entry.stack,
  }));
  const end = { what: '', hasExited: true, output: log };
  return {
    entries,
    uncaught: findUncaught(log, 101),
    words: [1, 134].map((code) => readLastWords(log, code)),
    symptom: nameCrash('failed restart', end, undefined),
  };
}

/**
 * @returns how many logs it has tried
 * @throws Error for the first log whose time grows faster than its bytes
 */
export function fuzzLogs(first: number, forMs: number): number {
  const endMs = performance.now() + forMs;
  let seed = first;
  for (; performance.now() < endMs; seed++) {
    // A pause of the process does not come twice.
    if (!growsFast(seed) || !growsFast(seed)) continue;
    throw new Error(`the time of seed ${seed} is not linear: ${JSON.stringify(drawLog(seed, 40))}`);
  }
  return seed - first;
}

function growsFast(seed: number): boolean {
  const [shortMs = 0, longMs = 0] = [BYTES, GROWTH * BYTES].map((bytes) => {
    const [log, startMs] = [drawLog(seed, bytes), performance.now()];
    readAll(log);
    return performance.now() - startMs;
  });
  return longMs > Math.max(SLOW.leastMs, SLOW.factor * shortMs);
}
