import { basename } from 'node:path';
import type { CommandModule } from 'yargs';
import { forReader } from '../base/command-line.ts';
import { listMarkedRuns, type MarkedRun } from '../nightly/self-checks.ts';
import { describeResult } from '../run/records/list.ts';
import { hasPlantedBug } from '../run/records/planted-bug.ts';
import { print, printJson, printLine } from './terminal/print.ts';
import { alignColumns } from './terminal/table.ts';
import { columnsOf } from './terminal/text.ts';
import { describeOptions, introduce, RESULTS_OPTION } from './usage/help.ts';

/** The flags of `list`. */
interface ListArguments {
  readonly results: string;
  readonly json: boolean;
}

export const listCommand: CommandModule<object, ListArguments> = {
  builder: (yargs) =>
    introduce(yargs, {
      usage: 'list [options]',
      about:
        "List the runs and their verdicts, newest last, including runs made by splitbrain nightly. To get a run's report, use: splitbrain report <seed>",
      example: ['list'],
    }).options(
      describeOptions({
        results: RESULTS_OPTION,
        json: { type: 'boolean', default: false, describe: 'Print the runs as a JSON array' },
      }),
    ),
  handler: ({ results, json }) => {
    const runs = listMarkedRuns(results);
    if (json) return printJson(runs.map(summarizeScenario));
    if (runs.length === 0)
      return print(
        `There are no runs in '${results}'. To make one, run: ${forReader.command('run')}`,
      );
    for (const line of formatRunTable(runs, columnsOf(process.stdout))) printLine(line);
  },
};

function summarizeScenario({ folder, run, verdict, problem, isSelfCheck }: MarkedRun): object {
  const { runId, startedAt, config } = run ?? { runId: null, startedAt: null, config: null };
  const planted = run !== null && hasPlantedBug(run) && { hasPlantedBug: true };
  return {
    runId,
    folder,
    startedAt,
    config,
    verdict: verdict?.verdict ?? null,
    problem,
    ...planted,
    ...(isSelfCheck && { isSelfCheck }),
  };
}

const HEADER = ['run', 'verdict', 'result'];

/**
 * One line for each run, below a header. The name of a run says what was tested, when, and with
 * which seed.
 */
export function formatRunTable(runs: readonly MarkedRun[], columns: number): readonly string[] {
  return alignColumns([HEADER, ...runs.map(rowOf)], columns);
}

function rowOf(listed: MarkedRun): readonly string[] {
  const [verdict, result] = describeResult(listed, listed.isSelfCheck);
  return [basename(listed.folder), verdict, result];
}
