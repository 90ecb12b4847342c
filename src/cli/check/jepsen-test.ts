import { closeSync, openSync, readSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { ArgumentError } from '../../../checker/criteria.ts';
import { isRegularFile } from '../../../checker/formats/bytes/standard-input.ts';
import { CONSISTENCIES, type Consistency } from '../../../checker/transactions/consistency.ts';

const HISTORIES = ['history.edn', 'history.txt', 'jepsen.log'];
/** Maelstrom's workloads that have a model of the same name. */
const WORKLOADS = 'broadcast g-set g-counter pn-counter kafka unique-ids echo'.split(' ');
/** Elle's other names for levels. Without conditions in queries, these are the same. */
const LEVELS: Readonly<Record<string, Consistency>> = {
  'strong-serializable': 'strict-serializable',
  'repeatable-read': 'serializable',
};
/** The log begins with the options of the test, and may then grow very large. */
const MAX_OPTIONS_BYTES = 200_000;

/** The model of the Jepsen or Maelstrom test that a history belongs to, if it is certain. */
export function findJepsenModel(file: string): string | undefined {
  const { workload } = readTest(file);
  return WORKLOADS.find((name) => name === workload);
}

/**
 * Returns the consistency that the Jepsen test beside a history asked for, if any.
 *
 * @throws ArgumentError if a test of transactions asked for a level that splitbrain lacks
 */
export function findJepsenConsistency(file: string): Consistency | undefined {
  const { workload = '', levels } = readTest(file);
  // Other workloads have this option too, and ignore it.
  if (levels === undefined || !/txn|append|^wr$|rw-register/.test(workload)) return undefined;
  const level = CONSISTENCIES.find((name) => name === (LEVELS[levels] ?? levels));
  if (level !== undefined) return level;
  const fix = 'choose one with --consistency, or pass --consistency all';
  throw new ArgumentError(`the test of ${file} asks for the consistency ${levels}; ${fix}`);
}

/** Reads the options of a test from its log. Without one, the folder is `store/WORKLOAD/DATE`. */
function readTest(file: string): { workload?: string | undefined; levels?: string | undefined } {
  if (!HISTORIES.includes(basename(file))) return {};
  const folder = dirname(resolve(file));
  const log = join(folder, 'jepsen.log');
  const options = isRegularFile(log) ? readBeginning(log) : '';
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

function readBeginning(file: string): string {
  const descriptor = openSync(file, 'r');
  const bytes = Buffer.alloc(MAX_OPTIONS_BYTES);
  try {
    return bytes.toString('utf8', 0, readSync(descriptor, bytes));
  } finally {
    closeSync(descriptor);
  }
}
