import { existsSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { readHistory } from '../../checker/formats/history-file.ts';
import type { HistoryEvent } from '../../checker/history/event.ts';
import type { ModelWords } from '../../checker/models/model-words.ts';
import { forFile } from '../base/command-line.ts';
import { HarnessError, messageOf, UsageError } from '../base/errors.ts';
import { requireRoomForPage } from '../base/page-file.ts';
import { CULPRIT_PHRASES, SOURCE_FILE, type SourceLine } from '../contract/source-line.ts';
import { locateFailure } from '../run/findings/failure-sites.ts';
import { migrateVerdict } from '../run/findings/stored-findings.ts';
import type { RunFile, VerdictFile } from '../run/records/results.ts';
import type { ShrunkFile } from '../run/shrink/shrunk-folder.ts';
import { findLogName, readNodeRecords } from './records/read-records.ts';
import { type ReportInput, renderRun } from './report.ts';
import type { SimplestRun } from './sections/simplest.ts';

/**
 * Writes the report of a run into its folder. It needs only the files in that folder.
 *
 * @returns the report's path
 * @throws UsageError if the run has no verdict, one of its files is missing, or `report.html` is
 *   not a page
 * @throws HarnessError if the page cannot be written
 */
export async function writeReport(folder: string): Promise<string> {
  const page = await renderFolder(folder, readVerdict(folder));
  const file = join(folder, 'report.html');
  requireRoomForPage(file, 'Move it away.');
  try {
    writeFileSync(`${file}.tmp`, page);
    renameSync(`${file}.tmp`, file);
  } catch (error) {
    const fix = 'copy the run to a folder that you can write to';
    throw new HarnessError(`cannot write ${file}: ${messageOf(error)}; ${fix}`);
  }
  return file;
}

/**
 * Renders the page of a run with this verdict, and writes nothing.
 *
 * @throws UsageError if one of the run's files is missing
 */
export async function renderFolder(folder: string, verdict: VerdictFile): Promise<string> {
  const input = await readRun(folder, verdict);
  const { simplest } = input;
  if (!simplest || simplest.isThisRun) return renderRun(input);
  const simpler = join(folder, simplest.run);
  // A night may have removed its records, and kept only its page.
  const isWhole = ['run.json', 'scenario.json', 'history.jsonl'].every((name) =>
    existsSync(join(simpler, name)),
  );
  return renderRun(input, isWhole ? await readRun(simpler) : undefined);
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
  const run = readJson(join(folder, 'run.json')) as RunFile;
  const scenario = readJson(join(folder, 'scenario.json'));
  const events = await readEvents(join(folder, 'history.jsonl'));
  const logs = run.config.nodes.flatMap((node) => findLogName(folder, run, node) ?? []);
  const traces = [
    ...run.config.nodes.map((node) => `${node}.jsonl`),
    'raft.jsonl',
    'messages.jsonl',
  ];
  const records = readNodeRecords(folder, run, locateFailure(verdict, events, run.config).shownNs);
  // Only the runtimes of programs have a file of their processes.
  const lives = (verdict.lives ?? []).map(({ atNs, node, event }) => ({ atNs, node, event }));
  return {
    folder: forFile.path(folder),
    run,
    verdict,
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
    const { faults } = readVerdict(join(original, shrunk.run));
    return { ...shrunk, isThisRun, done: faults.filter(({ state }) => state === 'done') };
  }
  return null;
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
