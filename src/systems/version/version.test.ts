import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import { temporaryFolder } from '../../cli/testing/command.ts';
import { KEYS } from '../../user-stores/compose/read-definition.ts';
import { describeDefinition, describeProgram, omitCheckerSettings } from './describe-code.ts';
import { describeProject } from './describe-project.ts';

const { path, remove } = temporaryFolder();
afterAll(remove);

type Files = Record<string, string>;

/** The files of npm, for a project with splitbrain, a package that only it needs, and a driver. */
function formatNpmFiles(ours: string, driver: string): Files {
  const root = { dependencies: { driver: '*' }, devDependencies: { splitbrain: ours } };
  const packages = {
    '': root,
    'node_modules/splitbrain': { version: ours, dependencies: { yaml: ours } },
    'node_modules/yaml': { version: ours },
    'node_modules/driver': { version: '1', dependencies: { pool: '*' } },
    'node_modules/driver/node_modules/pool': { version: driver },
  };
  return {
    'package.json': JSON.stringify(root),
    'package-lock.json': JSON.stringify({ packages }),
    'yarn.lock': `splitbrain@${ours}:\n  version "${ours}"\n\npool@*:\n  version "${driver}"\n`,
  };
}

const FILES: Files = {
  ...formatNpmFiles('1', '1'),
  '.gitignore': '/bin\n/cache\n.env\n',
  '.dockerignore': '/tests/\r\n',
  'splitbrain.yaml': 'name: a\nnodes: 3\n',
  'compose.yaml': 'services: { a: { build: ., env_file: [.node.env] } }',
  Dockerfile: 'ARG A\nCOPY . /src\nCOPY --chmod=755 bin/server /server\n',
  'main.js': "import './log.js';",
  'log.js': '',
  'bin/server': '',
  'settings.toml': '',
};

/** A new repository in another folder, with another commit. */
function commit(changes: Files = {}): string {
  const folder = mkdtempSync(join(path, 'store-'));
  for (const [name, text] of Object.entries({ ...FILES, ...changes })) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), text);
  }
  const user = ['-c', 'user.name=a', '-c', 'user.email=a@example.com'];
  for (const args of [['init'], ['add', '.'], [...user, 'commit', '-m', folder]]) {
    execFileSync('git', args, { cwd: folder, stdio: 'ignore' });
  }
  return folder;
}

const describeBuild = (folder: string) =>
  describeProject({ composeFile: join(folder, 'compose.yaml') }, [{ build: { context: folder } }]);

const KINDS = {
  simulated: (folder: string) => describeProgram(['main.js'], folder, true),
  processes: (folder: string) => describeProgram(['node', 'main.js'], folder, false),
  build: describeBuild,
};

/** The kinds of store whose version these changes alter. */
async function listChanged(changes: Files): Promise<readonly string[]> {
  const [before, after] = [commit(), commit(changes)];
  const changed = [];
  for (const [kind, identify] of Object.entries(KINDS)) {
    if ((await identify(before)) !== (await identify(after))) changed.push(kind);
  }
  return changed;
}

describe('a commit keeps the version if it changes only', () => {
  test.each<[string, Files]>([
    ['documentation', { 'README.md': 'a', 'docs/a.txt': 'a', 'lib/NOTES.md': 'a', LICENSE: 'a' }],
    ['hidden and ignored files', { '.github/a.yml': 'a', 'cache/a': 'a', '.env': 'KEY=1' }],
    ['splitbrain', formatNpmFiles('2', '1')],
    ['line ends', { Dockerfile: `${FILES.Dockerfile}`.replaceAll('\n', '\r\n') }],
    ['claims', { 'splitbrain.yaml': 'name: a\nnodes: 3\nclaims: []' }],
    ['nights', { 'out/night-1/night.json': '{}', 'out/index.html': 'a' }],
    ['runs', { 'kept/a/run.json': '{}', 'kept/a/history.jsonl': '', 'results/a': '', 'a.log': '' }],
  ])('%s', async (_, changes) => expect(await listChanged(changes)).toEqual([]));
});

test.each<[string, Files, readonly string[]]>([
  ['an import', { 'log.js': '1' }, ['simulated', 'processes', 'build']],
  ['a file that a process may read', { 'settings.toml': 'a' }, ['processes', 'build']],
  ['a package named docs', { 'src/docs/a.go': '' }, ['processes', 'build']],
  ['a run.json of the store', { 'src/run.json': '{}' }, ['processes', 'build']],
  ['a dependency', formatNpmFiles('1', '2'), ['processes', 'build']],
  ['what .dockerignore lists', { 'tests/a.go': '' }, ['processes']],
  ['an ignored file that the Dockerfile copies', { 'bin/server': 'a' }, ['build']],
  ['a file of variables', { '.node.env': 'A=1' }, ['build']],
  [
    'a comment of the compose file',
    { 'compose.yaml': `${FILES['compose.yaml']} # a` },
    ['processes'],
  ],
  ['the compose file', { 'compose.yaml': 'services: {}' }, ['processes', 'build']],
])('%s changes the version', async (_, changes, kinds) => {
  expect(await listChanged(changes)).toEqual(kinds);
});

test('a new source file counts before it is committed, and a download does not', () => {
  const folder = commit();
  const before = describeBuild(folder);
  for (const name of ['night.zip', 'claims.html']) writeFileSync(join(folder, name), '');
  expect(describeBuild(folder)).toBe(before);
  writeFileSync(join(folder, 'new.js'), '');
  expect(describeBuild(folder)).not.toBe(before);
});

test('mounted files count, and so do the arguments of a build', () => {
  const identify = (changes: Files, args = {}) => {
    const folder = commit(changes);
    return describeProject({ composeFile: join(folder, 'compose.yaml') }, [
      { volumes: [`${join(folder, 'settings.toml')}:/settings.toml:ro`] },
      { build: { context: join(folder, 'bin'), dockerfile: '../Dockerfile', args } },
    ]);
  };
  const before = identify({});
  expect(identify({ 'log.js': '1' })).toBe(before);
  expect(identify({ 'settings.toml': 'a' })).not.toBe(before);
  expect(identify({}, { A: '1' })).not.toBe(before);
  expect(identify({}, { USER: 'me' })).toBe(before);
});

test('a program that is mounted from elsewhere counts, and a file of the machine does not', () => {
  const composeFile = join(commit(), 'compose.yaml');
  const identify = (...paths: string[]) =>
    describeProject({ composeFile }, [{ volumes: paths.map((source) => `${source}:/a:ro`) }]);
  expect(identify('/etc/hosts')).toBe(identify());
  expect(identify('/bin/sh')).not.toBe(identify());
});

test('a command that leaves its folder can read the whole repository', async () => {
  const identify = (changes: Files) =>
    describeProgram(
      ['node', '../main.js'],
      join(commit({ 'test/a': '', ...changes }), 'test'),
      false,
    );
  expect(await identify({ 'README.md': 'a' })).toBe(await identify({}));
  expect(await identify({ 'settings.toml': 'a' })).not.toBe(await identify({}));
});

test('the arguments of a program count, but not the spelling of its path', async () => {
  const folder = commit();
  const identify = (...words: string[]) => describeProgram(words, folder, true);
  expect(await identify('main.js')).toMatch(/^main\.js \(\w{12}\)$/);
  expect(await identify(join(folder, 'main.js'), '-a')).toBe(await identify('./main.js', '-a'));
  expect(await identify('main.js', '-b')).not.toBe(await identify('main.js', '-a'));
});

test.each([
  ['# a\nnodes: "3"\nname:   a\nclaims: [{ name: b }]\nknownBugs: []', false],
  ['name: a\nnodes: 5', true],
  ['name: a\nnodes: 3\nraft: off', true],
])('%j in splitbrain.yaml changes the version: %s', (text, isChanged) => {
  const identify = (changes: Files) => describeDefinition(join(commit(changes), 'splitbrain.yaml'));
  expect(identify({ 'splitbrain.yaml': text }) !== identify({})).toBe(isChanged);
});

test('the settings of the checker are no change of the store', () => {
  const identify = (keys: string) => {
    const file = join(commit({ 'splitbrain.yaml': `name: a\n${keys}` }), 'splitbrain.yaml');
    return omitCheckerSettings(`main.js (1), ${describeDefinition(file)}`, file, KEYS);
  };
  expect(
    identify(
      'nodes: 3\nfaults: [crash]\nmaxValueSize: 1kB\nspeed: 2\nallowedExits: [0]\nlogFindings: [bad]',
    ),
  ).toBe(identify('nodes: 3'));
  expect(identify('nodes: 5')).not.toBe(identify('nodes: 3'));
});

test.each([
  ['COPY bin/*.jar /', 'bin/a.jar', true],
  ['COPY --link \\\n  b?n/[a-c].jar /', 'bin/a.jar', true],
  ['ARG JAR=bin/*.jar\nCOPY $JAR /', 'bin/a.jar', true],
  ['COPY bin/$TARGETARCH/server /', 'bin/amd64/server', true],
  ['COPY *.jar /', 'a.jar', true],
  ['COPY bin/*.jar /', 'bin/report.xml', false],
  ['COPY * /', 'bin/a.jar', false],
  ['COPY *.yaml /', 'splitbrain.yaml', false],
])('with %j, a change of %s is a new version: %s', (Dockerfile, name, isNew) => {
  const folder = commit({ Dockerfile, '.gitignore': '/bin\n*.jar\n', [name]: 'old' });
  const before = describeBuild(folder);
  writeFileSync(join(folder, name), 'new');
  expect(describeBuild(folder) !== before).toBe(isNew);
});
