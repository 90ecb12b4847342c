import { inflect, plural } from '../../../checker/plural.ts';
import { describeRestarts, type NodeFacts } from '../../base/diagnosis.ts';

/** The restarts that no fault of the run has caused, as a phrase. Null if there were none. */
export function describeOtherRestarts(count: number, nodes: readonly NodeFacts[]): string | null {
  if (count === 0) return nodes.length === 0 ? null : describeRestarts(nodes);
  const why = nodes.length === 0 ? '' : ` (${describeRestarts(nodes)})`;
  return `something else caused ${plural(count, 'restart')}${why}`;
}

/** Describes what the simulator refused the nodes. Any verdict may be due to those refusals. */
export function describeRefusals(refusals: readonly string[]): string {
  return `refused ${refusals.join(', ')}, so the nodes ran without ${inflect(refusals.length, 'it', 'them')}; their logs show where`;
}

/** The `sentence` that runs and nights store: the verdict, a colon and the reason. */
export function joinSentence(verdict: string, reason: string): string {
  return `${verdict}: ${reason}`;
}

/** A verdict with its reason, both as one `sentence` and on its own. */
export function wordVerdict<V extends string>(
  verdict: V,
  summary: string,
): { readonly verdict: V; readonly sentence: string; readonly summary: string } {
  return { verdict, sentence: joinSentence(verdict, summary), summary };
}

/** What was left out, in one phrase for each reason: `skew, power-cut: …`. */
export function describeLeftOut(leftOut: Readonly<Record<string, string>> = {}): string[] {
  return [...new Set(Object.values(leftOut))].map((reason) => {
    const names = Object.keys(leftOut).filter((name) => leftOut[name] === reason);
    return `${names.join(', ')}: ${reason}`;
  });
}
