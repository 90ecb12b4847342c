import type { HistoryEvent } from '../../../checker/core/history/event.ts';
import { Random } from '../../base/random.ts';
import type { VerdictFile } from '../../run/records/results.ts';

const MS = 1e6;
const TIMEOUT_NS = 1000 * MS;

/** The size and contents of a synthetic history. */
export interface HistoryShape {
  readonly seed: number;
  readonly operations: number;
  readonly durationNs: number;
  readonly concurrency: number;
  readonly keys: number;
  readonly faults: VerdictFile['faults'];
  /** Names a key; the default is `k0`, `k1`, … */
  readonly keyName?: (number: number) => string;
}

/** One client of a generated history. */
interface Client {
  process: number;
  freeAtNs: number;
}

type Draft = Omit<HistoryEvent, 'index'> & { readonly time: number };

/** During a fault, some operations are slow or fail. */
function drawTrouble(
  shape: HistoryShape,
  ns: number,
  random: Random,
): 'none' | 'slow' | 'fail' | 'info' {
  const fault = shape.faults.find(
    ({ startNs, endNs }) => startNs !== null && endNs !== null && startNs <= ns && ns <= endNs,
  );
  if (!fault || fault.kind === 'skew' || random.chance(70)) return 'none';
  return random.pick(['slow', 'slow', 'slow', 'slow', 'fail', 'fail', 'info'] as const);
}

function lengthNs(random: Random, kind: 'none' | 'slow' | 'fail' | 'info'): number {
  if (kind === 'info') return TIMEOUT_NS;
  if (kind === 'slow') return (50 + random.int(700)) * MS;
  const base = 1.5 * MS + random.int(3 * MS);
  return random.chance(2) ? base * (3 + random.int(15)) : base;
}

/**
 * Generates a history that looks like that of a run: most operations are fast, and some are slow or
 * fail during faults. The same shape gives the same history. It is meant for drawing and need not
 * be linearizable: reads return the latest value whose write was answered.
 */
export function syntheticHistory(shape: HistoryShape): HistoryEvent[] {
  const random = new Random(shape.seed);
  const clients: Client[] = Array.from({ length: shape.concurrency }, (_, process) => ({
    process,
    freeAtNs: random.int(5 * MS),
  }));
  const drafts: Draft[] = [];
  const values = new Map<string, number>();
  const gapNs = shape.durationNs / shape.operations;
  for (let i = 0; i < shape.operations; i++) {
    const startNs = Math.round(i * gapNs + random.int(Math.max(1, Math.round(gapNs))));
    const client = random.shuffle(clients).find((c) => c.freeAtNs < startNs);
    if (!client) continue;
    const key = (shape.keyName ?? ((n) => `k${n}`))(random.int(shape.keys));
    const f = random.pick(['read', 'read', 'write', 'cas'] as const);
    const kind = drawTrouble(shape, startNs, random);
    const endNs = startNs + lengthNs(random, kind);
    const current = values.get(key) ?? null;
    const input = f === 'read' ? null : f === 'write' ? i : [current, i];
    const common = { process: client.process, f, key };
    drafts.push({ ...common, time: startNs, type: 'invoke', value: input });
    client.freeAtNs = endNs;
    if (kind === 'info' || kind === 'fail') {
      const type = kind === 'info' && f !== 'read' ? 'info' : 'fail';
      const error = kind === 'info' ? 'timeout' : 'not_leader';
      drafts.push({ ...common, time: endNs, type, value: input, error });
      if (type === 'info') client.process += shape.concurrency;
      continue;
    }
    if (f !== 'read') values.set(key, i);
    const value = f === 'read' ? current : input;
    const node = 1 + random.int(5);
    drafts.push({ ...common, time: endNs, type: 'ok', value, node, logIndex: i + 3, term: 2 });
  }
  drafts.sort((a, b) => a.time - b.time);
  return drafts.map((draft, index) => ({ index, ...draft }));
}
