import { expect, test } from 'vitest';
import { checkDocker } from './doctor.ts';
import { withFakeDocker } from './testing/fake-docker.ts';

test.each([
  [
    'permission denied while trying to connect to the docker API',
    'this user has no access to the Docker engine',
    'usermod --append --groups docker <user>',
  ],
  ['Cannot connect to the Docker daemon', 'no Docker engine answers', 'systemctl start docker'],
])('if docker says "%s", the problem and its fix are reported apart', (stderr, detail, fix) =>
  withFakeDocker(`echo '${stderr}' >&2; exit 1`, async () => {
    const [engine] = await checkDocker();
    expect(engine).toMatchObject({ ok: false, detail, fix: expect.stringContaining(fix) });
  }),
);
