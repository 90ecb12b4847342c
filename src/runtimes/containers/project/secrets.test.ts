import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test, vi } from 'vitest';
import type { Project } from './read-project.ts';
import { findSecrets, hideSecrets } from './secrets.ts';

const folder = mkdtempSync(join(tmpdir(), 'test-folder-'));
afterAll(() => {
  vi.unstubAllEnvs();
  rmSync(folder, { recursive: true });
});

writeFileSync(
  join(folder, '.env'),
  'PIN=4711\nUNUSED=never-passed-on\nINCLUDED="of an included file"\n',
);
vi.stubEnv('FROM_SHELL', 'typed$in-a-shell');
vi.stubEnv('BY_SECRET', 'mounted-as-a-file');

const TEXT = `command: [serve, --pin=$PIN, --token=$FROM_SHELL]
environment: { DATA: /var/lib/store, ROOT_PASSWORD: written-down, READS: $SPLITBRAIN_SET_READS }
secrets: { key: { environment: BY_SECRET } }`;
const PROJECT: Project = {
  services: {
    db: {
      command: ['serve', '--pin=4711', '--token=typed$$in-a-shell'],
      entrypoint: 'start of an included file',
      environment: {
        DATA: '/var/lib/store',
        ROOT_PASSWORD: 'written-down',
        READS: 'linearizable',
        IN_FILE: 'x+',
      },
    },
  },
  volumes: {},
  networks: {},
};
const find = () => findSecrets(PROJECT, TEXT, folder, { reads: 'linearizable' });

test('every value that came from elsewhere is a secret, and so is a password in the file', () => {
  expect(Object.fromEntries(find())).toEqual({
    PIN: '4711',
    INCLUDED: 'of an included file',
    FROM_SHELL: 'typed$in-a-shell',
    BY_SECRET: 'mounted-as-a-file',
    ROOT_PASSWORD: 'written-down',
    IN_FILE: 'x+',
  });
});

test('the saved project has none of them, however short', () => {
  const name = (variable: string) => `\${${variable}}`;
  expect(hideSecrets(PROJECT, TEXT, find()).services.db).toEqual({
    command: ['serve', `--pin=${name('PIN')}`, `--token=${name('FROM_SHELL')}`],
    entrypoint: `start ${name('INCLUDED')}`,
    environment: { DATA: null, ROOT_PASSWORD: null, READS: null, IN_FILE: null },
  });
});

/** A project of one service, in a folder whose name Compose has put into it. */
function makeProject(own: string, environment: Record<string, string>): Project {
  const volumes = [`${own}/postgresql.conf:/etc/postgresql.conf:ro`];
  return {
    name: 'raft-store',
    services: { db: { volumes, environment } },
    volumes: {},
    networks: {},
  };
}

test("npm's variables and the project's folder are no secrets, and .env may be a folder", () => {
  const own = join(folder, 'raft-store');
  mkdirSync(join(own, '.env'), { recursive: true });
  vi.stubEnv('npm_package_name', 'raft-store');
  vi.stubEnv('npm_package_version', '1.0.0-beta.1');
  vi.stubEnv('CI_PROJECT_NAME', 'raft-store');
  vi.stubEnv('PWD', own);
  const text = 'image: db:$npm_package_version\nvolumes: [$PWD/postgresql.conf]';
  expect(findSecrets(makeProject(own, {}), text, own, {})).toEqual([]);
});

test('a password that is also a user name stays a secret, and changes no path', () => {
  const environment = { DB_PASSWORD: 'postgres', DB_USER: 'postgres' };
  const project = makeProject(folder, environment);
  const secrets = findSecrets(project, '', folder, {});
  expect(Object.fromEntries(secrets)).toMatchObject(environment);
  expect(hideSecrets(project, '', secrets).services.db?.volumes).toEqual(
    project.services.db?.volumes,
  );
});

test('the files that services get have secrets too, and no saved command has one', () => {
  const own = join(folder, 'secrets');
  mkdirSync(join(own, 'conf'), { recursive: true });
  writeFileSync(join(own, 'login.txt'), 'made-up-1\n');
  writeFileSync(join(own, 'conf/store.conf'), 'daemonize\nrequirepass made-up-2\n');
  const command = ['serve', '--password', 'swordfish', '--cluster-token', 'store'];
  const project: Project = {
    services: { db: { image: 'store:7', command, volumes: [`${own}/conf:/conf:ro`] } },
    secrets: { login: { file: join(own, 'login.txt') }, gone: { file: join(own, 'missing') } },
    volumes: {},
    networks: {},
  };
  const text = `image: store:7\ncommand: [${command.join(', ')}]`;
  const secrets = findSecrets(project, text, own, {});
  expect(secrets.map(([, value]) => value).sort()).toEqual(['made-up-1', 'made-up-2', 'swordfish']);
  expect(hideSecrets(project, text, secrets).services.db?.command).toEqual(
    command.with(2, `\${PASSWORD}`),
  );
});
