import { plural } from '../../checker/plural.ts';
import { median } from '../checker/measure.ts';
import { NOT_RUN, type Page, type Stamp, stampsText, table } from '../page.ts';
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

const WITHOUT_SCENARIO = `## Without a scenario

A *default night* is \`npx splitbrain nightly\` in the example's folder, with the release first under \`version\` in its \`splitbrain.yaml\`. For an upgrade, its claim names both releases. It lasts ten
minutes. It has found a bug if a violation has that bug's symptom, and for etcd#14685 follows a crash during a defragmentation. That does not prove the cause.
The time counts from the start of the night until it reports the violation. We developed the crash points with etcd#14370 and etcd#14685 in view,
and the chains with ZOOKEEPER-4925, etcd#15271 and etcd's bug after a snapshot.
Finds per hour count all nights with chains, each until its find. A row without that figure was measured with an earlier way of choosing faults.`;

const WITH_SCENARIO = `## With a scenario

A scenario says step by step what happens to the store. It runs on a release that has the bug, and on one in which it is fixed; if there is none, on the
same release without what the bug needs. A run lasts at most as long as the scenario says, and ends when a violation is found. Seeds count from 1.`;

export function formatPage(record: TrackRecord): Page {
  return {
    name: 'track-record',
    title: 'Known bugs that splitbrain finds',
    command: 'npm run bench -- track-record',
    other:
      'unmodified releases, etcd, ZooKeeper, NATS and PostgreSQL in containers behind Toxiproxy 2.12.0, hashicorp/raft in the simulator',
    intro: `Each row says how many tries it rests on, at which commit they were made, and if several shared the
machine. The machine below is that of the newest rows.`,
    body: formatBody(record),
    data: record,
  };
}

/** A table of all bugs for each way to find them, and then how each of them shows. */
export function formatBody({ runs, nights }: TrackRecord): string {
  const found = ['bug', 'release', 'found in', 'time until found'];
  return [
    WITHOUT_SCENARIO,
    table(
      [...found, 'measured at', 'finds per hour'],
      BUGS.map((bug) => formatNightRow(bug, nights)),
    ),
    WITH_SCENARIO,
    table(
      [...found, 'fixed release', 'stayed valid in', 'measured at'],
      BUGS.filter(hasScenario).map((bug) => formatScenarioRow(bug, runs)),
    ),
    ...BUGS.flatMap((bug) => [
      `## ${bug.id}`,
      ...(hasScenario(bug) ? describeRuns(bug, runs) : ['We have no scenario for it.']),
      ...describeNights(bug, nights),
    ]),
  ].join('\n\n');
}

function formatNightRow(bug: ReleasedBug, all: readonly PublishedNight[]): readonly string[] {
  const { id, url, what, brokenRelease, night } = bug;
  const name = [`[${id}](${url}): ${what}`, brokenRelease];
  if (typeof night === 'string') return [...name, `no: ${night}`, '', '', ''];
  const nights = all.filter((one) => isSameStore(one, night));
  const found = nights.flatMap(
    ({ violations }) => violations.find((one) => showsBug(night, one)) ?? [],
  );
  const measureS = ({ violations, lengthS = Number.NaN }: PublishedNight) =>
    Math.min(lengthS, violations.find((one) => showsBug(night, one))?.foundS ?? Infinity);
  const hours = nights.reduce((sum, one) => sum + measureS(one), 0) / 3600;
  return [
    ...name,
    formatShare(found, nights, 'night'),
    formatTimes(found),
    formatConditions(nights),
    hours > 0 ? (found.length / hours).toFixed(1) : '',
  ];
}

function formatScenarioRow(bug: KnownBug, all: readonly PublishedRun[]): readonly string[] {
  const runs = all.filter((run) => run.bug === bug.id);
  const broken = runs.filter(({ release }) => release === bug.brokenRelease);
  const fixed = runs.filter(({ release }) => release === bug.fixedRelease);
  const found = broken.filter(({ verdict }) => verdict === 'violation');
  const unseen = found.filter(({ isSeenByClients }) => !isSeenByClients).length;
  const valid = fixed.filter(({ verdict }) => verdict === 'valid');
  return [
    bug.id,
    bug.brokenRelease,
    `${formatShare(found, broken, 'run')}${unseen === 0 ? '' : ` (${unseen} without a wrong answer to a client)`}`,
    formatTimes(found),
    bug.fixedRelease,
    formatShare(valid, fixed, 'run'),
    formatConditions([...broken, ...fixed]),
  ];
}

function formatShare(some: readonly unknown[], all: readonly unknown[], noun: string): string {
  return all.length === 0 ? NOT_RUN : `${some.length} of ${plural(all.length, noun)}`;
}

function formatTimes(found: readonly { readonly foundS: number | null }[]): string {
  const times = found.flatMap(({ foundS }) => foundS ?? []);
  if (times.length === 0) return '';
  if (times.length === 1) return `${times[0]} s`;
  return `${Math.round(median(times))} s (${Math.min(...times)} to ${Math.max(...times)} s)`;
}

function formatConditions(results: readonly Conditions[]): string {
  const jobs = Math.max(...results.map(({ jobs = 1 }) => jobs));
  return `${stampsText(results)}${jobs > 1 ? `, ${jobs} at a time` : ''}`;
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
  return [
    `\`\`\`sh\n${commandOf(bug, bug.brokenRelease)}\n\`\`\``,
    ...(example ? [`Seed ${example.seed} found, for example:\n\n> ${example.sentence}`] : []),
    ...(others.length === 0 ? [] : [`Other results:\n\n${others.join('\n')}`]),
  ];
}

/** Lists all symptoms, so that a reader sees what was counted, and what was not. */
function describeNights({ night }: ReleasedBug, all: readonly PublishedNight[]): readonly string[] {
  if (typeof night === 'string') return [];
  const lines = all
    .filter((one) => isSameStore(one, night))
    .sort((a, b) => a.number - b.number)
    .map(({ number, runs, errors, violations }) => {
      const symptoms = violations.map(
        (one) => `${one.symptom}${showsBug(night, one) ? '' : ' (not counted)'}`,
      );
      const failed = errors === 0 ? '' : `, ${errors} with an error`;
      return `* night ${number}, ${plural(runs, 'run')}${failed}: ${[...new Set(symptoms)].join('; ') || 'no violation'}`;
    });
  return lines.length === 0
    ? []
    : [`Default nights of \`${night.system}\`:\n\n${lines.join('\n')}`];
}
