/** Which classics a claim has survived, for a night's page and for `claims`. */
import { plural } from '../../../checker/plural.ts';
import { joinWords } from '../format.ts';
import { type Html, h } from '../html.ts';
import { details, section, table } from '../sections/parts.ts';
import type { ClaimRow, ClassicRow } from './night-page-data.ts';

export const CLASSICS_CAPTION =
  'Each classic is a known way to break a replicated store. A round counts only if it was seen to reach the intended situation.';
/** A sentence names so many classics. */
const MAX_NAMES = 3;
const COLUMNS = [
  { title: 'Classic' },
  { title: 'Rounds', isNumber: true },
  { title: 'Result' },
  { title: 'Source' },
];

/** `passed`, or `not tested: needs the fault skew`. */
export function describeResult({ outcome, why }: ClassicRow): string {
  if (outcome === 'passed' || outcome === 'failed') return outcome;
  if (outcome === 'blind') return `played blind: ${why}`;
  if (outcome === 'no effect') return `not tested: the intended situation was not reached (${why})`;
  return why === undefined ? 'not tested yet: no night has had the time' : `not tested: ${why}`;
}

/**
 * `14 of 17 classics`, of those that these claims can play. A classic counts if one claim has passed
 * it, and none has failed it. Empty if they can play none.
 */
export function countSurvived(...claims: readonly ClaimRow[]): string {
  const rows = claims.flatMap(({ classics = [] }) => classics);
  const possible = rows.filter(({ outcome, why }) => outcome !== 'not tried' || !why);
  const names = [...new Set(possible.map(({ name }) => name))];
  const has = (name: string, outcome: ClassicRow['outcome']) =>
    rows.some((row) => row.name === name && row.outcome === outcome);
  const survived = names.filter((name) => has(name, 'passed') && !has(name, 'failed'));
  return names.length === 0 ? '' : `${survived.length} of ${plural(names.length, 'classic')}`;
}

/** `24 classics: 1 failed, 13 passed, 2 played blind, 8 not tested`. */
export function countResults({ classics = [] }: ClaimRow): string {
  const groups = {
    failed: ['failed'],
    passed: ['passed'],
    'played blind': ['blind'],
    'not tested': ['no effect', 'not tried'],
  };
  const parts = Object.entries(groups).flatMap(([words, outcomes]) => {
    const { length } = classics.filter(({ outcome }) => outcomes.includes(outcome));
    return length === 0 ? [] : `${length} ${words}`;
  });
  return `${plural(classics.length, 'classic')}: ${parts.join(', ')}`;
}

/**
 * `played blind: long-absence; not tested yet: rivals and slow-clock`. Empty if the claim has met all
 * that it can play.
 */
export function describeUnmet({ classics = [] }: ClaimRow): string {
  const blind = classics.filter(({ outcome }) => outcome === 'blind');
  const untested = classics.filter(
    ({ outcome, why }) => outcome === 'no effect' || (outcome === 'not tried' && !why),
  );
  return [listNames('played blind', blind), listNames('not tested yet', untested)]
    .filter(Boolean)
    .join('; ');
}

function listNames(label: string, classics: readonly ClassicRow[]): string {
  const names = classics.map(({ name }) => name);
  const rest = names.length > MAX_NAMES ? [`${names.length - MAX_NAMES} more`] : [];
  const shown = joinWords([...names.slice(0, MAX_NAMES), ...rest], 'and');
  return names.length === 0 ? '' : `${label}: ${shown}`;
}

/** A table for each claim. Nothing for a night that has listed no classics. */
export function renderClassics(all: readonly ClaimRow[]): Html {
  const claims = all.filter(({ classics }) => classics !== undefined);
  const tables = claims.map((claim) => {
    const rows = table(countResults(claim), COLUMNS, claim.classics?.map(renderRow) ?? []);
    return claims.length === 1 ? rows : details(`${claim.name} · ${countResults(claim)}`, rows);
  });
  const caption = h('p', { class: 'muted' }, CLASSICS_CAPTION);
  return claims.length > 0 && section('classics', 'The classics', caption, tables);
}

function renderRow(classic: ClassicRow) {
  const { name, about, sources, rounds, outcome, href, command } = classic;
  const tone = outcome === 'passed' ? 'valid' : outcome === 'failed' ? 'violation' : undefined;
  const text = describeResult(classic);
  const result = tone
    ? h('span', { class: `state ${tone}` }, `${tone === 'valid' ? '✓' : '✗'} ${text}`)
    : text;
  const links = Object.entries(sources).map(([title, url]) =>
    h('div', null, h('a', { href: url, rel: 'noreferrer' }, title)),
  );
  return {
    cells: [
      [h('code', null, name), h('div', { class: 'note' }, about)],
      String(rounds),
      [
        href ? h('a', { href }, result) : result,
        command && details('Command', h('code', null, command)),
      ],
      links,
    ],
  };
}
