import type { Statement } from '../../../checker/verdict/counterexample/statement.ts';
import type { NodeEnd } from '../../base/failed-restart.ts';
import type { Disagreement } from '../verdict/convergence.ts';
import type { Outage } from './finding.ts';

/**
 * A reason for a verdict, as data. Pages choose their badge, headline and picture from
 * this, and never from a sentence.
 * @internal
 */
export type Failure = {
  /** What a badge calls it, such as `stale read` or `outage`. Missing unless it is a violation. */
  readonly name?: string;
  readonly statement: Statement;
} & (
  | /** The first counterexample of the check has the operations. */ { readonly kind: 'answer' }
  /** The `watches` of the verdict have the wrong event. */
  | { readonly kind: 'event'; readonly node?: number | undefined; readonly atNs: number }
  | { readonly kind: 'outage'; readonly of: Outage['of'] }
  | ({ readonly kind: 'exit'; readonly isAtStart: boolean } & Exit)
  | { readonly kind: 'log'; readonly node: number; readonly atNs: number; readonly text: string }
  /** The clues of the verdict have its events, if it has any. */
  | {
      readonly kind: 'other';
      readonly dispute?: Pick<Disagreement, 'key' | 'answers'>;
      /** The indices of the history's events that show it. The last one is the wrong answer. */
      readonly cited?: readonly number[];
    }
);

/** A node has ended by itself, or does not start. */
interface Exit extends Pick<NodeEnd, 'output'> {
  readonly node: number;
  /** When the run noticed it. Missing in runs of older versions. */
  readonly atNs?: number | undefined;
}
