import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, expect, test, vi } from 'vitest';
import { withFakeDocker } from '../engine/testing/fake-docker.ts';
import { findMissing, surveyMachine } from './survey.ts';
import { withRootlessEngine } from './testing/fake-engine.ts';
import { tryClocks, tryCrashPoints, tryNetwork, tryPowerCut } from './trials.ts';

const survey = () => surveyMachine(() => {});
afterEach(() => vi.restoreAllMocks());

const DENIED = 'permission denied while trying to connect to the docker API';
const DOWN = 'Cannot connect to the Docker daemon';

test.each([
  ['linux', DENIED, 'this user has no access to the Docker engine', /^usermod /],
  ['linux', DOWN, 'no Docker engine answers', /^systemctl start docker/],
  [
    'linux',
    `${DOWN} at unix:///run/user/1000/docker.sock`,
    'no Docker engine answers',
    /^systemctl --user start docker$/,
  ],
  ['darwin', DOWN, 'no Docker engine answers', /^open -a Docker/],
] as const)('on %s, "%s" is reported apart from its fix', (platform, stderr, detail, fix) =>
  withFakeDocker(`echo '${stderr}' >&2; exit 1`, async () => {
    vi.spyOn(process, 'platform', 'get').mockReturnValue(platform);
    const [engine] = await survey();
    expect(engine).toMatchObject({ ok: false, detail, fix: expect.stringMatching(fix) });
  }),
);

test('an engine without loop devices lacks only power cuts', () =>
  withRootlessEngine('', async () => {
    const checks = await survey();
    expect(findMissing(checks)).toBeUndefined();
    expect(checks.filter(({ ok }) => !ok)).toMatchObject([
      { name: 'power-cut', detail: expect.stringContaining('no such device') },
    ]);
  }));

test('every container of a trial has the labels by which clean finds it', () =>
  withRootlessEngine('run*) echo "$*" >>"$FOLDER/calls"; exit 1 ;;', async (folder) => {
    const waiting = { signal: new AbortController().signal, onDelay: () => {} };
    for (const trial of [tryNetwork, tryClocks, tryCrashPoints, tryPowerCut])
      await trial(waiting).catch(() => {});
    const calls = readFileSync(join(folder, 'calls'), 'utf8').trim().split('\n');
    expect(calls.length).toBeGreaterThanOrEqual(4);
    for (const call of calls)
      expect(call).toMatch(/splitbrain\.run=trial-.* splitbrain=1 .*splitbrain\.harness=\{"pid"/);
  }));

test('an engine without cgroups cannot pause', () =>
  withRootlessEngine('info*CgroupDriver*) echo none ;;', async () => {
    const failed = (await survey()).filter(({ ok }) => !ok);
    expect(failed.map(({ name }) => name)).toEqual(['pause', 'power-cut']);
  }));

test.each([
  ['2.38.2', 1, []],
  ['v5.0.1', 0, [{ ok: true }]],
  ['5.0.1', 1, [{ ok: false, isOptional: true, fix: expect.stringMatching(/buildx|desktop/) }]],
])('with Compose %s, and exit code %i of buildx, its check is %j', (version, code, expected) =>
  withRootlessEngine(
    `'compose version'*) echo ${version} ;; buildx*) exit ${code} ;;`,
    async () => {
      expect((await survey()).filter(({ name }) => name === 'buildx')).toMatchObject(expected);
    },
  ),
);

test.each([
  ['2.40.1', 'echo github.com/docker/buildx 0.13.1+ds1', []],
  ['2.40.2', 'exit 1', []],
  ['2.40.2', 'echo github.com/docker/buildx 0.13.1+ds1', [{ ok: false }]],
  ['5.0.1', 'echo github.com/docker/buildx v0.9.1 ed00243', [{ ok: false }]],
  ['v2.40.3-desktop.1', 'echo github.com/docker/buildx v0.17.0 78c8c28', [{ ok: true }]],
])('with Compose %s, and a buildx that does "%s", its check is %j', (version, buildx, expected) =>
  withRootlessEngine(`'compose version'*) echo ${version} ;; buildx*) ${buildx} ;;`, async () => {
    expect((await survey()).filter(({ name }) => name === 'buildx')).toMatchObject(expected);
  }),
);

test.each([
  [
    'Toxiproxy image',
    "'image inspect'* | pull*) echo 'no route' >&2; exit 1 ;;",
    /no route.*mirror/,
  ],
  ['network', "exec*) echo 'no such chain' >&2; exit 1 ;;", /no such chain.*needs nftables/],
])('nothing works without the %s', (name, cases, detail) =>
  withRootlessEngine(cases, async () => {
    const checks = await survey();
    expect(findMissing(checks)).toMatchObject({ name, detail: expect.stringMatching(detail) });
    expect(checks.some(({ isOptional }) => isOptional)).toBe(false);
  }),
);

const FAILED_BUILD = `
  'image inspect splitbrain-'*) exit 1 ;;
  build*)
    echo "$*" > "$FOLDER/build"
    echo 'E: Unable to locate package nftables' >&2
    for line in 1 2 3 4 5 6 7 8 9 10 11 12; do echo "   $line | RUN apt-get" >&2; done
    printf 'ERROR: exit code: 100\\n\\nView build details: docker-desktop://dashboard\\n' >&2
    exit 1 ;;`;

test('a build gets the proxies that it can reach, and its failure shows the cause', () =>
  withRootlessEngine(FAILED_BUILD, async (folder) => {
    vi.stubEnv('http_proxy', 'http://me:secret@proxy.example:3128');
    vi.stubEnv('https_proxy', 'http://127.0.0.1:3128');
    expect(findMissing(await survey())?.detail).toMatch(
      /cannot be built\nE: Unable to locate package nftables\nERROR: exit code: 100$/,
    );
    const command = readFileSync(join(folder, 'build'), 'utf8');
    expect(command).toContain('--build-arg http_proxy ');
    expect(command).not.toMatch(/secret|https_proxy/);
  }));
