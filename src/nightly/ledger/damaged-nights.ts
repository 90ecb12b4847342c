/** Recovers what a night has found from its other records, if one of its files is damaged. */
import { existsSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { isMap, isNode, parseDocument } from 'yaml';
import { readLines } from '../../base/read-lines.ts';
import { wordVerdict } from '../../run/findings/wording.ts';
import { listSingleRuns } from '../../run/records/list.ts';
import { migrateValue } from '../migration/migrate-night.ts';
import {
  FAILURES_FILE,
  NIGHT_FILE,
  readFailures,
  readRepeats,
  type StoredNight,
} from '../night-folder.ts';
import { type FailureLine, NIGHT_FORMAT, type NightRecord } from '../records.ts';
import { readRuns } from '../run-list.ts';
import { summarizeRun } from '../runs/run-in-folder.ts';

/** An id that no reproducer has. */
const UNKNOWN_SCENARIO = 'unknown';

/**
 * A substitute for a night whose `night.json` cannot be read. It has the fields that precede the
 * damage, and the failures. `system` is empty and `number` is 0 if those fields are lost.
 *
 * @returns null if the night has not recorded anything yet
 */
export function recoverNight(folder: string): StoredNight | null {
  const failures = readFailures(folder);
  const file = join(folder, NIGHT_FILE);
  if (!existsSync(file) && failures.length === 0) return null;
  const intact = existsSync(file) ? readIntactFields(readFileSync(file, 'utf8')) : {};
  const { number = 0, definition, node, shard } = intact;
  // A name alone does not identify the store. `version` comes after all fields that do.
  const system = (definition !== undefined && 'version' in intact && intact.system) || '';
  const fields = intact.format === NIGHT_FORMAT ? intact : {};
  const night: NightRecord = {
    version: `unknown (${basename(folder)})`,
    commit: null,
    startedAt: basename(folder).replace(
      /^night-(\d{4})(\d\d)(\d\d)T(\d\d)(\d\d)(\d\d).*/,
      '$1-$2-$3T$4:$5:$6Z',
    ),
    budgetMs: 0,
    spentMs: 0,
    busyMs: 0,
    firstSeed: 0,
    seeds: 0,
    bugSeeds: 0,
    tallies: [],
    counts: [],
    studies: [],
    ...wordVerdict('inconclusive', 'its record is damaged'),
    ...fields,
    ...(definition !== undefined && { definition }),
    ...(shard && { shard }),
    format: NIGHT_FORMAT,
    number,
    system,
    node,
    // These values keep any command from continuing the night or writing to it.
    endedAt: null,
    command: '',
    running: [],
    harness: { pid: 0, startedAt: '', scope: '' },
  };
  return {
    folder,
    night,
    // Without the runs that passed, the failures would overstate a rate.
    failures: fields.counts ? failures : failures.map((line) => ({ ...line, isRepeated: true })),
    repeats: [...readRepeats(folder), ...(night.repeats ?? [])],
    damage: {
      file: NIGHT_FILE,
      isRecovered: system !== '' && fields === intact && isWhole(folder, night),
    },
  };
}

/** Uses the YAML parser, because JSON is valid YAML and that parser continues after an error. */
function readIntactFields(text: string): Partial<NightRecord> {
  const { contents, errors } = parseDocument(text);
  const [damagedAt = Infinity] = errors[0]?.pos ?? [];
  const ends = (isMap(contents) ? contents.items : []).flatMap(({ value }) =>
    isNode(value) && value.range ? value.range[1] : [],
  );
  for (const end of ends.filter((at) => at < damagedAt && text[at] === ',').reverse()) {
    try {
      return JSON.parse(`${text.slice(0, end)}}`, migrateValue);
    } catch {
      // YAML accepts some damage that JSON does not.
    }
  }
  return {};
}

/** If lines of `failures.jsonl` are missing, the folders of the failed runs replace them. */
export function recoverFailures(stored: StoredNight): StoredNight {
  const { folder, night, damage } = stored;
  if (damage !== undefined) return stored;
  const { failures } = stored;
  const missing = countExpected(folder, night) - failures.length;
  if (missing <= 0) return { ...stored, failures };
  const rebuilt = rebuildFailures(stored, failures);
  return {
    ...stored,
    failures: [...failures, ...rebuilt],
    damage: { file: FAILURES_FILE, isRecovered: rebuilt.length >= missing },
  };
}

function isWhole(folder: string, night: NightRecord): boolean {
  return readFailures(folder).length >= countExpected(folder, { ...night, endedAt: '' });
}

/**
 * A killed night may have an incomplete last line, which is ignored because that run is repeated.
 */
function countExpected(folder: string, { endedAt, failureLines = 0 }: NightRecord): number {
  const lines = [...readLines(join(folder, FAILURES_FILE), endedAt === null ? 'drop' : 'keep')];
  return Math.max(failureLines, lines.filter((line) => line.trim() !== '').length);
}

function rebuildFailures(
  { folder, night }: StoredNight,
  known: readonly FailureLine[],
): readonly FailureLine[] {
  const violations = readRuns(folder).filter(
    ({ verdict, run }) => verdict === 'violation' && !known.some((line) => line.run === run),
  );
  return listSingleRuns(folder).flatMap(({ folder: path, run, verdict }) => {
    const listed = violations.find((line) => line.run === basename(path));
    const tally = night.tallies.find(({ claim }) => claim === listed?.claim);
    if (!listed || !tally || !run || !verdict) return [];
    const { what, sentence, summary, facts, cells, speed } = summarizeRun(verdict, run, null);
    const { cluster, seed, durationMs } = run.config;
    return {
      claim: tally.claim,
      conditions: tally.conditions,
      cluster,
      seed,
      durationMs,
      ...(speed && { speed }),
      // It may have played a scenario, so it says nothing about the rate or length of random runs.
      ...(listed.purpose === 'bug' && { isRepeated: true as const, scenario: UNKNOWN_SCENARIO }),
      verdict: 'violation' as const,
      what,
      sentence,
      summary,
      facts,
      cells,
      run: listed.run,
      command: run.command,
      at: run.startedAt,
    };
  });
}
