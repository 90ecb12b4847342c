import { existsSync } from 'node:fs';
import { join } from 'node:path';
import type { CommandModule } from 'yargs';
import { isFolder } from '../../checker/formats/files/find-history.ts';
import { forFile, forReader } from '../base/command-line.ts';
import { UsageError } from '../base/errors.ts';
import { writeReport } from '../report/write.ts';
import { RUN_FILES } from '../run/records/folder.ts';
import { findRun } from '../run/records/list.ts';
import { ensureVerdict } from '../run/records/run-records.ts';
import { findBundledStore } from '../systems/index.ts';
import { checkFiles } from './check/check-files.ts';
import { watchHeap } from './check/heap.ts';
import { writePage } from './check/write-page.ts';
import { printLine } from './terminal/print.ts';
import { describeOptions, introduce, RESULTS_OPTION } from './usage/help.ts';

interface ReportArguments {
  readonly run: string | undefined;
  readonly results: string;
}

export const reportCommand: CommandModule<object, ReportArguments> = {
  builder: (yargs) =>
    introduce(yargs, {
      usage: 'report [run] [options]',
      about:
        'Write the report of a run from its records, and print where it is. If the run was killed, its records are checked first. A history of another tool is checked, too: check has options for that.',
      example: ['report', '5'],
    })
      .positional('run', {
        type: 'string',
        describe:
          'Folder of the run, or its seed; if several runs had this seed, the latest (default: the latest run). Or a history, or the folder of a Jepsen test',
      })
      .options(describeOptions({ results: RESULTS_OPTION })),
  handler: async ({ run, results }) => {
    if (run !== undefined && existsSync(run) && !existsSync(join(run, RUN_FILES.run))) {
      printLine(forReader.path(await reportHistory(run)));
      return;
    }
    const folder = findRun(run, results);
    await ensureVerdict(folder, findBundledStore);
    printLine(forReader.path(await writeReport(folder)));
  },
};

/**
 * Checks a history and writes its page beside it.
 *
 * @throws FileFormatError if it is malformed
 * @throws UsageError if it is more than one history
 */
export async function reportHistory(path: string): Promise<string> {
  const limits = { timeLimitMs: 60_000, memoryLimitBytes: 1024 ** 3 };
  const options = { ...limits, allowTruncated: true, stream: false, beforeParse: watchHeap() };
  const [first, ...more] = await checkFiles([path], options);
  if (first === undefined || more.some(({ result }) => result !== first.result)) {
    throw new UsageError(`${path} has several histories; name one of them`);
  }
  const { result } = first;
  if ('problem' in result) throw new UsageError(result.problem);
  const file = isFolder(path) ? join(path, 'report.html') : `${path}.html`;
  const page = await writePage(result, file, forFile.command('check', path));
  if (page === null) throw new Error('internal error: a history without a page');
  return page;
}
