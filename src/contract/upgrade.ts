import type { Json } from '../../checker/core/history/event.ts';
import { UsageError } from '../base/errors.ts';
import type { NodeId } from '../base/network.ts';

/** The values of one setting through which all nodes move. @internal */
export interface Upgrade {
  readonly setting: string;
  /** In their order. Nodes start with the first, and a rollback names it again at the end. */
  readonly releases: readonly [string, ...string[]];
}

/** From `atNs` of its run on, a node has this release. @internal */
export interface ReleaseChange {
  readonly node: NodeId;
  readonly release: string;
  readonly atNs: number;
}

/**
 * Reads an upgrade as options, scenarios and claims write it: `version=1.4..1.5`.
 *
 * @throws UsageError if it has another form
 */
export function parseUpgrade(text: string): Upgrade {
  const [, setting = '', values = ''] = /^([^=]+)=(.*)$/.exec(text) ?? [];
  const [first = '', ...later] = values.split('..');
  const releases = [first, ...later] as const;
  if (
    later.length > 0 &&
    releases.every((release, i) => release !== '' && release !== releases[i + 1])
  )
    return { setting, releases };
  throw new UsageError(
    `expected a setting and two different values, such as version=1.4..1.5, but got '${text}'.`,
  );
}

/** A run that may have an upgrade. */
interface UpgradedRun {
  readonly settings: Readonly<Record<string, Json>>;
  readonly upgrade?: string | undefined;
}

/**
 * The settings of a run for its readers. The one that an upgrade changes has all its values:
 * `1.4..1.5`.
 */
export function showSettings(run: UpgradedRun): readonly (readonly [name: string, value: Json])[] {
  if (run.upgrade === undefined) return Object.entries(run.settings);
  const { setting, releases } = parseUpgrade(run.upgrade);
  return Object.entries({ ...run.settings, [setting]: releases.join('..') });
}

/** The settings of each release that the nodes of a run have. */
export function listReleaseSettings(run: UpgradedRun): readonly UpgradedRun['settings'][] {
  if (run.upgrade === undefined) return [run.settings];
  const { setting, releases } = parseUpgrade(run.upgrade);
  return [...new Set(releases)].map((release) => ({ ...run.settings, [setting]: release }));
}
