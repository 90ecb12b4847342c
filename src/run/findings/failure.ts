import type { Statement } from '../../../checker/verdict/counterexample/statement.ts';
import type { NodeEnd } from '../../base/failed-restart.ts';
import type { Disagreement } from '../verdict/convergence.ts';
import type { NameWith, Proof } from './catalogue.ts';
import type { Outage } from './finding.ts';

/**
 * A reason for a verdict, as data. Pages choose their badge, headline and picture from
 * this, and never from a sentence.
 * @internal
 */
export type Failure = {
  /** Such as `stale read` or `outage`. Missing unless it is a violation. */
  readonly name?: string;
  readonly statement: Statement;
} & (
  | { [P in Proof]: { readonly kind: P } & ProofFacts[P] }[Proof]
  /** The finding is not a violation, or an older run has stored only its sentence. */
  | { readonly kind: 'other' }
);

/** A violation has a name, and a proof that the catalogue allows for that name. */
export type ProvenFailure = {
  [P in Proof]: Failure & {
    readonly kind: P;
    /** The check names a wrong answer, and may add a code to that name. */
    readonly name: P extends 'answer' ? string : NameWith<P>;
  };
}[Proof];

/** For each kind of proof, the facts that locate the time and the operations of a failure. */
interface ProofFacts {
  /** The first counterexample of the check has the operations. */
  readonly answer: unknown;
  /** The indices of the history's events that show it. The last one is the wrong answer. */
  readonly cited: { readonly cited: readonly number[] };
  readonly dispute: { readonly dispute: Pick<Disagreement, 'key' | 'answers'> };
  /** The `watches` of the verdict have the wrong event. */
  readonly event: { readonly node?: number | undefined; readonly atNs: number };
  /** The clues of the verdict have the events. */
  readonly rule: unknown;
  readonly outage: Pick<Outage, 'of' | 'span'>;
  readonly exit: Exit;
  readonly log: { readonly node: number; readonly atNs: number; readonly text: string };
  /** The failure appears between the healing of the last fault and the end of the run. */
  readonly end: unknown;
}

/** A node has ended by itself, or does not start. */
interface Exit extends Pick<NodeEnd, 'output' | 'code'> {
  readonly isAtStart: boolean;
  readonly node: number;
  /** When the run noticed it. Missing in runs of older versions. */
  readonly atNs?: number | undefined;
}
