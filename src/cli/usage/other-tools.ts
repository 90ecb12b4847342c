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
  '--format': { json: 'jsonl' },
};

/** Options that we have no name for, and whether a value follows them. */
const NO_COUNTERPART: ReadonlyMap<string, 'value' | 'flag'> = new Map([
  ['--availability', 'value'],
  ['--nemesis-interval', 'value'],
  ['--topology', 'value'],
  ['--latency-dist', 'value'],
  ['--log-stderr', 'flag'],
  ['--log-net-send', 'flag'],
  ['--log-net-recv', 'flag'],
]);

const FAULT_OPTIONS = ['--faults', '--scenario'];

/** The other tools take these times as plain numbers. */
const UNITS: Readonly<Record<string, string>> = { '--duration': 's', '--latency': 'ms' };

/**
 * Our name for a word of another tool.
 *
 * @param context `splitbrain` for a command, the command for an option, the option for a value
 */
export function findOurWord(context: string, word: string): string | undefined {
  const words = OUR_WORDS[context] ?? {};
  return Object.hasOwn(words, word) ? words[word] : undefined;
}

/**
 * The arguments of one of our commands, in our words. Those that the tables lack stay.
 *
 * @returns also the options that we have no name for, and have left out
 */
export function translateArguments(
  command: string,
  args: readonly string[],
): { readonly words: readonly string[]; readonly leftOut: readonly string[] } {
  const typed = args.flatMap((word) => /^(--[^=]+)=(.*)$/s.exec(word)?.slice(1) ?? word);
  const named = typed.map((word) => findOurWord(command, word) ?? word);
  const nodeCount = Number(named.find((_, i) => named[i - 1] === '--nodes'));
  const words = named.flatMap((word, i) => {
    const option = named[i - 1] ?? '';
    if (NO_COUNTERPART.has(word) || NO_COUNTERPART.get(option) === 'value') return [];
    return option.startsWith('--') ? translateValue(option, word, nodeCount) : word;
  });
  // Without --nemesis, Maelstrom injects no fault, but our seed would choose some.
  const isCalm = typed.includes('--bin') && !named.some((word) => FAULT_OPTIONS.includes(word));
  return {
    words: isCalm ? [...words, '--faults', 'none'] : words,
    leftOut: named.filter((word) => NO_COUNTERPART.has(word)),
  };
}

function translateValue(option: string, value: string, nodeCount: number): string {
  // In Jepsen, `2n` means two clients for each node.
  if (option === '--concurrency' && /^\d+n$/.test(value) && nodeCount > 0)
    return String(Number.parseInt(value, 10) * nodeCount);
  const unit = /^[\d.]+$/.test(value) ? (UNITS[option] ?? '') : '';
  return findOurWord(option, value) ?? value + unit;
}
