import { realpathSync } from 'node:fs';
import { relative, resolve, sep } from 'node:path';
import { isSameCommand } from '../base/secrets/command.ts';
import { YamlFile } from '../base/yaml/yaml-file.ts';
import type { StoreSource } from '../contract/store-choice.ts';
import type { NightRecord } from './records.ts';

/** Which store a night tests. Several stores may have the same name. */
export interface StoreIdentity extends StoreSource {
  readonly name: string;
}

/**
 * How each version of the bundled store begins. Early nights recorded nothing else that tells it
 * from other stores.
 */
const BUNDLED_VERSION = 'splitbrain-node:';

/** What the night in this folder records about its store. */
export function recordStore(
  { name, definition, node }: StoreIdentity,
  folder: string,
): Pick<NightRecord, 'system' | 'definition' | 'node'> {
  const path = definition && relative(realpathSync(folder), realpathSync(definition));
  return { system: name, definition: path?.split(sep).join('/') ?? null, node };
}

/** A night's record, and the folder that it was read from. */
interface NightInFolder {
  readonly folder: string;
  readonly night: NightRecord;
}

/**
 * The store of a night: null for the bundled one, or the real path of its `splitbrain.yaml`.
 * Undefined if the night does not say, or if that store is not there: the folders were moved, or
 * come from another machine.
 */
export function locateStore({ folder, night }: NightInFolder): string | null | undefined {
  const { definition, version, system } = night;
  if (definition === undefined) return version.startsWith(BUNDLED_VERSION) ? null : undefined;
  if (definition === null) return null;
  try {
    const file = realpathSync(resolve(realpathSync(folder), definition));
    const content = new YamlFile(file).text as { readonly name?: unknown };
    return content.name === system ? file : undefined;
  } catch {
    return undefined;
  }
}

/**
 * Whether a night tested this store. If nothing shows which of a user's stores it tested, the name
 * is all there is.
 */
export function isNightOf(store: StoreIdentity, stored: NightInFolder): boolean {
  if (stored.night.system !== store.name || !isSameCommand(stored.night.node, store.node))
    return false;
  const tested = locateStore(stored);
  if (tested === null || store.definition === null) return tested === store.definition;
  return tested === undefined || tested === realpathSync(store.definition);
}
