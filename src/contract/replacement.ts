/** The functions of a client that replace a node, in their order. */
export const REPLACEMENT_STEPS = ['retireNode', 'enrollNode', 'promoteNode'] as const;

/** @internal */
export type ReplacementStep = (typeof REPLACEMENT_STEPS)[number];

/**
 * How long a store without faults may take to finish a replacement, or to answer after an upgrade.
 */
export const NODE_CHANGE_PATIENCE_MS: number = 60_000;

/** The answer of a client to one step. */
export type StepReply =
  | { readonly isDone: true; readonly variables: Readonly<Record<string, string>> }
  /** `isDefinite`: the call has changed nothing, and never will. */
  | { readonly isDone: false; readonly reason: string; readonly isDefinite: boolean };

/** What a replacement needs from the one who asks for it. @internal */
export interface ReplacementOrders {
  isOutOfTime(): boolean;
  /** Called with each step that was not done, and why. */
  onFailure?(problem: string): void;
  /** Kills the node, keeps it down during `work`, and lets it start afterwards. */
  whileDown<T>(work: () => Promise<T>): Promise<T>;
}

/**
 * `refused`: the node is as it was. `unfinished`: it may be no member, or lack its data.
 * @internal
 */
export type Replacement =
  | { readonly outcome: 'replaced' }
  | {
      readonly outcome: 'refused' | 'unfinished';
      readonly step: ReplacementStep;
      /** What follows the name of the step: `threw: no leader`. */
      readonly reason: string;
    };
