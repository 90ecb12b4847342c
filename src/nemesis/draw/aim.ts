import type { Random } from '../../base/random.ts';
import type { NodeId } from '../../contract/system.ts';
import { type Fault, typeOf } from '../faults/list.ts';
import { TARGET_FIELDS } from '../targets/fault-aim.ts';

/** Replaces `leader` and `follower` by random nodes, for systems that cannot tell which node leads. */
export function aimByNumber(random: Random, fault: Fault, nodes: readonly NodeId[]): Fault {
  const other = typeOf(fault).drawing.withoutRoles?.(fault, nodes) ?? fault;
  const fields: Readonly<Record<string, unknown>> = { ...other };
  const aimed = TARGET_FIELDS.filter((field) =>
    ['leader', 'follower'].includes(String(fields[field])),
  );
  const numbered = aimed.map((field) => [field, { node: random.pick(nodes) }] as const);
  return { ...other, ...Object.fromEntries(numbered) };
}
