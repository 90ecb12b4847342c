import { shellWord } from '../../../base/command-line.ts';
import type { Sandbox } from './sandbox.ts';

/** How to run the program without the simulator, as the end of a sentence. */
export function describeWayOut({ script }: Sandbox): string {
  return `run it as processes with --node ${shellWord(script.processCommand)}`;
}

/**
 * Ends the program, because it needs what the simulator does not have. An exception would not do: the
 * program could catch it and fail later, and that would look like its own mistake.
 *
 * @param what such as `net.createServer`
 */
export function refuse(sandbox: Sandbox, what: string): never {
  const { host } = sandbox;
  host.write(2, Buffer.from(`${new Error(`${what} cannot be simulated`).stack}\n`));
  return host.exit({
    what: `used ${what}, which cannot be simulated`,
    detail: `do without it, or ${describeWayOut(sandbox)}`,
    mayBeMachine: true,
  });
}

/** A function or class that refuses when it is called. So a library may import it, or extend it. */
export function createRefusal(sandbox: Sandbox, what: string): () => never {
  return function refused() {
    return refuse(sandbox, what);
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
