import type { Container, Pod, StatefulSet } from './api/resources.ts';

/** Something that acts, or is lost, when a pod or a container starts again. */
export interface PodHook {
  /** As users list it in `crashDespite` and `restartDespite`, such as `etcd/preStop`. */
  readonly name: string;
  /** What it could do, as the end of a sentence that begins with its name. */
  readonly risk: string;
}

const RUNS = 'could change the data or the members';
const RUNS_FIRST = 'could change the data, or wait for peers that are down';
const BLOCKS = 'could keep the pod from being replaced';
const BLOCKS_PEERS =
  'could keep later pods from starting, unless the StatefulSet has podManagementPolicy: Parallel';

/**
 * No key of `lifecycle` is known to be safe, so those that Kubernetes adds later are listed too.
 */
export function listHooks({ metadata, spec }: Pod, set: StatefulSet): readonly PodHook[] {
  const { containers, initContainers = [], readinessGates = [] } = spec;
  const all = [...initContainers, ...containers];
  const listProbes = (container: Container) =>
    (['startupProbe', 'readinessProbe'] as const)
      .filter((probe) => container[probe] !== undefined)
      .map((probe) => `${container.name}/${probe}`);
  const gates = [
    ...all.flatMap(listProbes),
    ...readinessGates.map(({ conditionType }) => `readinessGates/${conditionType}`),
  ];
  const isOrdered = set.spec.podManagementPolicy !== 'Parallel' && set.spec.replicas > 1;
  // A pod that runs has lost its scheduling gates, but its successor gets them again.
  const { schedulingGates = [] } = set.spec.template.spec;
  return [
    ...all.flatMap(({ name, lifecycle = {} }) =>
      Object.keys(lifecycle).map((key) => ({ name: `${name}/${key}`, risk: RUNS })),
    ),
    ...initContainers.map(({ name }) => ({ name: `initContainers/${name}`, risk: RUNS_FIRST })),
    ...(isOrdered ? gates : []).map((name) => ({ name, risk: BLOCKS_PEERS })),
    ...schedulingGates.map(({ name }) => ({ name: `schedulingGates/${name}`, risk: BLOCKS })),
    ...(metadata.finalizers ?? []).map((name) => ({ name: `finalizers/${name}`, risk: BLOCKS })),
  ];
}

/** The probe for which the kubelet would restart a container, such as `etcd/livenessProbe`. */
export function findKillingProbe(container: Container): string | undefined {
  const probe = (['livenessProbe', 'startupProbe'] as const).find((key) => container[key]);
  return probe && `${container.name}/${probe}`;
}

/** The hooks that run if a probe fails, which any fault may cause. */
export function listProbedHooks({ spec }: Pod): readonly PodHook[] {
  return [...(spec.initContainers ?? []), ...spec.containers].flatMap((container) => {
    const probe = findKillingProbe(container);
    return Object.keys((probe && container.lifecycle) || {}).map((key) => ({
      name: `${container.name}/${key}`,
      risk: `runs if ${probe} fails, and ${RUNS}`,
    }));
  });
}

/** The names of the hooks that the user has accepted. */
export interface Consent {
  readonly crashDespite?: readonly string[] | undefined;
  readonly restartDespite?: readonly string[] | undefined;
}

/** Whether a kind of fault deletes pods. Each of these has its own consent. */
export function isDeletion(kind: string): kind is 'crash' | 'restart' {
  return kind === 'crash' || kind === 'restart';
}

/**
 * Why a kind of fault with these hooks is refused, as a phrase. Null if the user has accepted all.
 * Faults that only make probes fail can use either list: so can a crash, in the pods that it
 * spares.
 */
export function findMissingConsent(
  kind: string,
  hooks: readonly PodHook[],
  consent: Consent,
): string | null {
  const { crashDespite = [], restartDespite = [] } = consent;
  const key = kind === 'crash' ? 'crashDespite' : 'restartDespite';
  const listed = consent[key] ?? [];
  const allowed = isDeletion(kind) ? listed : [...crashDespite, ...restartDespite];
  const others = removeRepeats(hooks).filter(({ name }) => !allowed.includes(name));
  if (others.length === 0) return null;
  const line = `${key}: [${[...listed, ...others.map(({ name }) => name)].join(', ')}]`;
  const how = isDeletion(kind)
    ? 'it deletes a pod, and then'
    : 'it can make the kubelet restart a container:';
  return `${how} ${describeHooks(others)}. To accept that, write '${line}' under 'kubernetes' in splitbrain.yaml`;
}

/** The pods of a StatefulSet have the same hooks. */
export function removeRepeats(hooks: readonly PodHook[]): readonly PodHook[] {
  return hooks.filter(({ name }, i) => hooks.findIndex((hook) => hook.name === name) === i);
}

export function describeHooks(hooks: readonly PodHook[]): string {
  return hooks.map(({ name, risk }) => `${name} ${risk}`).join('; ');
}
