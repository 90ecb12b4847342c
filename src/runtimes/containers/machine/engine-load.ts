import type { RemoteShell } from '../../remote/shell.ts';

/** Linux updates its load this often. */
const PERIOD_MS = 5000;

/**
 * Follows the load of the kernel that runs the containers. It may be that of a small virtual
 * machine on an idle computer.
 */
export class EngineLoad {
  /** Processes that were running or waiting, for each core, in the last minute. */
  perCore = 0;
  readonly #timer: NodeJS.Timeout;

  /** @param shell runs in any container without a limit on its cores */
  constructor(shell: Pick<RemoteShell, 'run'>) {
    const measure = async () => {
      // A shell that has ended fails the run elsewhere.
      const output = await shell.run('nproc; cat /proc/loadavg').catch(() => '');
      const [cores = 0, load = 0] = output.split(/\s+/).map(Number);
      if (cores > 0) this.perCore = load / cores;
    };
    this.#timer = setInterval(measure, PERIOD_MS).unref();
    void measure();
  }

  close(): void {
    clearInterval(this.#timer);
  }
}
