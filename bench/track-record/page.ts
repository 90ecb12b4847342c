import { plural } from '../../checker/plural.ts';
import { makeAnchors } from '../../docs/generator/markdown.ts';
import { median } from '../checker/measure.ts';
import { NOT_RUN, type Page, type Stamp, table } from '../page.ts';
import { BUGS, hasScenario, type KnownBug, type ReleasedBug } from './bugs.ts';
import { commandOf, type TrackedRun } from './run-bug.ts';
import { isSameStore, showsBug, type TrackedNight } from './run-night.ts';

/** When a result was measured, and how many runs or nights shared the machine. Default: one. */
type Conditions = Stamp & { readonly jobs?: number };

export type PublishedRun = TrackedRun & Conditions;
export type PublishedNight = TrackedNight & Conditions;

/** All that the page rests on. */
export interface TrackRecord {
  readonly runs: readonly PublishedRun[];
  readonly nights: readonly PublishedNight[];
}

const LEAD = `Each row is a bug in an unmodified release of a real store. A *default night* is ten minutes of \`npx splitbrain nightly\`, which chooses its own faults.
A *scenario* says step by step which faults to inject, and was written for that bug.`;

const METHOD = `We knew all of these bugs when we measured. Most rows rest on one or two nights, so they give only a rough idea of a rate.

* **Nights** run in the example's folder, with the release first under \`version\` in its \`splitbrain.yaml\`. For an upgrade, the claim names both releases.
  A night has found a bug if a violation has that bug's symptom, which does not prove the cause. For etcd#14685, the violation must also follow a crash during a defragmentation.
  The time counts from the start of the night until it reports the violation. Finds per hour count each night until its find.
* **Scenarios** run on a release that has the bug, and on one in which it is fixed. If no release has a fix, the same release runs without the fault that the bug needs.
  A run ends at its first violation, or after the time that the scenario gives. Seeds count from 1.`;

/** The footnotes for nights that were not made as they are now, by their `design`. */
const FORMER_DESIGNS = new Map([
  [
    1,
    {
      mark: '†',
      how: 'chose their faults from a fixed plan, and not in [chains](../../docs/reference/faults.md#sequences-and-pace)',
    },
  ],
  [
    2,
    {
      mark: '‡',
      how: 'had only random chains, and no [single faults or rare moments](../../docs/reference/nights.md#what-a-night-tries-in-containers)',
    },
  ],
]);

export function formatPage(record: TrackRecord): Page {
  const { runs, nights } = record;
  const details = BUGS.flatMap((bug) => [
    `## ${bug.id}`,
    `See [what is known about this bug](${bug.url}).`,
    ...(hasScenario(bug) ? describeRuns(bug, runs) : ['We have no scenario for it.']),
    ...describeNights(bug, nights),
  ]);
  return {
    name: 'track-record',
    title: 'Known bugs that splitbrain finds',
    command: 'npm run bench -- track-record',
    other:
      'unmodified releases, etcd, ZooKeeper, NATS and PostgreSQL in containers behind Toxiproxy 2.12.0, hashicorp/raft in the simulator',
    lead: `${LEAD}\n\n${formatTable(record)}`,
    intro: `${METHOD}\n\n${describeConditions([...runs, ...nights])}`,
    body: details.join('\n\n'),
    data: record,
  };
}

/** One row for each bug. */
export function formatTable({ runs, nights }: TrackRecord): string {
  const head = ['bug', 'release', 'found by a default night', 'finds per hour'];
  const rows = BUGS.map((bug) => [
    `[${bug.id}](#${makeAnchors([bug.id])[0]}): ${bug.what}`,
    bug.brokenRelease,
    ...formatNights(bug, nights),
    ...(hasScenario(bug) ? formatRuns(bug, runs) : ['no scenario', '']),
    bug.guided ?? '',
  ]);
  const all = table(
    [...head, 'found by its scenario', 'valid without the bug', 'guided the design of'],
    rows,
  );
  const notes = [...FORMER_DESIGNS]
    .filter(([design]) => nights.some((night) => night.design === design))
    .map(([, { mark, how }]) => `${mark} These nights ${how}.`);
  return [all, ...notes].join('\n\n');
}

function formatNights({ night }: ReleasedBug, all: readonly PublishedNight[]): readonly string[] {
  if (typeof night === 'string') return [`never: ${night}`, ''];
  const nights = all.filter((other) => isSameStore(other, night));
  const found = nights.flatMap(
    ({ violations }) => violations.find((violation) => showsBug(night, violation)) ?? [],
  );
  const measureS = ({ violations, lengthS = Number.NaN }: PublishedNight) =>
    Math.min(
      lengthS,
      violations.find((violation) => showsBug(night, violation))?.foundS ?? Infinity,
    );
  const hours = nights.reduce((sum, tested) => sum + measureS(tested), 0) / 3600;
  const former = nights[0] && FORMER_DESIGNS.get(nights[0].design);
  return [
    `${formatShare(found, nights, 'night')}${formatTime(found)}${former ? ` ${former.mark}` : ''}`,
    hours > 0 ? (found.length / hours).toFixed(1) : '',
  ];
}

function formatRuns(bug: KnownBug, all: readonly PublishedRun[]): readonly string[] {
  const runs = all.filter((run) => run.bug === bug.id);
  const broken = runs.filter(({ release }) => release === bug.brokenRelease);
  const fixed = runs.filter(({ release }) => release === bug.fixedRelease);
  const found = broken.filter(({ verdict }) => verdict === 'violation');
  const valid = fixed.filter(({ verdict }) => verdict === 'valid');
  return [formatShare(found, broken, 'run') + formatTime(found), formatShare(valid, fixed, 'run')];
}

function formatShare(some: readonly unknown[], all: readonly unknown[], noun: string): string {
  return all.length === 0 ? NOT_RUN : `${some.length} of ${plural(all.length, noun)}`;
}

/** The median. */
function formatTime(found: readonly { readonly foundS: number | null }[]): string {
  const times = found.flatMap(({ foundS }) => foundS ?? []);
  return times.length === 0 ? '' : `, after ${Math.round(median(times))} s`;
}

function describeConditions(results: readonly Conditions[]): string {
  const dated = results.toSorted((a, b) => a.date.localeCompare(b.date));
  const commits = [...new Set(dated.map(({ commit }) => commit))].join(', ');
  const jobs = Math.max(1, ...results.map(({ jobs = 1 }) => jobs));
  return `Times are medians; of two times, the longer one is shown. The results were measured from ${dated[0]?.date} on, at the commits ${commits}, with up to ${plural(jobs, 'run or night', 'runs or nights')} at a time.
\`track-record.json\` has the commit of each. The machine is that of the newest ones.`;
}

function describeRuns(bug: KnownBug, all: readonly PublishedRun[]): readonly string[] {
  const runs = all.filter((run) => run.bug === bug.id);
  const others = runs
    .filter(
      ({ verdict, release }) => verdict !== (release === bug.brokenRelease ? 'violation' : 'valid'),
    )
    .map(({ release, seed, rounds, sentence }) => {
      return `* ${release}, seed ${seed}, scenario happened in ${plural(rounds, 'round')}: ${sentence}`;
    });
  const example = runs.find(({ verdict }) => verdict === 'violation');
  const isUnseen = example !== undefined && !example.isSeenByClients;
  return [
    `\`\`\`sh\n${commandOf(bug, bug.brokenRelease)}\n\`\`\``,
    ...(example ? [`Seed ${example.seed} found, for example:\n\n> ${example.sentence}`] : []),
    `${isUnseen ? 'No client got a wrong answer in that run. ' : ''}The runs without the bug used ${bug.fixedRelease}.`,
    ...(others.length === 0 ? [] : [`Other results:\n\n${others.join('\n')}`]),
  ];
}

/** Lists all symptoms, so that a reader sees what was counted, and what was not. */
function describeNights({ night }: ReleasedBug, all: readonly PublishedNight[]): readonly string[] {
  if (typeof night === 'string') return [];
  const lines = all
    .filter((other) => isSameStore(other, night))
    .sort((a, b) => a.number - b.number)
    .map(({ number, runs, errors, violations }) => {
      const symptoms = violations.map(
        (violation) => `${violation.symptom}${showsBug(night, violation) ? '' : ' (not counted)'}`,
      );
      const failed = errors === 0 ? '' : `, ${errors} with an error`;
      return `* night ${number}, ${plural(runs, 'run')}${failed}: ${[...new Set(symptoms)].join('; ') || 'no violation'}`;
    });
  return lines.length === 0
    ? []
    : [`Default nights of \`${night.system}\`:\n\n${lines.join('\n')}`];
}
