import { UsageError } from '../../../base/errors.ts';
import { loadExeca } from '../../../base/subprocess.ts';
import { isFaultName } from '../definition.ts';
import type { ConnectOptions, UserClient } from './user-client.ts';

/** The node that a fault of a client module acts on. */
interface FaultNode extends ConnectOptions {
  /**
   * Runs a line of `sh`, or a program with its arguments, in the node's container. Returns its
   * output.
   */
  exec(command: string | readonly string[]): Promise<string>;
}

type Step = (node: FaultNode, result?: unknown) => unknown;
type ModuleFault = { readonly inject: Step; readonly effect: Step; readonly heal?: Step };

const EXAMPLE =
  'export const faults = { compact: { inject(node) { … }, effect(node, result) { … } } }';

/**
 * Checks what a client module exports as `faults`.
 *
 * @throws UsageError that names the module, the fault and the fix
 */
export function readModuleFaults(
  path: string,
  exported: unknown,
): Pick<UserClient, 'faults' | 'doFault'> {
  if (exported === undefined) return {};
  if (typeof exported !== 'object' || exported === null || Array.isArray(exported)) {
    throw new UsageError(
      `${path}: 'faults' must be an object with a key for each fault: ${EXAMPLE}`,
    );
  }
  const all = new Map(Object.entries(exported as Record<string, ModuleFault>));
  for (const [name, fault] of all) {
    const problem = findProblem(name, Object(fault));
    if (problem !== null) throw new UsageError(`${path}: the fault '${name}' ${problem}`);
  }
  if (all.size === 0) return {};
  return {
    faults: Object.fromEntries(
      [...all].map(([name, { heal }]) => [name, { isLasting: heal !== undefined }]),
    ),
    doFault: async (options, { step, fault, exec, result }) => {
      const node: FaultNode = { ...options, exec: (command) => runInNode(exec, command) };
      return await all.get(fault)?.[step]?.(node, result);
    },
  };
}

function findProblem(name: string, fault: Readonly<Record<string, unknown>>): string | null {
  if (!isFaultName(name))
    return 'needs a name of lower-case letters, digits and dashes, such as fill-cache.';
  const other = Object.keys(fault).find((key) => !['inject', 'effect', 'heal'].includes(key));
  if (other !== undefined)
    return `has '${other}'. A fault has the functions inject, effect and, optionally, heal.`;
  const isFunction = (key: string) => typeof fault[key] === 'function';
  if (!isFunction('inject')) return `has no function 'inject'. Write: ${EXAMPLE}`;
  if (!isFunction('effect')) {
    return "has no function 'effect'. Add one that returns whether the fault had an effect on the node.";
  }
  return fault.heal === undefined || isFunction('heal')
    ? null
    : "has a 'heal' that is not a function.";
}

/** @throws Error with the last line of the command's errors, if it fails */
async function runInNode(
  exec: readonly string[],
  command: string | readonly string[],
): Promise<string> {
  const execa = loadExeca();
  const [file = '', ...args] = [
    ...exec,
    ...(typeof command === 'string' ? ['sh', '-c', command] : command),
  ];
  const { failed, exitCode, stdout, stderr } = await execa(file, args, {
    reject: false,
    stdin: 'ignore',
  });
  if (!failed) return stdout;
  const lastWords = (stderr || stdout).trim().split('\n').at(-1);
  throw new Error(`the command ended with code ${exitCode}${lastWords ? `: ${lastWords}` : ''}`);
}
