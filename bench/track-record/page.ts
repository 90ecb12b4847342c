import { plural } from '../../checker/plural.ts';
import { median } from '../checker/measure.ts';
import { NOT_RUN, type Stamp, stampsText } from '../page.ts';
import { BUGS, type KnownBug } from './bugs.ts';
import { commandOf, type TrackedRun } from './run-bug.ts';

export type PublishedRun = TrackedRun & Stamp;

const HEAD = [
  'bug',
  'release',
  'found in',
  'time until found',
  'fixed release',
  'stayed valid in',
  'measured at',
];

/** The table of all bugs, and below it how each of them shows. */
export function formatBody(runs: readonly PublishedRun[]): string {
  const rows = BUGS.map((bug) => rowOf(bug, runs));
  const table = [HEAD, HEAD.map(() => '---'), ...rows].map((cells) => `| ${cells.join(' | ')} |`);
  return [table.join('\n'), ...BUGS.map((bug) => sectionOf(bug, runs))].join('\n\n');
}

function rowOf(bug: KnownBug, runs: readonly PublishedRun[]): readonly string[] {
  const broken = runsOf(bug, bug.brokenRelease, runs);
  const fixed = runsOf(bug, bug.fixedRelease, runs);
  const found = broken.filter(({ verdict }) => verdict === 'violation');
  const unseen = found.filter(({ isSeenByClients }) => !isSeenByClients).length;
  const valid = fixed.filter(({ verdict }) => verdict === 'valid');
  return [
    `[${bug.id}](${bug.url}): ${bug.what}`,
    bug.brokenRelease,
    `${shareOf(found, broken)}${unseen === 0 ? '' : ` (${unseen} without a wrong answer to a client)`}`,
    timesOf(found),
    bug.fixedRelease,
    shareOf(valid, fixed),
    stampsText([...broken, ...fixed]),
  ];
}

function shareOf(some: readonly PublishedRun[], all: readonly PublishedRun[]): string {
  return all.length === 0 ? NOT_RUN : `${some.length} of ${plural(all.length, 'run')}`;
}

function runsOf(bug: KnownBug, release: string, runs: readonly PublishedRun[]) {
  return runs.filter((run) => run.bug === bug.id && run.release === release);
}

function timesOf(found: readonly PublishedRun[]): string {
  const times = found.flatMap(({ foundS }) => foundS ?? []);
  if (times.length === 0) return '';
  if (times.length === 1) return `${times[0]} s`;
  return `${Math.round(median(times))} s (${Math.min(...times)} to ${Math.max(...times)} s)`;
}

function sectionOf(bug: KnownBug, runs: readonly PublishedRun[]): string {
  const all = runs.filter((run) => run.bug === bug.id);
  const others = all.filter(({ verdict, release }) => {
    return verdict !== (release === bug.brokenRelease ? 'violation' : 'valid');
  });
  const example = all.find(({ verdict }) => verdict === 'violation');
  const lines = [
    `## ${bug.id}`,
    `\`\`\`sh\n${commandOf(bug, bug.brokenRelease)}\n\`\`\``,
    ...(example === undefined
      ? []
      : [`Seed ${example.seed} found, for example:\n\n> ${example.sentence}`]),
    ...(others.length === 0 ? [] : [`Other results:\n\n${others.map(resultOf).join('\n')}`]),
  ];
  return lines.join('\n\n');
}

function resultOf({ release, seed, rounds, sentence }: TrackedRun): string {
  return `* ${release}, seed ${seed}, scenario happened in ${plural(rounds, 'round')}: ${sentence}`;
}
