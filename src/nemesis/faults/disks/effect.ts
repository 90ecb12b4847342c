import { plural } from '../../../../checker/plural.ts';
import type { NodeNames } from '../../../base/network.ts';
import type { NodeId } from '../../../contract/system.ts';
import { endpointName } from '../../targets/links.ts';
import type { Effect, FaultSnapshots } from '../fault-type.ts';

/** A disk fault had an effect if it delayed or refused at least one disk call of a node. */
export function measureDiskEffect(
  nodes: readonly NodeId[],
  { before, during }: FaultSnapshots,
  word: string,
  names: NodeNames,
): Effect {
  const counts = nodes.map((node) => {
    const seen = [before, ...during].flatMap(
      (each) => each.observation(node)?.affectedDiskCalls ?? [],
    );
    return { node, calls: Math.max(0, ...seen) - Math.min(...seen, Number.POSITIVE_INFINITY) };
  });
  const hit = counts.filter(({ calls }) => calls > 0);
  if (hit.length === 0) return { hadEffect: false, evidence: 'no disk call was counted' };
  const phrases = hit.map(
    ({ node, calls }) => `${plural(calls, 'disk call')} of ${endpointName(node, names)}`,
  );
  return { hadEffect: true, evidence: `${phrases.join(' and ')} ${word}` };
}
