import { inflect } from '../../../checker/plural.ts';
import type { VerdictFile } from '../../run/records/results.ts';
import type { ShrunkFile } from '../../run/shrink/shrink-run.ts';
import { countNoun, moment } from '../format.ts';
import { type Html, h } from '../html.ts';
import { details } from './parts.ts';

/** The result of the search for the simplest run that fails like another one. */
export interface SimplestRun extends ShrunkFile {
  /** Whether the page is that of the simplest run, and not that of the original one. */
  readonly isThisRun: boolean;
  /** The faults that the simplest run did. */
  readonly done: VerdictFile['faults'];
}

/**
 * What the violation takes. The two runs have other nodes, times and numbers, so the page of the
 * original one only links to the simplest.
 */
export function simplestRun(simplest: SimplestRun | null): Html {
  if (simplest === null) return null;
  const { run, isThisRun, done } = simplest;
  if (!isThisRun) {
    const link = h('a', { href: `${run}/report.html` }, 'The simplest run that fails like this');
    return h('p', { class: 'simplest' }, [link, ` has a page of its own. ${needText(simplest)}`]);
  }
  const faults = done.map(({ what, startNs }) =>
    h('li', null, startNs === null ? what : `${what}, at ${moment(startNs)}`),
  );
  return h('div', { class: 'simplest' }, [
    'This is the simplest run that fails like ',
    h('a', { href: '../../report.html' }, 'the original one'),
    `. ${needText(simplest)}`,
    faults.length > 0 && details(inflect(faults.length, 'The fault'), h('ol', null, faults)),
  ]);
}

/** How many faults it takes, and how many are not needed. */
export function needText({
  faults,
  isMinimal,
  repeated,
  done: { length: done },
}: SimplestRun): string {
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
