export type { Command, KvResult, Value } from './command.ts';
export { KV_RULES, type KvRules } from './rules.ts';
export { Capture, SnapshotError } from './snapshot.ts';
export { KvStore, type Restoration, type SessionCommand } from './store.ts';
