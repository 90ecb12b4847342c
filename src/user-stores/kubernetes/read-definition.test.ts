import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { temporaryFolder } from '../../cli/testing/command.ts';
import { readKubernetesDefinition } from './read-definition.ts';

const { path: folder, remove } = temporaryFolder();
afterAll(remove);

const GOOD = `name: db
kubernetes:
  context: arn:aws:eks:eu-west-1:1:cluster/staging
  namespace: test
  image: tools:1
nodes: [db-0, db-1]
port: 2379
command: ./client
`;

function read(text: string) {
  const file = join(folder, 'splitbrain.yaml');
  writeFileSync(file, text);
  return readKubernetesDefinition(file);
}

test('clients use a port forward, unless the file says otherwise', () => {
  const context = 'arn:aws:eks:eu-west-1:1:cluster/staging';
  expect(read(GOOD).kubernetes).toEqual({
    context,
    namespace: 'test',
    image: 'tools:1',
    connect: 'forward',
  });
  expect(read(GOOD.replace('  image', '  connect: direct\n  image')).kubernetes.connect).toBe(
    'direct',
  );
});

test.each([
  [/ {2}context.*\n/, '', /context' is missing/],
  [/context: .*/, "context: ''", /:3: kubernetes.context: expected the name of a context/],
  [/ {2}namespace.*\n/, '', /namespace' is missing/],
  ['namespace: test', 'namespace: ../kube-system', /:4: kubernetes.namespace: expected the name/],
  ['  image', '  conect: direct\n  image', /conect/],
  ['  image', '  crashDespite: true\n  image', /:5: kubernetes.crashDespite: expected a list/],
  ['db-1', 'pod/db-1', /:6: nodes: expected the name of a pod/],
  ['port: 2379', 'compose: compose.yaml', /there is no key 'compose'/],
])('%s replaced by "%s" is refused', (old, changed, message) => {
  expect(() => read(GOOD.replace(old, changed))).toThrow(message);
});
