import type { LogEnd } from '../events.ts';
import {
  getEntries,
  holdsMessages,
  isBulky,
  listData,
  mayHoldMore,
  type ReadMessage,
  simplifyName,
} from './message-fields.ts';

const SNAPSHOT = /snap|lastinclude/;
const REPLY_KIND = /(reply|res|resp|response|result|ack|ok|status)\b/;
const LABEL = /(?:lastincluded?|snap(?:shot)?(?:meta(?:data)?|last))(index|idx|term)$/;
/** The names of a snapshot's own data, and of the entries after it. */
const STATE = /data|snap|state|chunk|bytes|sum|hash/;
const TAIL = /entr|log|tail|suffix/;

/** As much of a snapshot's last entry as its message names. */
export interface SnapshotEnd extends Partial<LogEnd> {
  /** Whether the message may also hold the entries after the snapshot, or other messages. */
  readonly holdsMore: boolean;
}

/**
 * Recognises InstallSnapshot (Figure 13) by its names, because a trial is too short to show one.
 *
 * @param message of a leader
 * @returns null if it is no snapshot
 */
export function readSnapshot(message: ReadMessage): SnapshotEnd | null {
  const kind = simplifyName(message.kind);
  const values = [...message.values].map(([path, value]) => ({ name: simplifyName(path), value }));
  const isReply =
    message.isYes || REPLY_KIND.test(kind) || values.some(({ name }) => name.endsWith('inreplyto'));
  const hasData = isBulky(message) && values.some(({ name }) => SNAPSHOT.test(name));
  if (isReply || !(SNAPSHOT.test(kind) || hasData)) return null;
  const labels = values.flatMap(({ name, value }) => {
    const part = LABEL.exec(name)?.[1];
    return part && typeof value === 'number' ? [[part === 'term' ? part : 'index', value]] : [];
  });
  const label = Object.fromEntries(labels);
  const { term, leaderCommit, entries, ...others } = message.fields;
  const data = listData(message);
  const isTail = ([path, text]: readonly [string, string]) =>
    TAIL.test(simplifyName(path)) ||
    holdsMessages(text) ||
    (!STATE.test(simplifyName(path)) && (data.length > 1 || /term\\*":/i.test(text)));
  const holdsMore =
    getEntries(message).length > 0 ||
    (message.terms.length > 1 && Object.values(others).some(Boolean)) ||
    data.some(isTail);
  // With two indexes or two terms, it is unknown which belong together.
  return Object.keys(label).length === labels.length ? { ...label, holdsMore } : { holdsMore };
}

/** Whether its type says that a message answers a snapshot, and it has no room for more. */
export function isSnapshotReply(message: ReadMessage): boolean {
  const kind = simplifyName(message.kind);
  return SNAPSHOT.test(kind) && REPLY_KIND.test(kind) && !mayHoldMore(message);
}
