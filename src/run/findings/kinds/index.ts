/** Looks a finding up in the tables of this folder. */
import {
  type Phrase,
  phrase,
  printPhrase,
  printRole,
  toPhrase,
} from '../../../../checker/core/models/phrase.ts';
import type { Failure } from '../failure.ts';
import { type DoubtedFinding, dropDetails, type Finding, type FindingLabel } from '../finding.ts';
import { DOUBTS } from './doubts.ts';
import { ERRORS } from './errors.ts';
import { GAPS } from './gaps.ts';
import type { FindingKind, ViolationKind } from './kind.ts';
import { VIOLATIONS } from './violations.ts';

const KINDS = { ...VIOLATIONS, ...ERRORS, ...GAPS };

type Kind<F> = FindingKind<F> | ViolationKind<F>;

function getKind<F extends Exclude<Finding, DoubtedFinding>>({ kind }: F): Kind<F> {
  return KINDS[kind] as Kind<F>;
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

/** Advice, in whole sentences, for a kind of finding that keeps a run from proving anything. */
export function adviseOn(kind: FindingLabel['kind']): string {
  const kinds: Readonly<Record<string, { advice: string }>> = { ...ERRORS, ...GAPS, ...DOUBTS };
  return kinds[kind]?.advice ?? 'Run it again, with a longer --duration or another --seed.';
}

/** Converts a finding to the form that pages show. A doubt keeps its picture, but has no name. */
export function toFailure(finding: Finding): Failure {
  if ('finding' in finding) {
    const { name, statement: seen, ...facts } = toFailure(finding.finding);
    const statement = { ...seen, claim: `${describeCause(finding)}: ${seen.claim}` };
    return { ...facts, statement };
  }
  const words = wordFinding(finding);
  const [claim, proof] = [printRole(words, 'claim'), printRole(words, 'proof')];
  const statement = { claim, ...(proof !== '' && { proof }) };
  const kind = getKind(finding);
  return 'toFailure' in kind ? kind.toFailure(finding, statement) : { kind: 'other', statement };
}
