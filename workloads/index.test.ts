import { describe, expect, test } from 'vitest';
import { UsageError } from '../src/base/errors.ts';
import { workloadByName } from './list.ts';
import { register } from './register/register.ts';

describe('workloadByName', () => {
  test('finds a workload', () => {
    expect(workloadByName('register')).toBe(register);
  });

  test('refuses an unknown name with a suggestion and a list', () => {
    expect(() => workloadByName('registre')).toThrow(UsageError);
    expect(() => workloadByName('registre')).toThrow(
      /Did you mean 'register'\? Choose from register/,
    );
  });
});
