import { stripVTControlCharacters } from 'node:util';
import { omitVerdict } from '../../run/findings/wording.ts';
import type { VerdictFile } from '../../run/records/results.ts';
import { type Html, h } from '../html.ts';

/** The sentence without the word of the verdict, which stands beside it. */
export function headline(verdict: Pick<VerdictFile, 'verdict' | 'sentence'>): string {
  const rest = omitVerdict(verdict);
  // The first word may be the name of a node, such as kv1.
  return /^[a-z]+\s/.test(rest) ? rest.charAt(0).toUpperCase() + rest.slice(1) : rest;
}

/** The headline at the top of a page. A cycle has its sentences in the picture below. */
export function pageHeadline(
  verdict: Pick<VerdictFile, 'verdict' | 'sentence'> & Partial<Pick<VerdictFile, 'check'>>,
): string {
  const { kind, anomaly } = verdict.check?.counterexamples[0] ?? {};
  const hasCycle = anomaly !== undefined && anomaly.cycle.length > 0;
  const sentence = hasCycle ? `${kind}: ${anomaly.name}` : verdict.sentence;
  return headline({ ...verdict, sentence: sentence.split('\n')[0] ?? '' });
}

/** The lines of a node's log with which a sentence ends, to be shown below its headline. */
export function logExcerpt({ sentence }: Pick<VerdictFile, 'sentence'>): Html {
  const [, ...lines] = stripVTControlCharacters(sentence).split('\n');
  return lines.length > 0 && h('pre', { class: 'log-excerpt', tabIndex: 0 }, lines.join('\n'));
}
