import { existsSync } from 'node:fs';
import { join, resolve } from 'node:path';
import type { CommandModule } from 'yargs';
import { isFolder } from '../../checker/formats/files/find-history.ts';
import type { OwnOperations } from '../../workloads/own/own-operations.ts';
import { forFile, forReader } from '../base/command-line.ts';
import { UsageError } from '../base/errors.ts';
import { requireRoomForPage } from '../base/page-file.ts';
import { writeReport } from '../report/write.ts';
import { RUN_FILES, readDiagnosis, readRunFile, readVerdictFile } from '../run/records/folder.ts';
import { findRun } from '../run/records/list.ts';
import { requireSameOperations } from '../run/records/own-records.ts';
import { ensureVerdict } from '../run/records/run-records.ts';
import { findBundledStore } from '../systems/index.ts';
import { checkFiles } from './check/check-files.ts';
import { watchHeap } from './check/heap.ts';
import { formatResult } from './check/show.ts';
import { preparePage, writePage } from './check/write-page.ts';
import { openPage } from './process/open-page.ts';
import { printLine, tell } from './terminal/print.ts';
import { formatWithCommand, verdictLines } from './terminal/verdict-lines.ts';
import { describeOptions, introduce, OPEN_OPTION, RESULTS_OPTION } from './usage/help.ts';

/** The arguments of `report`. */
interface ReportArguments {
  readonly run: string | undefined;
  readonly model: string | undefined;
  readonly results: string;
  readonly open: boolean;
}

const MODEL_OPTION = {
  type: 'string',
  describe:
    "For a killed run that used your own operations: the module that defines them, or its copy in the run's folder",
} as const;

export const reportCommand: CommandModule<object, ReportArguments> = {
  builder: (yargs) =>
    introduce(yargs, {
      usage: 'report [run] [options]',
      about:
        "Write a run's report from the files in its folder, and print the verdict and the report's path. A killed run or a history from another tool is checked first. For more options for histories, use splitbrain check.",
      example: ['report', '5'],
    })
      .positional('run', {
        type: 'string',
        describe:
          'Run folder, seed (selects the latest run with that seed), history file, or Jepsen test folder (default: the latest run)',
      })
      .options(
        describeOptions({ model: MODEL_OPTION, results: RESULTS_OPTION, open: OPEN_OPTION }),
      ),
  handler: async ({ run, model, results, open }) => {
    const isHistory = run !== undefined && existsSync(run) && !existsSync(join(run, RUN_FILES.run));
    if (isHistory && model !== undefined) {
      const check = forReader.command('check', run, '--model', model, '--report', 'report.html');
      throw new UsageError(`--model applies only to a run folder. For a history, run: ${check}`);
    }
    const { page, lines } = isHistory
      ? await reportHistory(run)
      : await reportRun(findRun(run, results), model);
    // Scripts take the path from standard output.
    for (const line of lines) tell(line);
    printLine(forReader.path(page));
    if (open) await openPage(page);
  },
};

/** A page that `report` has written. */
interface WrittenReport {
  readonly page: string;
  /** The verdict, for the terminal. */
  readonly lines: readonly string[];
}

/** @throws UsageError if the run is not over, or `model` is not the module that it had */
async function reportRun(folder: string, model: string | undefined): Promise<WrittenReport> {
  const own = model === undefined ? undefined : await loadModule(folder, model);
  await ensureVerdict(folder, findBundledStore, own);
  const page = await writeReport(folder);
  const verdict = readVerdictFile(folder);
  const diagnosis = verdict?.verdict === 'violation' ? readDiagnosis(folder) : null;
  return {
    page,
    lines: verdict === null ? [] : verdictLines(verdict, diagnosis, formatWithCommand),
  };
}

async function loadModule(folder: string, model: string): Promise<OwnOperations> {
  const run = readRunFile(folder);
  if (run.operations === undefined) {
    throw new UsageError(`--model: ${folder} has no operations of your own. Remove --model.`);
  }
  if (!existsSync(model)) throw new UsageError(`--model: there is no file ${model}`);
  const { loadOperations } = await import('../user-stores/common/operations/load-operations.ts');
  const own = await loadOperations(resolve(model));
  requireSameOperations(folder, run, own);
  return own;
}

/**
 * Checks a history and writes its page beside it.
 *
 * @throws FileFormatError if it is malformed
 * @throws UsageError if it is more than one history, or the page would replace something else
 */
export async function reportHistory(path: string): Promise<WrittenReport> {
  const file = isFolder(path) ? join(path, 'report.html') : `${path}.html`;
  const check = forReader.command('check', path, '--report', 'page.html');
  requireRoomForPage(file, `To write the page elsewhere, run: ${check}`);
  const limits = { timeLimitMs: 60_000, memoryLimitBytes: 1024 ** 3 };
  const options = { ...limits, allowTruncated: true, stream: false, beforeParse: watchHeap };
  const [first, ...more] = await checkFiles([path], options);
  if (first === undefined || more.some(({ result }) => result !== first.result)) {
    throw new UsageError(`${path} has several histories; name one of them`);
  }
  const { result } = first;
  if ('problem' in result) throw new UsageError(result.problem);
  const prepared = await preparePage(result, true, forFile.command('check', path));
  const page = await writePage(result, prepared, file);
  if (page === null) throw new Error('internal error: a history without a page');
  return { page, lines: formatResult(result, prepared?.diagnosis) };
}
