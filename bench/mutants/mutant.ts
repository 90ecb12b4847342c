import type { FaultKind } from '../../src/nemesis/faults/list.ts';
import type * as profiles from '../../src/store/raft/testing/profiles.ts';
import type { ServerRules } from '../../src/store/server/rules.ts';

export const GROUPS = [
  'elections',
  'replication',
  'reads',
  'snapshots',
  'disks',
  'sessions',
  'membership',
] as const;
export type Group = (typeof GROUPS)[number];

/** A profile of the simulation of the Raft core. */
export type ProfileName = keyof typeof profiles;

/** How the simulation of the Raft core detects a bug. */
export interface Detection {
  /** Default: `THREE_SERVERS`. */
  readonly profile?: ProfileName;
  /** At least one of the seeds from 1 to this one detects the bug. */
  readonly seeds: number;
  /** The invariants and assertions that may fail first. */
  readonly breaks: readonly string[];
}

/** Why the simulation of the Raft core cannot detect a bug. */
export interface Masking {
  /** Default: `THREE_SERVERS`. */
  readonly profile?: ProfileName;
  readonly maskedBecause: string;
}

/** A realistic bug, as an override of one named rule of the bundled store. */
export interface Mutant {
  /** Its id in the catalogue. Variants of one bug have a letter at the end. */
  readonly id: string;
  readonly bug: string;
  /** What must happen in a run to expose it. */
  readonly needs: string;
  /** The kinds of fault to ask for, if the seed never draws the one that it needs. */
  readonly faults?: readonly FaultKind[];
  /** Made anew for each run, because some bugs need a memory of their own. */
  readonly rules: () => ServerRules;
  /** If this is set, tests also run the bug in the simulation of the Raft core. */
  readonly core?: Detection | Masking;
}

/** A change that is safe. A run that reports it as a violation is wrong. */
export interface LegalVariation {
  readonly id: string;
  readonly change: string;
  readonly why: string;
  readonly rules: () => ServerRules;
  /** If this is set, a test checks that the simulation of the Raft core detects nothing. */
  readonly core?: { readonly profile: ProfileName };
}

/** A bug of the catalogue that cannot be made by overriding a rule. */
export interface Omission {
  readonly id: string;
  readonly bug: string;
  readonly why: string;
}
