import { createHash } from 'node:crypto';
import type { Json } from '../../checker/core/history/event.ts';
import { isList } from '../../checker/core/history/json.ts';
import { hashOf } from '../../src/base/random.ts';
import type { Session, WatchStream } from '../workload.ts';

/** From here on, a number stays short as a text. No run counts so far, and it fits into 31 bits. */
export const FIRST_SMALL_NUMBER = 1_000_000_000;
const SHOWN_LENGTH = 20;
const MAX_RECENT_LENGTH = 100_000;

/** The latest texts, by their number's remainder. Reads and watches return each several times. */
const recent = Array<{ number: number; maxBytes: number; text: string } | null>(64).fill(null);

/**
 * Gives the store a long text in place of each number, and turns what it returns into the number
 * again. The text follows from the number, so nothing has to keep it.
 */
export function withLargeValues(store: Session, maxBytes: number): Session {
  const expand = (value: Json): Json =>
    isList(value)
      ? value.map(expand)
      : typeof value === 'number'
        ? expandNumber(value, maxBytes)
        : value;
  return {
    invoke: async (operation) => {
      const { f, value, method } = operation;
      const outcome = await store.invoke(
        method === 'watch' ? operation : { ...operation, value: expand(value) },
      );
      if (outcome.stream) return { ...outcome, stream: reduceEvents(outcome.stream, maxBytes) };
      return { ...outcome, value: f === 'read' ? reduceValue(outcome.value, maxBytes) : value };
    },
  };
}

function reduceEvents(stream: WatchStream, maxBytes: number): WatchStream {
  return {
    close: () => stream.close(),
    next: async () => {
      const item = await stream.next();
      if (item.type !== 'events') return item;
      return {
        ...item,
        events: item.events.map((event) => ({
          ...event,
          value: reduceValue(event.value, maxBytes),
        })),
      };
    },
  };
}

/** Each order of magnitude is equally likely as the size, so most values stay cheap. */
function expandNumber(number: number, maxBytes: number): string {
  if (number >= FIRST_SMALL_NUMBER) return `${number}-`;
  const slot = number & (recent.length - 1);
  const known = recent[slot];
  if (known?.number === number && known.maxBytes === maxBytes) return known.text;
  const text = padNumber(number, Math.ceil(maxBytes ** (hashOf(0, number) / 2 ** 32)));
  if (text.length <= MAX_RECENT_LENGTH) recent[slot] = { number, maxBytes, text };
  return text;
}

/** The number, a dash, and as many letters, digits, `-` and `_` as fit. They hardly compress. */
export function padNumber(number: number, bytes: number): string {
  const start = `${number}-`;
  const rest = createHash('shake128', { outputLength: bytes }).update(start).digest('base64url');
  return start + rest.slice(0, Math.max(0, bytes - start.length));
}

/**
 * The number of a text that is intact. Anything else becomes a few words, which nobody has written.
 */
function reduceValue(value: Json, maxBytes: number): Json {
  if (value === null) return null;
  const text = typeof value === 'string' ? value : JSON.stringify(value);
  const [digits] = /^\d{1,15}/.exec(text) ?? [];
  // A slice of a string would keep all of it in memory.
  if (digits === undefined)
    return `${text.length} other bytes: ${Buffer.from(text.slice(0, SHOWN_LENGTH))}`;
  const number = Number(digits);
  const written = expandNumber(number, maxBytes);
  if (value === written) return number;
  if (text.length !== written.length)
    return `${number} with ${text.length} of its ${written.length} bytes`;
  let at = 0;
  while (text[at] === written[at]) at += 1;
  return `${number} with byte ${at} changed`;
}
