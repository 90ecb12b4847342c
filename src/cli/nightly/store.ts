import { forFile } from '../../base/command-line.ts';
import { packageFolder } from '../../base/package-folder.ts';
import { YamlFile } from '../../base/yaml/yaml-file.ts';
import { toFlags } from '../../contract/run-options.ts';
import type { System } from '../../contract/system.ts';
import type { Claim } from '../../nightly/claims/claim.ts';
import { readClaims } from '../../nightly/claims/read-claims.ts';
import type { Job } from '../../nightly/records.ts';
import type { StoreIdentity } from '../../nightly/store-identity.ts';
import { definitionFile } from '../../systems/definition-file.ts';
import { bundledSystem } from '../../systems/index.ts';
import { loadSystem } from '../../systems/load-system.ts';
import { commandOf } from '../options.ts';
import { SETTING_OPTIONS } from '../run/target.ts';

/** A store and its claims. */
export interface ClaimedStore extends StoreIdentity {
  /** The folder or file that the user named; missing for the bundled store. */
  readonly path?: string;
  readonly system: System;
  readonly claims: readonly Claim[];
  /** The file that has the claims. */
  readonly file: string;
}

/**
 * Reads the claims about a store.
 *
 * @param path the folder with a `splitbrain.yaml`, which describes a store, or has nothing but the
 *   name of the bundled store and claims about it. Default: the claims that come with splitbrain
 * @throws UsageError that names the file, the line and the fix
 */
export async function readStore(path?: string): Promise<ClaimedStore> {
  const file = definitionFile(path ?? packageFolder());
  const bundled = bundledSystem('sim');
  const { name, claims, ...description } = Object(new YamlFile(file).text);
  const isBundled = Object.keys(description).length === 0 && name === bundled.name;
  const system = isBundled ? bundled : await loadSystem(file);
  return {
    ...(path === undefined ? {} : { path }),
    name: system.name,
    definition: isBundled ? null : file,
    system,
    file,
    claims: readClaims(file, system),
  };
}

/** The command that repeats a run of a night. */
export function repeatCommand(
  { path, definition }: Pick<ClaimedStore, 'path' | 'definition'>,
  { settings, faults, scenario, consistency, workload }: Claim,
  { cluster, seed, durationMs }: Job,
): string {
  const set = Object.entries(settings).map(([name, value]) => `${name}=${value}`);
  const target =
    definition === null
      ? { ...(cluster === 'docker' && { cluster }), ...toFlags(SETTING_OPTIONS, settings) }
      : { system: path, set };
  const args = {
    ...target,
    consistency,
    workload,
    faults: faults && (faults.join() || 'none'),
    scenario,
    duration: durationMs % 1000 === 0 ? `${durationMs / 1000}s` : `${durationMs}ms`,
    results: 'results',
  };
  return commandOf(forFile, args, seed);
}
