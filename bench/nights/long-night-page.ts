/** The page of `bench long-night`. */
import { formatMs, type Page, type Stamp, table } from '../page.ts';
import type { Holdings } from './watch-night.ts';

/** Ten minutes of a night. */
export interface Period {
  /** When it ended. */
  readonly minute: number;
  /** Medians. */
  readonly memoryBytes: number;
  readonly openFiles: number;
  /** What a run in containers took beyond its length. Null if none had its whole length. */
  readonly extraMs: number | null;
  /** Peaks. */
  readonly holdings: Holdings;
  /** Since the start of the night, like the next. */
  readonly runs: number;
  /** Names, by their sort. */
  readonly tried: Readonly<Record<string, readonly string[]>>;
}

/** What was measured of one night. */
export interface LongNight extends Partial<Stamp> {
  readonly id: string;
  readonly command: string;
  readonly isKilled: boolean;
  readonly sentence: string;
  readonly before: Holdings;
  readonly after: Holdings;
  readonly periods: readonly Period[];
  /** One entry for each kind. */
  readonly notValid: readonly {
    readonly runs: number;
    readonly seeds: readonly number[];
    readonly sentence: string;
  }[];
}

const SHOWN_HOLDINGS = ['containers', 'loop devices'];

export function formatPage(nights: readonly LongNight[]): Page {
  return {
    name: 'long-night',
    title: 'What happens in a long night?',
    command: 'npm run bench -- long-night',
    other: 'etcd as in examples/etcd/compose.yaml',
    lead: nights.map(formatNight).join('\n\n'),
    intro: `The benchmark looks at the night from outside, every 10 s. Memory and open files are the medians of
splitbrain's own process, and containers and loop devices are the peaks of the machine. *Between runs* is the median time that a run in containers took beyond its length:
it starts its cluster, lets it recover, checks the history, and removes the cluster.`,
    body: `A [single fault or a rare moment](../../docs/reference/nights.md#what-a-night-tries-in-containers) counts once it has had an effect. Kinds of fault and
[situations](../../docs/reference/situations.md) count only in valid runs. Random chains have no names, so they are not counted. \`long-night.json\` lists what was tried in each period.`,
    data: { nights },
  };
}

function formatNight(night: LongNight): string {
  const { id, command, isKilled, sentence, before, after, periods, notValid, commit } = night;
  const kill = isKilled
    ? ' It was killed half-way with SIGKILL, and the same command continued it.'
    : '';
  const left = Object.entries(after).filter(([name, count]) => count > (before[name] ?? 0));
  const leftovers =
    left.length === 0
      ? `It left none of these behind: ${Object.keys(after).join(', ')}.`
      : `It left behind: ${left.map(([name, count]) => `${name} (${count - (before[name] ?? 0)})`).join(', ')}.`;
  const others = notValid.map(
    (group) =>
      `* ${group.runs} × (first seed: ${group.seeds[0]}) \`${group.sentence.replaceAll('`', "'")}\``,
  );
  return [
    `## ${id === 'bundled' ? 'The bundled store' : id}`,
    `\`${command}\` ran${commit ? ` at ${commit}` : ''}.${kill} ${leftovers}`,
    `> ${sentence}`,
    formatUse(periods),
    'What the night had tried:',
    formatTried(periods),
    ...(others.length === 0
      ? ['Apart from the violations that claims expect, all runs were valid.']
      : [
          'Apart from the violations that claims expect, these runs were not valid:',
          others.join('\n'),
        ]),
  ].join('\n\n');
}

function formatUse(periods: readonly Period[]): string {
  const rows = periods.map(({ minute, runs, memoryBytes, openFiles, holdings, extraMs }, i) => [
    minute,
    runs - (periods[i - 1]?.runs ?? 0),
    `${Math.round(memoryBytes / 1e6)} MB`,
    openFiles,
    ...SHOWN_HOLDINGS.map((name) => holdings[name] ?? 0),
    extraMs === null ? 'no whole run' : formatMs(extraMs),
  ]);
  const head = ['until minute', 'runs', 'memory', 'open files', ...SHOWN_HOLDINGS, 'between runs'];
  return table(head, rows);
}

/** After the first ten minutes, and after each half hour. */
function formatTried(periods: readonly Period[]): string {
  const shown = periods.filter(({ minute }, i) => i === 0 || minute % 30 === 0);
  const rows = Object.entries(periods.at(-1)?.tried ?? {})
    .filter(([, names]) => names.length > 0)
    .map(([sort]) => [sort, ...shown.map(({ tried }) => tried[sort]?.length ?? 0)]);
  return table(['', ...shown.map(({ minute }) => `after ${minute} minutes`)], rows);
}
