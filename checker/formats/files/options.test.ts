import { expect, test } from 'vitest';
import { chooseConsistency, chooseModel } from './options.ts';

test('an initial value that does not fit the model is refused, and the option is named', async () => {
  expect(await chooseModel('-', { initialValue: 42 })).toMatchObject({ name: 'cas-register' });
  await expect(chooseModel('-', { model: 'counter', initialValue: 'x' })).rejects.toThrow(
    '--initial-value: expected the initial value to be a whole number, got "x" (model counter)',
  );
});

test('unknown initial values are refused by name where they cannot be checked', async () => {
  const any = { isInitialUnknown: true };
  await expect(chooseModel('-', { ...any, stream: true })).rejects.toThrow('Leave out --stream');
  await expect(chooseModel('-', { ...any, model: 'semaphore' })).rejects.toThrow(
    "--initial-value: model 'semaphore' has no",
  );
  expect(() => chooseConsistency('-', any)).toThrow('--initial-value any is not for transactions');
  expect(() => chooseConsistency('-', { initialValues: {} })).toThrow(
    '--initial-values is not for',
  );
});
