import type { System } from '../contract/system.ts';

/** The properties of a system that decide which faults it supports. */
export type Offer = Pick<
  System,
  'name' | 'cluster' | 'abilities' | 'evidence' | 'uncertainAbilities' | 'abilitiesOnRequest'
>;
