import { expect, test } from 'vitest';
import { check } from '../../check.ts';
import { historyOf } from '../../testing/histories/history-of.ts';

/** Some operations in a row, each by a process of its own. Errors come after `fail`. */
function hintFor(...operations: readonly string[]): string | undefined {
  const lines = operations.map((text, i) => {
    return `${i} ${2 * i + 1} ${2 * i + 2} ${text.replace(/ fail .*/, ' fail')}`;
  });
  const history = historyOf(lines.join('\n')).map((event) => {
    const error = / fail (.*)/.exec(operations[Number(event.process)] ?? '')?.[1];
    return event.type === 'fail' && error !== undefined ? { ...event, error } : event;
  });
  const { verdict, counterexample } = check(history, 'cas-register');
  expect(verdict).toBe('violation');
  return /, unless (.*)/.exec(counterexample?.explanation ?? '')?.[1];
}

test('names the failed operation that explains the violation, not mismatches before it', () => {
  const before = ['cas 1 4 mismatch', 'cas 0 1 mismatch', 'cas 0 4 mismatch', 'write 0'];
  expect(hintFor(...before, 'cas 0 4 fail aborted', 'read 4')).toBe(
    'cas(0→4) by process 4 took effect, which is recorded as fail ("aborted"). After a timeout, record info: it may have happened.',
  );
  expect(hintFor(...before, 'read 4')).toBeUndefined();
});

test('does not suspect an operation that was never sent', () => {
  expect(hintFor('write 0', 'write 4 fail no connection: timeout', 'read 4')).toBeUndefined();
});

test('of several that explain it, names the last one', () => {
  const history = ['write 4 fail timeout', 'write 4 fail timeout', 'write 0', 'read 0', 'read 4'];
  expect(hintFor(...history)).toContain('write(4) by process 1 took effect');
});

test('a cas that failed without an error explains only what came right after it', () => {
  expect(hintFor('write 4', 'write 0', 'cas 0 4 fail', 'write 1', 'read 4')).toBeUndefined();
});

test('says of each operation what is recorded', () => {
  expect(hintFor('write 2', 'write 0 fail no leader', 'cas 0 5 mismatch', 'read 5')).toBe(
    'write(0) by process 1, recorded as fail ("no leader"), and cas(0→5) by process 2, recorded as fail ("mismatch"), took effect. If the client had repeated them, record info: they may have happened.',
  );
});
