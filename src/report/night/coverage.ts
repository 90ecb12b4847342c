/** The tab that says how much was tested, and what was not. */

import { type CasesByRule, RULE_NAMES } from '../../contract/rule-cases.ts';
import { SITUATION_NAMES, SITUATIONS, type SituationCounts } from '../../contract/situations.ts';
import { capitalize, count, countNoun, durationOfMs } from '../format.ts';
import { type Html, h } from '../html.ts';
import { bullets, details, facts, section, table, yesNo } from '../sections/parts.ts';
import { renderMoments } from './grid.ts';
import type { ClaimRow, NightPage } from './night-page-data.ts';
import { describeTested, listUnchecked } from './scope.ts';
import { describeOtherRuns, describeRefutation, listPromises, STATE_WORDS } from './tally.ts';

export function renderCoverage(page: NightPage): Html {
  const unchecked = listUnchecked(page).map(capitalize);
  return [
    unchecked.length > 0 && section('unchecked', 'Not tested', bullets(unchecked)),
    renderTested(page.claims, describeTested(page), listTested(page)),
    renderMoments(page.claims),
    renderSelfChecks(page.claims, page.plantedBug),
  ];
}

/** The faults and classics that are not under "Not tested". */
function listTested({ coverage: { faults, classics } }: NightPage): Html {
  const lists = Object.entries({ Faults: faults, Classics: classics }).map(([title, rows]) => {
    const names = rows.filter(({ why }) => why === null).map(({ name }) => name);
    return [title, names.join(', ') || 'none'] as const;
  });
  return facts(lists);
}

/** What all nights on this version have done for each claim, and the self-checks. */
export function renderClaimCoverage(claims: readonly ClaimRow[]): Html {
  return [renderTested(claims), renderMoments(claims), renderSelfChecks(claims, null)];
}

function renderTested(claims: readonly ClaimRow[], intro = '', overview: Html = null): Html {
  const note = `${intro} Only valid runs count towards operations and time. A fault counts only if it had a measurable effect. Time is measured on the cluster's clock.`;
  return section('tested', 'What was tested', [
    h('p', { class: 'muted' }, note.trim()),
    overview,
    listPromises(claims).map(renderClaim),
  ]);
}

function renderClaim(claim: ClaimRow): Html {
  const { name, state, before, missing, runs, containerRuns, href, situations, rules } = claim;
  const real = containerRuns > 0 && containerRuns < runs ? `, ${containerRuns} in containers` : '';
  const all = [
    ['Runs', count(runs) + real],
    ['Answered operations', count(claim.operations)],
    ['Time under test', claim.timeMs === 0 ? '' : durationOfMs(claim.timeMs)],
    ['Runs that do not count', describeOtherRuns(claim)],
    ['Failed', state === 'refuted' ? describeRefutation(claim) : ''],
    ['Missing', missing ?? ''],
    ['After the previous night', before === null || before === state ? '' : STATE_WORDS[before]],
    ['Example', href === null ? '' : h('a', { href }, 'Open the report')],
  ] as const;
  return [
    h('h3', null, name),
    facts(all.filter(([, value]) => value !== '')),
    renderFaults(claim),
    situations && details('Situations reached', reachedTable(name, situations)),
    rules && details('Raft rules', rulesTable(name, rules)),
  ];
}

/** The most frequent kind of fault comes first. */
function renderFaults({ name, faults, spoiledFaults = {} }: ClaimRow): Html {
  const sum = (kind: string) => (faults[kind] ?? 0) + (spoiledFaults[kind] ?? 0);
  const all = Object.keys(spoiledFaults).length > 0 ? [faults, spoiledFaults] : [faults];
  const rows = Object.keys({ ...faults, ...spoiledFaults })
    .filter((kind) => sum(kind) > 0)
    .sort((a, b) => sum(b) - sum(a))
    .map((kind) => ({ cells: [kind, ...all.map((counts) => count(counts[kind] ?? 0))] }));
  const titles = ['In valid runs', 'In runs with a violation'].slice(0, all.length);
  const columns = [{ title: 'Fault' }, ...titles.map((title) => ({ title, isNumber: true }))];
  const caption = `Faults that had an effect in the runs of '${name}'`;
  return rows.length > 0 && h('div', { class: 'fault-counts' }, table(caption, columns, rows));
}

/** What no run has reached comes first. */
function reachedTable(claim: string, counts: SituationCounts): Html {
  const rows = SITUATION_NAMES.toSorted(
    (a, b) => (counts[a] ?? Number.MAX_VALUE) - (counts[b] ?? Number.MAX_VALUE),
  ).map((name) => {
    const runs = counts[name];
    const reached =
      runs === undefined
        ? 'these runs cannot detect it'
        : yesNo(runs > 0, `in ${countNoun(runs, 'run')}`, 'never');
    return { cells: [reached, SITUATIONS[name], h('code', null, name)] };
  });
  const titles = ['Reached', 'What happened', 'Name in splitbrain.yaml'];
  const columns = titles.map((title) => ({ title }));
  return table(`Reached by the valid runs of '${claim}'`, columns, rows);
}

function rulesTable(claim: string, cases: CasesByRule): Html {
  const rows = RULE_NAMES.flatMap((rule) => {
    const own = cases[rule];
    if (own === undefined) return [];
    const why = Object.keys(own.blindBy ?? {}).join('; ');
    return { cells: [rule, count(own.decided), own.blind > 0 ? count(own.blind) : '', why] };
  });
  const columns = [
    { title: 'Rule' },
    { title: 'Times checked', isNumber: true },
    { title: 'Could not be checked', isNumber: true },
    { title: 'Because of' },
  ];
  return table(`Checked in the valid runs of '${claim}'`, columns, rows);
}

function renderSelfChecks(claims: readonly ClaimRow[], plantedBug: NightPage['plantedBug']): Html {
  const checks = [
    ...claims
      .filter(({ isViolationExpected }) => isViolationExpected)
      .map(({ name, state, runs, href }) => ({ name, isFound: state === 'refuted', runs, href })),
    ...(plantedBug
      ? [{ name: "splitbrain's own clients sometimes read old values", href: null, ...plantedBug }]
      : []),
  ];
  const rows = checks.map(({ name, isFound, runs, href }) => ({
    cells: [
      yesNo(isFound, 'caught', runs === 0 ? 'did not run' : 'not caught'),
      name,
      count(runs),
      href === null ? '' : h('a', { href }, 'Open the report'),
    ],
  }));
  const columns = [
    { title: 'Result' },
    { title: 'Set up to fail' },
    { title: 'Runs', isNumber: true },
    { title: 'Report' },
  ];
  const caption =
    'Self-check: each night must catch these violations, to prove that it can find bugs';
  return rows.length > 0 && h('div', { id: 'self-check' }, table(caption, columns, rows));
}
