import type { Advice, Clue, StoryEvent } from '../../../contract/trace-check.ts';

/** What led to a verdict, and what it rests on. No verdict depends on this part. */
export interface ExplanationPart {
  /**
   * The events on the nodes that led to the first violation, in chronological order. Missing if
   * there is no violation, or if no traces explain it.
   */
  readonly story?: readonly StoryLine[];
  /**
   * Assumptions behind the verdict that the run could not test, one sentence each. Missing if there
   * are none.
   */
  readonly assumptions?: readonly string[];
  /**
   * The kinds of fault that a random run could not use here, and the methods of the client that did
   * not work, each with the reason. Missing if none.
   */
  readonly leftOut?: Readonly<Record<string, string>>;
  /** The few events that decide that violation. Missing if no traces show them. */
  readonly clues?: readonly ClueLine[];
  /**
   * The rule behind the first violation, and its likely cause if the records point at one.
   */
  readonly advice?: Advice;
}

/** What a node did. @internal */
export interface StoryLine extends Omit<StoryEvent, 'time'> {
  /** On the run's clock. */
  readonly atNs: number;
}

/** One of the few events that decide a violation. @internal */
export interface ClueLine extends Omit<Clue, 'time'> {
  /** On the run's clock. */
  readonly atNs: number;
}
