import type { Group, Mutant } from '../mutant.ts';
import { DISKS } from './disks.ts';
import { ELECTIONS } from './elections.ts';
import { MEMBERSHIP } from './membership.ts';
import { READS } from './reads.ts';
import { REPLICATION } from './replication.ts';
import { SESSIONS } from './sessions.ts';
import { SNAPSHOTS } from './snapshots.ts';

export { CORE_ONLY } from './core-only.ts';
export { LEGAL } from './legal.ts';
export { OMISSIONS } from './omissions.ts';
export { RARE } from './rare.ts';

export const MUTANTS: Readonly<Record<Group, readonly Mutant[]>> = {
  elections: ELECTIONS,
  replication: REPLICATION,
  reads: READS,
  snapshots: SNAPSHOTS,
  disks: DISKS,
  sessions: SESSIONS,
  membership: MEMBERSHIP,
};
