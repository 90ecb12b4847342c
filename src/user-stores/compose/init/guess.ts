import type { ServiceDescription } from '../../../runtimes/containers/description/describe-services.ts';

/** The description of a service, and what its image and its mounted files add. */
export interface InspectedService extends ServiceDescription {
  /** From `EXPOSE`. Empty if neither the image nor its Dockerfile is on this machine. */
  readonly imagePorts: readonly number[];
  /** False if it has profiles, and none of them is active. */
  readonly isActive: boolean;
}

/** A role as `splitbrain.yaml` has it. */
export interface GuessedRole {
  readonly nodes: readonly string[];
  readonly port?: number | 'none';
  readonly clients?: false;
  readonly replica?: false;
  readonly disk?: false;
}

/** Why a service is not a node. */
export type NotNodeReason =
  | 'job'
  | 'monitoring'
  | 'interface'
  | 'client'
  | 'web-server'
  | 'user'
  | 'needed'
  | 'unrelated'
  | 'replicas'
  | 'network'
  | 'profile';

/** Services that are not nodes, for one reason. */
export interface LeftOut {
  readonly services: readonly string[];
  readonly reason: NotNodeReason;
}

/** What only the user can decide about some services. */
export type ServiceQuestion = { readonly services: readonly string[] } & (
  | { readonly about: 'no-port' | 'no-server-port'; readonly rejected: readonly number[] }
  | { readonly about: 'port'; readonly port: number; readonly others: readonly number[] }
  | { readonly about: 'clients'; readonly others: readonly string[] }
  | { readonly about: 'missing' | 'unlinked' | 'coordinator' | 'diskless' }
  | { readonly about: 'replicas' | 'network' | 'profile' }
);

/** Which services are probably the nodes of the store, and where clients connect. */
export interface ClusterGuess {
  readonly nodes: readonly string[];
  /** Null if nothing names a port for clients. */
  readonly port: number | null;
  /** Empty if all nodes seem to be alike. */
  readonly roles: Readonly<Record<string, GuessedRole>>;
  readonly leftOut: readonly LeftOut[];
  readonly questions: readonly ServiceQuestion[];
}

export function listNames(services: readonly InspectedService[]): readonly string[] {
  return services.map(({ name }) => name);
}
