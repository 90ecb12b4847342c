import type { Random } from '../../base/random.ts';
import { listReplicas } from '../../base/roles.ts';
import type { DrawContext } from '../faults/fault-type.ts';
import { type Fault, type FaultBody, getFaultType } from '../faults/list.ts';
import { TARGET_FIELDS } from '../targets/fault-aim.ts';

/**
 * Replaces `leader` and `follower` by random replicas, if the system does not report its leader.
 */
export function aimByNumber<T extends FaultBody>(
  random: Random,
  fault: T,
  { system, nodes }: DrawContext,
): T {
  if (system?.evidence.has('leader') !== false) return fault;
  const replicas = listReplicas(system, nodes);
  const { withoutLeader } = getFaultType(fault).drawing;
  const other = withoutLeader?.(fault as FaultBody as Fault, replicas, nodes) ?? fault;
  const fields: Readonly<Record<string, unknown>> = { ...other };
  const aimed = TARGET_FIELDS.filter((field) =>
    ['leader', 'follower'].includes(String(fields[field])),
  );
  const numbered = aimed.map((field) => [field, { node: random.pick(replicas) }] as const);
  return { ...other, ...Object.fromEntries(numbered) } as T;
}
