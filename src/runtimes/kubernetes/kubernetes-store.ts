import type { WithRoles } from '../../base/roles.ts';
import type { Timeouts } from '../../contract/client-factory.ts';
import type { Namespace } from './api/kubectl.ts';

/** Pods that already run, and are the nodes of a store. */
export interface KubernetesStore extends WithRoles {
  readonly kubernetes: Namespace & {
    /** The image of the agent that is added to each pod. */
    readonly image: string;
    /** Whether clients use `kubectl port-forward`, or the addresses of the pods. */
    readonly connect: 'forward' | 'direct';
    /** The names of the hooks that do not rule out a crash. */
    readonly crashDespite?: readonly string[] | undefined;
    /** The same for a restart. */
    readonly restartDespite?: readonly string[] | undefined;
  };
  /** The names of the pods; node 1 is the first. */
  readonly nodes: readonly string[];
  /** The port on which a pod serves clients. */
  readonly port: number;
  readonly timeouts: Timeouts;
}
