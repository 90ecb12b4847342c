import type { Statement } from '../../../checker/counterexample/statement.ts';
import { printRole } from '../../../checker/models/phrase.ts';
import type { NodeEnd } from '../../base/failed-restart.ts';
import type { Disagreement } from '../verdict/convergence.ts';
import { describeCause } from './doubt-wording.ts';
import {
  FAILED_RESTART,
  type Finding,
  isInvariant,
  LOG_FINDING,
  OUTAGE,
  type Outage,
  UNCAUGHT,
  UNEXPECTED_EXIT,
} from './finding.ts';
import { wordFinding } from './wording.ts';

/**
 * The first reason for a verdict, as data. Pages choose their badge, headline and picture from this,
 * and never from a sentence.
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
  | { readonly kind: 'other'; readonly dispute?: Pick<Disagreement, 'key' | 'answers'> }
);

/** A node has ended by itself, or does not start. */
interface Exit extends Pick<NodeEnd, 'output'> {
  readonly node: number;
  /** When the run noticed it. Missing in runs of older versions. */
  readonly atNs?: number | undefined;
}

/** @param isViolation whether the finding is about the store */
export function toFailure(finding: Finding, isViolation: boolean): Failure {
  if ('finding' in finding) {
    const { name, statement: seen, ...facts } = toFailure(finding.finding, false);
    return { ...facts, statement: { ...seen, claim: `${describeCause(finding)}: ${seen.claim}` } };
  }
  const words = wordFinding(finding);
  const [claim, proof] = [printRole(words, 'claim'), printRole(words, 'proof')];
  const statement = { claim, ...(proof !== '' && { proof }) };
  switch (finding.kind) {
    case 'counterexample':
      return { kind: 'answer', name: finding.name, statement: finding.statement ?? statement };
    case 'trace finding': {
      const { invariant, isAtStart } = finding;
      const name = isInvariant(invariant) ? `broken rule: ${invariant}` : invariant;
      const told = finding.statement ?? statement;
      return { kind: 'other', name: isAtStart ? FAILED_RESTART : name, statement: told };
    }
    case 'wrong event': {
      const { kind: name, event } = finding.wrong;
      return { kind: 'event', name, statement, node: event.node, atNs: event.time };
    }
    case 'disagreement': {
      const { key, answers } = finding;
      return { kind: 'other', name: 'diverged state', statement, dispute: { key, answers } };
    }
    case 'divergence':
      return { kind: 'other', name: 'diverged state', statement };
    case OUTAGE:
      return { kind: 'outage', name: 'outage', of: finding.of, statement };
    case LOG_FINDING: {
      const { kind: name, node, atNs, text } = finding;
      return { kind: 'log', name, statement, node, atNs, text };
    }
    case UNEXPECTED_EXIT:
    case UNCAUGHT:
    case FAILED_RESTART: {
      const { kind: name, node, atNs, end, after } = finding;
      const proofs = [after && `that was ${after}.`, end.advice].filter(Boolean).join(' ');
      return {
        kind: 'exit',
        name,
        statement: { claim: end.what, ...(proofs !== '' && { proof: proofs }) },
        isAtStart: name === FAILED_RESTART,
        node,
        atNs,
        output: end.output,
      };
    }
    default:
      return { kind: 'other', ...(isViolation && { name: finding.kind }), statement };
  }
}
