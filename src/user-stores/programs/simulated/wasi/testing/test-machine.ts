import { Random } from '../../../../../base/random.ts';
import { NS_PER_MS } from '../../../../../base/time.ts';
import { VirtualTime } from '../../../../../runtimes/simulator/virtual-time.ts';
import { describeExit } from '../../../machine.ts';
import { SimMachine, type SimMachineOptions } from '../../thread/sim-machine.ts';
import type { ThreadPool } from '../../thread/thread-pool.ts';
import { compileProgram } from '../read-program.ts';

/** A machine with its own time, and everything that it reports. */
export interface TestMachine {
  readonly machine: SimMachine;
  readonly virtualTime: VirtualTime;
  /** Each line with the milliseconds at which it was written. */
  readonly lines: (readonly [string, number])[];
  readonly logs: () => string;
  /** How its programs ended by themselves. */
  readonly ends: string[];
}

/**
 * Starts a program on a simulated machine, and collects what it prints.
 *
 * @param program the bytes of a module, or a compiled program
 */
export async function testMachine(
  program: Uint8Array | ThreadPool,
  options: Partial<SimMachineOptions> = {},
): Promise<TestMachine> {
  const virtualTime = options.virtualTime ?? new VirtualTime();
  const lines: (readonly [string, number])[] = [];
  const logs: Uint8Array[] = [];
  const ends: string[] = [];
  const machine = new SimMachine({
    program: program instanceof Uint8Array ? await compileProgram(program, 'test.wasm') : program,
    virtualTime,
    random: new Random(1),
    events: {
      line: (line, atNs) => lines.push([line, Math.floor(atNs / NS_PER_MS)]),
      log: (bytes) => logs.push(bytes),
      ended: (exit) => ends.push(describeExit(exit)),
    },
    ...options,
  });
  return { machine, virtualTime, lines, logs: () => Buffer.concat(logs).toString(), ends };
}
