import type { Model } from '../../core/models/model.ts';
import type { Memory } from '../../memory.ts';
import type { Allowance } from './frontier/allowance.ts';

/** What all objects of a stream have in common: their model, their budgets and their settings. */
export interface StreamContext {
  readonly model: Model;
  readonly memory: Memory;
  readonly allowance: Allowance;
  readonly hasTime: () => boolean;
  /** After this many returns, an object's linearization so far is verified and then discarded. */
  readonly cutEvery: number;
  /** True if objects start with the fast register engine, `ZonesStream`, instead of `Frontier`. */
  readonly usesZones: boolean;
}
