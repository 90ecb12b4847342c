/** A correct store with watchers of several styles, for the tests of the rules of watches. */
import fc from 'fast-check';
import type { Json } from '../../../core/history/event.ts';
import type { Access, Accesses, Write } from '../accesses.ts';
import type { WatchEvent, WatchItem, WatchRecord } from '../records.ts';

/** A write that has taken effect at `at`. */
export interface Change {
  readonly key: string;
  readonly value: Json;
  readonly old: Json;
  readonly revision: number;
  readonly at: number;
}

/** What the clients saw, and what really happened. */
export interface ToyRun extends Accesses {
  readonly log: readonly Change[];
}

type Kind = 'write' | 'cas' | 'read' | 'timed out' | 'timed out without effect' | 'failed';
const STEP = 10;
const KEYS = ['x', 'y'];

/**
 * One operation takes effect every 10 ns. Each key ends with a value of its own.
 *
 * @param overlap how far a call or a return may be from the effect
 */
export function anyRun(
  values: readonly ('unique' | null | 0)[],
  kinds: readonly Kind[],
  overlap: number,
): fc.Arbitrary<ToyRun> {
  const anyOperation = fc.record({
    key: fc.constantFrom(...KEYS),
    kind: fc.constantFrom(...kinds),
    value: fc.constantFrom(...values),
    early: fc.nat(overlap),
    late: fc.nat(overlap),
  });
  const last = KEYS.map((key) => ({ key, kind: 'write', value: 'unique', early: 0, late: 0 }));
  return fc.array(anyOperation, { maxLength: 20, size: 'max' }).map((drawn) => {
    const [log, writes, reads]: [Change[], Write[], Access[]] = [[], [], []];
    for (const [id, { key, kind, early, late, ...write }] of [...drawn, ...last].entries()) {
      const at = STEP * (id + 1);
      const old = findValue(log, key, at)?.value ?? null;
      const value = write.value === 'unique' ? id + 1 : write.value;
      const returnAt = kind.startsWith('timed out') ? Infinity : at + late;
      const access = { id, process: id, key, callAt: at - early, returnAt };
      if (kind === 'read' || kind === 'cas') reads.push({ ...access, value: old });
      if (kind === 'read') continue;
      const from = kind === 'cas' ? old : undefined;
      writes.push({ ...access, value, from, hasFailed: kind === 'failed' });
      if (kind !== 'failed' && kind !== 'timed out without effect')
        log.push({ key, value, old, revision: log.length + 1, at });
    }
    return { log, writes, reads };
  });
}

function findValue(log: readonly Change[], key: string, time: number): Change | undefined {
  return log.findLast((change) => change.key === key && change.at <= time);
}

/** How a watcher behaves. */
export interface Watcher {
  /**
   * - `log`: each write, also one that changes nothing
   * - `changes`: each write that changes its key
   * - `notices`: the value of the key at a later time, as with ZooKeeper
   * - `snapshots`: all keys by name, each with the revision of its last change, as Consul lists
   *   them
   * - `lookups`: each change, but for an update the value at a later time, as with MongoDB's
   *   `updateLookup`
   */
  readonly style: 'log' | 'changes' | 'notices' | 'snapshots' | 'lookups';
  readonly positions: 'numbers' | 'tokens' | 'none';
  readonly oneOrder: boolean;
  readonly prefix: string;
  /** It has this many revisions behind it. */
  readonly start: number;
  readonly length: number;
  readonly resumes: boolean;
  /** For each revision in turn: how long its delivery takes, and whether a mark follows it. */
  readonly lags: readonly number[];
  readonly marks: readonly boolean[];
}

export function anyWatcher(
  ...styles: readonly Watcher['style'][]
): fc.Arbitrary<Omit<Watcher, 'positions'>> {
  return fc.record({
    style: fc.constantFrom(...styles),
    oneOrder: fc.boolean(),
    prefix: fc.constantFrom('', '', 'x'),
    start: fc.nat(8),
    length: fc.nat(25),
    resumes: fc.boolean(),
    lags: fc.array(fc.constantFrom(0, 0, 5, 25, 60, 300), { minLength: 1 }),
    marks: fc.array(fc.boolean(), { minLength: 1 }),
  });
}

/** The records of a watcher. Each list has one event, unless the style is `snapshots`. */
export function watch({ log }: ToyRun, name: number, watcher: Watcher): WatchRecord[] {
  const { style, positions, prefix, lags, marks } = watcher;
  const start = Math.min(watcher.start, log.length - 1);
  const locate = (revision: number) =>
    ({ numbers: revision, tokens: { token: revision }, none: undefined })[positions];
  const isEvery = style === 'log' || style === 'changes';
  let time = start === 0 ? -Infinity : (log[start] as Change).at - 1;
  const after = watcher.resumes ? locate(start) : undefined;
  const oneOrder = isEvery && watcher.oneOrder;
  const records: WatchRecord[] = [
    { watch: name, time, type: 'open', prefix, ...(after !== undefined && { after }) },
    { watch: name, time, type: 'ready', level: isEvery ? 'every' : 'latest', oneOrder },
  ];
  const add = (item: WatchItem) => records.push({ watch: name, time, ...item });
  for (const change of log.slice(start, start + watcher.length)) {
    time = Math.max(time, change.at + (lags[change.revision % lags.length] ?? 0));
    const events = listEvents(log, change, style, time).filter(({ key }) => key.startsWith(prefix));
    if (events.length > 0)
      add({
        type: 'events',
        events: events.map(
          ({ key, value, revision }): WatchEvent => ({ key, value, position: locate(revision) }),
        ),
      });
    const position = locate(change.revision);
    if (position !== undefined && marks[change.revision % marks.length])
      add({ type: 'progress', position });
  }
  return records;
}

function listEvents(
  log: readonly Change[],
  change: Change,
  style: Watcher['style'],
  time: number,
): readonly Change[] {
  const { key, value, old, at, revision } = change;
  if (style === 'snapshots') return KEYS.flatMap((name) => findValue(log, name, at) ?? []);
  if (style !== 'log' && value === old) return [];
  const isLookedUp = style === 'notices' || (style === 'lookups' && value !== null && old !== null);
  return [isLookedUp ? { ...(findValue(log, key, time) as Change), revision } : change];
}
