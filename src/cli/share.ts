import { basename, dirname, join, relative, resolve } from 'node:path';
import type { CommandModule } from 'yargs';
import { forReader } from '../base/command-line.ts';
import { UsageError } from '../base/errors.ts';
import { YamlFile } from '../base/yaml/yaml-file.ts';
import { formatFlags } from '../contract/run-options.ts';
import { getTraits } from '../contract/runtime.ts';
import { RUN_FILES } from '../run/records/folder.ts';
import type { ShareEntry } from '../share/contents.ts';
import { shareRun } from '../share/share.ts';
import { MAX_STORE_MB } from '../share/store/read-store.ts';
import { TARGET_OPTIONS } from './run/target.ts';
import { findOrigin, findStore, type NamedOrigin } from './share/find-origin.ts';
import { print, printJson, printLine } from './terminal/print.ts';
import { alignColumns } from './terminal/table.ts';
import { columnsOf } from './terminal/text.ts';
import {
  describeOptions,
  type Flags,
  introduce,
  JSON_OPTION,
  RESULTS_OPTION,
} from './usage/help.ts';

const MAX_ROWS = 30;

const OPTIONS = {
  out: {
    type: 'string',
    defaultDescription: 'share/<bug or run> in the results folder',
    describe:
      'Output folder. A folder from an earlier share is moved aside; other folders are never replaced',
  },
  hide: {
    type: 'string',
    array: true,
    nargs: 1,
    describe:
      "Text to redact from the store's files, the records, the report and the issue; may be repeated",
  },
  system: { ...TARGET_OPTIONS.system, defaultDescription: 'same as the run' },
  node: {
    type: 'string',
    defaultDescription: 'same as the run',
    describe: 'The command that starts a node, instead of --system',
  },
  results: RESULTS_OPTION,
  json: JSON_OPTION,
} as const;

type ShareArguments = Flags<typeof OPTIONS> & { readonly bug: string };

export const shareCommand: CommandModule<object, ShareArguments> = {
  builder: (yargs) =>
    introduce(yargs, {
      usage: 'share <bug> [options]',
      about: `Create a folder for a store's maintainers with the issue text, the report, the logs, and up to ${MAX_STORE_MB} MB of the store's files, so that they can reproduce the failure with one command. If the run was shrunk, the folder contains the run with the fewest faults. Local paths and known secrets are removed, and other lines that may contain a secret are listed. Nothing is sent.`,
      example: ['share', 'stale-read'],
    })
      .parserConfiguration({ 'duplicate-arguments-array': true })
      .positional('bug', {
        type: 'string',
        demandOption: true,
        describe: 'Bug name as printed by nightly, or the folder or seed of a failed run',
      })
      .options(describeOptions(OPTIONS))
      // As with the other commands, the last value of any other repeated option counts.
      .coerce(['out', 'system', 'node', 'results'], (given) => [given].flat().at(-1)) as never,
  handler: async (args) => {
    const { hide = [] } = args;
    if (hide.some((text) => text.trim() === ''))
      throw new UsageError('--hide needs a non-empty value.');
    const origin = findOrigin(args.bug, args, args.results);
    const name = hide.reduce(
      (shown, text) => shown.replaceAll(text, 'hidden'),
      basename(origin.bug ?? origin.original),
    );
    const folder = args.out ?? join(args.results, 'share', name);
    const { contents, earlier, review, warnings } = await shareRun(
      origin,
      findStore(origin, args),
      resolve(folder),
      hide,
    );
    const advice = [...warnings, ...advise(origin, args)];
    const aside = earlier && join(dirname(folder), basename(earlier));
    if (args.json) return printJson({ folder, earlier: aside, ...contents, review, advice });
    printLine(`Wrote ${forReader.path(folder)}`);
    if (aside !== null)
      printLine(`Moved the earlier folder, with any edits of yours, to ${forReader.path(aside)}`);
    printEntries('Included', contents.included);
    printEntries('Changed', contents.changed);
    printEntries('Left out', contents.leftOut);
    printEntries('The receiver must supply', contents.needed);
    const lines = review.map(({ file, line, reason }) => ({
      name: `${file}:${line}`,
      note: reason,
    }));
    // No file has this list, so none of it may be cut.
    printEntries('These lines may hold a secret', lines, Infinity);
    for (const line of ['', ...advice]) printLine(line);
    print(
      'Nothing was sent. Read the files first, because not every secret is recognized. To remove a secret, run this command again with --hide TEXT, because editing the files would miss the compressed data in the report. Then paste issue.md into an issue, and attach the folder as an archive.',
    );
  },
};

function printEntries(title: string, entries: readonly ShareEntry[], maxRows = MAX_ROWS): void {
  if (entries.length === 0) return;
  const rows = entries.slice(0, maxRows).map(({ name, note }) => [`  ${name}`, note]);
  for (const line of ['', `${title}:`, ...alignColumns(rows, columnsOf(process.stdout))])
    printLine(line);
  if (entries.length > maxRows)
    printLine(`  and ${entries.length - maxRows} more, which README.md lists`);
}

/** What would make the report better. */
function advise(
  { run, folder, original, rates, release }: NamedOrigin,
  { system, node }: ShareArguments,
): readonly string[] {
  const path = relative('', original) || '.';
  const words = [
    forReader.path(path.startsWith('..') ? original : path),
    ...formatFlags(TARGET_OPTIONS, { system, node }),
  ];
  const isDrawn =
    folder === original &&
    run.config.faults.length > 0 &&
    Object(new YamlFile(join(folder, RUN_FILES.scenario)).value).name === 'drawn';
  const hasRelease =
    release.commit || release.images.some((image) => !/^splitbrain|\$\{/.test(image));
  return [
    isDrawn &&
      `This run has random faults. For a far better report, first run: ${forReader.command('shrink', ...words)}`,
    rates.length === 0 &&
      !getTraits(run.config).isRepeatable &&
      `No rate was measured. To measure it, run: ${forReader.command('repeat', ...words, '--budget', '10m')}`,
    !hasRelease && 'The run recorded no release or commit of the store. Add it to issue.md.',
  ].filter((line) => line !== false);
}
