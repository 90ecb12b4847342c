import { inflect } from '../../../checker/plural.ts';
import type { NodeFacts } from '../../base/diagnosis.ts';
import type { LifeEvent } from '../../base/exits/life-events.ts';
import { readKind } from '../../base/logs/lines.ts';
import type { FaultRecord } from '../../nemesis/fault-record.ts';
import { getFaultType } from '../../nemesis/faults/list.ts';
import { type DeadNode, FAILED_RESTART } from '../findings/finding.ts';
import { describeOtherRestarts } from '../findings/wording.ts';
import type { EndRecord } from '../records/records.ts';
import type { RestartRecord } from '../records/results.ts';
import type { JudgementPart } from '../records/verdict-parts/judgement.ts';
import type { RestartsPart } from '../records/verdict-parts/nodes.ts';

/**
 * Matches the nodes that did not restart with the faults that had stopped them. Such a fault had an
 * effect, although the usual sign of that effect, a new process, never appeared.
 */
export function explainFailedRestarts(
  restarts: readonly EndRecord[],
  measured: readonly FaultRecord[],
): { readonly failedRestarts: readonly DeadNode[]; readonly faults: readonly FaultRecord[] } {
  const causes = restarts.flatMap(({ node }) => findCauses(node, measured));
  const evidence = 'a node went down and could not start again';
  return {
    failedRestarts: restarts.map((record) => {
      const names = findCauses(record.node, measured).map(({ id, kind }) => `${id} (${kind})`);
      const noun = inflect(names.length, 'fault');
      const after = names.length === 0 ? undefined : `after ${noun} ${names.join(', ')}`;
      return { ...toDeadNode(FAILED_RESTART, record), after };
    }),
    faults: measured.map((fault) =>
      fault === causes[0] && fault.hadEffect !== true
        ? { ...fault, hadEffect: true, evidence }
        : fault,
    ),
  };
}

export function toDeadNode(
  kind: DeadNode['kind'],
  { node, message, end, atNs }: EndRecord,
): DeadNode {
  return { kind, node, atNs, end, detail: message };
}

/** The faults that stopped a node since it was last seen to start again. */
function findCauses(node: number, faults: readonly FaultRecord[]): readonly FaultRecord[] {
  const hits = faults.filter((fault) => takesDown(fault) && fault.nodes.includes(node));
  return hits.slice(hits.slice(0, -1).findLastIndex(({ hadEffect }) => hadEffect === true) + 1);
}

export function takesDown({ kind, state }: FaultRecord): boolean {
  return state === 'done' && getFaultType({ kind }).restartsNodes !== undefined;
}

/** The restarts during which no fault of the run took that node down. */
export function findOtherRestarts(
  restarts: readonly RestartRecord[],
  faults: readonly FaultRecord[],
): readonly RestartRecord[] {
  const takeDowns = faults.filter(takesDown);
  const isOurs = ({ node, startNs, endNs }: RestartRecord) =>
    takeDowns.some(
      (fault) =>
        fault.nodes.includes(node) &&
        (fault.startNs ?? endNs) < endNs &&
        (fault.endNs ?? endNs) > startNs,
    );
  return restarts.filter((restart) => !isOurs(restart));
}

/** An excused exit becomes a finding if an unexcused exit had the same reason. */
export function withdrawExcuses<Life extends LifeEvent>(
  lives: readonly Life[],
  names: readonly string[],
): readonly Life[] {
  const nameReason = ({ code, lastWords }: LifeEvent) =>
    lastWords && `${code} ${readKind(lastWords, names)}`;
  const findings = lives.filter(({ judgement }) => judgement?.kind === 'finding');
  const reasons = new Set(findings.map(nameReason).filter(Boolean));
  return lives.map((life) =>
    life.judgement?.kind === 'excused' && reasons.has(nameReason(life))
      ? { ...life, judgement: { kind: 'finding' } }
      : life,
  );
}

/** Lists the restarts that no fault caused, and describes them unless the verdict already does. */
export function summarizeRestarts(
  restarts: readonly RestartRecord[],
  disturbedNodes: readonly NodeFacts[],
  { verdict, findings }: JudgementPart,
): RestartsPart {
  const isInSentence = verdict === 'valid' || findings?.[0]?.kind === 'disturbed nodes';
  const disturbance = isInSentence ? null : describeOtherRestarts(restarts.length, disturbedNodes);
  return {
    ...(restarts.length > 0 && { restarts }),
    ...(disturbance !== null && { disturbance }),
  };
}
