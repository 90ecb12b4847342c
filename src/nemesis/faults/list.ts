import { ambush } from './ambush.ts';
import { crash } from './crash.ts';
import { damage } from './disks/damage.ts';
import { diskError, fullDisk } from './disks/disk-failures.ts';
import { slowDisk } from './disks/slow-disk.ts';
import { stalledDisk } from './disks/stalled-disk.ts';
import type { BodyOf, FaultType } from './fault-type.ts';
import { connectionReset } from './links/connection-reset.ts';
import { hold } from './links/hold.ts';
import { lossy } from './links/lossy.ts';
import { partition } from './links/partition.ts';
import { slow } from './links/slow.ts';
import { membership } from './membership.ts';
import { replaceNode } from './nodes/replace-node.ts';
import { upgradeNode } from './nodes/upgrade-node.ts';
import { own } from './own.ts';
import { pause } from './pause.ts';
import { powerCut } from './power-cut.ts';
import { restart } from './restart.ts';
import { skew } from './skew.ts';
import { transfer } from './transfer.ts';

/** Every kind of fault, in the order of `--help`. Other code selects kinds by their traits. */
const TYPES = {
  partition,
  slow,
  hold,
  lossy,
  'connection-reset': connectionReset,
  crash,
  restart,
  'power-cut': powerCut,
  ambush,
  pause,
  'slow-disk': slowDisk,
  'stalled-disk': stalledDisk,
  'full-disk': fullDisk,
  'disk-error': diskError,
  damage,
  skew,
  transfer,
  membership,
  'replace-node': replaceNode,
  'upgrade-node': upgradeNode,
  own,
};

type FaultOf<T> = T extends FaultType<infer F> ? F : never;

/** One fault: when it happens, for how long, and which nodes it hits. */
export type Fault = FaultOf<(typeof TYPES)[keyof typeof TYPES]>;

/** `partition`, `crash`, `pause`, …, or the name of a fault that the store's client offers. */
export type FaultKind = BuiltInKind | OwnKinds['name'];

/** A client may give its faults any name. See `strict-kinds.d.ts`. @internal */
export interface OwnKinds {
  readonly [key: string]: string & Record<never, never>;
}

type BuiltInKind = Exclude<Fault['kind'], 'own'>;

/** A value for some kinds of fault. */
export type ByKind<T> = Readonly<Partial<Record<BuiltInKind, T>> & Record<string, T>>;

/** The entries of a table that has a value for some kinds. */
export function listByKind<T>(table: Readonly<Record<string, T>>): [FaultKind, T][] {
  return Object.entries(table).map(([name, value]) => [toKind(name), value]);
}

/** The `kinds` that are also in `wanted`, in the order of `kinds`. */
export function pickKinds<K extends BuiltInKind>(
  kinds: readonly FaultKind[],
  ...wanted: readonly K[]
): K[] {
  return kinds.flatMap((kind) => wanted.filter((other) => other === kind));
}

/** A fault without its name and time. */
export type FaultBody = BodyOf<Fault>;

export const FAULT_TYPES: Readonly<Record<Fault['kind'], FaultType<Fault>>> = TYPES;

/** Casts a name from a client, a user or a stored table to a kind. */
export function toKind(name: string): FaultKind {
  return name as FaultKind;
}

/** The built-in kinds whose types satisfy `fits`, in the order of `--help`. */
export function selectKinds(fits: (type: FaultType<Fault>) => unknown): readonly BuiltInKind[] {
  const kinds = Object.keys(TYPES).filter((kind) => kind !== 'own') as BuiltInKind[];
  return kinds.filter((kind) => fits(FAULT_TYPES[kind]));
}

/** Repeats each kind as many times as its weight. */
export function weighKinds(kinds: readonly FaultKind[]): readonly FaultKind[] {
  return kinds.flatMap((kind) => Array(getFaultType({ kind }).drawing.weight ?? 1).fill(kind));
}

/** The type of a kind. Any kind that is not built in belongs to the client. */
export function getFaultType({ kind }: { readonly kind: FaultKind }): FaultType<Fault> {
  return FAULT_TYPES[Object.hasOwn(TYPES, kind) ? (kind as Fault['kind']) : 'own'];
}

/** The kind by which users know a fault. */
export function getKind(fault: FaultBody): FaultKind {
  return fault.kind === 'own' ? toKind(fault.name) : fault.kind;
}

/** Whether a fault of this kind stops, freezes or isolates its nodes. */
export function isStop(fault: { readonly kind: FaultKind }): boolean {
  const { leavesNodes, restartsNodes } = getFaultType(fault);
  return (leavesNodes ?? restartsNodes) !== undefined;
}

/** Whether a fault of this kind may end the processes of its nodes. */
export function isKill(fault: { readonly kind: FaultKind }): boolean {
  return getFaultType(fault).restartsNodes !== undefined;
}

/** Whether a type of fault does nothing but stop, freeze or cut off its nodes, until it heals. */
export function isPlainStop(type: FaultType<Fault>): boolean {
  return type.group !== 'disk' && type.drawing.schedule === 'disruptions';
}

export function isRequest(fault: { readonly kind: FaultKind }): boolean {
  return getFaultType(fault).isRequest === true;
}
