import type { ComposeProject } from '../../runtimes/containers/compose-project.ts';
import type { StoreDefinition } from '../own-store/definition.ts';

export type SystemDefinition = StoreDefinition & ComposeProject;
