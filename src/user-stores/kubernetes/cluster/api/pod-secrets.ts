import { findFileSecrets } from '../../../../base/secrets/find-secrets.ts';
import { hasSecretName, type Secret } from '../../../../base/secrets/secret.ts';
import { type Kubectl, KubectlError } from './kubectl.ts';
import type { Pod } from './resources.ts';

/** The resource that each property of a pod's variables and volumes refers to. */
const REFERENCES: ReadonlyMap<string, string> = new Map([
  ...['secret', 'secretRef', 'secretKeyRef'].map((key) => [key, 'secrets'] as const),
  ...['configMap', 'configMapRef', 'configMapKeyRef'].map((key) => [key, 'configmaps'] as const),
]);

/**
 * Finds the values to mask in the Secrets and ConfigMaps that the nodes' pods use. It reads no
 * others, and skips those that the user may not read.
 *
 * @throws KubectlError if the server does not answer
 */
export async function readPodSecrets(
  kubectl: Pick<Kubectl, 'find' | 'path'>,
  nodes: readonly string[],
): Promise<readonly Secret[]> {
  const find = <T>(resource: string) =>
    kubectl.find<T>(kubectl.path(resource)).catch((error) => {
      if (error instanceof KubectlError && error.reason === 'Forbidden') return null;
      throw error;
    });
  const read = async (resource: string) => {
    const { data = {} } = (await find<{ data?: Record<string, string> }>(resource)) ?? {};
    return Object.entries(data).flatMap(([key, value]) =>
      resource.startsWith('secrets/')
        ? findFileSecrets(key, Buffer.from(value, 'base64'), 'secret')
        : [...findFileSecrets(key, Buffer.from(value), 'other'), [key, value] as const].filter(
            hasSecretName,
          ),
    );
  };
  const pods = await Promise.all(nodes.map((name) => find<Pod>(`pods/${name}`)));
  const used = new Set(pods.flatMap((pod) => listReferences(pod?.spec)));
  const found = (await Promise.all([...used].map(read))).flat();
  // The names of the pods are all over the results.
  return found.filter(([, value]) => !nodes.some((name) => name.includes(value)));
}

function listReferences(part: unknown): readonly string[] {
  if (typeof part !== 'object' || part === null) return [];
  return Object.entries(part).flatMap(([key, inner]) => {
    const [kind, name] = [REFERENCES.get(key), inner?.secretName ?? inner?.name];
    return kind !== undefined && name !== undefined ? [`${kind}/${name}`] : listReferences(inner);
  });
}
