/** The claims of a store, one row each. */
import { capitalize, count, countNoun, shortDate } from '../format.ts';
import { type Html, h } from '../html.ts';
import { details, table } from '../sections/parts.ts';
import { countSurvived, describeUnmet } from './classics.ts';
import { describeTimeLeft } from './figures.ts';
import type { ClaimRow } from './night-page-data.ts';
import {
  describeQuiet,
  describeRefutation,
  describeTestedOn,
  listPromises,
  STATE_WORDS,
  wordState,
} from './tally.ts';

const STRIP_LENGTH = 30;

const COLUMNS = [
  { title: 'Claim' },
  { title: 'State' },
  { title: 'Tested on this version' },
  { title: `Last ${STRIP_LENGTH} nights` },
];

const TONES = { upheld: 'valid', refuted: 'violation', 'not shown': 'inconclusive' } as const;

/** One night in a strip. */
interface Tick {
  readonly startedAt: string;
  /** The verdict whose colour it has. */
  readonly tone: 'valid' | 'violation' | 'inconclusive' | undefined;
  readonly text: string;
}

/**
 * Each claim that should hold, with its state, its progress and its last nights.
 *
 * @param night the page that describes the bugs: empty for this one, and null if there is none
 */
export function claimsTable(
  claims: readonly ClaimRow[],
  night: string | null,
  title = 'Claims',
): Html {
  const rows = listPromises(claims).map((claim) => {
    const ticks = (claim.history ?? []).map(([startedAt, state]) => ({
      startedAt,
      tone: state === null ? undefined : TONES[state],
      text: state === null ? 'not known' : STATE_WORDS[state],
    }));
    const strip = ticks.length > 0 ? renderStrip(ticks) : '';
    return { cells: [claim.name, renderState(claim), renderProgress(claim, night), strip] };
  });
  return rows.length > 0 && h('div', { class: 'claims' }, table(title, COLUMNS, rows));
}

function renderState(claim: ClaimRow): Html {
  const tone = claim.isRefutedByKnownBugs ? 'inconclusive' : TONES[claim.state];
  const mark = { valid: '✓ ', violation: '✗ ', inconclusive: '' }[tone];
  return h('span', { class: `state ${tone}` }, mark + wordState(claim));
}

function renderProgress(claim: ClaimRow, night: string | null): Html {
  const { state, missing, leftMs, runs, bugs = [], quietBugs = [], isRefutedByKnownBugs } = claim;
  const { progress = state === 'upheld' ? 1 : 0 } = claim;
  const link = (name: string, text: string) =>
    night === null ? text : h('a', { href: `${night}#bug-${name}` }, text);
  const names = bugs.map((name, at) => [at > 0 && ', ', link(name, name)]);
  const hasBar = state !== 'refuted' || isRefutedByKnownBugs;
  const lacking = runs === 0 && bugs.length === 0 ? 'not tested yet' : missing;
  const text =
    leftMs === undefined ? (lacking ?? describeSurvived(claim)) : describeTimeLeft(leftMs);
  const bar = { value: progress.toFixed(2), class: progress < 1 ? 'inconclusive' : 'valid' };
  return [
    state === 'refuted' &&
      h('div', null, names.length > 0 ? names : capitalize(describeRefutation(claim))),
    hasBar &&
      h('div', { class: 'progress', title: missing }, [
        h('progress', { ...bar, 'aria-label': `Tested: ${claim.name}` }),
        h('span', null, text),
      ]),
    hasBar && renderRequirements(claim),
    state === 'upheld' && describeUnmet(claim) && h('div', { class: 'note' }, describeUnmet(claim)),
    quietBugs.map((bug) => h('div', null, link(bug.name, describeQuiet(bug)))),
    claim.testedOn !== undefined && h('div', null, describeTestedOn(claim.testedOn)),
  ];
}

/** Each kind of evidence that a claim needs, the scarcest first. */
function renderRequirements({ requirements = [] }: ClaimRow): Html {
  const met = requirements.filter(({ count, needed }) => count >= needed).length;
  const items = requirements
    .toSorted((a, b) => a.count / a.needed - b.count / b.needed)
    .map(({ noun, count: value, needed }) =>
      h('li', { class: 'progress' }, [
        h('progress', {
          value,
          max: needed,
          class: value < needed ? 'inconclusive' : 'valid',
          'aria-hidden': 'true',
        }),
        h('span', null, `${noun}: ${count(value)} of ${count(needed)}`),
      ]),
    );
  const summary = `${met} of ${countNoun(requirements.length, 'requirement')} met`;
  return items.length > 0 && details(summary, h('ul', { class: 'requirements' }, items));
}

/** `survived 124 faults and 14 of 17 classics`. */
function describeSurvived(claim: ClaimRow): string {
  const faults = Object.values(claim.faults).reduce((sum, hits) => sum + hits, 0);
  return `survived ${countNoun(faults, 'fault')} and ${countSurvived(claim) || '0 classics'}`;
}

/**
 * A mark for each of the last nights, the latest at the right. Their heights differ like their
 * colours.
 */
export function renderStrip(all: readonly Tick[]): Html {
  const ticks = all.slice(-STRIP_LENGTH);
  const titles = ticks.map(({ startedAt, text }) => `${shortDate(startedAt)}: ${text}`);
  return h('div', { class: 'strip', role: 'img', 'aria-label': titles.join('; ') }, [
    Array.from({ length: STRIP_LENGTH - ticks.length }, () => h('span', null)),
    ticks.map(({ tone }, at) => h('span', { class: tone, title: titles[at] })),
  ]);
}
