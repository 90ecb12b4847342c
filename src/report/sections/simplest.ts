import { nodeName } from '../../base/network.ts';
import { inflect } from '../../base/plural.ts';
import type { RunFile, VerdictFile } from '../../run/records/results.ts';
import type { ShrunkFile } from '../../run/shrink/shrink-run.ts';
import { countNoun, moment } from '../format.ts';
import { type Html, h } from '../html.ts';
import { repeatCommand } from '../shown-commands.ts';
import { headline } from './headline.ts';
import { command, details } from './parts.ts';
import { storyTable } from './story.ts';

/** The simplest run that fails like this one. */
export interface SimplestRun extends ShrunkFile {
  readonly command: RunFile['command'];
  readonly config: Pick<RunFile['config'], 'nodes'>;
  readonly verdict: Pick<VerdictFile, 'verdict' | 'sentence' | 'faults' | 'story' | 'advice'>;
}

/** A longer list is folded, so that it does not push the failure off the screen. */
const MAX_OPEN_FAULTS = 5;

/** What the violation takes. This is no guess: without any of it, it did not happen again. */
export function simplestRun(simplest: SimplestRun, nodeNames: readonly string[] | undefined): Html {
  const { run, verdict, config } = simplest;
  const done = verdict.faults.filter(({ state }) => state === 'done');
  const faults = done.map(({ what, startNs }) =>
    h('li', null, startNs === null ? what : `${what}, at ${moment(startNs)}`),
  );
  const nodes = countNoun(config.nodes.length, 'node');
  return h('div', { class: 'simplest' }, [
    h('h2', null, 'The simplest run that fails like this'),
    h('p', null, [
      `It has ${nodes}. ${needText(simplest, done.length)} `,
      h('a', { href: `${run}/report.html` }, 'Open its report'),
    ]),
    faults.length > MAX_OPEN_FAULTS
      ? details('The faults', h('ol', null, faults))
      : faults.length > 0 && h('ol', null, faults),
    h('p', null, headline(verdict)),
    storyTable(verdict, (node) => nodeName(node, nodeNames), false),
    command('Repeat the simplest run', repeatCommand(simplest)),
  ]);
}

/** How many faults it takes, and how many are not needed. */
export function needText({ faults, isMinimal, repeated }: SimplestRun, done: number): string {
  const others = faults.before - faults.left;
  const rest =
    others <= 0
      ? ''
      : ` ${countNoun(others, done === 0 ? 'fault' : 'other fault')} of the original run ${inflect(others, 'is', 'are')} not needed for that.`;
  const often =
    repeated === undefined ? '' : `, in ${repeated.failed} of ${repeated.runs} repetitions`;
  if (done === 0) return `It needs no fault${often}.${rest}`;
  const enough = `${countNoun(done, 'fault')} ${inflect(done, 'is', 'are')} enough${often}`;
  if (repeated !== undefined) return `${enough}.${rest}`;
  if (!isMinimal) return `${enough}. Fewer may be: the search was stopped.${rest}`;
  return `${enough}, and without ${inflect(done, 'it', 'any of them')} this failure did not happen.${rest}`;
}
