import { z } from 'zod';
import { YamlFile } from '../../base/yaml/yaml-file.ts';
import {
  ofStore,
  parseDefinition,
  SHARED_FIELDS,
  textField,
} from '../../systems/definition-file.ts';
import type { StoreDefinition } from '../common/definition.ts';
import { defineStore, STORE_FIELDS } from '../common/read-definition.ts';
import type { KubernetesStore } from './cluster/kubernetes-store.ts';

/** A checked `splitbrain.yaml` of a store on Kubernetes. */
export type KubernetesDefinition = StoreDefinition & KubernetesStore;

/** Describes the value of each key, as the end of the sentence "expected …". */
const EXPECTED = {
  kubernetes:
    'the keys context, namespace, image and, optionally, connect, crashDespite and restartDespite',
  context: "the name of a context from 'kubectl config get-contexts'",
  namespace: 'the name of the namespace in which the pods run',
  image: 'an image that has nft, sh, sleep, grep and rm',
  connect: 'forward or direct',
  hooks: 'a list of the names that doctor shows, such as [etcd/preStop]',
} as const;

/** Whether a text can name a namespace, a pod or a StatefulSet. Such names are safe in a URL. */
export function isResourceName(text: string): boolean {
  return /^[a-z\d]([a-z\d.-]*[a-z\d])?$/.test(text);
}

const { name, ...sharedFields } = SHARED_FIELDS;

const hooks = z.array(textField(EXPECTED.hooks), EXPECTED.hooks).optional();

const cluster = z.strictObject(
  {
    context: textField(EXPECTED.context),
    namespace: textField(EXPECTED.namespace, isResourceName),
    image: textField(EXPECTED.image),
    connect: z.enum(['forward', 'direct'], EXPECTED.connect).default('forward'),
    crashDespite: hooks,
    restartDespite: hooks,
  },
  EXPECTED.kubernetes,
);

export const KEYS = {
  name,
  kubernetes: ofStore(cluster),
  ...STORE_FIELDS,
  ...sharedFields,
};

/**
 * Reads the `splitbrain.yaml` of a store on Kubernetes.
 *
 * @throws UsageError that names the file, the line and the fix
 */
export function readKubernetesDefinition(path: string): KubernetesDefinition {
  const yaml = new YamlFile(path);
  const keys = parseDefinition(yaml, KEYS);
  const { kubernetes, nodes } = keys;
  const wrong = nodes.findIndex((node) => !isResourceName(node));
  if (wrong >= 0) {
    const problem = `expected the name of a pod, such as etcd-0, got '${nodes[wrong]}'`;
    throw yaml.error(['nodes', wrong], `nodes: ${problem}`);
  }
  return { ...defineStore(yaml, keys), kubernetes };
}
