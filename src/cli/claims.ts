import type { CommandModule } from 'yargs';
import { forReader } from '../base/command-line.ts';
import { findLatestVersion, readPastNights } from '../nightly/ledger/past-nights.ts';
import { describeStore } from '../nightly/pages/store-rows.ts';
import { renderClaims } from '../report/night/render-night.ts';
import { claimLines, selfCheckLines } from './nightly/claims-table.ts';
import { claimsMarkdown } from './nightly/markdown.ts';
import { readStore, STORE_FLAGS, type StoreFlags } from './nightly/store.ts';
import { print, printJson, printPage } from './terminal/print.ts';
import { columnsOf } from './terminal/text.ts';
import { describeOptions, introduce, RESULTS_OPTION } from './usage/help.ts';

/** The flags of `claims`. */
interface ClaimsArguments extends StoreFlags {
  readonly results: string;
  readonly format: 'table' | 'json' | 'html' | 'markdown';
  readonly json: boolean;
}

export const claimsCommand: CommandModule<object, ClaimsArguments> = {
  builder: (yargs) =>
    introduce(yargs, {
      usage: 'claims [options]',
      about:
        'Show the status of each claim in a store\'s splitbrain.yaml, such as "reads are linearizable": passed, failed, or needs more runs. In JSON, these states are "upheld", "refuted" and "not shown". Only runs made by splitbrain nightly count.',
      example: ['claims', '--system', 'examples/etcd'],
    }).options(
      describeOptions({
        ...STORE_FLAGS,
        format: {
          type: 'string',
          choices: ['table', 'json', 'html', 'markdown'],
          default: 'table',
          describe:
            'Output format: table, json, html, or markdown (a badge and a table for your README)',
        },
        json: { type: 'boolean', default: false, describe: 'Same as --format json' },
        results: RESULTS_OPTION,
      }),
    ) as never,
  handler: async ({ results, json, format, ...flags }) => {
    const store = await readStore(flags);
    const { system, claimsFile, target } = store;
    const pastNights = readPastNights(results, store);
    const latest = findLatestVersion(pastNights);
    const rows = describeStore(pastNights, store, '', latest).claims;
    const version = latest?.version ?? null;
    const shown = { system: system.name, version, claims: rows };
    if (json || format === 'json') return printJson(shown);
    if (format === 'html') return printPage(renderClaims(shown));
    if (format === 'markdown') return printPage(claimsMarkdown(shown));
    for (const line of claimLines(rows, columnsOf(process.stdout))) print(line);
    for (const line of selfCheckLines(rows)) print(line);
    if (claimsFile !== null) print(`The claims are in ${forReader.path(claimsFile)}`);
    const nightly = forReader.command('nightly', ...target);
    if (version === null) print(`To test them, run: ${nightly}`);
    else if (version !== pastNights.last?.night.version)
      print(
        `The store has changed since the last night. To test the current version, run: ${nightly}`,
      );
  },
};
