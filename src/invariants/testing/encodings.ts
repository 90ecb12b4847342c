import type { Random } from '../../base/random.ts';
import type { Spelling } from './conversation.ts';

type Body = Parameters<Spelling>[0];

const mapNames = (body: Body, change: (name: string) => string): Body =>
  Object.fromEntries(Object.entries(body).map(([name, value]) => [change(name), value]));

/** Ways to write a message that keep its meaning. Each applies to the result of those before it. */
const ENCODINGS: Readonly<Record<string, (body: Body, random: Random, from?: number) => Body>> = {
  'the name of the sender': (body, _, from) => ({ ...body, senderId: `n${from}` }),
  'term 0 in a yes': (body) => (body.success || body.voteGranted ? { ...body, term: 0 } : body),
  'no ids': ({ msg_id, in_reply_to, ...body }) => body,
  'the next index': ({ matchIndex, ...body }) =>
    matchIndex === undefined ? body : { ...body, wanted: Number(matchIndex) + 1 },
  'no index': ({ matchIndex, ...body }) => body,
  'another type': (body) => ({ ...body, type: `${body.type}V2` }),
  'one type': (body) => ({ ...body, type: 'raft' }),
  'a number for a flag': (body) =>
    'success' in body ? { ...body, success: Number(body.success) } : body,
  'packed entries': ({ entries, ...body }) =>
    entries === undefined ? body : { ...body, packed: btoa(JSON.stringify(entries)) },
  'a flag': (body) => ({ ...body, isUrgent: true }),
  'a time': (body, random) => ({ ...body, sentAt: random.int(1000) }),
  'an object': (body, random) => ({ ...body, stats: { size: random.int(9), mode: 'fast' } }),
  'a list': (body, random) => ({ ...body, hops: [{ at: random.int(9) }] }),
  'a long text': (body, random) => ({ ...body, trace: `${random.int(1e6)}`.padStart(32, 'f') }),
  'no zeros': (body) => Object.fromEntries(Object.entries(body).filter(([, value]) => value)),
  snake_case: (body) =>
    mapNames(body, (name) => name.replaceAll(/[A-Z]/g, (c) => `_${c.toLowerCase()}`)),
  'short names': (body) =>
    mapNames(body, (name) => (name === 'type' ? name : name.replaceAll(/[aeiou]/g, ''))),
  'an enum of Rust': ({ type, ...body }) => ({ type: 'message', [String(type)]: body }),
  'an envelope': (message) => ({ type: 'envelope', message }),
  'an envelope with the term': ({ type, ...payload }) => ({ type, term: payload.term, payload }),
  'JSON in a text': (body) => ({ type: 'text', payload: JSON.stringify(body) }),
  base64: (body) => ({ type: 'binary', data: btoa(JSON.stringify(body)) }),
};

const BATCHES: Readonly<Record<string, (parts: readonly Body[]) => Body>> = {
  'a list': (parts) => ({ type: 'batch', parts }),
  'a map': (parts) => ({
    type: 'batch',
    ...Object.fromEntries(parts.map((part, i) => [`m${i}`, part])),
  }),
  pairs: (parts) => ({ type: 'batch', parts: parts.map(({ type, ...body }) => [type, body]) }),
  piggyback: ([first, ...also]) => ({ ...first, also }),
};

/** How one program writes its messages. */
export interface Encoding {
  readonly title: string;
  readonly spell: Spelling;
  /** Makes one body of messages that leave together. */
  readonly pack: (bodies: readonly Body[], from: number) => Body;
}

/** Draws up to three encodings. Each is used always, often or rarely. */
export function drawEncoding(random: Random): Encoding {
  const names = Object.keys(ENCODINGS);
  const drawn = Array.from({ length: random.int(4) }, () => random.pick(names));
  const used = Object.entries(ENCODINGS)
    .filter(([name]) => drawn.includes(name))
    .map(([name, encode]) => ({ name, encode, percent: random.pick([100, 100, 30, 3]) }));
  const [batchName, batch] = random.pick(Object.entries(BATCHES));
  const spell: Spelling = (body, from) =>
    used.reduce(
      (encoded, { encode, percent }) =>
        random.chance(percent) ? encode(encoded, random, from) : encoded,
      body,
    );
  return {
    title: [
      ...used.map(({ name, percent }) => `${name} ${percent}%`),
      `batches as ${batchName}`,
    ].join(', '),
    spell,
    pack: (bodies, from) => {
      const parts = bodies.map((body) => spell(body, from));
      return parts.length === 1 ? (parts[0] ?? {}) : batch(parts);
    },
  };
}
