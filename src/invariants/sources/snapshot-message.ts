import type { LogEnd } from '../events.ts';
import {
  getEntries,
  holdsMessages,
  isBulky,
  mayHoldMore,
  type ReadMessage,
  simplifyName,
} from './message-fields.ts';

const SNAPSHOT = /snap|lastinclude/;
const REPLY_KIND = /(reply|res|resp|response|result|ack|ok|status)\b/;
const LABEL = /(?:lastincluded?|snap(?:shot)?(?:meta(?:data)?|last))(index|idx|term)$/;
const TAIL = /entr|log|tail|suffix/;

/** As much of a snapshot's last entry as its message names. */
export interface Snapshot extends Partial<LogEnd> {
  /** Whether the message may also hold the entries after the snapshot, or other messages. */
  readonly holdsMore: boolean;
}

/**
 * Recognises InstallSnapshot (Figure 13) by its names, because a trial is too short to show one.
 *
 * @param message of a leader
 * @returns null if it is no snapshot
 */
export function readSnapshot(message: ReadMessage): Snapshot | null {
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
  const holdsMore =
    getEntries(message).length > 0 ||
    (message.terms.length > 1 && Object.values(others).some(Boolean)) ||
    values.some(
      ({ name, value }) => typeof value === 'string' && (TAIL.test(name) || holdsMessages(value)),
    );
  // With two indexes or two terms, it is unknown which belong together.
  return Object.keys(label).length === labels.length ? { ...label, holdsMore } : { holdsMore };
}

/** Whether its type says that a message answers a snapshot, and it has no room for more. */
export function isSnapshotReply(message: ReadMessage): boolean {
  const kind = simplifyName(message.kind);
  return SNAPSHOT.test(kind) && REPLY_KIND.test(kind) && !mayHoldMore(message);
}
