import { expect, test } from 'vitest';
import { parseAllowedAddress } from './outside.ts';

test.each([
  ['Auth.Example.com:443', 'auth.example.com', 443],
  ['minio', 'minio', null],
  ['10.0.0.5', '10.0.0.5', null],
  ['10.0.0.0/8:5432', '10.0.0.0/8', 5432],
  ['[::1]:80', '::1', 80],
])('%s is an address', (text, host, port) => {
  expect(parseAllowedAddress(text)).toEqual({ host, port });
});

test.each([
  '',
  'https://a.example',
  'a:0',
  'a:65536',
  '10.0.0',
  '10.0.0.0/33',
  '*.example',
  "a' b",
  'a;b',
])("'%s' is none", (text) => {
  expect(parseAllowedAddress(text)).toBeNull();
});
