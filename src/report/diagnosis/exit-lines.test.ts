import { expect, test } from 'vitest';
import { chooseExitLines } from './exit-lines.ts';

/** The marked line begins with `>`. */
function choose(output: readonly string[]): readonly string[] {
  return chooseExitLines(output, false).map(({ text, isMarked }) => (isMarked ? `>${text}` : text));
}

const repeat = (length: number, make: (at: number) => string[]) =>
  Array.from({ length }, (_, at) => make(at)).flat();

test('Go: the panic and the frames below it, without those of the logger', () => {
  const lines = choose([
    'starting',
    'panic: a gap in the log',
    '',
    'goroutine 7 [running]:',
    'go.uber.org/zap.(*Logger).Panic()',
    '\t/zap/logger.go:1',
    ...repeat(9, (at) => [`main.step${at}()`, `\t/store/main.go:${at}`]),
  ]);
  expect(lines.slice(0, 2)).toEqual(['>panic: a gap in the log', 'main.step0()']);
  expect(lines.join()).not.toMatch(/zap|step8/);
});

test('Python: the last frames, which are the innermost', () => {
  const lines = choose([
    'Traceback (most recent call last):',
    ...repeat(9, (at) => [`  File "store.py", line ${at}, in step${at}`, `    step${at + 1}()`]),
    'ValueError: a torn record',
  ]);
  expect(lines.slice(-3)).toEqual([
    '  File "store.py", line 8, in step8',
    '    step9()',
    '>ValueError: a torn record',
  ]);
  expect(lines.join()).not.toContain('step0');
});

test('Java: the last cause with its own frames', () => {
  const lines = choose([
    'Exception in thread "main" java.lang.RuntimeException: cannot start',
    ...repeat(9, (at) => [`\tat store.Main.outer${at}(Main.java:${at})`]),
    'Caused by: java.io.IOException: a torn record',
    '\tat store.Log.read(Log.java:7)',
  ]);
  expect(lines.slice(-2)).toEqual([
    '>Caused by: java.io.IOException: a torn record',
    '  at store.Log.read(Log.java:7)',
  ]);
  expect(lines.join()).not.toContain('outer');
});

test('without a stack, the reason follows the lines before it', () => {
  const lines = choose([...repeat(20, (at) => [`read segment ${at}`]), 'FATAL bad checksum']);
  expect(lines).toEqual(['read segment 18', 'read segment 19', '>FATAL bad checksum']);
});

test('a line of JSON begins with its message, and its stack becomes lines', () => {
  const stacktrace = 'main.start\n\t/store/main.go:7';
  const entries = [
    { level: 'info', msg: 'closed', name: 'n1' },
    { level: 'fatal', msg: 'cannot start', error: 'a torn record', stacktrace },
  ];
  expect(choose(entries.map((entry) => JSON.stringify(entry)))).toEqual([
    '>cannot start: a torn record {"level":"fatal"}',
    'main.start',
    '  /store/main.go:7',
  ]);
});
