import { existsSync, readFileSync } from 'node:fs';
import { basename, join, resolve } from 'node:path';
import type { HistoryEvent } from '../../checker/core/history/event.ts';
import type { ModelWords } from '../../checker/core/models/model-words.ts';
import { readHistory } from '../../checker/formats/history-file.ts';
import { forFile } from '../base/command-line.ts';
import { HarnessError, messageOf, UsageError } from '../base/errors.ts';
import { requireRoomForPage } from '../base/page-file.ts';
import { replaceFile } from '../base/replace-file.ts';
import { CULPRIT_PHRASES, SOURCE_FILE, type SourceLine } from '../contract/source-line.ts';
import { DIAGNOSIS_FILE, type Diagnosis } from '../run/findings/diagnosis.ts';
import { locateFailure } from '../run/findings/failure-sites.ts';
import { formatRunJunit } from '../run/findings/junit.ts';
import { migrateMessageIds, migrateRunFile } from '../run/migration/migrate-records.ts';
import { migrateVerdict } from '../run/migration/migrate-verdict.ts';
import type { RunFile, VerdictFile } from '../run/records/results.ts';
import type { ShrunkFile } from '../run/shrink/shrunk-folder.ts';
import type { SimplestRun } from './diagnosis/needs.ts';
import { findLogName, readNodeRecords } from './records/read-records.ts';
import { diagnose, type ReportInput, renderRun } from './report.ts';

/**
 * Writes the report of a run into its folder. It needs only the files in that folder. The diagnosis
 * of a violation also goes into `diagnosis.json` and `junit.xml`.
 *
 * @returns the report's path
 * @throws UsageError if the run has no verdict, one of its files is missing, or `report.html` is
 *   not a page
 * @throws HarnessError if the page cannot be written
 */
export async function writeReport(folder: string): Promise<string> {
  const verdict = readVerdict(folder);
  const { page, diagnosis } = renderRun({
    ...(await readRun(folder, verdict)),
    night: linkNight(folder),
  });
  const file = join(folder, 'report.html');
  requireRoomForPage(file, 'Move it away.');
  saveFile(file, page);
  if (diagnosis !== null) {
    saveFile(join(folder, DIAGNOSIS_FILE), `${JSON.stringify(diagnosis, null, 2)}\n`);
    // A night removes that file, because it has its own.
    const junit = join(folder, 'junit.xml');
    if (existsSync(junit)) saveFile(junit, formatRunJunit(verdict, diagnosis));
  }
  return file;
}

/** A night has its runs in its folder, and their minimal runs two levels below them. */
function linkNight(folder: string): string | undefined {
  const isShrunk = basename(resolve(folder, '..')) === 'shrunk';
  const up = isShrunk ? '../../..' : '..';
  return existsSync(join(folder, up, 'night.json')) ? `${up}/index.html` : undefined;
}

function saveFile(file: string, text: string): void {
  try {
    replaceFile(file, text);
  } catch (error) {
    const fix = 'copy the run to a folder that you can write to';
    throw new HarnessError(`cannot write ${file}: ${messageOf(error)}; ${fix}`);
  }
}

/**
 * Renders the page of a run with this verdict, and writes nothing.
 *
 * @throws UsageError if one of the run's files is missing
 */
export async function renderFolder(folder: string, verdict: VerdictFile): Promise<string> {
  return renderRun(await readRun(folder, verdict)).page;
}

/**
 * The diagnosis of a run with this verdict. Null unless that is a violation, or if a file of the
 * run is missing.
 */
export async function diagnoseFolder(
  folder: string,
  verdict: VerdictFile,
): Promise<Diagnosis | null> {
  if (verdict.verdict !== 'violation') return null;
  try {
    return diagnose(await readRun(folder, verdict));
  } catch (error) {
    if (error instanceof UsageError) return null;
    throw error;
  }
}

function readVerdict(folder: string): VerdictFile {
  const readConfig = () => (readJson(join(folder, 'run.json')) as RunFile).config;
  return migrateVerdict(readJson(join(folder, 'verdict.json')) as VerdictFile, readConfig);
}

/**
 * Reads all that a report shows from the folder of a run.
 *
 * @throws UsageError if one of its files is missing
 */
export async function readRun(folder: string, verdict = readVerdict(folder)): Promise<ReportInput> {
  const run = migrateRunFile(readJson(join(folder, 'run.json')) as RunFile);
  const scenario = readJson(join(folder, 'scenario.json'));
  const events = await readEvents(join(folder, 'history.jsonl'));
  const logs = run.config.nodes.flatMap((node) => findLogName(folder, run, node) ?? []);
  const traces = [
    ...run.config.nodes.map((node) => `${node}.jsonl`),
    'raft.jsonl',
    'messages.jsonl',
  ];
  const stored = readNodeRecords(folder, run, locateFailure(verdict, events, run.config).shownNs);
  const { clues, messageIds } = migrateMessageIds(verdict.clues ?? [], stored);
  const records = { ...stored, messageIds };
  // Only the runtimes of programs have a file of their processes.
  const lives = (verdict.lives ?? []).map(({ atNs, node, event }) => ({ atNs, node, event }));
  return {
    folder: forFile.path(folder),
    run,
    verdict: verdict.clues ? { ...verdict, clues } : verdict,
    events,
    scenario,
    words: readWords(folder),
    path: folder,
    records: records.processes.length > 0 ? records : { ...records, processes: lives },
    nodeFiles: [
      ...logs.toSorted(),
      ...traces.filter((name) => existsSync(join(folder, 'nodes', name))),
    ],
    simplest: readSimplest(folder),
    source: readSourceLine(folder),
  };
}

/** The run has saved them, because a report runs no code from a folder. */
function readWords(folder: string): ReadonlyMap<number, ModelWords> {
  const file = join(folder, 'words.json');
  return new Map(existsSync(file) ? (readJson(file) as [number, ModelWords][]) : []);
}

/** Null if the file is missing or damaged: the page can do without. */
function readSourceLine(folder: string): SourceLine | null {
  try {
    const source = readJson(join(folder, SOURCE_FILE)) as SourceLine;
    const isWhole = source.kind in CULPRIT_PHRASES && source.frames.every(({ file }) => file);
    return isWhole ? source : null;
  } catch {
    return null;
  }
}

/** The simplest run is in `shrunk/` in the folder of the original one. */
function readSimplest(folder: string): SimplestRun | null {
  for (const original of [folder, resolve(folder, '../..')]) {
    const file = join(original, 'shrunk/shrunk.json');
    if (!existsSync(file)) continue;
    const shrunk = readJson(file) as ShrunkFile;
    const isThisRun = resolve(original, shrunk.run) === resolve(folder);
    if (original !== folder && !isThisRun) return null;
    const [whole, { faults, failure }] = [
      readVerdict(original),
      readVerdict(join(original, shrunk.run)),
    ];
    const otherName = (isThisRun ? whole.failure : failure)?.name;
    // A scenario may also have faults that its run did not come to.
    const before = shrunk.repeated ? shrunk.faults.before : whole.faults.filter(isDone).length;
    const runFile = join(original, shrunk.run, 'run.json');
    return {
      ...shrunk,
      faults: { ...shrunk.faults, before },
      isThisRun,
      ...(otherName && whole.failure?.name !== failure?.name && { otherName }),
      done: faults.filter(isDone),
      ...(existsSync(runFile) && { command: (readJson(runFile) as RunFile).command }),
    };
  }
  return null;
}

function isDone({ state }: VerdictFile['faults'][number]): boolean {
  return state === 'done';
}

/** A run that failed before its first operation has an empty history, but still gets a report. */
async function readEvents(file: string): Promise<readonly HistoryEvent[]> {
  if (!existsSync(file) || readFileSync(file).length === 0) return [];
  const { events } = await readHistory(file, { allowTruncated: true });
  return events;
}

function readJson(file: string): unknown {
  let text: string;
  try {
    text = readFileSync(file, 'utf8');
  } catch {
    throw new UsageError(`${file} cannot be read; pass the folder of a run that has ended`);
  }
  return JSON.parse(text);
}
