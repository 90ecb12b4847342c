import { join } from 'node:path';
import type { NodeId } from '../../base/network.ts';
import type { TraceLine } from '../../invariants/events.ts';
import { OBSERVED_FILE } from '../../invariants/observed-events.ts';
import { areSameTerms, type KnownLog } from '../../invariants/progress/known-log.ts';
import { LogTracker } from '../../invariants/progress/log-tracker.ts';
import { RoleTracker } from '../../invariants/progress/role-tracker.ts';
import { Excerpt, type Kept } from './excerpt.ts';
import type { LogChange, RoleChange } from './node-records.ts';
import { forEachLine, type NodesFolder, parseObject, toRunTime } from './run-folder.ts';

const MAX_LOG_CHANGES = 60_000;
const MAX_ROLE_CHANGES = 60_000;
/** The source that shows most comes first. */
const SOURCES = ['state lines', 'messages', 'logs'] as const;
const ROLES: readonly unknown[] = ['follower', 'candidate', 'leader'];
/** The numbers that each kind of event must have. */
const REQUIRED_NUMBERS = new Map<unknown, readonly string[]>([
  ['log', ['lastIndex', 'lastTerm']],
  ['acknowledge', ['index']],
  ['commit', ['index']],
  ['restore', ['index']],
  ['truncate', ['from']],
  ['install', ['index', 'lastTerm']],
]);

/** The roles and logs of the nodes over time. */
export interface LogProgress {
  readonly roles: readonly RoleChange[];
  readonly logs: Kept<LogChange>;
}

const NO_PROGRESS: LogProgress = { roles: [], logs: { items: [], span: undefined } };

export function readProgress(folder: NodesFolder, focusNs: number): LogProgress {
  const hasTraces = folder.run.config.system.evidence.includes('traces');
  return (hasTraces ? readTraces : readObserved)(folder, focusNs);
}

function readTraces(folder: NodesFolder, focusNs: number): LogProgress {
  // The times in traces come from the nodes' own wall clocks.
  if (folder.isSkewed) return NO_PROGRESS;
  const changes = new SourceChanges(focusNs);
  for (const node of folder.run.config.nodes) {
    let isAfterGap = false;
    forEachLine(join(folder.path, `${node}.jsonl`), (text) => {
      const line = parseEvent(text, folder);
      // After a line that a kill cut off or that is damaged, only a start can be interpreted.
      isAfterGap = line?.node !== node || (isAfterGap && line.ev !== 'start');
      if (line !== null && !isAfterGap) changes.add(line);
    });
  }
  return changes.finish();
}

function readObserved(folder: NodesFolder, focusNs: number): LogProgress {
  const sources = new Map(SOURCES.map((source) => [source, new SourceChanges(focusNs)]));
  const groups = new Set<unknown>();
  let isDamaged = false;
  forEachLine(join(folder.path, OBSERVED_FILE), (text) => {
    const line = isDamaged ? null : parseEvent(text, folder);
    isDamaged = line === null;
    if (line?.source === undefined || groups.size > 1) return;
    if (line.source === 'messages' && line.ev !== 'start') groups.add(line.group);
    sources.get(line.source)?.add(line);
  });
  if (groups.size > 1) return NO_PROGRESS;
  const all = [...sources.values()].map((changes) => changes.finish());
  return {
    roles: all.find(({ roles }) => roles.length > 0)?.roles ?? [],
    logs: (all.find(({ logs }) => logs.items.length > 0) ?? NO_PROGRESS).logs,
  };
}

/** An event with its time on the run's clock; null if the text is no event of one of the nodes. */
function parseEvent(text: string, { run, traceNs }: NodesFolder): TraceLine | null {
  const line = parseObject(text);
  const time = toRunTime(line?.time, traceNs);
  if (line === null || time === null || !run.config.nodes.includes(line.node as NodeId))
    return null;
  const { ev, term, role, entries, lastIndex = 0, lastTerm = 0, cause = {} } = line;
  const named = Object(cause);
  const isWhole =
    typeof ev === 'string' &&
    cause !== null &&
    [term, lastIndex, lastTerm, named.index ?? 0, named.lastIndex ?? 0].every(Number.isInteger) &&
    (REQUIRED_NUMBERS.get(ev)?.every((name) => Number.isInteger(line[name])) ?? true) &&
    (ev !== 'role' || ROLES.includes(role)) &&
    (ev !== 'append' || (Array.isArray(entries) && entries.every(isEntry)));
  return isWhole ? (Object.assign(line, { time }) as unknown as TraceLine) : null;
}

function isEntry(entry: unknown): boolean {
  return Array.isArray(entry) && Number.isInteger(entry[0]) && Number.isInteger(entry[1]);
}

/** Something that holds for a node from a moment on. */
interface Change {
  readonly atNs: number;
  readonly node: NodeId;
}

/** Collects the changes that the events of one source show. */
class SourceChanges {
  readonly #roles: ChangeList<RoleChange>;
  readonly #logs: ChangeList<Change & KnownLog>;
  readonly #roleTracker = new RoleTracker((node, role) =>
    this.#roles.add({ atNs: this.#nowNs, node, ...role }),
  );
  readonly #logTracker = new LogTracker((node, log) =>
    this.#logs.add({ atNs: this.#nowNs, node, ...log }),
  );
  readonly #kinds = new Set<TraceLine['ev']>();
  #nowNs = 0;
  #isTrace = false;

  constructor(focusNs: number) {
    this.#roles = new ChangeList(focusNs, MAX_ROLE_CHANGES);
    this.#logs = new ChangeList(focusNs, MAX_LOG_CHANGES);
  }

  add(line: TraceLine): void {
    this.#nowNs = line.time;
    this.#isTrace = line.source === undefined;
    this.#kinds.add(line.ev);
    this.#roleTracker.add(line);
    this.#logTracker.add(line);
  }

  finish(): LogProgress {
    // Some sources show only terms, and some only elections, but never that a leader is gone.
    const showsRoles = this.#isTrace || (this.#kinds.has('role') && this.#kinds.has('start'));
    const { items, span } = this.#logs.finish();
    const lastTerms = new Map<NodeId, KnownLog['terms']>();
    const logs = items.map((change): LogChange => {
      const { atNs, node, lastIndex, commitIndex, terms } = change;
      const before = lastTerms.get(node);
      lastTerms.set(node, terms);
      const isSame = before !== undefined && areSameTerms(before, terms);
      return isSame ? { atNs, node, lastIndex, commitIndex } : change;
    });
    return { roles: showsRoles ? this.#roles.finish().items : [], logs: { items: logs, span } };
  }
}

/** Keeps the last change of each node and moment, and each node's state where an excerpt begins. */
class ChangeList<T extends Change> {
  readonly #excerpt: Excerpt<T>;
  /** A later change of the same moment may still replace these. */
  readonly #latest = new Map<NodeId, T>();
  /** The last change before the focus that was dropped. */
  readonly #dropped = new Map<NodeId, T>();

  constructor(focusNs: number, count: number) {
    this.#excerpt = new Excerpt<T>(focusNs, { count }, (change) => {
      const { atNs, node } = change;
      const isLater = atNs >= (this.#dropped.get(node)?.atNs ?? atNs);
      if (atNs <= focusNs && isLater) this.#dropped.set(node, change);
    });
  }

  add(change: T): void {
    const latest = this.#latest.get(change.node);
    if (latest !== undefined && latest.atNs < change.atNs) this.#excerpt.add(latest);
    // A wall clock may step back a little, but the order of a node's changes is certain.
    const isEarly = latest !== undefined && change.atNs < latest.atNs;
    this.#latest.set(change.node, isEarly ? { ...change, atNs: latest.atNs } : change);
  }

  finish(): Kept<T> {
    for (const change of this.#latest.values()) this.#excerpt.add(change);
    const { items, span } = this.#excerpt.finish();
    if (span === undefined) return { items, span };
    const before = [...this.#dropped.values()].map((change) => ({ ...change, atNs: span[0] }));
    return { items: [...before, ...items], span };
  }
}
