import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { requireProcessGroups } from '../../base/process-groups.ts';
import { NS_PER_MS } from '../../base/time.ts';
import { ProcessGuard } from '../../processes/process-guard.ts';
import { ProcessMachine } from '../../processes/process-machine.ts';
import { RealTime } from '../../processes/real-time.ts';
import { WasmMachine } from '../../simulator/thread/sim-machine.ts';
import { Timeline } from '../../simulator/timeline.ts';
import { readProgram } from '../../simulator/wasi/read-program.ts';
import type { ProgramRuntime } from './program-cluster.ts';
import { isWebAssembly, type ProgramDefinition, splitWords } from './program-definition.ts';

/** What differs between the clusters of one program. */
export interface RuntimeOptions {
  /** Decides the time of day in the simulator. Default: midnight. */
  readonly seed?: number;
  readonly environment: Readonly<Record<string, string>>;
  /** Where the nodes keep their data if they are processes. Null for a temporary folder. */
  readonly dataFolder: string | null;
}

export type MakeRuntime = (options: RuntimeOptions) => ProgramRuntime;

/**
 * Prepares a program for many clusters.
 *
 * @throws UsageError if it is no program for WebAssembly, although its name says so, or if this
 *   system cannot stop it
 */
export async function prepareRuntime(definition: ProgramDefinition): Promise<MakeRuntime> {
  const { command, folder } = definition;
  if (!isWebAssembly(command)) {
    requireProcessGroups(
      `the node '${command}'`,
      'compile the node to WebAssembly and name its .wasm file',
    );
    return (options) => processes(definition, options);
  }
  const [file = '', ...args] = splitWords(command);
  const program = await readProgram(resolve(folder, file));
  return ({ environment: env, seed }) => {
    const clock = new Timeline(seed);
    return {
      clock,
      timeMs: () => clock.nowNs() / NS_PER_MS,
      makeMachine: (_, random, events) => {
        return new WasmMachine({ program, args, env, timeline: clock, random, events });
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
