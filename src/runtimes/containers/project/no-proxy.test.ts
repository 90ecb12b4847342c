import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test, vi } from 'vitest';
import { withFakeDocker } from '../engine/testing/fake-docker.ts';
import { addNoProxy } from './no-proxy.ts';

const host = { service: 'a', holder: '', container: '', isInternal: false };
const HOSTS = [{ ...host, names: ['a', 'db'], fixedAddress: '10.0.0.2' }];
const DIRECT = 'localhost,127.0.0.1,a,db,10.0.0.2';
const CONFIG = '{"proxies":{"default":{"httpProxy":"http://proxy.example","noProxy":".corp"}}}';

test.each([
  ['{}', {}, undefined],
  ['damaged', { HTTP_PROXY: 'http://proxy.example' }, DIRECT],
  [CONFIG, {}, `.corp,${DIRECT}`],
  [CONFIG, { NO_PROXY: 'mine' }, `mine,${DIRECT}`],
  [CONFIG, { NO_PROXY: '*' }, '*'],
])('with the config %s and the variables %j, NO_PROXY is %s', (config, environment, expected) =>
  withFakeDocker('', async (folder) => {
    vi.stubEnv('DOCKER_CONFIG', folder);
    writeFileSync(join(folder, 'config.json'), config);
    const project = { services: { a: { environment } }, volumes: {}, networks: {} };
    expect((await addNoProxy(project, HOSTS)).services.a?.environment?.NO_PROXY).toBe(expected);
  }),
);
