import { findRecoveryProblem, OUTAGE } from '../../run/findings/finding.ts';
import { countNoun, date } from '../format.ts';
import { type Html, h } from '../html.ts';
import { capitalize, logExcerpt, pageHeadline } from '../sections/headline.ts';
import { command } from '../sections/parts.ts';
import { badge } from '../sections/verdict.ts';
import type { FailureRow } from './night-page-data.ts';

export function failureList(failures: readonly FailureRow[]): Html {
  if (failures.length === 0) return h('p', null, 'No run has failed.');
  return failures.map((failure) =>
    h('article', { class: `failure ${failure.status}` }, [
      h('p', { class: 'kicker' }, [statusBadge(failure), h('span', null, ageOf(failure))]),
      h('h3', null, titleOf(failure)),
      h('p', null, pageHeadline(failure)),
      logExcerpt(failure),
      h('p', { class: 'sentence' }, rateOf(failure)),
      failure.href !== null && h('p', null, h('a', { href: failure.href }, 'See the report')),
      failure.status !== 'fixed' && command('Repeat the run', failure.command),
    ]),
  );
}

/** Whether splitbrain or the machine failed, which says nothing about the store. */
export function isTestError({ status, verdict }: FailureRow): boolean {
  return verdict === 'error' && status !== 'fixed';
}

function titleOf(failure: FailureRow): string {
  const { claim, what } = failure;
  if (!isTestError(failure) && findRecoveryProblem(what) === null) return `${claim}: ${what}`;
  return capitalize(`${what} while '${claim}' was tested`);
}

function statusBadge({ status, isNew, verdict, what }: FailureRow): Html {
  if (status === 'fixed') return badge('valid', 'fixed');
  const kind = what === OUTAGE ? 'outage' : (findRecoveryProblem(what) ?? 'violation');
  const name = verdict === 'error' ? 'test error' : kind;
  return badge(verdict, isNew ? `new ${name}` : `known ${name}`);
}

function ageOf({ since, isNew }: FailureRow): string {
  return isNew ? 'Found this night' : `Since the night of ${date(since).slice(0, 10)}`;
}

function rateOf({ status, failed, runs, seeds }: FailureRow): string {
  const others = seeds === 1 ? '' : ` ${countNoun(seeds, 'seed')} failed like this.`;
  switch (status) {
    case 'certain':
      return runs === 1
        ? `It failed in its only run so far.${others}`
        : `It fails each time: in all ${runs} runs with such a seed.${others}`;
    case 'flaky':
      return `Repeated with the same seed, it failed in ${failed} of ${runs} runs.${others}`;
    case 'fixed':
      return 'The seeds that failed before have passed with this version of the store.';
    case 'not tried':
      return 'This night has not tried it again yet.';
  }
}
