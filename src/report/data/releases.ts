import { visible } from '../../../checker/core/history/visible.ts';
import { parseUpgrade } from '../../contract/upgrade.ts';
import type { RunFile, VerdictFile } from '../../run/records/results.ts';
import type { PageData } from './page-data.ts';

/** Which release each node had from when on. Nothing if the run has no upgrade. */
export function collectReleases(
  { upgrade, nodes }: RunFile['config'],
  { faults }: Pick<VerdictFile, 'faults'>,
): Pick<PageData, 'releases'> {
  if (upgrade === undefined) return {};
  const { setting, releases } = parseUpgrade(upgrade);
  const [first] = releases;
  const changes = [
    ...nodes.map((node) => ({ node, release: first, atNs: 0 })),
    ...faults.flatMap((fault) => fault.releases ?? []).sort((a, b) => a.atNs - b.atNs),
  ];
  return {
    releases: changes.map(({ node, release, atNs }) => ({
      node,
      atNs,
      texts: [`${setting} ${release}`, release].map(visible),
      isFirst: release === first,
    })),
  };
}
