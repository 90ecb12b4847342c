export { RaftAssertionError } from './assert.ts';
export type { RaftConfig } from './config.ts';
export type { Cause, Effect, HardState, RaftEvent, RaftTraceEvent, Role } from './effects.ts';
export type { TransferOutcome } from './elections/transfer.ts';
export {
  configurationOf,
  isJoint,
  isSameConfiguration,
  isVoter,
  membersOf,
} from './membership/configuration.ts';
export type { MembershipChange } from './membership/membership.ts';
export type { ChangeOutcome } from './membership/reconfiguration.ts';
export type { Entry, NodeId, RaftMessage, Snapshot } from './messages.ts';
export { type Configuration, isReply } from './messages.ts';
export { Raft } from './raft.ts';
export type { Recovered } from './recovered.ts';
export { RULES, type Rules } from './rules.ts';
