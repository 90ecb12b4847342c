export type { Command, KvResult } from './command.ts';
export { KV_RULES, type KvRules } from './rules.ts';
export { Capture } from './snapshot.ts';
export { KvStore, type Restoration, type SessionCommand } from './store.ts';
