import { SITUATION_NAMES } from '../../contract/situations.ts';
import { describeBlindness, listRulesWithoutCase } from '../../run/findings/rule-wording.ts';
import { capitalize, count, countNoun, durationOfMs } from '../format.ts';
import { type Html, h } from '../html.ts';
import { badge, details, type Row, table } from '../sections/parts.ts';
import { situationsTable } from '../sections/reached.ts';
import { rulesTable } from '../sections/rules.ts';
import type { ClaimRow } from './night-page-data.ts';
import { describeOtherRuns, describeRefutation, promiseIn } from './tally.ts';

const COLUMNS = [
  { title: 'State' },
  { title: 'Claim' },
  { title: 'Runs', isNumber: true },
  { title: 'Operations checked', isNumber: true },
  { title: 'Time under test', isNumber: true },
  { title: 'Faults that had an effect' },
];

/** The claims with their evidence. */
export function claimsTable(claims: readonly ClaimRow[]): Html {
  const evidence = table(
    `Is the store ${promiseIn(claims)}? Evidence for this version, from all nights so far. Time counts on the clock of the cluster.`,
    COLUMNS,
    claims.map(row),
  );
  const reached = claims.map(
    ({ name, situations, isViolationExpected }) =>
      situations !== undefined &&
      !isViolationExpected &&
      details(
        `Situations: ${name}`,
        situationsTable('What the valid runs have reached', situations),
      ),
  );
  const checked = claims.map(
    ({ name, rules, isViolationExpected }) =>
      rules !== undefined &&
      !isViolationExpected &&
      details(`Rules of Raft: ${name}`, rulesTable('Their cases in the valid runs', rules)),
  );
  return [evidence, ...reached, ...checked];
}

function row(claim: ClaimRow): Row {
  const { name, href, runs, containerRuns, operations, timeMs, faults } = claim;
  const hits = Object.entries(faults)
    .filter(([, hit]) => hit > 0)
    .sort();
  const label = claim.state === 'refuted' ? 'See a violation' : 'See a run';
  const inContainers = containerRuns > 0 && containerRuns < runs;
  return {
    cells: [
      stateBadge(claim),
      h('div', { class: 'claim' }, [
        h('strong', null, name),
        ...notesOf(claim).map((note) => h('div', { class: 'sentence' }, note)),
        href !== null && h('div', null, h('a', { href }, label)),
      ]),
      [
        count(runs),
        inContainers && h('div', { class: 'sentence' }, `${containerRuns} in containers`),
      ],
      operations === 0 ? '' : count(operations),
      timeMs === 0 ? '' : durationOfMs(timeMs),
      hits.length === 0
        ? ''
        : h(
            'div',
            { class: 'effects' },
            hits.map(([kind, hit]) => `${kind} ${count(hit)}`).join(', '),
          ),
    ],
  };
}

/** An expected violation is good news: it proves that violations are found. */
function stateBadge({ state, isViolationExpected, isRefutedByKnownBugs }: ClaimRow): Html {
  if (isRefutedByKnownBugs) return badge('inconclusive', 'refuted');
  if (state === 'not shown') return badge('inconclusive', 'not shown');
  if (state === 'upheld') return badge('valid', 'upheld');
  return isViolationExpected
    ? badge('valid', 'refuted, as expected')
    : badge('violation', 'refuted');
}

function notesOf(claim: ClaimRow): readonly string[] {
  const { state, before, missing, isViolationExpected, runs } = claim;
  const isChanged = before !== null && before !== state && !isViolationExpected;
  const others = describeOtherRuns(claim);
  const never = SITUATION_NAMES.filter((name) => claim.situations?.[name] === 0);
  const { rules = {} } = isViolationExpected ? {} : claim;
  const idle = listRulesWithoutCase(rules);
  return [
    ...(isChanged ? [`Previous night: ${before}.`] : []),
    ...(state === 'refuted' && !isViolationExpected
      ? [`${capitalize(describeRefutation(claim))}.`]
      : []),
    ...(state === 'not shown' && claim.bugs?.length ? [`${missing}.`] : []),
    ...(state === 'not shown' && !claim.bugs?.length
      ? [runs === 0 ? 'Not tested yet.' : `So far ${missing}, in ${countNoun(runs, 'run')}.`]
      : []),
    ...(never.length === 0 || isViolationExpected ? [] : [`Never reached: ${never.join(', ')}.`]),
    ...(idle.length === 0 ? [] : [`Rules without a case: ${idle.join(', ')}.`]),
    ...describeBlindness(rules).map((phrase) => `Blind: ${phrase}.`),
    ...(others === '' ? [] : [`Runs that do not count: ${others}.`]),
    ...(isViolationExpected
      ? [
          'Known to be broken. Each night must find this violation, which proves that the tests work.',
        ]
      : []),
  ];
}
