import { copyFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { compose, findCompose } from './compose-tool.ts';
import { withFakeDocker } from './testing/fake-docker.ts';

test.each(['2.39.1', 'v2.29.7-desktop.1', 'dev'])('a Compose of version %s is found', (version) =>
  withFakeDocker(`echo ${version}`, async () => {
    expect(await findCompose()).toEqual({ file: 'docker', args: ['compose'], version });
  }),
);

test.each(['', 'Usage:  docker [OPTIONS] COMMAND'])('the output "%s" is not a version', (output) =>
  withFakeDocker(`echo '${output}'`, async () => {
    await expect(findCompose()).rejects.toThrow("neither 'docker compose' nor 'docker-compose'");
  }),
);

test.each([
  ['1.12', null],
  ['1.44', 'docker 1.29.2 is too old for this Docker engine, which needs API 1.44'],
])('Compose 1 and an engine whose oldest API is %s', (api, problem) =>
  withFakeDocker(`case $1 in compose) echo 1.29.2 ;; version) echo ${api} ;; esac`, async () => {
    expect(
      await findCompose().then(
        () => null,
        (error) => error.problem,
      ),
    ).toBe(problem);
  }),
);

test('a failed build says why', () => {
  const output =
    "Building a\nCOPY failed: no server.hcl\nService 'a' failed to build : Build failed";
  return withFakeDocker(`echo "${output}" >&2; exit 1`, async () => {
    const tool = { file: 'docker', args: [], version: '1.29.2' };
    await expect(compose(tool, 'p', 'f', ['build'])).rejects.toThrow(
      /: COPY failed: no server.hcl$/,
    );
  });
});

test('a Compose that crashes is not called missing', () =>
  withFakeDocker('echo No module named distutils >&2; exit 1', async (folder) => {
    copyFileSync(join(folder, 'docker'), join(folder, 'docker-compose'));
    await expect(findCompose()).rejects.toThrow(
      "'docker-compose' fails (No module named distutils)",
    );
  }));
