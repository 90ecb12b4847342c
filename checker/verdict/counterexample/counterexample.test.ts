import { expect, test } from 'vitest';
import { check } from '../../check.ts';
import { casRegister } from '../../core/models/register/registers.ts';
import { engines } from '../../faster/engines/index.ts';
import { subjectsOf } from '../../testing/brute-force/subjects.ts';
import { historyOf } from '../../testing/histories/history-of.ts';
import { syntheticHistory, withStaleRead } from '../../testing/histories/synthetic.ts';
import { stream } from '../../testing/trials/stream-trial.ts';
import { confirm } from './confirm.ts';
import { minimize } from './minimize.ts';
import { isRefuted } from './refute.ts';

test('an operation that was still running at the violation is no culprit', () => {
  // The cas saw the 1 that was written after the read had returned.
  const history = historyOf('0 0 2 read 1 \n 1 1 5 cas 1 1 \n 2 3 4 write 1');
  const read = { violatingOperation: 0, culprits: [0], minimal: true };
  for (const options of [{}, { engines: [] }]) {
    const { counterexample } = check(history, 'cas-register', options);
    expect(counterexample).toMatchObject(read);
    expect(counterexample?.explanation).toContain(
      '1 was written only later: write(1) by process 2',
    );
    const { violation } = stream(history, 'cas-register', options);
    expect(violation?.counterexample).toMatchObject(read);
  }
});

test('reduces a long history to a few operations, after the search and after an engine', () => {
  const plan = { operations: 4_000, clients: 8, keys: 1, infoPerMille: 5, seed: 5 };
  const history = withStaleRead(syntheticHistory(plan));
  for (const options of [{}, { engines: [] }]) {
    // The default of two seconds is too short on a busy machine.
    const limits = { ...options, minimizingMs: 60_000 };
    const { counterexample } = check(history, 'cas-register', limits);
    expect(counterexample).toMatchObject({ minimal: true, refutedBy: 'brute force' });
    expect(counterexample?.culprits.length).toBeLessThan(6);
  }
});

test('keeps a long chain of cas', () => {
  const links = Array.from(
    { length: 12 },
    (_, n) => `0 ${4 * n} ${4 * n + 1} cas ${n || null} ${n + 1}`,
  );
  const { counterexample } = check(
    historyOf([...links, '1 60 61 read 3'].join('\n')),
    'cas-register',
  );
  expect(counterexample).toMatchObject({ minimal: true });
  expect(counterexample?.culprits).toHaveLength(5);
});

test('if the time runs out, returns the smallest result so far as not minimal', () => {
  const plan = { operations: 300, clients: 5, keys: 1, infoPerMille: 0, seed: 5 };
  const [subject] = subjectsOf(withStaleRead(syntheticHistory(plan)));
  if (subject === undefined) throw new Error('expected one key');
  let looks = 12;
  const canContinue = () => looks-- > 0;
  const means = {
    model: casRegister,
    engines,
    subject,
    memoryLimitBytes: 1e8,
    hasTime: () => true,
    canContinue,
  };
  const least = minimize(subject.operations, means);
  expect(least.minimal).toBe(false);
  expect(least.operations.length).toBeGreaterThan(3);
  expect(least.operations.length).toBeLessThan(300);
  expect(isRefuted(least.operations, { ...means, canContinue: () => true })).toBe(true);
});

test('throws if the culprits have an order', () => {
  const [subject] = subjectsOf(historyOf('0 1 2 write 1 \n 1 3 4 read 1'));
  if (subject === undefined) throw new Error('expected one key');
  const means = {
    model: casRegister,
    engines,
    subject,
    memoryLimitBytes: 1e8,
    hasTime: () => true,
    canContinue: () => true,
  };
  const least = { operations: subject.operations, minimal: true };
  expect(() => confirm(subject.operations, least, 'zones', means)).toThrow(
    'internal error: operations 0, 2 were refuted, but not by brute force',
  );
});

test.each(['etcd-log', 'knossos-cas-register'])(
  '%s: the writes that do not matter are removed',
  (name) => {
    const text = '0 1 2 write 1 \n 0 3 4 write 2 \n 1 5 6 write 3 \n 1 7 8 read 3 \n 0 9 10 read 2';
    const { counterexample } = check(historyOf(text), name, { engines: [] });
    expect(counterexample).toMatchObject({ minimal: true, culprits: [2, 4, 8] });
  },
);

test.each([
  ['wording', 'explain', 0],
  ['minimizing', 'relevant', 1],
] as const)('a violation stands if %s fails', (_, hint, goodCalls) => {
  let calls = 0;
  const fail = (operations: unknown) => {
    if (calls++ < goodCalls) return operations;
    throw new RangeError('too deep');
  };
  const history = historyOf('0 1 2 write 1 \n 1 3 4 read 2');
  const { verdict, counterexample } = check(history, { ...casRegister, [hint]: fail });
  expect(verdict).toBe('violation');
  expect(counterexample?.violatingOperation).toBe(2);
  expect(counterexample?.explanation).toMatch(/certain, but explaining it failed: too deep/);
});

test('of two answers at the same time, the one that the culprits and the sentence tell of is blamed', () => {
  const history = historyOf('0 1 3 write 2 \n 1 4 5 write 1 \n 2 6 8 read 2 \n 3 6 8 cas 3 2');
  const { counterexample } = check(history, 'cas-register');
  const blamed = history[counterexample?.violatingOperation ?? -1];
  expect(counterexample?.culprits).toContain(blamed?.index);
  expect(counterexample?.explanation).toMatch(new RegExp(`^process ${blamed?.process}\\b`));
});

test('the writes before the one that a failed cas missed are no culprits', () => {
  const writes = Array.from({ length: 40 }, (_, at) => `0 ${2 * at} ${2 * at + 1} write ${at}`);
  const history = historyOf([...writes, '1 90 91 cas 39 0 mismatch'].join('\n'));
  expect(check(history, 'cas-register').counterexample).toMatchObject({
    culprits: [78, 80],
    minimal: true,
  });
});

test('an unanswered read does not keep the explanation of a counter from ending', () => {
  const history = historyOf(
    '0 0 7 add 1 \n 1 1 2 add 3 fail \n 2 3 4 read 3 \n 3 6 9 read null info \n 4 6 7 add 2',
  );
  expect(check(history, 'counter').counterexample?.explanation).toContain('unless add(3)');
});
