import fc from 'fast-check';
import { expect, it } from 'vitest';
import { randomCases } from '../../../checker/testing/random-cases.ts';
import { findLiteralSecrets } from '../../base/secrets/find-secrets.ts';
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
  ['a.sql', 'update locks set token = excluded.token'],
  ['a.sh', 'psql <<END\ncreate table locks (\n  token text not null\n);\nEND'],
  ['a.js', 'log("bad password: " + user.name + "!")'],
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

it.each([
  ['a.yaml', 'password: first;second # x', 'first;second'],
  ['a.yaml', 'password: two words\nuser: a', 'two words'],
  ['a.conf', 'Password=first;Server=db', 'first'],
  ['a.json', `{"password": "it's \\"so\\""}`, `it's \\"so\\"`],
  ['a.sql', "CREATE SUBSCRIPTION a CONNECTION 'password=first user=a';", 'first'],
])('the secret of %s ends where its value does: %s', (file, text, value) => {
  expect(findLiteralSecrets(file, text).map(([, found]) => found)).toEqual([value]);
});

/** Cleans one file of a store that has this password, and shows `*` in its place. */
function cleanFile(password: string, path: string, text: string): string {
  return new Redactor({ secrets: [['PASSWORD', password]], folders: [], sources: [{ path, text }] })
    .cleanSource(text, path)
    .replaceAll(`\${PASSWORD}`, '*');
}

it.each([
  ['test', 'a.yaml', 'test: redis-cli -a * ping && npm test && cp -a test b'],
  ['test', 'a.sh', 'test -f test/a && mysql -utest -p* && curl -u test:* h'],
  ['test', 'a.sh', 'PASSWORD_OF_APP=* run test --requirepass \\\n  * --port 1'],
  ['admin', 'a.js', "auth('admin', '*'); open({ user: 'admin', password: '*' }, 'a://admin:*@h')"],
  ['password', 'a.js', "const password = '*'; auth(password); open({ password: password })"],
  ['locks', 'a.sql', "create table locks (a int); create user a password '*';"],
  ['pg_isready', 'a.sh', 'pg_isready -q\nPGPASSWORD=* psql'],
  ['5432', 'a.js', "open(5432, 'a://h:5432', { password: '*' })"],
  ['swordfish', 'a.sh', './start * 6379 # log in with *.\nAUTH=neo4j/*'],
  ['k3j9x7f2q', 'a.yaml', 'tokens: { *: admin }\nurl: /hooks/*/a'],
])('the password %s is replaced only as a value of %s: %s', (password, path, expected) => {
  expect(cleanFile(password, path, expected.replaceAll('*', password))).toBe(expected);
});

it('a password that is a word of the records changes only the texts in them', () => {
  const words = new Redactor({ secrets: [['PASSWORD', 'docker']], folders: [] });
  const record = { cluster: 'docker', password: 'docker', error: 'refused docker' };
  expect(JSON.parse(words.cleanJson(JSON.stringify(record)))).toEqual({
    cluster: 'docker',
    password: `\${PASSWORD}`,
    error: `refused \${PASSWORD}`,
  });
});

const CASES = randomCases(300, 1);

it(`a hidden text survives in none of its encodings: ${CASES.title}`, () => {
  const toJson = (text: string) => JSON.stringify(text).slice(1, -1);
  const toCode = (character: string) => character.charCodeAt(0).toString(16).padStart(4, '0');
  const encoders = fc.constantFrom<(text: string) => string>(
    (text) => text,
    toJson,
    encodeURIComponent,
    (text) => new URLSearchParams({ text }).toString().slice('text='.length),
    (text) => text.replaceAll(/\W/g, (character) => `\\u${toCode(character)}`),
    (text) => text.replaceAll(/[&<>"']/g, (character) => `&#${character.charCodeAt(0)};`),
    ...['', 'a:', 'app:', 'root:'].map(
      (user) => (text: string) => Buffer.from(user + text).toString('base64'),
    ),
  );
  const texts = fc
    .string({ unit: 'grapheme' })
    .chain((rare) => fc.string().map((plain) => `made${rare}${plain}up`));
  const property = fc.property(texts, encoders, (text, encode) => {
    const hiding = new Redactor({ secrets: [], folders: [], hidden: [text] });
    const line = `a ${encode(text)} b`;
    for (const clean of [
      hiding.cleanRecord(line),
      JSON.parse(hiding.cleanJson(JSON.stringify(line))),
    ])
      expect(clean).toMatch(/^a \$\{HIDDEN_1_SECRET(_IN_BASE64)?\} b$/);
  });
  fc.assert(property, CASES);
});
