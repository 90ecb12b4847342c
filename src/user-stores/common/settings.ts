import type { Json } from '../../../checker/core/history/event.ts';
import { UsageError } from '../../base/errors.ts';
import { suggest } from '../../base/suggest.ts';
import type { StoreDefinition } from './definition.ts';

/**
 * The value of every setting: the chosen one, or the first in `splitbrain.yaml`.
 *
 * @throws UsageError if the system has no such setting or value
 */
export function chooseSettings(
  { name, settings }: Pick<StoreDefinition, 'name' | 'settings'>,
  chosen: Readonly<Record<string, Json>>,
): Readonly<Record<string, string>> {
  const names = Object.keys(settings);
  const unknown = Object.keys(chosen).find((setting) => !names.includes(setting));
  if (unknown !== undefined) {
    const problem = `${name} has no setting '${unknown}'.`;
    if (names.length === 0) throw new UsageError(`${problem} It has none.`);
    throw new UsageError(`${problem}${suggest(unknown, names)} Choose from ${names.join(', ')}.`);
  }
  const values = Object.entries(settings).map(([setting, [first = '', ...others]]) => {
    const value = String(chosen[setting] ?? first);
    if (value === first || others.includes(value)) return [setting, value];
    const choices = [first, ...others].join(', ');
    throw new UsageError(
      `${name} has no value '${value}' for '${setting}'. Choose from: ${choices}`,
    );
  });
  return Object.fromEntries(values);
}
