import type { WithRoles } from '../../../base/roles.ts';
import type { Timeouts } from '../../../contract/client-factory.ts';
import type { Namespace } from './api/kubectl.ts';
import type { Consent } from './hooks.ts';

/** Pods that already run, and are the nodes of a store. */
export interface KubernetesStore extends WithRoles {
  readonly kubernetes: Namespace &
    Consent & {
      /** The image of the agent that is added to each pod. */
      readonly image: string;
      /** Whether clients use `kubectl port-forward`, or the addresses of the pods. */
      readonly connect: 'forward' | 'direct';
    };
  /** The names of the pods; node 1 is the first. */
  readonly nodes: readonly string[];
  /** The port on which a pod serves clients. */
  readonly port: number;
  /** As in `splitbrain.yaml`. */
  readonly allowedExits?: readonly string[] | undefined;
  readonly electionTimeoutMs?: number;
  /** Whether any majority of the nodes must serve. */
  readonly servesWithMajority?: boolean | undefined;
  readonly timeouts: Timeouts;
}
