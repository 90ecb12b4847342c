import { stripVTControlCharacters } from 'node:util';
import { keepOwnFrames } from '../../base/logs/stacks.ts';
import type { VerdictFile } from '../../run/records/results.ts';
import { capitalize } from '../format.ts';
import { type Html, h } from '../html.ts';

type Worded = Pick<VerdictFile, 'summary'>;

/** The sentence without the word of the verdict, which stands beside it. */
export function headline(verdict: Worded): string {
  return capitalize(verdict.summary);
}

/** The lines of a node's log with which a sentence ends, to be shown below its headline. */
export function logExcerpt({ sentence }: Pick<VerdictFile, 'sentence'>): Html {
  const lines = keepOwnFrames(stripVTControlCharacters(sentence).split('\n').slice(1));
  return lines.length > 0 && h('pre', { class: 'log-excerpt', tabIndex: 0 }, lines.join('\n'));
}
