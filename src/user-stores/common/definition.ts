import {
  type Consistency,
  isForSingleOperations,
} from '../../../checker/other-criteria/transactions/consistency.ts';
import type { QUEUE_GUARANTEES } from '../../../workloads/collections/queues.ts';
import type { OptionalMethod } from '../../../workloads/workload.ts';
import type { OnMachine } from '../../base/machine.ts';
import type { Roles } from '../../base/roles.ts';
import type { Timeouts } from '../../contract/client-factory.ts';
import type { AllowedAddress } from '../../contract/outside.ts';
import type { FaultList } from '../../contract/system.ts';
import type { StatedLimits } from '../../systems/definition-file.ts';

/**
 * What a client may offer besides operations; see `UserClient`. For a command, these are messages.
 */
export const OPTIONAL_MESSAGES = [
  'connectCluster',
  'setup',
  'leads',
  'lead',
  'status',
  'state',
  'addMember',
  'removeMember',
  'retireNode',
  'enrollNode',
  'promoteNode',
] as const;

export type OptionalMessage = (typeof OPTIONAL_MESSAGES)[number];

/**
 * Whether a client may call a fault of its own so. Such a name is safe in a flag, in YAML and as a
 * key.
 */
export function isFaultName(name: string): boolean {
  return /^[a-z][a-z\d-]{0,39}$/.test(name) && !(name in {});
}

/** What a checked `splitbrain.yaml` says about a store, wherever its nodes run. */
export interface StoreDefinition extends OnMachine, StatedLimits {
  readonly name: string;
  /** The names of nodes 1, 2, and so on. */
  readonly nodes: readonly string[];
  /** The port on which nodes serve clients, unless a role has its own: see `getPort`. */
  readonly port: number;
  readonly roles?: Roles | undefined;
  /** Absolute path of the folder that holds `splitbrain.yaml`. */
  readonly folder: string;
  readonly client:
    | { readonly module: string }
    /**
     * `offers` and `methods` list the optional messages that the command answers, and `faults` its
     * own.
     */
    | {
        readonly command: string;
        readonly offers: readonly OptionalMessage[];
        readonly methods?: readonly OptionalMethod[] | undefined;
        readonly faults?: readonly string[] | undefined;
      };
  /** The kinds of fault that seeds may draw. */
  readonly faultList?: FaultList | undefined;
  /** Whether any majority of the nodes must serve. */
  readonly servesWithMajority?: boolean | undefined;
  /** Whether no rule of Raft is checked. Default: false */
  readonly isRaftOff?: boolean;
  /**
   * Regular expressions for the last lines of a node that may exit, and for lines that are a
   * violation.
   */
  readonly allowedExits?: readonly string[] | undefined;
  readonly logFindings?: readonly string[] | undefined;
  /** As in `System`. */
  readonly warnings?: readonly string[];
  readonly maxValueBytes?: number | undefined;
  /** The shortest time after which nodes replace a lost leader. */
  readonly electionTimeoutMs: number;
  readonly timeouts: Timeouts;
  /** All that a run may reach beyond itself. Missing: everything but the user's own copy. */
  readonly outside?: readonly AllowedAddress[] | undefined;
  /** Absolute path of the module with the user's own operations. */
  readonly operations?: string | undefined;
  /** What it promises instead of linearizability. */
  readonly workload?: QueueGuarantee | 'no-lost-writes' | undefined;
  /** If there is one, its clients run transactions. */
  readonly consistency?: Consistency | undefined;
  /** The values that each setting can have; the first is the default. */
  readonly settings: Readonly<Record<string, readonly string[]>>;
}

/** Whether the store's client has `transact`, and not `read` and `write`. */
export function usesTransactions({ consistency }: StoreDefinition): boolean {
  return consistency !== undefined && !isForSingleOperations(consistency);
}

export type QueueGuarantee = (typeof QUEUE_GUARANTEES)[number];

/** What the queues of a store promise. Undefined unless its client has queues. */
export function getQueueGuarantee({
  workload,
}: Pick<StoreDefinition, 'workload'>): QueueGuarantee | undefined {
  return workload === 'no-lost-writes' ? undefined : workload;
}
