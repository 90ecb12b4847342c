import type { HistoryEvent } from '../../core/history/event.ts';

/** An operation. Brute force has its own type, so that it shares no code with the checker. */
export interface Span {
  readonly id: number;
  readonly f: string;
  readonly sent: unknown;
  seen: unknown;
  readonly call: number;
  end: number;
  /** How the operation ended: `ok`, `fail`, `info`, or `mismatch` if a cas saw another value. */
  outcome: string;
}

/**
 * Decides whether a small history of registers is linearizable, by trying all orders, with and
 * without each `info` operation. It is too slow for a dozen operations on one key.
 *
 * @param mustHappen the answered operations that an order must contain. Default: all
 */
export function bruteForce(
  history: readonly HistoryEvent[],
  mustHappen: (span: Span) => boolean = () => true,
): boolean {
  return [...spansByKey(history).values()].every((spans) => {
    const possible = spans.filter((span) => span.outcome !== 'fail');
    const needed = possible.filter((span) => span.outcome !== 'info' && mustHappen(span));
    return canOrder('null', possible, new Set(needed));
  });
}

/** The operations of each key; an operation without a completion is `info`. */
export function spansByKey(history: readonly HistoryEvent[]): Map<string, Span[]> {
  const open = new Map<number | string, Span>();
  const result = new Map<string, Span[]>();
  for (const event of history) {
    // Use times only if the history was merged from several recorders.
    const at = event.recorder === undefined ? event.index : (event.time ?? event.index);
    const key = event.key ?? '';
    if (event.process === 'nemesis') continue;
    if (event.type === 'invoke') {
      // The fields are listed one by one, because object spread is slow in this hot path.
      const span: Span = {
        id: event.index,
        f: event.f,
        sent: event.value,
        seen: undefined,
        call: at,
        end: Number.POSITIVE_INFINITY,
        outcome: 'info',
      };
      open.set(event.process, span);
      const spans = result.get(key);
      if (spans === undefined) result.set(key, [span]);
      else spans.push(span);
      continue;
    }
    const span = open.get(event.process);
    if (span === undefined) throw new Error('brute force needs a well-formed history');
    span.outcome = event.error === 'mismatch' && event.f === 'cas' ? 'mismatch' : event.type;
    span.seen = event.value;
    if (event.error === 'not-found') {
      span.outcome = 'ok';
      span.seen = null;
    }
    if (event.type !== 'info') span.end = at;
  }
  return result;
}

function canOrder(held: string, left: readonly Span[], needed: ReadonlySet<Span>): boolean {
  if (!left.some((span) => needed.has(span))) return true;
  return left.some((span) => {
    if (left.some((other) => other.end < span.call)) return false;
    const next = apply(held, span);
    const rest = left.filter((other) => other !== span);
    return next !== null && canOrder(next, rest, needed);
  });
}

/** The register's next value as JSON; null if the operation is impossible now. */
function apply(held: string, { f, sent, seen, outcome }: Span): string | null {
  if (f === 'write') return JSON.stringify(sent);
  if (f === 'read') return outcome === 'info' || JSON.stringify(seen) === held ? held : null;
  if (f === 'get-and-put') {
    return outcome === 'info' || JSON.stringify(seen) === held ? JSON.stringify(sent) : null;
  }
  const [from, to] = (sent as readonly unknown[]).map((value) => JSON.stringify(value));
  if (outcome === 'mismatch') return from === held ? null : held;
  return from === held ? (to ?? null) : null;
}
