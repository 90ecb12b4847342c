import { expect, test } from 'vitest';
import { KubectlError } from './kubectl.ts';
import { readPodSecrets } from './pod-secrets.ts';

const SPEC = {
  containers: [
    {
      env: [{ name: 'A', valueFrom: { secretKeyRef: { name: 'login', key: 'password' } } }],
      envFrom: [{ secretRef: { name: 'forbidden' } }, { configMapRef: { name: 'settings' } }],
    },
  ],
  volumes: [{ name: 'v', secret: { secretName: 'mounted' } }],
  imagePullSecrets: [{ name: 'registry' }],
};
const RESOURCES: Readonly<Record<string, object>> = {
  'pods/store-0': { spec: SPEC },
  'secrets/login': { data: { password: btoa('made-up-1'), user: btoa('store') } },
  'secrets/mounted': { data: { 'cluster.key': btoa('made-up-2\n') } },
  'secrets/registry': { data: { token: btoa('never-read') } },
  'configmaps/settings': { data: { 'a.conf': 'requirepass made-up-3\n', MODE: 'replicated-log' } },
};

test('the secrets of a pod are those that it uses, as far as the user may read them', async () => {
  const find = async <T>(path: string) => {
    if (path === 'secrets/forbidden') throw new KubectlError('refused', 'Forbidden');
    return (RESOURCES[path] ?? null) as T | null;
  };
  const found = await readPodSecrets({ path: (path) => path, find }, ['store-0', 'store-1']);
  expect(found.map(([, value]) => value).sort()).toEqual(['made-up-1', 'made-up-2', 'made-up-3']);
});
