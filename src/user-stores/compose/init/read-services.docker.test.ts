import { randomUUID } from 'node:crypto';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, onTestFinished, test } from 'vitest';
import { temporaryFolder } from '../../../cli/testing/command.ts';
import { docker } from '../../../runtimes/containers/engine/docker-cli.ts';
import { skipsDocker } from '../../../runtimes/containers/machine/testing/skip.ts';
import { guessNodes } from './guess-nodes.ts';
import { readServices } from './read-services.ts';

const isSkipped = await skipsDocker('init with the compose tool');
const { path, remove } = temporaryFolder();
afterAll(remove);

test.skipIf(isSkipped)(
  'init reads env_file and the image, and keeps the written order',
  async () => {
    const image = `splitbrain-test-init:${randomUUID()}`;
    writeFileSync(join(path, 'Dockerfile'), `FROM scratch\nLABEL name=${image}\nEXPOSE 1000 2000`);
    await docker(['build', '--tag', image, path]);
    onTestFinished(async () => void (await docker(['image', 'rm', image])));
    writeFileSync(join(path, 'db.env'), 'RAFT_PORT=1000');
    const file = join(path, 'compose.yaml');
    const service = { image, env_file: 'db.env' };
    const services = { db2: service, db1: service, db3: { ...service, profiles: ['large'] } };
    writeFileSync(file, JSON.stringify({ services }));
    expect(guessNodes(await readServices([file], expect.unreachable))).toEqual({
      nodes: ['db2', 'db1'],
      port: 2000,
      roles: {},
      leftOut: [{ reason: 'profile', services: ['db3'] }],
      questions: [],
    });
  },
);
