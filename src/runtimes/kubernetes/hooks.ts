import type { Container, Pod, StatefulSet } from './api/resources.ts';

/** Something besides its containers' commands that acts when a pod is deleted and starts again. */
export interface Hook {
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

/** No key of `lifecycle` is known to be safe, so those that Kubernetes adds later are listed too. */
export function listHooks({ metadata, spec }: Pod, set: StatefulSet): readonly Hook[] {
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

export function describeHooks(hooks: readonly Hook[]): string {
  return hooks.map(({ name, risk }) => `${name} ${risk}`).join('; ');
}
