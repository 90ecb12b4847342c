import { z } from 'zod';
import { durationMsOf } from '../../base/duration.ts';
import { isNode } from '../../base/network.ts';
import type { Endpoint, Link, NodeId } from '../../contract/system.ts';
import { TARGET_NAMES, type Target } from '../targets/target.ts';

/**
 * Fields of scenario files. Each can read a value and write it again: nodes are called `n3` in
 * files, and durations have a unit. In a message, `<n1>` is a placeholder for the name that the
 * user's system gives node 1.
 */

const NODE = /^n[1-9]\d*$/;
const EXPECTED_NODE = 'a node, such as <n1>';

export const nodeId: z.ZodType<NodeId> = z.codec(
  z.string(EXPECTED_NODE).regex(NODE, EXPECTED_NODE),
  z.int(),
  {
    decode: (name) => Number(name.slice(1)),
    encode: (node) => `n${node}`,
  },
);

const oneNode = z.codec(z.string().regex(NODE), z.strictObject({ node: z.int() }), {
  decode: (name) => ({ node: Number(name.slice(1)) }),
  encode: ({ node }) => `n${node}`,
});

const someNodes = z.codec(z.array(nodeId).min(1), z.strictObject({ nodes: z.array(z.int()) }), {
  decode: (nodes) => ({ nodes }),
  encode: ({ nodes }) => [...nodes],
});

const expected = (...names: readonly string[]) => ({
  error: `${names.join(', ')}, a node such as <n1>, or several such as [<n1>, <n2>]`,
});

export const target: z.ZodType<Target> = z.union(
  [z.enum(TARGET_NAMES), oneNode, someNodes],
  expected(...TARGET_NAMES),
);

/** One side of some links. */
export type LinkEnd = Target | 'clients';

export const linkEnd: z.ZodType<LinkEnd> = z.union(
  [z.enum([...TARGET_NAMES, 'clients']), oneNode, someNodes],
  expected(...TARGET_NAMES, 'clients'),
);

export const endpoint: z.ZodType<Endpoint> = z.codec(
  z.string().regex(/^(n[1-9]|c\d)\d*$/, 'a node such as <n1>, or a client host such as c1'),
  z.custom<Endpoint>(),
  {
    decode: (name) => (name.startsWith('n') ? Number(name.slice(1)) : (name as Endpoint)),
    encode: (end) => (isNode(end) ? `n${end}` : end),
  },
);

export const link: z.ZodType<Link> = z.strictObject({
  from: endpoint,
  to: endpoint,
  carries: z.enum(['requests', 'replies', 'both']),
});

export const percent: z.ZodType<number> = z.number().min(0).max(100);

const EXPECTED_DURATION = 'a duration with a unit, such as 30ms or 2s';

/** In ms. */
export const signedDuration: z.ZodType<number> = z.codec(
  z.string(EXPECTED_DURATION).refine((text) => durationMsOf(text) !== undefined, EXPECTED_DURATION),
  z.number(),
  { decode: (text) => durationMsOf(text) ?? 0, encode: (value) => `${value}ms` },
);

/** In ms. */
export const duration: z.ZodType<number> = signedDuration.refine(
  (value) => value >= 0,
  EXPECTED_DURATION,
);

/** How links come back at the end of a fault. Default: all at once. */
export interface Return {
  /** Each link heals this many ms after the one before it. */
  readonly lag?: number | undefined;
  /** Each connection of a healed link resumes after a random delay of up to this many ms. */
  readonly jitter?: number | undefined;
}

export const returnFields = { lag: duration.optional(), jitter: duration.optional() };
