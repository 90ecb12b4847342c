import type { ProgramStart } from '../thread/messages.ts';
import type { ProgramHost } from '../thread/program-host.ts';
import { installGlobals } from './api/globals.ts';
import { SimProcess } from './api/process.ts';
import type { Sandbox } from './api/sandbox.ts';
import { EventLoop } from './event-loop.ts';
import { OriginTracer } from './origins/origin-tracer.ts';
import type { BundledScript } from './script.ts';
import type { SharedObjects } from './shared-objects.ts';

/** What `BundledScript.code` evaluates to. */
export type Main = (require: (name: string) => unknown) => Promise<void>;

/** Node's exit code if top-level await never ends. */
const UNSETTLED_CODE = 13;

/** One run of a program in its thread, from its start to its end. */
export class ScriptRun {
  readonly process: SimProcess;
  readonly #sandbox: Sandbox;
  readonly #cleanups: (() => void)[] = [];
  #callbacks: Iterator<() => void, void> | null = null;
  #isLoaded = false;

  constructor(
    host: ProgramHost,
    script: BundledScript,
    start: ProgramStart,
    objects: SharedObjects,
  ) {
    this.#sandbox = {
      host,
      script,
      start,
      objects,
      refused: new Set(),
      loop: new EventLoop(host),
      onEnd: (cleanup) => this.#cleanups.push(cleanup),
    };
    this.process = new SimProcess(this.#sandbox);
  }

  start(compile: () => Main): void {
    this.#callbacks = this.#run(compile);
  }

  /** Runs the next callback of the program. Waits for it if necessary. */
  step(): void {
    this.guard(this.#runNext);
  }

  readonly #runNext = (): void => this.#callbacks?.next().value?.();

  /** Runs code of the program. What it throws is an uncaught exception. */
  guard(action: () => void): void {
    const { host } = this.#sandbox;
    if (host.isStopped) return;
    try {
      action();
    } catch (error) {
      this.guard(() => this.process.onException(error));
    }
  }

  dispose(): void {
    for (const cleanup of this.#cleanups) cleanup();
  }

  *#run(compile: () => Main): Generator<() => void, void> {
    const { loop, script } = this.#sandbox;
    const load = () => {
      const require = installGlobals(this.#sandbox, this.process);
      const main = compile();
      if (script.tracing !== undefined) {
        const tracer = new OriginTracer(this.#sandbox, script.tracing);
        this.#sandbox.onCrash = (error) => tracer.reportException(error);
      }
      main(require)
        .finally(() => {
          this.#isLoaded = true;
        })
        .catch((error: unknown) => this.guard(() => this.process.onException(error)));
    };
    // Node runs an ES module in a microtask, so its promises come before its ticks.
    yield script.isModule ? () => queueMicrotask(load) : load;
    do {
      for (let action = loop.next(); action !== null; action = loop.next()) yield action;
      yield () => this.process.emit('beforeExit', this.process.exitCode ?? 0);
    } while (loop.isAlive);
    this.process.exit(this.process.exitCode ?? (this.#isLoaded ? 0 : UNSETTLED_CODE));
  }
}
