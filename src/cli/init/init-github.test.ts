import { once } from 'node:events';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { execa } from 'execa';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { parse } from 'yaml';
import { packageFolder } from '../../base/package-folder.ts';
import { findProject } from './find-project.ts';
import { initGitHub } from './init-github.ts';
import { prepareLab } from './init-lab.ts';
import { workflowText } from './workflow-text.ts';

let project: string;
beforeEach(() => {
  project = mkdtempSync(join(tmpdir(), 'splitbrain-init-'));
  write('.git/HEAD', '');
});
afterEach(() => rmSync(project, { recursive: true }));

function write(file: string, text: string): void {
  mkdirSync(dirname(join(project, file)), { recursive: true });
  writeFileSync(join(project, file), text);
}

/** Installs splitbrain from this source, as npm would. */
function install(source: string, folder = '.'): void {
  const text = JSON.stringify({ devDependencies: { splitbrain: source } });
  write(join(folder, 'package.json'), text);
  write(join(folder, 'package-lock.json'), '{}');
}

const WORKFLOW = '.github/workflows/nightly.yml';
const workflow = () => readFileSync(join(project, WORKFLOW), 'utf8');

describe('init --github', () => {
  it('finds the store of the project, and names the files to commit', () => {
    install('file:splitbrain-0.1.0.tgz');
    write('my store/splitbrain.yaml', '');
    const packageFile = 'splitbrain-0.1.0.tgz';
    expect(initGitHub(project, 1)).toEqual({
      file: WORKFLOW,
      store: 'my store',
      packageFile,
      build: null,
    });
    const { steps } = parse(workflow()).jobs.night;
    expect(steps.map(({ run }: { run?: string }) => run).filter(Boolean)).toEqual([
      'npm ci',
      expect.stringContaining('::warning::No earlier night was found'),
      `npx splitbrain nightly --budget "$BUDGET" --system 'my store'`,
    ]);
  });

  it.each([
    ['there is no cache', '{"total_count":0}', 'first=true\n'],
    ['a cache was not restored', '{"total_count":3}', ''],
    ['GitHub refuses', '{"message":"Forbidden"}', ''],
    ['GitHub does not answer', '', ''],
  ])('lets a night run without a ledger only if there is none: %s', async (_, answer, output) => {
    install('^1.0.0');
    write('splitbrain.yaml', '');
    write('output', '');
    initGitHub(project, 1);
    const { run, env: own } = parse(workflow()).jobs.night.steps.at(-4);
    const requests: string[] = [];
    const api = createServer(({ url, headers }, response) => {
      requests.push(`${headers.authorization} ${url}`);
      response.end(answer);
    });
    await once(api.listen(0, '127.0.0.1'), 'listening');
    const env = {
      GITHUB_API_URL: `http://127.0.0.1:${(api.address() as AddressInfo).port}`,
      GITHUB_REPOSITORY: 'me/store',
      GITHUB_REF: 'refs/heads/a+b',
      GITHUB_OUTPUT: join(project, 'output'),
      GH_TOKEN: 'made-up',
      KEY: own.KEY,
    };
    const { failed } = await execa('sh', ['-ec', run], { env, reject: false });
    api.close();
    expect(failed).toBe(output === '');
    expect(requests).toEqual([
      'Bearer made-up /repos/me/store/actions/caches?key=nights%3A.%3A&ref=refs%2Fheads%2Fa%2Bb',
    ]);
    expect(readFileSync(env.GITHUB_OUTPUT, 'utf8')).toBe(output);
  });

  it('counts only the caches of its own folder, and still restores those with the old key', () => {
    const folders = ['.', 'store', 'store-2', 'store/a,b'];
    const keys = folders.map((folder) => {
      install('^1.0.0', folder);
      write(join(folder, 'splitbrain.yaml'), '');
      rmSync(join(project, WORKFLOW), { force: true });
      initGitHub(join(project, folder), 1);
      const [restore, count, , save] = parse(workflow()).jobs.night.steps.slice(-5);
      expect(restore.with['restore-keys']).toBe(`${count.env.KEY}\nnights-\n`);
      return { counted: count.env.KEY, saved: save.with.key };
    });
    const all = ['nights-1-1', ...keys.map(({ saved }) => saved)];
    for (const { counted, saved } of keys) {
      expect(all.filter((key) => key.startsWith(counted))).toEqual([saved]);
      expect(saved).not.toContain(',');
    }
  });

  it('works in a project that is a part of the repository', () => {
    install('^1.0.0', 'test/chaos');
    write('test/chaos/splitbrain.yaml', '');
    initGitHub(join(project, 'test/chaos'), 1);
    const { defaults, jobs } = parse(workflow());
    expect(defaults.run['working-directory']).toBe('test/chaos');
    expect(jobs.night.steps.at(-1).with.path).toBe('test/chaos/results');
  });

  describe.each([
    ['package-lock.json', '"node_modules/splitbrain": {', ['npm ci'], 'npx'],
    [
      'pnpm-lock.yaml',
      '  splitbrain@file:s.tgz:',
      ['corepack enable', 'pnpm install --frozen-lockfile'],
      'pnpm exec',
    ],
    [
      'yarn.lock',
      '"splitbrain@file:s.tgz":',
      ['corepack enable', 'yarn install --frozen-lockfile'],
      'yarn run',
    ],
  ])('with %s', (lockFile, entry, commands, exec) => {
    function init(folder: string, lock: string) {
      write(lockFile, lock);
      write(join(folder, 'package.json'), '{"dependencies": {"splitbrain": "./s.tgz"}}');
      write(join(folder, 'splitbrain.yaml'), '');
      return initGitHub(join(project, folder), 1);
    }

    it('installs and starts splitbrain with that package manager', () => {
      expect(init('.', entry).packageFile).toBe('s.tgz');
      const { steps } = parse(workflow()).jobs.night;
      expect(steps.slice(2, 2 + commands.length)).toEqual(commands.map((run) => ({ run })));
      expect('YARN_NODE_LINKER' in parse(workflow()).env).toBe(lockFile === 'yarn.lock');
      expect(steps.at(-3).run).toBe(`${exec} splitbrain nightly --budget "$BUDGET" --system .`);
    });

    it('installs at the root of a workspace, and runs in its package', () => {
      expect(init('packages/db', entry).packageFile).toBe('packages/db/s.tgz');
      const { defaults, jobs } = parse(workflow());
      expect(defaults.run['working-directory']).toBe('packages/db');
      expect(jobs.night.steps).toContainEqual({ run: commands.at(-1), 'working-directory': '.' });
    });

    it('refuses the lock file of another project or repository', () => {
      expect(() => init('db', '')).toThrow(`../${lockFile} does not list splitbrain`);
      write('db/.git/HEAD', '');
      expect(() => init('db', entry)).toThrow('there is no lock file');
    });
  });

  it('shares a night among machines, and merges what they did', () => {
    install('^1.0.0');
    write('splitbrain.yaml', '');
    initGitHub(project, 2);
    const { shard, night } = parse(workflow()).jobs;
    expect(shard.strategy.matrix.shard).toEqual(['1/2', '2/2']);
    expect([shard, night].map(({ steps }) => steps.at(-1).with['retention-days'])).toEqual([1, 7]);
    const commands = [shard, night].map(({ steps }) =>
      steps.flatMap(({ run }: { run?: string }) => run ?? []).at(-1),
    );
    expect(commands).toEqual([
      expect.stringMatching(/^npx splitbrain nightly .* --shard .*matrix\.shard.* --system \.$/),
      'npx splitbrain nightly merge shards/* --system .',
    ]);
  });

  it('gives a store on Kubernetes one night at a time, and a kubeconfig', () => {
    install('^1.0.0');
    const cluster = 'kubernetes: { context: staging, namespace: test, image: agent }';
    write('splitbrain.yaml', `name: db\n${cluster}\nnodes: [db-0]\nport: 80\ncommand: client`);
    expect(initGitHub(project, 1).context).toBe('staging');
    const { concurrency, jobs } = parse(workflow());
    expect(concurrency).toEqual({ group: 'splitbrain-nightly' });
    expect(jobs.night.steps[3]).toMatchObject({
      env: { CONTENT: expect.stringContaining('secrets.KUBECONFIG') },
      run: expect.stringContaining('GITHUB_ENV'),
    });
  });

  it("is what writes this repository's own workflow", () => {
    const own = parse(readFileSync(join(packageFolder(), WORKFLOW), 'utf8'));
    // The file has another job, for the long tests.
    const written = { ...own, jobs: { night: own.jobs.night } };
    install('^1.0.0');
    const text = workflowText({
      ...findProject(project),
      target: ['--docker always'],
      machines: 1,
    });
    expect(parse(text.replaceAll('30m', '90m').replace('|| 90 }}', '|| 150 }}'))).toEqual(written);
  });

  it.each([
    [
      'raft.wasm',
      'store/main.go',
      'GOOS=wasip1 GOARCH=wasm go build -C store -buildvcs=false -trimpath -o raft.wasm .',
    ],
    ['../cmd/raft --fast', 'cmd/main.go', 'go build -C cmd -buildvcs=false -trimpath -o raft .'],
    ['../target/release/raft', 'Cargo.toml', 'cargo build --manifest-path Cargo.toml --release'],
    [
      'target/wasm32-wasip1/debug/raft.wasm',
      'store/Cargo.toml',
      'rustup target add wasm32-wasip1 && cargo build --manifest-path store/Cargo.toml --target wasm32-wasip1',
    ],
    ['python3 raft.py', 'store/raft.py', null],
    ['./raft.py', 'store/raft.py', null],
  ])('finds out how to build %s', (node, source, build) => {
    install('^1.0.0');
    write('store/splitbrain.yaml', `node: ${node}`);
    write(source, 'package main');
    expect(initGitHub(project, 1).build).toBe(build);
  });

  it('builds a lab on every machine, after it has installed Go', () => {
    install('^1.0.0');
    write('src/raft/raft.go', 'func Make() {}');
    prepareLab(join(project, 'my-raft'), join(project, 'src'));
    initGitHub(project, 2);
    const { shard, night } = parse(workflow()).jobs;
    for (const { steps } of [shard, night]) {
      expect(steps.slice(2, 5)).toMatchObject([
        { run: 'npm ci' },
        { uses: expect.stringContaining('setup-go') },
        { run: 'npx splitbrain init my-raft --lab src' },
      ]);
    }
  });

  it('asks how to build a program that a checkout would lack', () => {
    install('^1.0.0');
    write('splitbrain.yaml', 'node: ./raft');
    write('raft', '\0ELF');
    expect(() => initGitHub(project, 1)).toThrowErrorMatchingInlineSnapshot(
      `[UsageError: raft is not in Git, so GitHub has to build it before the night. Say how, as in: --build 'make']`,
    );
    initGitHub(project, 1, '.', 'make raft');
    expect(parse(workflow()).jobs.night.steps[3].run).toBe('make raft');
  });

  it('never overwrites a workflow', () => {
    install('^1.0.0');
    write('splitbrain.yaml', '');
    write(WORKFLOW, 'mine');
    expect(() => initGitHub(project, 1)).toThrowErrorMatchingInlineSnapshot(
      `[UsageError: .github/workflows/nightly.yml already exists. To write it again, remove it first.]`,
    );
    expect(workflow()).toBe('mine');
  });
});
