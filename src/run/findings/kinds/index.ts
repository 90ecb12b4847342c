/** Looks a finding up in the tables of this folder. */
import {
  type Phrase,
  phrase,
  printPhrase,
  printRole,
  toPhrase,
} from '../../../../checker/core/models/phrase.ts';
import type { Failure } from '../failure.ts';
import { type DoubtedFinding, dropDetails, type Finding } from '../finding.ts';
import { DOUBTS } from './doubts.ts';
import { ERRORS } from './errors.ts';
import { GAPS } from './gaps.ts';
import type { FindingKind } from './kind.ts';
import { VIOLATIONS } from './violations.ts';

const KINDS = { ...VIOLATIONS, ...ERRORS, ...GAPS };

function getKind<F extends Exclude<Finding, DoubtedFinding>>({ kind }: F): FindingKind<F> {
  return KINDS[kind] as FindingKind<F>;
}

/**
 * Identifies a failure: shrinking, nights and the terminal treat findings with equal keys as the
 * same.
 */
export function makeFindingKey(finding: Finding): string {
  return dropDetails(nameFailure(finding));
}

function nameFailure(finding: Finding): string {
  if ('finding' in finding) return `${nameFailure(finding.finding)} ${DOUBTS[finding.kind].key}`;
  const { key } = getKind(finding);
  return typeof key === 'string' ? key : key(finding);
}

/** The whole sentence of a finding. No code reads it. */
export function describeFinding(finding: Finding): string {
  return printPhrase(wordFinding(finding));
}

function wordFinding(finding: Finding): Phrase {
  if ('finding' in finding)
    return phrase`${describeCause(finding)}: ${wordFinding(finding.finding)}`;
  return toPhrase(getKind(finding).word(finding));
}

function describeCause({ kind, speed }: DoubtedFinding): string {
  return DOUBTS[kind].says.replace('…', `${speed}`);
}

/** What to do about a finding of this kind, in whole sentences. */
export function adviseOn(kind: Finding['kind']): string {
  return { ...KINDS, ...DOUBTS }[kind].advice;
}

/**
 * A finding as pages show it.
 *
 * @param isViolation whether the finding is about the store
 */
export function toFailure(finding: Finding, isViolation: boolean): Failure {
  if ('finding' in finding) {
    const { name, statement: seen, ...facts } = toFailure(finding.finding, false);
    return { ...facts, statement: { ...seen, claim: `${describeCause(finding)}: ${seen.claim}` } };
  }
  const words = wordFinding(finding);
  const [claim, proof] = [printRole(words, 'claim'), printRole(words, 'proof')];
  const statement = { claim, ...(proof !== '' && { proof }) };
  const plain = { kind: 'other', ...(isViolation && { name: finding.kind }), statement } as const;
  return getKind(finding).toFailure?.(finding, statement) ?? plain;
}
