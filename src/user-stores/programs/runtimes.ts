import { accessSync, constants, existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, join, resolve } from 'node:path';
import { splitWords } from '../../base/command-line.ts';
import type { NodeId } from '../../base/network.ts';
import { requireProcessGroups } from '../../base/process-groups.ts';
import { rememberCommand } from '../../base/secrets/command.ts';
import { NS_PER_MS } from '../../base/time.ts';
import { VirtualTime } from '../../runtimes/simulator/virtual-time.ts';
import type { ProgramRuntime } from './cluster/program-cluster.ts';
import { ProcessGuard } from './processes/process-guard.ts';
import { ProcessMachine } from './processes/process-machine.ts';
import { RealTime } from './processes/real-time.ts';
import { isWebAssembly, type ProgramDefinition } from './program-definition.ts';
import { readScript } from './simulated/javascript/read-script.ts';
import { SimMachine } from './simulated/thread/sim-machine.ts';
import type { ThreadPool } from './simulated/thread/thread-pool.ts';
import { readProgram } from './simulated/wasi/read-program.ts';

/** What differs between the clusters of one program. */
export interface RuntimeOptions {
  /** Decides the time of day in the simulator. Default: midnight. */
  readonly seed?: number;
  readonly syncLatencyMs?: number | undefined;
  readonly environment: Readonly<Record<string, string>>;
  /** Where the nodes keep their data if they are processes. Null for a temporary folder. */
  readonly dataFolder: string | null;
  /** Replaces the threads of a node in the simulator. */
  readonly adaptProgram?: ((program: ThreadPool, node: NodeId) => ThreadPool) | undefined;
}

export type MakeRuntime = (options: RuntimeOptions) => ProgramRuntime;

const SCRIPT = /\.[cm]?[jt]s$/;

/** Whether the nodes of a program run in the simulator, and not as processes. */
export function runsInSimulator({
  command,
  folder,
}: Pick<ProgramDefinition, 'command' | 'folder'>): boolean {
  const [file = ''] = splitWords(command);
  return isWebAssembly(command) || (SCRIPT.test(file) && !canShellRun(file, folder));
}

/** A shell looks for a name without a slash in PATH only, and a script needs a shebang. */
function canShellRun(file: string, folder: string): boolean {
  if (process.platform === 'win32') return false;
  // Only the shell knows what `~/raft.js` or `$HOME/raft.js` means.
  if (/^~|[$`*?=]/.test(file) && !existsSync(resolve(folder, file))) return true;
  const searched = file.includes('/') ? [''] : (process.env.PATH?.split(delimiter) ?? []);
  return searched.some((entry) => {
    const path = resolve(folder, entry, file);
    try {
      accessSync(path, constants.X_OK);
      return readFileSync(path, 'latin1').startsWith('#!');
    } catch {
      return false;
    }
  });
}

/**
 * Prepares a program for many clusters.
 *
 * @throws UsageError if the simulator cannot load it, although its name says so, or if this system
 *   cannot stop it
 */
export async function prepareRuntime(definition: ProgramDefinition): Promise<MakeRuntime> {
  const { command, folder } = definition;
  rememberCommand(command, folder);
  if (!runsInSimulator(definition)) {
    requireProcessGroups(
      `the node '${command}'`,
      'name a .js or .ts file, or compile the node to WebAssembly and name its .wasm file',
    );
    return (options) => processes(definition, options);
  }
  const [file = '', ...args] = splitWords(command);
  const program = isWebAssembly(command)
    ? await readProgram(resolve(folder, file))
    : await readScript(file, folder);
  return ({ environment: env, seed, syncLatencyMs, adaptProgram }) => {
    const clock = new VirtualTime(seed);
    return {
      clock,
      hasVirtualTime: true,
      timeMs: () => clock.nowNs() / NS_PER_MS,
      makeMachine: (node, random, events) => {
        return new SimMachine({
          program: adaptProgram?.(program, node) ?? program,
          args,
          env,
          virtualTime: clock,
          random,
          events,
          syncLatencyMs,
        });
      },
      close: () => {},
    };
  };
}

function processes(
  { command, folder }: ProgramDefinition,
  { environment, dataFolder }: RuntimeOptions,
): ProgramRuntime {
  const clock = new RealTime();
  // The programs run in another folder.
  const data = resolve(dataFolder ?? mkdtempSync(join(tmpdir(), 'splitbrain-nodes-')));
  const guard = new ProcessGuard(data, dataFolder === null);
  return {
    clock,
    hasVirtualTime: false,
    timeMs: Date.now,
    makeMachine: (node, _, events) => {
      const own = join(data, `${node}-data`);
      return new ProcessMachine({
        command,
        folder,
        dataFolder: own,
        environment,
        clock,
        guard,
        events,
      });
    },
    close: () => {
      clock.stop();
      guard.close();
      if (dataFolder === null) rmSync(data, { recursive: true, force: true });
    },
  };
}
