import { expect, it } from 'vitest';
import { findLiteralSecrets } from './find-secrets.ts';
import { Redactor } from './redactor.ts';

it.each([
  ['a.conf', 'requirepass hunter2'],
  ['a.yaml', 'command: redis-server --requirepass hunter2'],
  ['a.yaml', 'command: [server, "--password", "hunter2"]'],
  ['a.yaml', 'command:\n  - --pass\n  - hunter2'],
  ['a.yaml', `A: \${DB_PASSWORD:-hunter2}`],
  ['a.json', '{"apiKey":"hunter2"}'],
  ['a.sql', "CREATE USER a WITH PASSWORD 'hunter2';"],
  ['a.js', "connect({ password: 'hunter2' })"],
  ['a.js', "connect('redis://:hunter2@db')"],
  ['a.js', "const a = process.env.DB_PASSWORD ?? 'hunter2'"],
])('%s has a secret in: %s', (file, text) => {
  expect(findLiteralSecrets(file, text).map(([, value]) => value)).toEqual(['hunter2']);
});

it.each([
  ['a.js', 'connect({ password: options.password, key: "k123" })'],
  ['a.go', 'token := "identifier"'],
  ['a.yaml', `PASSWORD: \${PASSWORD:?missing}`],
  ['a.yaml', 'secret: /run/secrets/one'],
  ['a.conf', '# the password must be long'],
  ['a.conf', 'proxy_pass backend;'],
])('%s has no secret in: %s', (file, text) => {
  expect(findLiteralSecrets(file, text)).toEqual([]);
});

const redactor = new Redactor({
  secrets: [['PIN_SECRET', '12345678']],
  folders: [
    ['/srv/my work', 'store'],
    ['/data', 'store'],
  ],
});

it('masking JSON changes no number', () => {
  expect(
    JSON.parse(redactor.cleanJson('{"time":12345678,"error":"12345678\\n/srv/my work/a"}')),
  ).toEqual({ time: 12345678, error: `\${PIN_SECRET}\nstore/a` });
});

it('paths of this and of other machines go, and those of containers stay', () => {
  expect(
    redactor.cleanRecord('file:///srv/my%20work/a.js file:///ci/job/b.js /home/ann/c /data/db'),
  ).toBe('store/a.js b.js ~/c /data/db');
});

it('a binary file keeps its length, unless it has a secret', () => {
  expect(redactor.cleanBinary(Buffer.from('\0/srv/my work/a.go'))?.toString()).toBe(
    '\0/___________/a.go',
  );
  expect(redactor.cleanBinary(Buffer.from('a12345678'))).toBeNull();
});
