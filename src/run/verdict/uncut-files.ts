import { plural } from '../../../checker/plural.ts';
import { type NodeNames, nodeName } from '../../base/network.ts';
import type { UncutFiles } from '../../contract/uncut-files.ts';
import type { FaultRecord } from '../../nemesis/fault-record.ts';

const MAX_NAMED = 3;

/**
 * Adds to each power cut the files that it could not affect. If a node wrote elsewhere and synced
 * nothing in its volumes, nothing shows that its data is there, so the cut's effect is unknown.
 */
export function qualifyPowerCuts(
  faults: readonly FaultRecord[],
  uncut: readonly UncutFiles[],
  names: NodeNames,
): readonly FaultRecord[] {
  return faults.map((fault) => {
    const hit = uncut.filter(({ node }) => fault.nodes.includes(node));
    const doubted = hit.find(({ paths, hasSynced }) => paths !== null && !hasSynced);
    const shown = doubted ?? hit[0];
    if (fault.kind !== 'power-cut' || !fault.hadEffect || shown === undefined) return fault;
    const evidence = `${fault.evidence}; ${describeFiles(shown, names)}`;
    if (doubted === undefined) return { ...fault, evidence };
    return {
      ...fault,
      hadEffect: null,
      evidence: `${evidence}, and synced nothing in its volumes`,
    };
  });
}

/** What the power cuts of a run assume. If nodes wrote the same files, only the first is named. */
export function listDiskAssumptions(uncut: readonly UncutFiles[], names: NodeNames): string[] {
  const facts = uncut
    .filter((files) => uncut.find(({ paths }) => `${paths}` === `${files.paths}`) === files)
    .map((files) => describeFiles(files, names));
  if (facts.length === 0) return [];
  return [
    `Each node keeps its data in its own volumes. But ${facts.join('; ')}. Give the node a volume for each folder that it writes to.`,
  ];
}

function describeFiles({ node, paths }: UncutFiles, names: NodeNames): string {
  const name = nodeName(node, names);
  if (paths === null) return `${name} could not be searched for files that no power cut affects`;
  const more = paths.length - MAX_NAMED;
  const rest = more > 0 ? ` and ${plural(more, 'smaller file')}` : '';
  return `${name} wrote ${paths.slice(0, MAX_NAMED).join(', ')}${rest}, which no power cut affects`;
}
