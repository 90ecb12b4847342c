import { inflect } from '../../../checker/plural.ts';
import { describeTrueSpeedTry } from '../../run/findings/speed-wording.ts';
import type { VerdictFile } from '../../run/records/results.ts';
import type { ShrunkFile } from '../../run/shrink/shrunk-folder.ts';
import { countNoun } from '../format.ts';
import { type Html, h } from '../html.ts';

/** The result of the search for the simplest run that fails like another one. */
export interface SimplestRun extends ShrunkFile {
  /** Whether the page is that of the simplest run, and not that of the original one. */
  readonly isThisRun: boolean;
  /** The faults that the simplest run did. */
  readonly done: VerdictFile['faults'];
}

/**
 * What the violation takes, with a link to the other run.
 *
 * @param isShown whether the page begins with the simplest run
 */
export function describeSimplest(simplest: SimplestRun, isShown: boolean): Html {
  const { run, isThisRun, failsAtTrueSpeed } = simplest;
  const own = h('a', { href: `${run}/report.html` }, 'minimal run');
  const original = h(
    'a',
    { href: isThisRun ? '../../report.html' : '#original' },
    'the original one',
  );
  const which = isShown
    ? ['This is the ', isThisRun ? 'minimal run' : own, ' that fails like ', original]
    : ['The ', own, ' that fails like this one has a page of its own'];
  const slowed = failsAtTrueSpeed === undefined ? '' : ` ${describeTrueSpeedTry(failsAtTrueSpeed)}`;
  return [which, `. ${needText(simplest)}${slowed}`];
}

/** How many faults it takes, and how many are not needed. */
function needText({ faults, isMinimal, repeated, done: injected }: SimplestRun): string {
  // A run that no seed repeats plays its faults in rounds.
  const done = repeated === undefined ? injected.length : faults.left;
  const others = faults.before - faults.left;
  // Its moves happen whether or not the scenario has steps for them.
  const hasUpgrade = injected.some(({ kind }) => kind === 'upgrade-node');
  const besides = hasUpgrade ? ' besides the upgrade' : '';
  const rest =
    others <= 0 || hasUpgrade
      ? ''
      : ` ${countNoun(others, done === 0 ? 'fault' : 'other fault')} of the original run ${inflect(others, 'is', 'are')} not needed for that.`;
  const often =
    repeated === undefined ? '' : `, in ${repeated.failed} of ${repeated.runs} repetitions`;
  if (done === 0) return `It needs no fault${besides}${often}.${rest}`;
  const enough = `${countNoun(done, 'fault')} ${inflect(done, 'is', 'are')} enough${besides}${often}`;
  if (repeated !== undefined) return `${enough}.${isMinimal ? '' : ' Fewer may be.'}${rest}`;
  if (!isMinimal) return `${enough}. Fewer may be: the search was stopped.${rest}`;
  return `${enough}, and without ${inflect(done, 'it', 'any of them')} this failure did not happen.${rest}`;
}
