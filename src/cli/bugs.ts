import type { CommandModule } from 'yargs';
import { plural } from '../../checker/plural.ts';
import { forReader } from '../base/command-line.ts';
import { findLatestVersion, readPastNights } from '../nightly/ledger/past-nights.ts';
import { describeGaps } from '../nightly/pages/gaps.ts';
import { describeStore } from '../nightly/pages/store-rows.ts';
import { printBug, printDoubt } from './nightly/bug-lines.ts';
import { readStore, STORE_FLAGS } from './nightly/store.ts';
import { print, printJson, printLine, tell } from './terminal/print.ts';
import {
  describeOptions,
  type Flags,
  introduce,
  JSON_OPTION,
  RESULTS_OPTION,
} from './usage/help.ts';

const OPTIONS = { ...STORE_FLAGS, results: RESULTS_OPTION, json: JSON_OPTION } as const;

export const bugsCommand: CommandModule<object, Flags<typeof OPTIONS>> = {
  builder: (yargs) =>
    introduce(yargs, {
      usage: 'bugs [options]',
      about:
        'List the bugs that splitbrain nightly has found in a store, as of its latest results: the commit where each bug first appeared, how often it occurs, and whether it is fixed.',
      example: ['bugs', '--system', 'examples/etcd'],
    }).options(describeOptions(OPTIONS)) as never,
  handler: async ({ results, json, ...flags }) => {
    const store = await readStore(flags);
    const pastNights = readPastNights(results, store);
    const { nights } = pastNights.ledger;
    const latest = findLatestVersion(pastNights);
    const { bugs, doubts } = describeStore(pastNights, store, '', latest);
    const version = latest?.version ?? null;
    for (const gap of describeGaps(pastNights)) tell(gap);
    if (json)
      return printJson({ system: store.name, version, bugs, ...(doubts.length > 0 && { doubts }) });
    if (version === null) {
      const nightly = forReader.command('nightly', ...store.target);
      return print(
        `No night in '${results}' has tested ${store.name}. To start one, run: ${nightly}`,
      );
    }
    const commit = latest?.commit ? `, as of commit ${latest.commit}` : '';
    print(
      `${plural(bugs.length, 'bug')} in ${plural(nights.length, 'night')} of ${store.name}${commit}`,
    );
    for (const doubt of doubts) printDoubt(doubt);
    for (const bug of bugs) {
      printBug(bug);
      const files = [
        ['report', bug.examples[0].href],
        ['scenario', bug.proof?.scenario],
      ] as const;
      for (const [label, path] of files)
        if (path) printLine(`    ${label.padEnd(12)}${forReader.path(path)}`);
    }
  },
};
