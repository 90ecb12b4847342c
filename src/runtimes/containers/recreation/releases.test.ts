import { expect, test } from 'vitest';
import type { Project, Service } from '../project/read-project.ts';
import { changeNode, checkRelease, requireVolumes } from './releases.ts';

const toProject = (db: Service): Project => ({ services: { db }, volumes: {}, networks: {} });
const OLD = { image: 'db:1', command: ['old'], volumes: ['data:/data'] };

test('a release must change a node, and nothing that outlives its container', () => {
  const check = (changes: Service) => () =>
    checkRelease(toProject(OLD), toProject({ ...OLD, ...changes }), ['db'], 'version=2');
  expect(check({ image: 'db:2' })).not.toThrow();
  expect(check({})).toThrow('the upgrade to version=2 changes no node');
  expect(check({ volumes: ['other:/data'] })).toThrow("changes 'volumes' of db");
});

test('neither a read-only mount nor a tmpfs keeps the data of a node', () => {
  const volumes = ['/conf:/conf:ro', { type: 'tmpfs', target: '/data' }];
  expect(() => requireVolumes(toProject({ volumes }), ['db'])).toThrow('no volume for its data');
  expect(() => requireVolumes(toProject(OLD), ['db'])).not.toThrow();
});

test("a new container keeps the run's mounts, and gets its variables as they are", () => {
  const next = toProject({ image: 'db:2', volumes: ['/real:/data'], environment: { A: '1' } });
  expect(changeNode(toProject(OLD), 'db', next, { B: '$x' }).services.db).toEqual({
    image: 'db:2',
    volumes: OLD.volumes,
    environment: { A: '1', B: '$$x' },
  });
});
