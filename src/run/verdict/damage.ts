import type { HistoryEvent } from '../../../checker/index.ts';
import { findCertainSpan } from '../../base/fault-times.ts';
import { type NodeNames, nodeName } from '../../base/network.ts';
import type { Advice, TraceContext } from '../../contract/trace-check.ts';
import type { FaultRecord } from '../../nemesis/fault-record.ts';
import type { DamagePart } from '../records/verdict-parts/faults.ts';

/** What became of the node whose files were damaged. */
export interface VictimRecord {
  /** How the node last exited by itself, with its last log message. Null if it never did. */
  readonly exit: string | null;
  /** Whether it answered the final reads, or had applied as much as the others. */
  readonly hasServed: boolean;
  /**
   * Whether its own data was observed, in its state or its answers as the leader. Default: false
   */
  readonly isOwnCopy?: boolean;
}

/** The node whose files these faults have damaged, and since when on the run's clock. */
export function findDamage(faults: readonly FaultRecord[]): TraceContext['damage'] {
  const damages = faults.filter(({ damage }) => damage !== undefined);
  const [first] = damages;
  const [node] = first?.nodes ?? [];
  if (node === undefined) return undefined;
  const isDataLost = damages.some(({ damage }) => damage?.isDataLost);
  return { node, atNs: first?.startNs ?? 0, isDataLost };
}

/**
 * Adds the victim's reaction to the last damage fault. If the node refused to run, it must have
 * read the damaged data, so the fault had an effect.
 *
 * @param isRight whether the answers of the run were right
 */
export function explainDamage(
  faults: readonly FaultRecord[],
  victim: VictimRecord | undefined,
  isRight: boolean,
  names: NodeNames,
): { readonly faults: readonly FaultRecord[]; readonly outcome: string | null } {
  const last = faults.findLast(({ damage }) => damage !== undefined);
  const node = last?.nodes[0];
  if (last === undefined || node === undefined || victim === undefined)
    return { faults, outcome: null };
  const outcome = `${nodeName(node, names)} ${describeVictim(victim, isRight)}`;
  const hadEffect = last.hadEffect === true || victim.exit !== null || !victim.hasServed;
  const explained = { ...last, hadEffect, evidence: `${last.evidence}; ${outcome}` };
  return { faults: faults.map((fault) => (fault === last ? explained : fault)), outcome };
}

/** Null unless the victim gave this wrong answer after its damage. */
export function adviseOnDamage(
  faults: readonly FaultRecord[],
  { node = 0, time = 0 }: Pick<HistoryEvent, 'node' | 'time'> = {},
  names?: NodeNames,
): Advice | null {
  const first = faults.find(({ damage }) => damage !== undefined);
  const damagedNs = (first && findCertainSpan(first)?.fromNs) ?? Infinity;
  if (first === undefined || node !== first.nodes[0] || time < damagedNs) return null;
  return {
    rule: 'A node whose files are damaged repairs them, or refuses to serve.',
    look: `${nodeName(node, names)} gave this answer after its files were damaged. So it probably does not verify everything it reads, or does not recover lost data from its peers.`,
    cause: 'serves damaged data',
    cited: [{ fault: first.id }],
  };
}

function describeVictim({ exit, hasServed, isOwnCopy }: VictimRecord, isRight: boolean): string {
  if (!hasServed) {
    return exit === null
      ? 'started with the damaged files, but did not catch up'
      : `refused to run with the damaged files: ${exit}`;
  }
  const how =
    isRight && isOwnCopy
      ? 'repaired the damage, or does not need those bytes'
      : 'started with the damaged files, and served';
  const doubt =
    isRight && !isOwnCopy
      ? '; it is unknown whether its local data is correct, because it may have forwarded the reads'
      : '';
  return `${how}${exit === null ? '' : `, after it had first stopped: ${exit}`}${doubt}`;
}

/** @param victim the outcome, as `explainDamage` describes it */
export function summarizeDamage(victim: string | null): DamagePart {
  return victim !== null ? { victim } : {};
}
