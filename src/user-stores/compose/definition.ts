import type { ComposeProject } from '../../runtimes/containers/compose-project.ts';
import type { StoreDefinition } from '../common/definition.ts';

/** A checked `splitbrain.yaml` of a store in containers. */
export type SystemDefinition = StoreDefinition & ComposeProject & { readonly speed?: number };
