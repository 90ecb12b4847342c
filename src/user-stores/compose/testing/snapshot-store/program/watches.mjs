/** Keeps the changes since the start of the primary, for watchers that ask again and again. */
import { behaviour } from './behaviours.mjs';
import { lastIndex } from './disk.mjs';

const startIndex = lastIndex;
const changes = [];

export function announce({ key, value, index }) {
  changes.push({ key, value, position: index, atS: process.uptime() });
}

/** Without `events` if they are gone. */
export function listChanges({ prefix, after, isFirst }) {
  const { level, delayS } = behaviour;
  const from = after === null ? lastIndex : isFirst ? behaviour.resumeAfter(after) : after;
  if (from < startIndex) return { level };
  const due = changes
    .slice(from - startIndex)
    .filter(({ atS }) => atS + delayS <= process.uptime());
  const events = behaviour.deliver(due.filter(({ key }) => key.startsWith(prefix)));
  return { level, events, after: from + due.length };
}
