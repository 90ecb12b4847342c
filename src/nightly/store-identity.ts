import { existsSync, realpathSync, statSync } from 'node:fs';
import { normalize, relative, resolve, sep } from 'node:path';
import { splitWords } from '../base/command-line.ts';
import { isSameCommand } from '../base/secrets/command.ts';
import { YamlFile } from '../base/yaml/yaml-file.ts';
import type { StoreSource } from '../contract/store-choice.ts';
import type { NightRecord } from './records.ts';

/** Which store a night tests. Several stores may have the same name. */
export interface StoreIdentity extends StoreSource {
  readonly name: string;
  /** As in `NightRecord`. */
  readonly fingerprint?: string | undefined;
}

/** What the night in this folder records about its store. */
export function recordStore(
  { name, definition, node, fingerprint }: StoreIdentity,
  folder: string,
): Pick<NightRecord, 'system' | 'definition' | 'node' | 'nodeFolder' | 'fingerprint'> {
  const locate = (path: string) =>
    relative(realpathSync(folder), realpathSync(path)).split(sep).join('/');
  const nodeFolder = node && locate('.');
  return {
    system: name,
    definition: definition && locate(definition),
    node,
    nodeFolder,
    fingerprint,
  };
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

/** A key that is equal for all nights of one store. */
export function identifyStore(stored: NightInFolder): string {
  const { node, system } = stored.night;
  if (node !== undefined) return resolveNightCommand(stored).real;
  return locateStore(stored) ?? `${system} ${locateStore(stored)}`;
}

/**
 * Whether a night tested this store. A `splitbrain.yaml` keeps its nights even if the store is
 * renamed. If the night's `splitbrain.yaml` cannot be located, only the names are compared.
 */
export function isNightOf(store: StoreIdentity, stored: NightInFolder): boolean {
  if (store.node !== undefined) return isNightOfProgram(store.node, stored);
  if (stored.night.node !== undefined) return false;
  const tested = locateStore(stored);
  const hasName = stored.night.system === store.name;
  if (tested === null || store.definition === null) return hasName && tested === store.definition;
  return tested === undefined ? hasName : tested === realpathSync(store.definition);
}

/** Whether a night tested the program that this value of `--node` names, in any spelling. */
export function isNightOfProgram(node: string, stored: NightInFolder): boolean {
  if (stored.night.node === undefined) return false;
  const [tested, own] = [resolveNightCommand(stored), resolveCommand(node)];
  // If the night's files are missing, only the spelling of the commands can be compared.
  const form = tested.fileCount < own.fileCount ? 'spelled' : 'real';
  return isSameCommand(tested[form], own[form]);
}

/**
 * Whether a night may have tested this store at another location: the store has the night's code,
 * and the night's own store is no longer there. A `splitbrain.yaml` can also take over the nights
 * of `--node`.
 */
export function wasNightOf(store: StoreIdentity, stored: NightInFolder): boolean {
  const { system, node, fingerprint } = stored.night;
  const tested = locateStore(stored);
  const isStillThere =
    node !== undefined &&
    store.node !== undefined &&
    resolveNightCommand(stored).fileCount >= resolveCommand(store.node).fileCount;
  if (!tested)
    return fingerprint !== undefined && fingerprint === store.fingerprint && !isStillThere;
  // Another store may have taken its place.
  if (store.definition === null || system !== store.name) return false;
  try {
    return Object(new YamlFile(tested).text).name !== store.name;
  } catch {
    return true;
  }
}

/** A command in a form that is only for comparing. */
interface ResolvedCommand {
  /** The command with the real path of each file that exists. */
  readonly real: string;
  /** The paths are only normalized, as from `./a` to `a`. */
  readonly spelled: string;
  readonly fileCount: number;
}

/** If a night does not record where its command ran, the current folder is assumed. */
function resolveNightCommand({ folder, night }: NightInFolder): ResolvedCommand {
  const { node = '', nodeFolder } = night;
  return resolveCommand(node, nodeFolder ? resolve(realpathSync(folder), nodeFolder) : '.');
}

function resolveCommand(command: string, folder = '.'): ResolvedCommand {
  const words = splitWords(command).map((word) => {
    const [, flag = '', value = ''] = /^(-[\w.-]+=)?(.*)$/s.exec(word) ?? [];
    const path = resolve(folder, value);
    return { spelled: flag + normalize(value), real: isFile(path) && flag + realpathSync(path) };
  });
  return {
    real: words.map(({ real, spelled }) => real || spelled).join(' '),
    spelled: words.map(({ spelled }) => spelled).join(' '),
    fileCount: words.filter(({ real }) => real).length,
  };
}

function isFile(path: string): boolean {
  return existsSync(path) && statSync(path).isFile();
}
