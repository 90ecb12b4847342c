import { plural } from '../../checker/plural.ts';
import { GITHUB_BUDGET_MINUTES } from '../../src/cli/init/workflow-text.ts';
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

/** A violation that shows a bug. */
type Find = { readonly foundS: number | null; readonly classic?: string | undefined };

/** The page also counts the finds that came within ten minutes. */
const SOON_S = 600;

const TERMS = `Each row is a known bug in an unmodified release of a real store. A *default night* is \`npx splitbrain nightly --budget ${GITHUB_BUDGET_MINUTES}m\`, as in the workflow that \`init --github\` writes. It begins with [the tour](../../docs/classics.md#the-tour), and is ended once it has found its bugs.
A *scenario* says step by step what to do, and was written for that bug.`;

const METHOD = `We knew all of these bugs when we measured, and some of them guided the design of the faults. Most rows rest on one or two nights, so they give only a rough idea of a rate.

* **Nights** run in the example's folder, with the release first under \`version\` in its \`splitbrain.yaml\`. For an upgrade, the claim names both releases.
  A variant of an example, such as \`etcd/under-load\`, has help that the plain example lacks.
  A night has found a bug if a violation has that bug's symptom, which does not prove the cause. For etcd#14685, the violation must also follow a crash during a defragmentation, and for etcd#13766 it must not. A disk error tells ZOOKEEPER-4882 from 4837 and 4925 in the same way.
  The time counts from the start of the night until it reports the violation. If a classic found it, the row names that classic.
* **Scenarios** run on a release that has the bug, and on one in which it is fixed. If no release has a fix, the same release runs without the fault that the bug needs.
  A run ends at its first violation, or after the time that the scenario gives. Seeds count from 1.`;

export function formatPage(record: TrackRecord): Page {
  const all = [...record.runs, ...record.nights];
  const jobs = Math.max(1, ...all.map(({ jobs = 1 }) => jobs));
  const missed = BUGS.filter((bug) => !isFound(bug, record));
  const commands = BUGS.filter(hasScenario).map(
    (bug) => `# ${bug.id}\n${commandOf(bug, bug.brokenRelease)}`,
  );
  return {
    name: 'track-record',
    title: 'Known bugs of real stores',
    command: 'npm run bench -- track-record',
    other:
      'unmodified releases, etcd, ZooKeeper, NATS and PostgreSQL in containers behind Toxiproxy 2.12.0, hashicorp/raft in the simulator',
    lead: [
      summarize(record),
      TERMS,
      formatTable(record),
      '## Bugs that nothing has found',
      missed.map((bug) => describeMiss(bug, record)).join('\n') || 'None.',
    ].join('\n\n'),
    intro: `${METHOD}

Times are medians; of two times, the longer one is shown. Up to ${plural(jobs, 'run or night', 'runs or nights')} shared the machine.
\`track-record.json\` has each run and each night, with its commit and its symptoms. The machine is that of the newest ones.`,
    body: `## Commands\n\nThese run the scenarios, in a clone of this repository.\n\n\`\`\`sh\n${commands.join('\n\n')}\n\`\`\``,
    data: record,
  };
}

function summarize(record: TrackRecord): string {
  const possible = BUGS.filter(({ night }) => typeof night !== 'string');
  const tried = possible.filter((bug) => selectNights(bug, record).length > 0);
  const byNight = tried.filter((bug) => listNightFinds(bug, record).length > 0);
  const soon = byNight.filter((bug) => findMedianS(listNightFinds(bug, record)) <= SOON_S);
  const guided = byNight.filter((bug) => bug.guided !== undefined);
  const byScenario = BUGS.filter((bug) => listRunFinds(bug, record).length > 0);
  const count = (bugs: readonly ReleasedBug[]) =>
    new Set(bugs.map(({ id, sameAs }) => sameAs ?? id)).size;
  const untried = count(possible) - count(tried);
  const skipped =
    untried > 0 ? ` The misses include ${plural(untried, 'bug')} without a night.` : '';
  return `**Default nights have found ${count(byNight)} of ${count(possible)} known bugs**, ${count(soon)} of them within ten minutes. Of those ${count(byNight)}, ${count(guided)} had guided the design of the faults or of a classic.${skipped}
Scenarios have found ${count(byScenario)} of all ${count(BUGS)} bugs. A bug with two rows counts once.`;
}

/** One row for each bug that a night or a scenario has found. */
export function formatTable(record: TrackRecord): string {
  const rows = BUGS.filter((bug) => isFound(bug, record)).map((bug) => [
    nameBug(bug),
    bug.brokenRelease,
    formatNights(bug, record),
    listCommits(selectNights(bug, record)),
    ...(hasScenario(bug) ? formatRuns(bug, record) : ['no scenario', '']),
    bug.guided ?? '',
  ]);
  const nights = ['found by a default night', 'nights at commit'];
  const scenarios = ['found by its scenario', 'valid without the bug'];
  return table(['bug', 'release', ...nights, ...scenarios, 'guided the design of'], rows);
}

function describeMiss(bug: ReleasedBug, record: TrackRecord): string {
  const commits = listCommits(selectNights(bug, record));
  const nights = `${formatNights(bug, record)}${commits && `, at ${commits}`}`;
  const runs = hasScenario(bug) ? formatRuns(bug, record)[0] : 'none';
  return `* ${nameBug(bug)} (${bug.brokenRelease}). Default night: ${nights}. Scenario: ${runs}.`;
}

function nameBug({ id, url, what }: ReleasedBug): string {
  return `[${id}](${url}): ${what}`;
}

function isFound(bug: ReleasedBug, record: TrackRecord): boolean {
  return listNightFinds(bug, record).length + listRunFinds(bug, record).length > 0;
}

function selectNights({ night }: ReleasedBug, { nights }: TrackRecord): readonly PublishedNight[] {
  return typeof night === 'string' ? [] : nights.filter((other) => isSameStore(other, night));
}

function selectRuns(bug: ReleasedBug, release: string, { runs }: TrackRecord) {
  return runs.filter((run) => run.bug === bug.id && run.release === release);
}

function listNightFinds(bug: ReleasedBug, record: TrackRecord): readonly Find[] {
  const { night } = bug;
  if (typeof night === 'string') return [];
  return selectNights(bug, record).flatMap(
    ({ violations }) => violations.find((violation) => showsBug(night, violation)) ?? [],
  );
}

function listRunFinds(bug: ReleasedBug, record: TrackRecord): readonly Find[] {
  const runs = selectRuns(bug, bug.brokenRelease, record);
  return runs.filter(({ verdict }) => verdict === 'violation');
}

function listCommits(nights: readonly PublishedNight[]): string {
  return [...new Set(nights.map(({ commit }) => commit))].join(', ');
}

function formatNights(bug: ReleasedBug, record: TrackRecord): string {
  if (typeof bug.night === 'string') return `never: ${bug.night}`;
  const found = listNightFinds(bug, record);
  const classics = new Set(found.flatMap(({ classic }) => classic ?? []));
  const where = [...classics].map((name) => `, in \`${name}\``).join('');
  return formatShare(found, selectNights(bug, record), 'night') + formatTime(found) + where;
}

function formatRuns(bug: KnownBug, record: TrackRecord): readonly string[] {
  const found = listRunFinds(bug, record);
  const broken = selectRuns(bug, bug.brokenRelease, record);
  const fixed = selectRuns(bug, bug.fixedRelease, record);
  const valid = fixed.filter(({ verdict }) => verdict === 'valid');
  return [formatShare(found, broken, 'run') + formatTime(found), formatShare(valid, fixed, 'run')];
}

function formatShare(some: readonly unknown[], all: readonly unknown[], noun: string): string {
  return all.length === 0 ? NOT_RUN : `${some.length} of ${plural(all.length, noun)}`;
}

function formatTime(found: readonly Find[]): string {
  const medianS = findMedianS(found);
  return medianS === Infinity ? '' : `, after ${Math.round(medianS)} s`;
}

/** Infinity if no find has a time. */
function findMedianS(found: readonly Find[]): number {
  const times = found.flatMap(({ foundS }) => foundS ?? []);
  return times.length === 0 ? Infinity : median(times);
}
