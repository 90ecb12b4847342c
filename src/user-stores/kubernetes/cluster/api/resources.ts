/** The properties of pods, events and StatefulSets that splitbrain reads. */

export interface Container {
  readonly name: string;
  readonly image: string;
  readonly command?: readonly string[];
  readonly ports?: readonly { readonly name?: string; readonly containerPort: number }[];
  readonly lifecycle?: object;
  readonly livenessProbe?: object;
  readonly startupProbe?: object;
  readonly readinessProbe?: object;
  readonly volumeMounts?: readonly {
    readonly name: string;
    readonly mountPath?: string;
    readonly readOnly?: boolean;
  }[];
  readonly env?: readonly { readonly name: string; readonly value?: string }[];
  readonly securityContext?: { readonly readOnlyRootFilesystem?: boolean };
}

/** Whether a container runs, waits or has ended. */
export interface PodContainerState {
  readonly running?: object;
  readonly waiting?: { readonly reason?: string; readonly message?: string };
  readonly terminated?: {
    readonly exitCode: number;
    /** In whole seconds. */
    readonly startedAt?: string;
    readonly finishedAt?: string;
    readonly reason?: string;
    readonly message?: string;
  };
}

/** What Kubernetes reports about one container of a pod. */
export interface ContainerStatus {
  readonly name: string;
  /** Such as `containerd://3f2a…`. Changes each time the container starts. */
  readonly containerID?: string;
  readonly imageID?: string;
  readonly state?: PodContainerState;
  readonly lastState?: PodContainerState;
}

/** The fields of a pod's specification that we read. */
export interface PodSpec {
  readonly containers: readonly Container[];
  /** Includes native sidecars. */
  readonly initContainers?: readonly Container[];
  readonly ephemeralContainers?: readonly Container[];
  readonly readinessGates?: readonly { readonly conditionType: string }[];
  readonly schedulingGates?: readonly { readonly name: string }[];
  readonly volumes?: readonly {
    readonly name: string;
    readonly persistentVolumeClaim?: object;
    readonly emptyDir?: object;
  }[];
  readonly hostNetwork?: boolean;
  readonly shareProcessNamespace?: boolean;
  readonly terminationGracePeriodSeconds?: number;
}

/** The fields of a pod that we read. */
export interface Pod {
  readonly metadata: {
    readonly name: string;
    readonly uid: string;
    readonly labels?: Readonly<Record<string, string>>;
    readonly ownerReferences?: readonly { readonly kind: string; readonly name: string }[];
    readonly finalizers?: readonly string[];
    readonly deletionTimestamp?: string;
  };
  readonly spec: PodSpec;
  readonly status: {
    readonly phase?: string;
    readonly podIPs?: readonly { readonly ip: string }[];
    readonly containerStatuses?: readonly ContainerStatus[];
    readonly ephemeralContainerStatuses?: readonly ContainerStatus[];
  };
}

/** The API's answer to a request for events. */
export interface KubernetesEvents {
  readonly items: readonly { readonly message?: string }[];
}

/** The fields of a StatefulSet that we read. */
export interface StatefulSet {
  readonly metadata: { readonly name: string };
  readonly spec: {
    readonly replicas: number;
    readonly ordinals?: { readonly start?: number };
    readonly podManagementPolicy?: string;
    readonly template: { readonly spec: PodSpec };
  };
  readonly status?: { readonly updateRevision?: string };
}

/** The container that declares the port, or else the first one. */
export function findStoreContainer({ containers }: PodSpec, port: number | null): Container {
  const declares = ({ ports = [] }: Container) => ports.some((each) => each.containerPort === port);
  const container = containers.find(declares) ?? containers[0];
  if (container === undefined) throw new Error('a pod without containers');
  return container;
}

/** Undefined until the kubelet has reported it. */
export function findStoreStatus(pod: Pod, port: number | null): ContainerStatus | undefined {
  const { name } = findStoreContainer(pod.spec, port);
  return pod.status.containerStatuses?.find((status) => status.name === name);
}

/** Empty once the pod has ended, because its address may then belong to another one. */
export function listAddresses({ status }: Pod): readonly string[] {
  const hasEnded = status.phase === 'Failed' || status.phase === 'Succeeded';
  return hasEnded ? [] : (status.podIPs ?? []).map(({ ip }) => ip);
}

/** The variables of all containers whose values are in the pod's specification itself. */
export function listVariables(spec: PodSpec): readonly (readonly [name: string, value: string])[] {
  return [...(spec.initContainers ?? []), ...spec.containers]
    .flatMap(({ env = [] }) => env)
    .flatMap(({ name, value }) => (value === undefined ? [] : [[name, value] as const]));
}

/** The pods that a StatefulSet keeps running. */
export function listPodNames({ metadata, spec }: StatefulSet): readonly string[] {
  const first = spec.ordinals?.start ?? 0;
  return Array.from({ length: spec.replicas }, (_, i) => `${metadata.name}-${first + i}`);
}
