/**
 * For `*.kubernetes.test.ts`, which run in the cluster of `docker/kubernetes.sh` and in no other.
 */
import { randomUUID } from 'node:crypto';
import { execa } from 'execa';
import { afterAll, beforeAll } from 'vitest';

export const CONTEXT = 'local';

const isInTestCluster = () => process.env.SPLITBRAIN_TEST_CLUSTER !== undefined;

/**
 * Whether to skip tests that need the cluster. Says what was not tested. If
 * SPLITBRAIN_REQUIRE_KUBERNETES is set, it throws instead: the tests must never reach a cluster of
 * the user's.
 */
export function skipsKubernetes(what: string): boolean {
  if (isInTestCluster()) return false;
  const why = `${what}\n  no test cluster; fix: docker/kubernetes.sh npx vitest run --project kubernetes`;
  if (process.env.SPLITBRAIN_REQUIRE_KUBERNETES !== undefined)
    throw new Error(`NOT TESTED: ${why}`);
  process.stderr.write(`\nSKIPPED, NOT TESTED: ${why}\n\n`);
  return true;
}

/**
 * Copies images from the Docker engine, unless the cluster has them. This takes some seconds for
 * each 100 MB.
 */
export async function importImages(...images: readonly string[]): Promise<void> {
  await execa('import-images', images);
}

/** A namespace that one test has for itself. */
export interface TestNamespace {
  readonly name: string;
  /** Runs kubectl in this namespace with all rights, and returns what it printed. */
  readonly kubectl: (args: readonly string[], input?: string) => Promise<string>;
}

/** A namespace that exists during the tests of the enclosing `describe`. */
export function testNamespace(labels: Readonly<Record<string, string>> = {}): TestNamespace {
  const name = `test-${randomUUID().slice(0, 6)}`;
  const kubectl = async (args: readonly string[], input = '') => {
    if (!isInTestCluster()) throw new Error('no test cluster; call skipsKubernetes first');
    const target = ['--context', CONTEXT, '--namespace', name];
    return (await execa('kubectl', [...target, ...args], { input })).stdout;
  };
  beforeAll(async () => {
    const namespace = { apiVersion: 'v1', kind: 'Namespace', metadata: { name, labels } };
    await kubectl(['create', '--filename', '-'], JSON.stringify(namespace));
    // No pod is admitted before this account exists.
    await kubectl(['wait', '--for', 'create', 'serviceaccount/default', '--timeout', '5m']);
  });
  afterAll(() => kubectl(['delete', 'namespace', name, '--wait=false']));
  return { name, kubectl };
}
