import { writeFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { workInTemporaryFolder } from '../../cli/testing/command.ts';
import { Redactor } from './redactor.ts';
import { listSuspectLines } from './review.ts';

workInTemporaryFolder();

const redactor = new Redactor({ secrets: [['PASSWORD', 'test']], folders: [], hidden: ['4711'] });

async function review(file: string, text: string): Promise<readonly number[]> {
  writeFileSync(file, text);
  const [sources, records] = file.endsWith('.log') ? [[], [file]] : [[file], []];
  return (await listSuspectLines('.', { sources, records }, redactor)).map(({ line }) => line);
}

it.each([
  ['a.js', "db.createUser({ user: 'app', pwd: 'plum' })"],
  ['a.js', "const headers = { Authorization: 'Bearer plum' }"],
  ['a.js', "open('app', 'test')"],
  ['a.sql', "CREATE USER app IDENTIFIED BY 'plum';"],
  ['a.xml', '<password>plum</password>'],
  ['a.xml', '<property name="password" value="plum"/>'],
  ['a.acl', 'user app on >plum ~* +@all'],
  ['a.sh', 'mysqladmin -uapp -pplum ping'],
  ['a.conf', 'sentinel auth-pass store plum'],
  ['a.yaml', 'NEO4J_AUTH: neo4j/plum'],
  ['a.yaml', 'ADMIN: madeUp1Xq7Lr'],
  ['a.log', 'GENERATED ROOT PASSWORD: plum'],
  ['a.log', 'A temporary password is generated for root: plum'],
  ['a.log', 'cannot reach postgres://app:plum@n2/app'],
  ['a.log', '{"pin":4711}'],
])('a line of %s is listed: %s', async (file, text) => {
  expect(await review(file, `first\n${text}\n`)).toEqual([2]);
});

it.each([
  ['a.js', 'open({ password: options.password, token })'],
  ['a.yaml', `PASSWORD: "\${PASSWORD}"\nURL: pg://app:\${PASSWORD}@db:5432\nauth: false`],
  ['a.yaml', 'test: [CMD, ping]\nPEERS: http://n1:2380,http://n2:2380'],
  ['a.log', '{"prevLogIndex":7,"value":"x7Qa9zK2mB"}'],
  ['a.log', 'password authentication failed for user "app"'],
  ['a.log', '{"caller":"auth/store.go:11","member":"8e9e05c52164694d","key":"k1"}'],
])('no line of %s is listed: %s', async (file, text) => {
  expect(await review(file, text)).toEqual([]);
});

it('a log is listed where each value first appears', async () => {
  const lines = ['token=plum', 'again token=plum', 'token=1000', 'token=1001', 'secret=1002'];
  expect(await review('a.log', lines.join('\n'))).toEqual([1, 3, 5]);
});

it('a UUID in a log is listed only if a label calls it a secret', async () => {
  const id = '7f3b2a10-9c4d-4e5f-8a6b-1c2d3e4f5a6b';
  expect(await review('a.log', `login of session ${id} took 3 ms\ntoken: ${id}\n`)).toEqual([2]);
});
