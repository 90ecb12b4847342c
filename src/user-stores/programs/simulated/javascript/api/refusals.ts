import { quote } from 'shlex';
import { formatRefusalLine, type ProgramExit } from '../../../machine.ts';
import type { Sandbox } from './sandbox.ts';

/** How to run the program without the simulator, as the end of a sentence. */
export function describeWayOut({ script }: Sandbox): string {
  return `run it as processes with --node ${quote(script.processCommand)}`;
}

const IS_SOCKET = /^(net|tls|dgram|https?|http2)\b|^WebSocket$/;
/** As processes, sockets would work, but no fault would touch them. */
const USE_MESSAGES =
  'network faults need the traffic between nodes in messages on standard input and output. docs/simulate-javascript.md#a-store-with-its-own-transport has an adapter for that';

/** These report errors through the promise that they return. */
const RETURNS_PROMISE = /^fetch$|\b(promises|subtle|locks)\./;

/**
 * Throws, because the program needs what the simulator does not have. Libraries catch that when
 * they test for a feature. But the program may also fail later because of it, so the log names each
 * refusal once, and the verdict repeats it.
 *
 * @param what such as `net.createServer`
 */
export function refuse({ host, refused }: Sandbox, what: string): never {
  const error = new Error(describeRefusal(what));
  if (!refused.has(what)) {
    refused.add(what);
    const [, ...frames] = String(error.stack).split('\n');
    host.write(2, Buffer.from(`${[formatRefusalLine(what), ...frames].join('\n')}\n`));
  }
  throw error;
}

function describeRefusal(what: string): string {
  return `${what} cannot be simulated`;
}

/**
 * How a program ends that did not catch a refusal; null for any other exception.
 *
 * @param describeThrown prints the exception with its causes, because a library may wrap a refusal
 */
export function findRefusalExit(
  sandbox: Sandbox,
  describeThrown: () => string,
): ProgramExit | null {
  const what = [...sandbox.refused].find((name) =>
    describeThrown().includes(describeRefusal(name)),
  );
  if (what === undefined) return null;
  return {
    what: `used ${what}, which cannot be simulated`,
    detail: IS_SOCKET.test(what) ? USE_MESSAGES : `do without it, or ${describeWayOut(sandbox)}`,
    mayBeMachine: true,
  };
}

/** A function or class that refuses when it is called. So a library may import it, or extend it. */
export function createRefusal(sandbox: Sandbox, what: string): () => Promise<never> {
  return function refused() {
    const isAsync = new.target === undefined && RETURNS_PROMISE.test(what);
    return isAsync ? new Promise(() => refuse(sandbox, what)) : refuse(sandbox, what);
  };
}

/**
 * A copy of a module of Node with its constants, in which functions refuse.
 *
 * @param allowed the names of functions that depend on nothing but their arguments
 */
export function restrictModule(
  sandbox: Sandbox,
  name: string,
  real: object,
  allowed: RegExp = /^$/,
): Record<string, unknown> {
  const restrict = (key: string): unknown => {
    // Getters load more of Node, or warn. They count as functions.
    const { value, get } = Object.getOwnPropertyDescriptor(real, key) ?? {};
    if (allowed.test(key) || key === 'constants') return Reflect.get(real, key);
    if (get !== undefined || typeof value === 'function') {
      return createRefusal(sandbox, `${name}.${key}`);
    }
    if (key === 'promises') return restrictModule(sandbox, `${name}.${key}`, value);
    return typeof value === 'object' && value !== null ? {} : value;
  };
  return Object.fromEntries(Object.keys(real).map((key) => [key, restrict(key)]));
}
