import { randomBytes } from 'node:crypto';
import {
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  symlinkSync,
  truncateSync,
  writeFileSync,
} from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { execa } from 'execa';
import { expect, it } from 'vitest';
import { parse } from 'yaml';
import { packageFolder } from '../../base/package-folder.ts';
import { makeClaimReproducer } from '../../nightly/bugs/reproducers.ts';
import { bugLine, makeCount, nightOf } from '../../nightly/testing/nights.ts';
import { violationRun } from '../../report/testing/bad-runs.ts';
import type { RunConfig } from '../../run/plan/config.ts';
import type { ShareFile } from '../../share/contents.ts';
import { isFile } from '../../systems/find-definition.ts';
import { command, workInTemporaryFolder } from '../testing/command.ts';
import { commandHere } from '../testing/command-here.ts';

workInTemporaryFolder();

const read = (file: string) => readFileSync(file, 'utf8');
const listFiles = (folder: string) =>
  readdirSync(folder, { recursive: true })
    .map(String)
    .filter((name) => isFile(join(folder, name)))
    .sort();

function write(folder: string, files: Readonly<Record<string, unknown>>): void {
  for (const [name, content] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(
      join(folder, name),
      typeof content === 'string' ? content : `${JSON.stringify(content)}\n`,
    );
  }
}

/** Writes the records of a failed run of the store `kv`. */
function writeRun(folder: string, store: string, change: Partial<RunConfig> = {}): void {
  const { run, verdict, events } = violationRun({ operations: 600 });
  const system = {
    name: 'kv',
    abilities: [],
    evidence: [],
    nodeNames: ['kv1', 'kv2', 'kv3', 'kv4', 'kv5'],
  };
  const target = ['--system', resolve(store)];
  write(folder, {
    'run.json': {
      ...run,
      target,
      command: `npx splitbrain run ${target.join(' ')}`,
      config: { ...run.config, cluster: 'docker', system, ...change },
    },
    'verdict.json': verdict,
    'scenario.json': { name: 'drawn', steps: [{ id: 'f1', partition: 'leader' }] },
    'history.jsonl': events.map((event) => `${JSON.stringify(event)}\n`).join(''),
    'observations.jsonl': { type: 'start', traceNs: 0 },
    'docker/compose.json': { services: { kv1: { image: 'kv:1.2' } } },
  });
}

async function share(...args: string[]): Promise<ShareFile & { advice: string[] }> {
  const { stdout, stderr } = await commandHere('share', ...args, '--out', 'out', '--json');
  expect(stderr).toBe('');
  return JSON.parse(stdout);
}

it('a store in containers is copied with all that it names, but without secrets and local paths', async () => {
  write('.', { 'far/away/kv.conf': 'requirepass hush-conf\n', 'private.txt': 'hush-link' });
  write('project', {
    'test/splitbrain.yaml':
      'name: kv\ncompose: ../compose.yaml\nclient: ../lib/client.js\nknownBugs: { a: hush-tracker }\n',
    'compose.yaml': `services:
  kv1:
    extends: { file: base/compose.yaml, service: kv }
    image: kv:1.10
    env_file: kv.vars
    environment: { DB_PASSWORD: hush-literal, ADMIN: "\${ADMIN}", MODE: 1.10 }
    volumes: [${resolve('far/away/kv.conf')}:/kv.conf:ro, "\${PWD}/certs:/certs:ro", ./big:/big:ro, /etc/localtime:/etc/localtime:ro]
secrets:
  one: { file: one.txt }
`,
    'base/compose.yaml': 'services: { kv: { build: ../server } }',
    'server/Dockerfile': 'COPY . .',
    'server/main.go': 'package main',
    '.env': 'ADMIN=hush-dotenv',
    'kv.vars': 'LICENCE=hush-vars',
    'one.txt': 'hush-file\n',
    'certs/ca.pem': 'public',
    'certs/node.pem': `-----BEGIN PRIVATE KEY-----\nhush${'A'.repeat(40)}\n`,
    'server/binary': '',
    'big/data': '',
    'big/more': '',
    'lib/client.js': "import 'driver/sub'; import './wire.js'; throw new Error('never loaded');",
    'lib/wire.js': "new URL('./kv.proto', import.meta.url);",
    'lib/kv.proto': '',
    'lib/unused.js': '',
    'package.json': { name: 'hush-project', type: 'module' },
    'node_modules/driver/package.json': { name: 'driver', version: '3.1.4' },
  });
  truncateSync('project/server/binary', 21e6);
  for (const name of ['data', 'more']) truncateSync(`project/big/${name}`, 11e6);
  symlinkSync(resolve('private.txt'), 'project/server/link');
  writeRun('runs/a', 'project/test');
  write('runs/a/nodes', {
    '3.log': `1970-01-01T00:00:12Z login hush-dotenv hush-vars hush-file hush-conf hush-literal at ${resolve('project/lib/wire.js')}\n`,
    '3-data.tar.gz': 'hush-data',
  });
  const { needed, advice } = await share('runs/a');

  const page = read('out/run/report.html');
  const packed = gunzipSync(Buffer.from(/H4sI[^<]+/.exec(page)?.[0] ?? '', 'base64')).toString();
  expect(packed).toContain('at store/lib/wire.js');
  for (const text of [packed, ...listFiles('out').map((name) => read(`out/${name}`))]) {
    expect(text).not.toMatch(/hush-|hushAAA|test-folder-/);
  }
  expect(page.match(/(?<=<a href=")[^#][^"]*/g)).toEqual(['nodes/3.log']);
  expect(listFiles('out/store').join(' ')).toBe(
    'base/compose.yaml certs/ca.pem compose.yaml kv.vars lib/client.js lib/kv.proto lib/wire.js package.json server/Dockerfile server/main.go test/splitbrain.yaml',
  );
  expect(parse(read('out/store/compose.yaml'), { schema: 'failsafe' }).services.kv1).toMatchObject({
    environment: { DB_PASSWORD: `\${DB_PASSWORD}`, MODE: '1.10' },
    volumes: [
      '../store-2/kv.conf:/kv.conf:ro',
      './certs:/certs:ro',
      './big:/big:ro',
      '/etc/localtime:/etc/localtime:ro',
    ],
  });
  expect(JSON.parse(read('out/package.json')).dependencies.driver).toBe('3.1.4');
  expect(needed.map(({ name }) => name).join(' ')).toBe(
    'ADMIN DB_PASSWORD LICENCE store/server/binary store/big store/certs/node.pem store/one.txt REQUIREPASS store/server/link',
  );
  expect(read('out/issue.md')).toMatch(/^# kv 1\.2: .*No rate was measured/s);
  expect(advice.join()).toMatch(/shrink \S*runs\/a.*repeat \S*runs\/a/);
  expect(await execa('sh', ['out/repeat.sh'], { reject: false })).toMatchObject({
    exitCode: 64,
    stderr: 'Set the variable ADMIN: see README.md.',
  });
});

/** Writes a store with one service, and a failed run of it. */
function writeStore(name: string, service: string, files: Readonly<Record<string, unknown>>): void {
  write(name, {
    'splitbrain.yaml': 'name: kv\ncompose: compose.yaml\nclient: client.js',
    'compose.yaml': `services:\n  kv1: { ${service} }`,
    'client.js': '',
    ...files,
  });
  writeRun(`runs/${name}`, name);
}

it('suspect lines are printed without their text, and --hide removes a text from every file and name', async () => {
  writeStore('hiding', "volumes: ['./acme:/conf:ro']", {
    'acme/acme.sql': "-- for acme\nCREATE USER a IDENTIFIED BY 'plum/pie';",
  });
  const lines = ['ROOT PASSWORD: plum/pie', `acme plum%2Fpie ${btoa('a:plum/pie')}`];
  write('runs/hiding/nodes', {
    '3.log': lines.map((line) => `1970-01-01T00:00:12Z ERROR ${line}\n`).join(''),
    'acme.log': 'started\n',
  });
  const { stdout } = await commandHere('share', 'runs/hiding', '--out', 'out');
  expect(stdout).toMatch(/store\/acme\/acme\.sql:2 .*run\/nodes\/3\.log:1 /s);
  expect(stdout).not.toContain('plum');

  const hiding = ['--hide', 'plum/pie', '--hide', 'acme'];
  expect(await share(...hiding, 'runs/hiding')).toMatchObject({ review: [] });
  const base64 = /H4sI[^<]+/.exec(read('out/run/report.html'))?.[0] ?? '';
  const packed = gunzipSync(Buffer.from(base64, 'base64')).toString();
  expect(packed).toContain('HIDDEN_1_SECRET_IN_BASE64');
  const names = listFiles('out').filter((name) => name !== 'splitbrain.tgz');
  for (const text of [packed, ...names, ...names.map((name) => read(`out/${name}`))])
    expect(text.replace(base64, '')).not.toMatch(/plum|acme/);
  for (const text of ['', 'invoke']) {
    expect(await commandHere('share', 'runs/hiding', '--hide', text)).toMatchObject({
      exitCode: 64,
      stderr: expect.stringContaining('--hide'),
    });
  }
});

it('a secret is hidden before a value is abbreviated, so no part of it stays', async () => {
  writeStore('long', 'init: true', {});
  const secret = `quince${'-'.repeat(60)}medlar`;
  const history = read('runs/long/history.jsonl').replaceAll(
    /"value":(\d+)/g,
    `"value":"${secret}$1"`,
  );
  write('runs/long', { 'history.jsonl': history });
  await commandHere('report', 'runs/long');
  expect(read('runs/long/diagnosis.json')).toMatch(/quince-…/);
  await share('--hide', secret, 'runs/long');
  expect(read('out/issue.md')).toMatch(/✗ 2 .*HIDDEN_1/);
  for (const name of listFiles('out').filter((file) => file !== 'splitbrain.tgz'))
    expect(read(`out/${name}`)).not.toMatch(/quince|medlar/);
});

it('a build gets what its Dockerfile names and Docker would send, and the rest is asked for', async () => {
  writeStore('built', 'build: { context: app, args: { JAR: store } }', {
    '.gitignore': 'target\nlocal.conf',
    'app/.dockerignore': '\uFEFF*.dump\r\n**.tmp\r\nc++\r\ndata\r\n!data/seed.sql',
    'app/Dockerfile': `FROM kv\nARG JAR\nCOPY README.md \\\n  target/\${JAR}*.jar ./\nCOPY ["conf", "lost.txt", "/"]`,
    ...Object.fromEntries(
      'README.md NOTES.md a.dump A.DUMP c++/a.cc conf/.hidden/a conf/a.dump conf/a.tmp conf/local.conf data/real.sql data/seed.sql secrets/db.txt secrets/vault.go target/store-1.jar target/other.jar'
        .split(' ')
        .map((name) => [`app/${name}`, '']),
    ),
  });
  await execa('git', ['init', '-q'], { cwd: 'built' });
  await execa('git', ['add', '.'], { cwd: 'built' });
  const { needed } = await share('runs/built');
  expect(listFiles('out/store/app').join(' ')).toBe(
    '.dockerignore A.DUMP Dockerfile README.md conf/a.dump data/seed.sql secrets/vault.go target/store-1.jar',
  );
  expect(needed.map(({ name }) => name.replace('store/app/', '')).join(' ')).toBe(
    'secrets/db.txt conf/.hidden conf/local.conf lost.txt',
  );
});

it('an image that cannot be pulled is asked for, and a driver keeps its source', async () => {
  const drivers = ['public', 'forked', 'local', 'inner', '@ours/scoped'];
  writeStore('sources', "image: 'kv:1.2', pull_policy: never", {
    'client.js': drivers.map((name) => `import '${name}';`).join(''),
    '.npmrc': '@ours:registry=https://npm.example/',
    'package.json': {
      dependencies: { forked: 'git+https://me:hush@git.example/a.git', local: 'file:a.tgz' },
    },
    'package-lock.json': {
      packages: { 'node_modules/inner': { resolved: 'https://npm.example/inner.tgz' } },
    },
    ...Object.fromEntries(
      drivers.map((name) => [`node_modules/${name}/package.json`, { name, version: '1.0.0' }]),
    ),
  });
  const { needed, leftOut } = await share('runs/sources');
  expect(JSON.parse(read('out/package.json')).dependencies).toEqual({
    public: '1.0.0',
    forked: 'git+https://git.example/a.git',
    inner: 'https://npm.example/inner.tgz',
    splitbrain: 'file:splitbrain.tgz',
  });
  expect(
    needed
      .map(({ name }) => name)
      .sort()
      .join(' '),
  ).toBe('@ours/scoped forked inner kv:1.2 local');
  expect(leftOut.map(({ name }) => name)).toEqual(['run/docker']);
});

it('the sender learns which files make the archive too large for an issue', {
  tags: 'nightly',
}, async () => {
  writeStore('large', "volumes: ['./program:/program:ro']", {});
  writeFileSync('large/program', randomBytes(17e6));
  write('runs/large/nodes', {
    'other.log': randomBytes(7e6).toString('base64').replaceAll('AA', '\n'),
  });
  const { advice } = await share('runs/large');
  expect(advice[0]).toMatch(/about 2\d MB, but GitHub accepts only 25 MB\..*: store\/program$/);
});

it('a shrunk run is reported by its simplest form, and Kubernetes without the names of the cluster', async () => {
  write('pods', {
    'splitbrain.yaml': 'name: kv\nkubernetes: { context: ours, namespace: ours, image: ours }',
  });
  writeRun('runs/b', 'pods', { cluster: 'kubernetes' });
  writeRun('runs/b/shrunk/small', 'pods', { cluster: 'kubernetes', seed: 77, speed: 5 });
  write('runs/b/shrunk', {
    'shrunk.json': {
      run: 'shrunk/small',
      repeated: { failed: 2, runs: 3 },
      failsAtTrueSpeed: true,
    },
    'scenario.yaml': 'name: short\n',
  });
  for (const name of ['runs/b', 'runs/b/shrunk/small']) {
    expect(await share(name)).toMatchObject({
      advice: [],
      needed: [{ name: 'a Kubernetes cluster' }],
    });
    expect(read('out/issue.md')).toMatch(/seed 77.*2 of 3 runs with the attached scenario/s);
    expect(read('out/issue.md')).toContain('It has also failed at normal speed.');
  }
  expect(read('out/scenario.yaml')).toBe('name: short\n');
  expect(read('out/store/splitbrain.yaml')).not.toContain('ours');
});

it('a bug has the commit and the rate of its night', async () => {
  write('kv', { 'splitbrain.yaml': 'name: kv' });
  const { night } = nightOf(1, { system: 'kv', commit: 'abc1234', counts: [makeCount(8, 7)] });
  write('nights/night-1', {
    'night.json': night,
    'failures.jsonl': { ...bugLine(5, 'stale read'), run: 'one' },
  });
  writeRun('nights/night-1/one', 'kv');
  for (const name of ['stale-read', 'nights/night-1/one']) {
    await share(name, '--results', 'nights');
    expect(read('out/issue.md')).toMatch(/`abc1234`.*1 of 8 runs with random faults/s);
  }
  const fail = () => commandHere('share', 'stale-read', '--results', 'nights');
  rmSync('kv', { recursive: true });
  expect(await fail()).toMatchObject({ exitCode: 64, stderr: expect.stringContaining('--system') });
  rmSync('nights/night-1/one/history.jsonl');
  expect(await fail()).toMatchObject({
    exitCode: 64,
    stderr: expect.stringContaining('repeat stale-read'),
  });
});

it("a night's scenario counts as the attached one, also with another description", async () => {
  write('kv', { 'splitbrain.yaml': 'name: kv' });
  const file = {
    name: 'short',
    about: 'It failed once.',
    run: { seed: 5 },
    steps: [{ crash: 'leader' }],
  };
  const line = { ...bugLine(5, 'stale read'), run: 'one' };
  const reproducer = {
    ...makeClaimReproducer(line),
    id: 'short',
    source: 'simplest',
    file,
  } as const;
  const { night } = nightOf(1, {
    system: 'kv',
    studies: [{ claim: line.claim, cluster: line.cluster, seed: 5, reproducers: [reproducer] }],
    counts: [makeCount(8, 7), { ...makeCount(4), reproducer: 'short' }],
  });
  write('studied/night-1', { 'night.json': night, 'failures.jsonl': line });
  writeRun('studied/night-1/one', 'kv');
  writeRun('studied/night-1/one/shrunk/small', 'kv');
  write('studied/night-1/one/shrunk', {
    'shrunk.json': { run: 'shrunk/small' },
    'scenario.json': { ...file, about: 'It failed twice.' },
  });
  await share('stale-read', '--results', 'studied');
  expect(read('out/issue.md')).toContain('of 4 runs with the attached scenario');
});

it('the folder repeats the failure of a program elsewhere, with its own splitbrain', async () => {
  write('program', {
    'answers.mjs': 'export const value = -1;',
    'node.mjs': `import { createInterface } from 'node:readline';
import { value } from './answers.mjs';
createInterface({ input: process.stdin }).on('line', (line) => {
  const { src, dest, body } = JSON.parse(line);
  const answer = /^(init|read|write|cas)$/.test(body.type) ? { type: body.type + '_ok', value } : { type: 'error', code: 10 };
  console.log(JSON.stringify({ src: dest, dest: src, body: { ...answer, in_reply_to: body.msg_id } }));
});`,
  });
  const run = await command(
    'run',
    '--node',
    'program/node.mjs',
    ...'--seed 3 --nodes 1 --faults none --duration 10s --rate 5 --concurrency 1'.split(' '),
  );
  expect(run.exitCode).toBe(1);
  await share('3');
  rmSync('program', { recursive: true });
  renameSync('out', 'moved');
  // This stands in for npm, which needs a registry.
  write('moved/node_modules', { '.package-lock.json': {} });
  await execa('tar', ['-xzf', 'splitbrain.tgz'], { cwd: 'moved' });
  symlinkSync(join(packageFolder(), 'node_modules'), 'moved/package/node_modules');
  renameSync('moved/package', 'moved/node_modules/splitbrain');
  const again = await execa('sh', ['moved/repeat.sh', '--json'], { reject: false });
  expect(again.exitCode, again.stderr).toBe(1);
  expect(JSON.parse(again.stdout).sentence).toBe(
    JSON.parse(read('moved/run/verdict.json')).sentence,
  );
});
