import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { fillInSecrets, isSameCommand, moveSecretsToEnvironment } from './command.ts';

beforeEach(() => {
  vi.stubEnv('DB_PASSWORD', 'made$up-1');
  vi.stubEnv('OTHER_PASSWORD', 'postgres');
});
afterEach(() => {
  vi.unstubAllEnvs();
  for (const name of ['TOKEN', 'URL_PASSWORD', 'PASSWORD'])
    delete process.env[`SPLITBRAIN_${name}`];
});

test.each([
  ["./n --login 'made$up-1'", "./n --login '<DB_PASSWORD>'"],
  ['./n postgres --password postgres', './n postgres --password <OTHER_PASSWORD>'],
  ['TOKEN=made-up-2 ./n', 'TOKEN=<SPLITBRAIN_TOKEN> ./n'],
  ['./n --password=swordfish', './n --password=<SPLITBRAIN_PASSWORD>'],
  ['./n pg://me:made-up-3@db', './n pg://me:<SPLITBRAIN_URL_PASSWORD>@db'],
  ['./n --token ring --password "$DB_PASSWORD"', './n --token ring --password "$DB_PASSWORD"'],
])('%s is stored as %s, and starts as it was typed', (typed, stored) => {
  const masked = moveSecretsToEnvironment(typed);
  expect(masked.replaceAll(/\$\{env:(\w+)\}/g, '<$1>')).toBe(stored);
  expect(moveSecretsToEnvironment(masked)).toBe(masked);
  expect(fillInSecrets(masked)).toBe(typed);
  expect(isSameCommand(typed, masked)).toBe(true);
  expect(isSameCommand(`${typed} --fast`, masked)).toBe(false);
});

test('a stored command names the variable that it lacks', () => {
  expect(() => fillInSecrets(`./n \${env:NEVER_SET_TOKEN}`)).toThrow('Set NEVER_SET_TOKEN');
});
