import { stripVTControlCharacters } from 'node:util';
import type { RuleDoubt } from '../../contract/trace-check.ts';
import { omitVerdict } from '../../run/findings/wording.ts';
import type { VerdictFile } from '../../run/records/results.ts';
import { type Html, h } from '../html.ts';

type Worded = Parameters<typeof omitVerdict>[0];

/** The sentence without the word of the verdict, which stands beside it. */
export function headline(verdict: Worded): string {
  return capitalize(omitVerdict(verdict));
}

/** Leaves a first word as it is if it may be the name of a node, such as kv1. */
export function capitalize(text: string): string {
  return /^[a-z]+\s/.test(text) ? text.charAt(0).toUpperCase() + text.slice(1) : text;
}

/** The doubt about a rule, if it is the first reason for the verdict. */
export function findLeadingDoubt(
  verdict: Partial<Pick<VerdictFile, 'findings' | 'invariants'>>,
): RuleDoubt | undefined {
  return verdict.findings?.[0]?.kind === 'rule in doubt' ? verdict.invariants?.doubt : undefined;
}

/** The lines of a node's log with which a sentence ends, to be shown below its headline. */
export function logExcerpt({ sentence }: Pick<VerdictFile, 'sentence'>): Html {
  const [, ...lines] = stripVTControlCharacters(sentence).split('\n');
  return lines.length > 0 && h('pre', { class: 'log-excerpt', tabIndex: 0 }, lines.join('\n'));
}
