/** The operations that the load generator needs from a store. */
export interface Target {
  put(client: number, key: string, value: string): Promise<void>;
  get(client: number, key: string): Promise<void>;
  close(): void;
}

/** The load, which is the same for every store. */
export const LOAD = { clients: 64, keyBytes: 16, valueBytes: 128, keys: 10_000 } as const;

/** The throughput and latencies of a load. */
export interface Figures {
  readonly perSecond: number;
  readonly p50Ms: number;
  readonly p99Ms: number;
}

const WARM_UP_MS = 3_000;

/**
 * Runs all clients for a duration. Each sends its next request as soon as the last one is answered.
 * The first seconds are a warm-up and do not count.
 */
export async function load(
  target: Target,
  operation: 'put' | 'get',
  durationMs: number,
): Promise<Figures> {
  const value = 'v'.repeat(LOAD.valueBytes);
  const latenciesMs: number[] = [];
  const fromMs = performance.now() + WARM_UP_MS;
  const untilMs = fromMs + durationMs;
  const client = async (number: number): Promise<void> => {
    for (let i = number; ; i += LOAD.clients * 7 + 1) {
      const startMs = performance.now();
      if (startMs >= untilMs) return;
      const key = makeKey(i % LOAD.keys);
      await (operation === 'put' ? target.put(number, key, value) : target.get(number, key));
      const endMs = performance.now();
      if (startMs >= fromMs && endMs < untilMs) latenciesMs.push(endMs - startMs);
    }
  };
  await Promise.all(Array.from({ length: LOAD.clients }, (_, number) => client(number)));
  return summarize(latenciesMs, durationMs);
}

export function makeKey(number: number): string {
  return `k${String(number).padStart(LOAD.keyBytes - 1, '0')}`;
}

function summarize(latenciesMs: number[], durationMs: number): Figures {
  const sorted = Float64Array.from(latenciesMs).sort();
  const at = (part: number) => sorted[Math.floor((sorted.length - 1) * part)] ?? Number.NaN;
  return { perSecond: sorted.length / (durationMs / 1_000), p50Ms: at(0.5), p99Ms: at(0.99) };
}
