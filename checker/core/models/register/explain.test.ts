import { expect, test } from 'vitest';
import { check } from '../../../check.ts';
import { historyOf } from '../../../testing/histories/history-of.ts';

function getExplanation(text: string): string | undefined {
  return check(historyOf(text), 'cas-register', { engines: [] }).counterexample?.explanation;
}

test('a stale read: names the operation that had replaced the value, and when it had finished', () => {
  const text = `
    0 1100 1110 write 7
    2 1150 1181 write 9
    4 1190 1204 read 7`;
  expect(getExplanation(text)).toBe(
    'process 4 read 7 from x (called at 1.190 s, answered at 1.204 s), but 7 had already been overwritten: write(9) by process 2 finished at 1.181 s, and nothing wrote 7 again.',
  );
});

test('a write of null is called a delete', () => {
  expect(getExplanation('0 1 2 write 7 \n 2 3 4 write null \n 4 5 6 read 7')).toContain(
    'but 7 had already been deleted: delete by process 2 finished at 0.004 s',
  );
  expect(getExplanation('0 1 2 write null \n 2 3 4 write 7 \n 4 5 6 read null')).toContain(
    'but write(7) by process 2 had finished at 0.004 s, and nothing deleted x again.',
  );
});

test('a later write of the same value does not explain an earlier read', () => {
  const text = `
    0 1 2 write 7
    2 3 4 write 9
    4 5 6 read 7
    0 7 8 write 7`;
  expect(getExplanation(text)).toContain('and nothing wrote 7 again before the answer.');
});

test('a read of a value that was never written, whose write failed, or that was written later', () => {
  expect(getExplanation('1 10 20 read 5')).toBe(
    'process 1 read 5 from x (called at 0.010 s, answered at 0.020 s), but 5 was never written.',
  );
  expect(getExplanation('0 1 2 write 5 fail \n 1 10 20 read 5')).toContain(
    'but 5 was never written, unless write(5) by process 0 took effect, which is recorded as fail. After a timeout, record info: it may have happened.',
  );
  expect(getExplanation('1 10 20 read 5 \n 0 30 40 write 5')).toContain(
    'but 5 was written only later: write(5) by process 0 was called at 0.030 s.',
  );
});

test('a read of a value that only a failed cas would have set', () => {
  const text = '0 1 3 write 4 \n 1 2 4 cas 4 5 fail \n 2 5 6 read 5';
  expect(getExplanation(text)).toContain(
    'but 5 was never written, unless cas(4→5) by process 1 took effect, which is recorded as fail. After a timeout,',
  );
  // The first attempt succeeds, and the second one finds the new value.
  expect(getExplanation(text.replace('fail', 'mismatch'))).toContain(
    'cas(4→5) by process 1 took effect, which is recorded as fail ("mismatch"). If the client had repeated it,',
  );
  expect(getExplanation(text.replace('cas 4 5', 'cas 3 5'))).toMatch(/but 5 was never written\.$/);
});

test('a read of a value that a cas had found and replaced, while it was still being written', () => {
  expect(getExplanation('0 1 5 write 1 \n 1 3 6 cas 1 4 \n 2 7 8 read 1')).toContain(
    'but 1 had already been overwritten: cas(1→4) by process 1 finished at 0.006 s, and nothing wrote 1 again.',
  );
});

test('a read that returns an older value than a previous read, during one write', () => {
  const text = `
    0 1 9000 write 1
    1 10 20 read 1
    2 30 40 read null`;
  expect(getExplanation(text)).toContain(
    'read null from x (called at 0.030 s, answered at 0.040 s), but process 1 had already read 1 at 0.020 s, and nothing set the value back to null.',
  );
});

test('two successful cas from a value that was written once', () => {
  const text = `
    0 1 2 write 1
    1 10 20 cas 1 2
    2 10 30 cas 1 3`;
  expect(getExplanation(text)).toBe(
    '2 cas from 1 on x succeeded (cas(1→2) by process 1, answered at 0.020 s; cas(1→3) by process 2, answered at 0.030 s), but x was set to 1 at most once.',
  );
});

test('a cas that failed although the register held the compared value', () => {
  expect(getExplanation('0 1 2 write 1 \n 1 10 20 cas 1 2 mismatch')).toBe(
    "process 1's cas(1→2) on x was answered with a mismatch (called at 0.010 s, answered at 0.020 s), but x should have held 1: write(1) by process 0 had finished at 0.002 s, and nothing replaced 1 before the answer.",
  );
  expect(getExplanation('1 10 20 cas null 2 mismatch')).toContain(
    'but nothing had been written: x still held null.',
  );
});

test('close times are shown with enough decimals to differ', () => {
  const text = `
    0 1.0001 1.0002 write 1
    1 1.0003 1.0004 read null`;
  expect(getExplanation(text)).toContain('called at 0.001000300 s');
});

test('if the intervals alone prove nothing, the operations are listed', () => {
  const text = `
    0 1 90 write 1
    1 1 90 write 2
    2 10 20 read 1
    2 30 40 read 2
    2 50 60 read 1`;
  expect(getExplanation(text)).toBe(
    'no order explains the answers of these 5 operations on x: write(1) by process 0 (called at 0.001 s, answered at 0.090 s); write(2) by process 1 (called at 0.001 s, answered at 0.090 s); read by process 2 (called at 0.010 s, answered ok 1 at 0.020 s); read by process 2 (called at 0.030 s, answered ok 2 at 0.040 s); read by process 2 (called at 0.050 s, answered ok 1 at 0.060 s).',
  );
});
