import { expect, test } from 'vitest';
import { judgeExit } from './exits/judge-exit.ts';
import { blameUncaught, findLastWords, findUncaught } from './uncaught.ts';

const NODE = `file:///a.mjs:1
  throw new TypeError('no leader');
        ^

TypeError: no leader
    at main (file:///a.mjs:1:26) {
  code: 3
}

Node.js v20.20.2`;
const GO = `panic: runtime error: invalid memory address or nil pointer dereference
[signal SIGSEGV: segmentation violation code=0x1 addr=0x0 pc=0x47a742]

goroutine 7 [running]:
main.(*Server).vote(0x0, {0x49255d?, 0x3})
\t/a.go:2 +0x2
created by main.main in goroutine 1
\t/a.go:9 +0x6c`;
const RUST = `thread 'main' (14891) panicked at a.rs:1:44:
no leader
note: run with \`RUST_BACKTRACE=1\` environment variable to display a backtrace`;
const PYTHON = `Traceback (most recent call last):
  File "a.py", line 5, in <module>
    f()
  File "a.py", line 3, in f
    raise ValueError("no leader")
ValueError: no leader`;
const JAVA = `Exception in thread "main" java.lang.IllegalStateException: no leader
\tat A.main(A.java:1)
Caused by: java.lang.Error: y
\t... 1 more`;

function blame(log: string, exitCode: number): string | null {
  const uncaught = findUncaught(`started\n${log}\n`.split('\n'), exitCode);
  const isBlamed = uncaught && judgeExit({ code: exitCode, log: [], uncaught }).kind === 'finding';
  return isBlamed ? blameUncaught(1, 'n1', uncaught).message : null;
}

test.each([
  ['Node', NODE, 1, /^n1 ended with TypeError: no leader\n {4}at main .*\}$/s],
  ['npm start', `${NODE}\nnpm error code 1`, 1, /^n1 ended with TypeError/],
  ['Go', GO, 2, /^n1 ended with panic: runtime error: .*a\.go:9/s],
  ['go run', `${GO}\nexit status 2`, 1, /^n1 ended with panic: /],
  ['Rust', RUST, 101, /^n1 ended with panic: no leader\nthread 'main' .* a\.rs:1:44/],
  ['Python', PYTHON, 1, /^n1 ended with ValueError: no leader\nTraceback.*line 3/s],
  ['Java', JAVA, 1, /^n1 ended with java.lang.IllegalStateException: no leader\n.*A\.java:1/s],
])('what %s prints for an uncaught exception blames the node', (_, log, exitCode, message) => {
  expect(blame(log, exitCode)).toMatch(message);
  expect(blame(log, 0)).toBeNull();
});

test.each([
  ...[NODE, GO, RUST, PYTHON, JAVA].map((log) => `${log}\nserving\ngiving up`),
  GO.replace('main.(*Server)', 'runtime/debug.Stack()\nmain.(*Server)'),
  PYTHON.replace('<module>', 'handle'),
  `${PYTHON}\n  giving up`,
  'Error: no licence\n    at main (a.js:1:1)',
  'panic: not from Go',
  '',
])('an exception that the program survived or handled does not: %#', (log) => {
  expect([1, 2, 101].map((exitCode) => blame(log, exitCode))).toEqual([null, null, null]);
});

test.each([
  'ENOSPC: write',
  'java.lang.OutOfMemoryError: Java heap space',
  'runtime: out of memory',
  'memory allocation of 8 bytes failed',
  'accept: too many open files',
  'sync wal: input/output error',
  'EACCES: only the data folder is simulated',
  'operation not supported on this platform',
])("'%s' may be the fault of the machine", (reason) => {
  expect(blame(NODE.replace('TypeError: no leader', `Error: ${reason}`), 1)).toBeNull();
});

test('a long stack is shown with both ends', () => {
  const lines = blame(`${GO}${'\nmain.f()\n\t/a.go:1'.repeat(200)}\nmain.main()`, 2)?.split('\n');
  expect(lines).toHaveLength(41);
  expect(lines?.at(-1)).toBe('main.main()');
});

test.each([
  [['starting', 'FATAL: bad checksum', 'bye', ''], ': FATAL: bad checksum'],
  [['{"level":"fatal","error":"crc \\"a\\"","stacktrace":"main"}'], ': crc \\"a\\"'],
  [['starting', 'bye'], ': bye'],
  [[], ''],
])('the last words of %j are %j', (log, words) => {
  expect(findLastWords(log, 1)).toBe(words);
});
