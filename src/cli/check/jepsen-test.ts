import { basename, dirname, resolve } from 'node:path';
import { ArgumentError } from '../../../checker/criteria.ts';
import { readLines } from '../../../checker/formats/bytes/lines.ts';
import { FileFormatError } from '../../../checker/formats/file-format-error.ts';
import { findFirstFile } from '../../../checker/formats/files/find-history.ts';
import {
  CONSISTENCIES,
  type Consistency,
} from '../../../checker/other-criteria/transactions/consistency.ts';

const HISTORY = /^(?:history\.(?:edn|txt)|jepsen\.log)(?:\.\w+)?$/;
/** Maelstrom's workloads that have a model of the same name. */
const WORKLOADS = 'broadcast g-set g-counter pn-counter kafka unique-ids echo'.split(' ');
/** Elle's other names for levels. Without conditions in queries, these are the same. */
const LEVELS: Readonly<Record<string, Consistency>> = {
  'strong-serializable': 'strict-serializable',
  'repeatable-read': 'serializable',
};
/** The log begins with the options of the test, and may then grow very large. */
const MAX_OPTIONS_LENGTH = 200_000;

/** The model of the Jepsen or Maelstrom test that a history belongs to, if it is certain. */
export async function findJepsenModel(file: string): Promise<string | undefined> {
  const { workload } = await readTest(file);
  return WORKLOADS.find((name) => name === workload);
}

/**
 * Returns the consistency that the Jepsen test beside a history asked for, if any.
 *
 * @throws ArgumentError if a test of transactions asked for a level that splitbrain lacks
 */
export async function findJepsenConsistency(file: string): Promise<Consistency | undefined> {
  const { workload = '', levels } = await readTest(file);
  // Other workloads have this option too, and ignore it.
  if (levels === undefined || !/txn|append|^wr$|rw-register/.test(workload)) return undefined;
  const level = CONSISTENCIES.find((name) => name === (LEVELS[levels] ?? levels));
  if (level !== undefined) return level;
  const fix = 'choose one with --consistency, or pass --consistency all';
  throw new ArgumentError(`the test of ${file} requests the consistency model ${levels}; ${fix}`);
}

/** Reads the options of a test from its log. Without one, the folder is `store/WORKLOAD/DATE`. */
async function readTest(file: string): Promise<Record<string, string | undefined>> {
  if (!HISTORY.test(basename(file))) return {};
  const folder = dirname(resolve(file));
  const log = findFirstFile(folder, ['jepsen.log']);
  const options = log === undefined ? '' : await readBeginning(log);
  const findOption = (name: string) =>
    new RegExp(`^[ {]:${name}\\s+(:[\\w-]+|[[(][\\w\\s:-]+)`, 'm')
      .exec(options)?.[1]
      ?.match(/[\w-]+/g)
      ?.join(', ');
  const isDated = /^(?:\d{8}T\d{6}.*|latest)$/.test(basename(folder));
  return {
    workload: findOption('workload') ?? (isDated ? basename(dirname(folder)) : undefined),
    levels: findOption('expected-consistency-model') ?? findOption('consistency-models'),
  };
}

async function readBeginning(file: string): Promise<string> {
  let beginning = '';
  try {
    for await (const { text } of readLines(file)) {
      beginning += `${text}\n`;
      if (beginning.length > MAX_OPTIONS_LENGTH) break;
    }
  } catch (error) {
    // A log that is cut off or has other bytes still begins with its options.
    if (!(error instanceof FileFormatError)) throw error;
  }
  return beginning;
}
