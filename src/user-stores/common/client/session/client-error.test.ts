import { expect, test } from 'vitest';
import { rememberSecrets } from '../../../../base/secrets/known-secrets.ts';
import { errorText, RefusedError } from './client-error.ts';

test('an error is one line, with its cause', () => {
  expect(errorText(new Error('first\nsecond'))).toBe('first');
  const cause = Object.assign(new Error('long'), { code: 'ECONNREFUSED' });
  expect(errorText(new TypeError('fetch failed', { cause }))).toBe('fetch failed: ECONNREFUSED');
  const refused = { cause: new RefusedError('not listed') };
  expect(errorText(new TypeError('fetch failed', refused))).toBe('fetch failed: not listed');
  expect(errorText(undefined)).toBe('undefined');
  expect(errorText(new Error('')).length).toBeGreaterThan(0);
  expect(errorText(new Error('x'.repeat(1000)))).toHaveLength(200);
});

test('a bug in the client is reported with its file and line', () => {
  let text = '';
  try {
    (undefined as unknown as { value: number }).value;
  } catch (error) {
    text = errorText(error);
  }
  expect(text).toMatch(/^Cannot read properties of undefined .* \(client-error\.test\.ts:\d+\)$/);
});

test('a secret is masked before the error is shortened', () => {
  rememberSecrets([['ADMIN', 'made-up-password']]);
  expect(errorText(new Error(`${'x'.repeat(190)} made-up-password`))).toMatch(/x \$.ADMIN.$/);
  expect(errorText(new Error('no', { cause: new Error('made-up-password') }))).toMatch(/^no: \$/);
});

test('an error that the checker reads is never masked', () => {
  rememberSecrets([['PASSWORD', 'mismatch']]);
  expect(errorText(new Error('mismatch'))).toBe('mismatch');
});
