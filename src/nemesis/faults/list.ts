import { ambush } from './ambush.ts';
import { crash } from './crash.ts';
import { damage } from './disks/damage.ts';
import { diskError, fullDisk } from './disks/disk-failures.ts';
import { slowDisk } from './disks/slow-disk.ts';
import { stalledDisk } from './disks/stalled-disk.ts';
import type { BodyOf, FaultType } from './fault-type.ts';
import { hold } from './links/hold.ts';
import { lossy } from './links/lossy.ts';
import { partition } from './links/partition.ts';
import { slow } from './links/slow.ts';
import { membership } from './membership.ts';
import { pause } from './pause.ts';
import { powerCut } from './power-cut.ts';
import { restart } from './restart.ts';
import { skew } from './skew.ts';
import { transfer } from './transfer.ts';

/**
 * Every kind of fault, in the order of `--help`. Everything else that lists kinds is derived from
 * this. The compiler needs `as typeof` to write declarations for a single file
 * (`isolatedDeclarations`).
 */
const TYPES = {
  partition: partition as typeof partition,
  slow: slow as typeof slow,
  hold: hold as typeof hold,
  lossy: lossy as typeof lossy,
  crash: crash as typeof crash,
  restart: restart as typeof restart,
  'power-cut': powerCut as typeof powerCut,
  ambush: ambush as typeof ambush,
  pause: pause as typeof pause,
  'slow-disk': slowDisk as typeof slowDisk,
  'stalled-disk': stalledDisk as typeof stalledDisk,
  'full-disk': fullDisk as typeof fullDisk,
  'disk-error': diskError as typeof diskError,
  damage: damage as typeof damage,
  skew: skew as typeof skew,
  transfer: transfer as typeof transfer,
  membership: membership as typeof membership,
};

type FaultOf<T> = T extends FaultType<infer F> ? F : never;

/** One fault: when it happens, for how long, and which nodes it hits. */
export type Fault = FaultOf<(typeof TYPES)[keyof typeof TYPES]>;

/** `partition`, `crash`, `pause`, … */
export type FaultKind = Fault['kind'];

/** A fault without its name and time. */
export type Body = BodyOf<Fault>;

export const FAULT_TYPES: Readonly<Record<FaultKind, FaultType<Fault>>> = TYPES;

export function getFaultType({ kind }: { readonly kind: FaultKind }): FaultType<Fault> {
  return FAULT_TYPES[kind];
}
