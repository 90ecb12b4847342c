import type { ServerRules } from './rules.ts';

/** A mistake that `--mistake` plants in the bundled store. */
interface Mistake {
  /** For `--help` and reports. */
  readonly what: string;
  readonly rules: ServerRules;
  /** Set if only one way to read uses that rule. */
  readonly reads?: 'index' | 'lease';
}

export const MISTAKE_NAMES = [
  'forgotten-vote',
  'figure-8',
  'long-lease',
  'unconfirmed-read',
] as const;
export type MistakeName = (typeof MISTAKE_NAMES)[number];

/** Rules that a server breaks on request, so that people see what a rule is for. */
export const MISTAKES: Readonly<Record<MistakeName, Mistake>> = {
  'forgotten-vote': {
    what: 'a restarted node has forgotten whom it voted for',
    rules: { raft: { persistentState: (state) => ({ ...state, votedFor: null }) } },
  },
  'figure-8': {
    what: 'a leader counts copies of entries of earlier terms to commit them',
    rules: { raft: { mayCommit: () => true } },
  },
  'long-lease': {
    what: 'a lease lasts for two election timeouts',
    rules: { raft: { leaseMs: (electionTimeoutMs) => 2 * electionTimeoutMs } },
    reads: 'lease',
  },
  'unconfirmed-read': {
    what: 'a leader answers reads without asking the others whether it still leads',
    rules: { raft: { confirmsRead: () => true } },
    reads: 'index',
  },
};
