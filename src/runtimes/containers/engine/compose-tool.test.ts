import { expect, test } from 'vitest';
import { findCompose } from './compose-tool.ts';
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
