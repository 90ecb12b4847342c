import type { Json } from '../../../checker/core/history/event.ts';
import type { Caller } from './client.ts';
import type { Change } from './replica-set.ts';
import type { AtReplica, Request } from './server.ts';

/** The ways in which a fault ends a process. */
export type StopKind = 'crash' | 'shutdown' | 'power-cut' | 'torn power-cut';

/** Where a test can change the virtual store. Without any of these, the store is correct. */
export interface Flaws {
  /** A process has started, and does not serve yet. */
  onStart?(at: AtReplica): unknown;
  /**
   * A fault is about to end a process. `replica.disk.held` is the crash point at which it waits.
   */
  onStop?(at: AtReplica & { readonly how: StopKind }): unknown;
  /** Answers in place of a node. `proceed` does what a correct node does. */
  answer?(
    request: Request & AtReplica & { readonly caller: Caller },
    proceed: () => Promise<Json>,
  ): Json | Promise<Json>;
}

/** A flaw that changes what watches get. */
export function deliver(
  change: (events: readonly Change[], at: AtReplica) => readonly Change[],
): Flaws {
  return {
    answer: async (request, proceed) => {
      if (request.f !== 'changes') return await proceed();
      const { events, after } = (await proceed()) as { events: Change[]; after: number };
      return { after, events: change(events, request) };
    },
  };
}
