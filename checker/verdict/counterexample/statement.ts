import type { Operation } from '../../core/history/operation.ts';
import { recordedId } from '../../core/history/sub-operations.ts';
import { visible } from '../../core/history/visible.ts';
import { listNamed, type Phrase, printPhrase, printRole } from '../../core/models/phrase.ts';

/** The parts of an explanation that a page shows in different places. */
export interface Statement {
  /** The wrong answer, and what it contradicts. Missing if no short clause says that. */
  readonly claim?: string;
  /** Why that is so. Missing if the claim says all, or if only the operations themselves do. */
  readonly proof?: string;
  /** It begins with `unless`, and names failed operations that would explain the answers. */
  readonly caveat?: string;
  /** What is not known about the violation. */
  readonly doubt?: string;
}

/** @param ties what orders the reason's equal times. It ends the proof, if there is one */
export function toStatement(
  reason: Phrase,
  wrong: Operation,
  ties: string | null = null,
): Statement {
  const statement = splitReason(reason, wrong);
  if (ties === null || statement.proof === undefined) return statement;
  return { ...statement, proof: `${statement.proof}. ${visible(ties)}` };
}

/**
 * A claim that is about other operations does not say what is wrong, so it is part of the proof.
 */
function splitReason(reason: Phrase, wrong: Operation): Statement {
  const [claim, proof] = [printRole(reason, 'claim'), printRole(reason, 'proof')];
  const blamed = listNamed(reason.filter(({ role }) => role === 'claim'));
  if (blamed.some((operation) => recordedId(operation) === recordedId(wrong))) {
    return { claim: visible(claim), ...(proof !== '' && { proof: visible(proof) }) };
  }
  return claim + proof === '' ? {} : { proof: visible(printPhrase(reason)) };
}

const statements = new WeakMap<object, Statement>();

/** Results are public, and have only the whole `explanation`. This keeps its parts beside them. */
export function withStatement<T extends object>(result: T, statement: Statement): T {
  statements.set(result, statement);
  return result;
}

/** Undefined for a copy of a result. */
export function recallStatement(result: object): Statement | undefined {
  return statements.get(result);
}
