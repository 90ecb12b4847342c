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
  const { definition } = night;
  if (definition === undefined || definition === null) return definition;
  try {
    return realpathSync(resolve(realpathSync(folder), definition));
  } catch {
    return undefined;
  }
}

/** Equal for the nights of one store. */
export function identifyStore(stored: NightInFolder): string {
  const { node, system } = stored.night;
  return node ?? locateStore(stored) ?? `${system} ${locateStore(stored)}`;
}

/**
 * Whether a night tested this store. A `splitbrain.yaml` keeps its nights under any name. If
 * nothing shows which of a user's stores a night tested, the name is all there is.
 */
export function isNightOf(store: StoreIdentity, stored: NightInFolder): boolean {
  if (!isSameCommand(stored.night.node, store.node)) return false;
  const tested = locateStore(stored);
  const hasName = stored.night.system === store.name;
  if (tested === null || store.definition === null) return hasName && tested === store.definition;
  return tested === undefined ? hasName : tested === realpathSync(store.definition);
}

/** Whether a night may have tested a store that has moved, and left its place to another one. */
export function wasNightOf(store: StoreIdentity, stored: NightInFolder): boolean {
  const tested = locateStore(stored);
  if (!tested || store.definition === null || stored.night.system !== store.name) return false;
  try {
    return Object(new YamlFile(tested).text).name !== store.name;
  } catch {
    return true;
  }
}
