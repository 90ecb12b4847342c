/** How commands, records and threads name the store under test. */

/**
 * The values of the flags that choose a store. Without `system` and `node`, it is the bundled one.
 * @internal
 */
export interface StoreChoice {
  readonly cluster?: string | undefined;
  readonly system?: string | undefined;
  readonly node?: string | undefined;
  readonly latency?: string | undefined;
  /** Each is `name=value`. */
  readonly set?: readonly string[] | undefined;
}

const FLAGS = ['cluster', 'system', 'node', 'latency', 'set'] as const;

/** The words of a command that choose this store. */
export function formatChoice(store: StoreChoice): string[] {
  return FLAGS.flatMap((flag) =>
    [store[flag] ?? []].flat().flatMap((value) => [`--${flag}`, value]),
  );
}

/** The store that these words of a command choose. */
export function parseChoice(words: readonly string[]): StoreChoice {
  const entries = FLAGS.flatMap((flag) => {
    const values = words.filter((_, at) => words[at - 1] === `--${flag}`);
    return values.length === 0 ? [] : [[flag, flag === 'set' ? values : values[0]]];
  });
  return Object.fromEntries(entries);
}

/** What a thread needs to load a store. Without a definition or a node, it is the bundled one. */
export interface StoreSource {
  /** The `splitbrain.yaml` that describes it. */
  readonly definition: string | null;
  /** The command that starts a node, as in `--node`. */
  readonly node?: string | undefined;
  /** A single run may have chosen these for its program. */
  readonly program?: {
    readonly nodes?: number | undefined;
    readonly workload?: string | undefined;
    readonly latencyMs?: number | undefined;
  };
}
