import { UsageError } from '../../base/errors.ts';
import type { Ability, System } from '../../contract/system.ts';
import { parseUpgrade } from '../../contract/upgrade.ts';
import { listFaultKinds } from '../../nemesis/kinds.ts';
import type { MergedOptions, RunOptions } from './options.ts';

/**
 * Applies the `upgrade` option: the nodes start with its first release, and the system gets the
 * `upgrade` ability.
 *
 * @param given the options before the scenario's options were merged in
 * @throws UsageError if the system or the other options do not allow an upgrade
 */
export function withUpgrade(
  options: MergedOptions,
  given: RunOptions & { readonly system: System },
): MergedOptions & { readonly system: System } {
  const { upgrade, faults, source, nameOf } = options;
  const { system } = given;
  if (upgrade === undefined) {
    const kinds = source === null ? faults : listFaultKinds(source.scenario);
    if (!system.canUpgrade || !kinds?.includes('upgrade-node')) return { ...options, system };
    throw new UsageError(
      "'upgrade-node' needs two releases. Name them, such as with --upgrade version=1.4..1.5.",
    );
  }
  try {
    if (!system.canUpgrade)
      throw new UsageError('only your own store with a compose file can be upgraded.');
    const { setting, releases } = parseUpgrade(upgrade);
    for (const release of releases) system.chooseSettings({ [setting]: release });
    const [first] = releases;
    const chosen = String(given.settings?.[setting] ?? first);
    if (chosen !== first)
      throw new UsageError(
        `it starts with ${first}, but '${setting}' is set to ${chosen}. Remove that setting.`,
      );
    return {
      ...options,
      // The upgrades of the nodes are not drawn at random.
      ...(faults && { faults: faults.filter((kind) => kind !== 'upgrade-node') }),
      settings: { ...options.settings, [setting]: first },
      system: { ...system, abilities: new Set<Ability>([...system.abilities, 'upgrade']) },
    };
  } catch (error) {
    throw error instanceof UsageError
      ? new UsageError(`${nameOf('upgrade')}: ${error.message}`)
      : error;
  }
}
