/**
 * The types through which clients talk to a `System` of your own.
 *
 * @module splitbrain/workloads
 */

export type { Completion, Invocation, Session, SessionOptions } from './workload.ts';
