import type { Link, NodeId } from '../contract/system.ts';
import type { Fault, FaultKind } from './fault-record.ts';
import type { Plan } from './plan.ts';

/** An event of the nemesis in the history. `f` is the kind of fault. */
export type NemesisNote = {
  readonly f: FaultKind;
  readonly value: {
    readonly id: string;
    readonly phase: 'start' | 'end' | 'skipped';
    readonly what: string;
    readonly nodes: readonly NodeId[];
    /** The links that are cut, from `start` to `end`. */
    readonly links?: readonly NotedLink[];
  };
};

/** A link as plain JSON. It must be a type alias, because TypeScript does not accept interfaces as `Json`. */
export type NotedLink = {
  readonly from: Link['from'];
  readonly to: Link['to'];
  readonly carries: Link['carries'];
};

/** The event for the start or the end of a fault. */
export function noteOf(phase: 'start' | 'end', fault: Fault, plan: Plan): NemesisNote {
  const { what, nodes } = plan;
  const links = plan.links?.map(({ from, to, carries }) => ({ from, to, carries }));
  const value = { id: fault.id, phase, what, nodes, ...(links === undefined ? {} : { links }) };
  return { f: fault.kind, value };
}

/** The event for a fault that was skipped. */
export function noteOfSkipped(fault: Fault, why: string): NemesisNote {
  return { f: fault.kind, value: { id: fault.id, phase: 'skipped', what: why, nodes: [] } };
}
