import { type ChildProcessByStdio, spawn } from 'node:child_process';
import { existsSync, mkdirSync, readdirSync } from 'node:fs';
import { constants } from 'node:os';
import type { Readable, Writable } from 'node:stream';
import type { Scheduler } from '../../../base/clock.ts';
import { LineSplitter } from '../../../base/line-splitter.ts';
import {
  exitWithCode,
  type MachineEvents,
  type NodeMachine,
  type ProgramExit,
} from '../machine.ts';
import type { ProcessGuard } from './process-guard.ts';
import { DATA_VARIABLE, signalProgram } from './signal-program.ts';
import { hasSockets } from './sockets.ts';

/** The program that one node runs as a process, and its surroundings. */
export interface ProcessMachineOptions {
  /** A command for the shell. */
  readonly command: string;
  /** The folder in which it runs. */
  readonly folder: string;
  /** The node's disk: its data belongs here. */
  readonly dataFolder: string;
  readonly environment: Readonly<Record<string, string>>;
  readonly clock: Pick<Scheduler, 'nowNs'>;
  readonly guard: ProcessGuard;
  readonly events: MachineEvents;
  /** Default: 10 s. */
  readonly graceMs?: number;
}

/** How long to wait for output after the end of a program. */
const LAST_OUTPUT_MS = 1000;
/** As in Docker. */
const GRACE_MS = 10_000;

type Child = ChildProcessByStdio<Writable, Readable, Readable>;

/** A node as a process of this machine. */
export class ProcessMachine implements NodeMachine {
  readonly #options: ProcessMachineOptions;
  #child: Child | null = null;
  /** The process that was asked to stop. It still sends and receives messages. */
  #stopping: Child | null = null;
  /** Resolves when the last process has ended. */
  #ended: Promise<void> = Promise.resolve();

  constructor(options: ProcessMachineOptions) {
    this.#options = options;
    mkdirSync(options.dataFolder, { recursive: true });
  }

  get isUp(): boolean {
    return this.#child !== null;
  }

  get files(): readonly string[] {
    const { dataFolder } = this.#options;
    return existsSync(dataFolder) ? readdirSync(dataFolder).sort() : [];
  }

  get hasSockets(): boolean {
    return hasSockets(this.#options.dataFolder);
  }

  start(): void {
    if (this.#child !== null) return;
    const { command, folder, dataFolder, environment, guard } = this.#options;
    // In its own process group, Ctrl-C in a terminal does not reach it, and `kill` also ends its
    // children.
    const child = spawn(command, {
      cwd: folder,
      shell: true,
      detached: true,
      env: { ...process.env, [DATA_VARIABLE]: dataFolder, ...environment },
      stdio: ['pipe', 'pipe', 'pipe'],
    });
    this.#child = child;
    if (child.pid !== undefined) guard.started(child.pid);
    // The program may end before it has read everything.
    child.stdin.on('error', () => {});
    this.#read(child);
    this.#ended = new Promise((resolve) => {
      const end = (exit: ProgramExit) => {
        if (child.pid !== undefined) guard.ended(child.pid);
        resolve();
        this.#onEnd(child, exit);
      };
      child.on('error', (error) =>
        end({ what: 'did not start', detail: error.message, mayBeMachine: true }),
      );
      child.on('exit', () => {
        // A shell ends at once on SIGTERM, but the program that it started has its grace period.
        if (this.#stopping === child) return;
        this.#endAll(child);
      });
      // Unlike `exit`, this comes after the last output.
      child.on('close', (code, signal) => {
        if (signal === null) return end(exitWithCode(code ?? 0));
        end({
          ...exitWithCode(128 + constants.signals[signal]),
          what: `was killed by ${signal}`,
          hasExited: false,
        });
      });
    });
  }

  write(line: string): void {
    this.#child?.stdin.write(`${line}\n`);
  }

  async kill(): Promise<void> {
    const child = this.#child;
    this.#child = null;
    if (child !== null) this.#endAll(child);
    await this.#ended;
  }

  async shutDown(): Promise<'exited' | 'killed'> {
    const child = this.#child;
    if (child === null) return 'exited';
    this.#stopping = child;
    let end: 'exited' | 'killed' = 'exited';
    const timer = setTimeout(() => {
      end = 'killed';
      this.#endAll(child);
    }, this.#options.graceMs ?? GRACE_MS);
    this.#signal(child, 'SIGTERM');
    await this.#ended;
    clearTimeout(timer);
    this.#signal(child, 'SIGKILL');
    return end;
  }

  pause(): void {
    if (this.#child !== null) this.#signal(this.#child, 'SIGSTOP');
  }

  resume(): void {
    if (this.#child !== null) this.#signal(this.#child, 'SIGCONT');
  }

  async close(): Promise<void> {
    await this.kill();
  }

  #read(child: Child): void {
    const { events, clock } = this.#options;
    const lines = new LineSplitter((line) => {
      // What a killed program had written before may still arrive, as from a real one.
      events.line(line, clock.nowNs());
    });
    child.stdout.on('data', (bytes: Buffer) => {
      try {
        lines.push(bytes);
      } catch (error) {
        if (!(error instanceof RangeError)) throw error;
        this.#signal(child, 'SIGKILL');
        this.#onEnd(child, { what: `was killed because it wrote ${error.message}` });
      }
    });
    child.stdout.on('end', () => lines.end());
    child.stderr.on('data', (bytes: Buffer) => events.log(bytes));
  }

  /** Also ends what the program left behind. A process that escapes keeps the output open. */
  #endAll(child: Child): void {
    this.#signal(child, 'SIGKILL');
    setTimeout(() => {
      child.stdout.destroy();
      child.stderr.destroy();
    }, LAST_OUTPUT_MS).unref();
  }

  #signal({ pid }: Child, name: NodeJS.Signals): void {
    if (pid !== undefined) signalProgram(pid, this.#options.dataFolder, name);
  }

  #onEnd(child: Child, exit: ProgramExit): void {
    // Nobody waits for the end of a program that was killed on purpose.
    if (this.#child !== child) return;
    this.#child = null;
    if (this.#stopping !== child) this.#options.events.ended(exit);
    else this.#options.events.stopped?.(exit);
  }
}
