import type { Access, Write } from './accesses.ts';
import type { Delivery, Mark } from './streams.ts';

/** A broken rule of watches, before it is worded. `wrong` is what should not have arrived. */
export type Problem =
  | { readonly rule: 'other key'; readonly wrong: Delivery }
  /** `write` has that value, but has failed or began later. `similar` has it in another form. */
  | {
      readonly rule: 'no write';
      readonly wrong: Delivery;
      readonly write: Write | undefined;
      readonly similar?: Write | undefined;
    }
  | { readonly rule: 'twice' | 'split'; readonly wrong: Delivery; readonly earlier: Delivery }
  | { readonly rule: 'not after'; readonly wrong: Delivery | Mark }
  | { readonly rule: 'falls'; readonly wrong: Delivery | Mark; readonly earlier: Delivery | Mark }
  | { readonly rule: 'two positions'; readonly wrong: Delivery; readonly other: Delivery | Write }
  /** `path` leads from the write of `wrong` to that of `earlier`. */
  | {
      readonly rule: 'cycle';
      readonly wrong: Delivery | Mark;
      readonly earlier: Delivery | Mark;
      readonly path: readonly Write[];
    }
  | { readonly rule: 'missing'; readonly wrong: Delivery | Mark; readonly missed: Delivery | Write }
  /** `read` has seen a value that, by the events, the write of `wrong` had replaced. */
  | { readonly rule: 'read'; readonly wrong: Delivery; readonly read: Access }
  /** The write of `wrong` cannot have been done by then. */
  | { readonly rule: 'early'; readonly wrong: Delivery };
