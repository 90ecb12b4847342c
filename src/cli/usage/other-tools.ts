/** Our names for the words of Maelstrom, Jepsen and elle-cli. They are hints, never aliases. */

/** By our command, or by the option whose value they are. */
const OUR_WORDS: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  splitbrain: { test: 'run', 'test-all': 'nightly', analyze: 'check', open: 'report --open' },
  run: {
    '--bin': '--node',
    '-w': '--workload',
    '--node-count': '--nodes',
    '--time-limit': '--duration',
    '--nemesis': '--faults',
    '--key-count': '--keys',
    '--test-count': '--seeds',
    '--consistency-models': '--consistency',
  },
  nightly: { '--bin': '--node', '--time-limit': '--duration' },
  check: {
    '-m': '--model',
    '-f': '--format',
    '-c': '--consistency',
    '--consistency-models': '--consistency',
    '--cycle-search-timeout': '--time-limit',
    '-w': '--model',
    '--workload': '--model',
  },
  '--model': {
    mutex: 'knossos-mutex',
    'knossos-register': 'register',
    'elle-rw-register': 'rw-register',
    'elle-list-append': 'list-append',
    'jepsen-bank': 'bank',
    'jepsen-counter': 'counter',
    'jepsen-set-full': 'set-full',
    'lin-kv': 'cas-register',
    'txn-rw-register': 'rw-register',
    'txn-list-append': 'list-append',
  },
  '--faults': { kill: 'crash', clock: 'skew' },
  '--format': { json: 'jsonl' },
};

/**
 * Our name for a word of another tool.
 *
 * @param context `splitbrain` for a command, the command for an option, the option for a value
 */
export function findOurWord(context: string, word: string): string | undefined {
  const words = OUR_WORDS[context] ?? {};
  return Object.hasOwn(words, word) ? words[word] : undefined;
}

/** A command line has the words of another tool. The user gets it back in ours. */
export class ForeignWordError extends Error {
  /** Our command that does the same. */
  readonly command: string;
  /** The words that followed the command. */
  readonly args: readonly string[];

  constructor(message: string, command: string, args: readonly string[]) {
    super(message);
    this.command = command;
    this.args = args;
  }
}
