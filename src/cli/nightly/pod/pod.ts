import type { CommandModule } from 'yargs';
import { inflect } from '../../../../checker/plural.ts';
import { forFile } from '../../../base/command-line.ts';
import { checkCount } from '../../../base/count.ts';
import { parseDurationMs } from '../../../base/duration.ts';
import {
  isShardOver,
  type JobOfShards,
  markIfFailed,
  removeEarlierShards,
  waitForShards,
} from '../../../nightly/shards/job.ts';
import { mergeShards, renewReports } from '../../../nightly/shards/merge.ts';
import { MAX_SHARDS } from '../../../nightly/shards/shard.ts';
import { wordVerdict } from '../../../run/findings/wording.ts';
import { definitionFile, findLocalDefinition } from '../../../systems/find-definition.ts';
import { print } from '../../terminal/print.ts';
import { describeOptions, introduce, listing } from '../../usage/help.ts';
import { NightView } from '../night-view.ts';
import { NIGHTLY_OPTIONS, type NightlyArguments } from '../options.ts';
import { runAndShow } from '../run-night.ts';
import { readStore } from '../store.ts';
import { checkRunsInPod } from './check-store.ts';
import { EXIT_UNFINISHED, POD_CODES } from './pod-codes.ts';

/** The flags of the command that a CronJob's pod runs. */
interface PodArguments
  extends Pick<NightlyArguments, 'budget' | 'system' | 'jobs' | 'duration' | 'seed' | 'results'> {
  readonly job: string;
  readonly index: number;
  readonly machines: number;
  readonly wait: string;
}

const CODES = [
  [`${POD_CODES.valid}`, 'a shard has finished, whatever it found; or the merged night is valid'],
  [`${POD_CODES.violation}`, 'the merged night is a violation'],
  [`${POD_CODES.inconclusive}`, 'the merged night is inconclusive'],
  [`${POD_CODES.error}`, 'the merged night is an error, for example because a shard is missing'],
  ['64', 'wrong arguments'],
  [`${EXIT_UNFINISHED}`, 'a shard was stopped; the next pod resumes it'],
] as const;

const { budget, system, jobs, duration, seed, results } = NIGHTLY_OPTIONS;

export const podCommand: CommandModule<object, PodArguments> = {
  command: 'pod',
  describe: 'Run the share of a night that belongs to one pod of a Kubernetes Job',
  builder: (yargs) =>
    introduce(yargs, {
      usage: 'nightly pod [options]',
      about:
        'Run by the pods of the CronJob that init --cronjob writes. Every pod except the last runs or resumes one shard of the night. The last pod waits for the shards, merges them, and exits with the verdict. All pods need the same results folder.',
      example: ['nightly', 'pod', '--job', 'a1', '--index', '0', '--machines', '4'],
    })
      .options(
        describeOptions({
          job: { demandOption: true, type: 'string', describe: 'The uid of the Job' },
          index: { demandOption: true, type: 'number', describe: 'The index of this pod, from 0' },
          machines: {
            demandOption: true,
            type: 'number',
            describe: 'How many shards the night has',
          },
          wait: {
            type: 'string',
            default: '30m',
            describe:
              'Merge without the missing shards if no shard has finished a run for this long',
          },
          budget,
          system,
          jobs,
          duration,
          seed,
          results,
        }),
      )
      .epilogue(listing('Exit codes', CODES)) as never,
  handler: async (args) => {
    const count = checkCount('--machines', args.machines, 1, MAX_SHARDS);
    const index = checkCount('--index', args.index, 0, count);
    const patienceMs = parseDurationMs(args.wait, '--wait');
    const store = args.system ?? findLocalDefinition();
    if (store !== null) checkRunsInPod(definitionFile(store));
    const job = { results: args.results, job: args.job, count };
    process.exitCode =
      index < count ? await runShard(args, job, index + 1) : await merge(args, job, patienceMs);
  },
};

async function runShard(args: PodArguments, job: JobOfShards, index: number): Promise<number> {
  const name = `${index}/${job.count}`;
  // A pod can be killed between the end of its shard and its exit.
  if (!isShardOver(job, index)) {
    const { outcome, isStopped } = await runAndShow(
      { ...args, shard: name, docker: 'never', quiet: false, json: false },
      { index, count: job.count, job: job.job },
    );
    if (isStopped) return EXIT_UNFINISHED;
    markIfFailed(outcome.folder);
  }
  print(
    `Shard ${name} has finished. The pod with index ${job.count} reports the verdict of the night.`,
  );
  return 0;
}

async function merge(args: PodArguments, job: JobOfShards, patienceMs: number): Promise<number> {
  const store = await readStore(args);
  const folders = await waitForShards(job, patienceMs, (indexes) => {
    const names = indexes.map((index) => `${index}/${job.count}`);
    print(`Waiting for ${inflect(names.length, 'shard')} ${names.join(', ')}`);
  });
  if (folders.length === 0) {
    const reason = `no shard has started in ${job.results}. To see why, look at the pods of the Job. All of them need the same volume.`;
    print(wordVerdict('error', reason).sentence);
    return POD_CODES.error;
  }
  const command = forFile.command('nightly', 'merge', ...folders.map(forFile.path));
  const outcome = mergeShards({
    results: job.results,
    folders,
    command,
    store,
  });
  await renewReports(outcome.folder);
  removeEarlierShards(job);
  new NightView(false).end(outcome, false);
  return POD_CODES[outcome.page.verdict];
}
