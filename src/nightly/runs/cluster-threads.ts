import { randomUUID } from 'node:crypto';
import { BroadcastChannel } from 'node:worker_threads';
import type { System } from '../../contract/system.ts';
import type { StopSignal } from '../../nemesis/wait.ts';
import { readEngineId } from '../../run/records/folder.ts';
import { listRuns } from '../../run/records/list.ts';
import type { StopFlag } from '../../run/simulate/series.ts';
import { startWorkers, type Workers } from '../../run/simulate/simulator-pool.ts';
import { docker } from '../../runtimes/containers/engine/docker-cli.ts';
import { cleanRun } from '../../runtimes/containers/leftovers/clean.ts';
import type { RunResult } from '../records.ts';
import type { RunStatus } from './run-status.ts';
import type { ClusterTask, SimTask } from './tasks.ts';

/** With fewer resources per cluster, nodes would miss their heartbeats. */
const PER_CLUSTER = { cores: 2, bytes: 4 * 1024 ** 3 };
const STOP_INTERVAL_MS = 100;

/** How many clusters fit into the Docker engine, which may have only a part of this machine. */
export async function countDefaultClusters(): Promise<number> {
  const info = await docker(['info', '--format', '{{.NCPU}} {{.MemTotal}}']).catch(() => '');
  const [cores = 0, bytes = 0] = info.split(' ').map(Number);
  return Math.max(
    1,
    Math.floor(Math.min(cores / PER_CLUSTER.cores, bytes / PER_CLUSTER.bytes)) || 1,
  );
}

/**
 * Makes runs in containers side by side. Each has a thread, with a copy of the user's client
 * module, so that neither the check of one history nor the state of one driver disturbs another
 * run.
 */
export class ClusterThreads {
  readonly #pool: Workers;
  readonly #night: string;
  readonly #flag: StopFlag = new Int32Array(new SharedArrayBuffer(Int32Array.BYTES_PER_ELEMENT));
  readonly #timer: NodeJS.Timeout;

  /** @param night the folder of the runs */
  constructor(count: number, night: string, stop: StopSignal) {
    this.#pool = startWorkers(count);
    this.#night = night;
    const passOn = () => Atomics.store(this.#flag, 0, Number(stop.stopped));
    this.#timer = setInterval(passOn, STOP_INTERVAL_MS);
  }

  /** @param system the store, adapted to what this machine supports */
  run(
    task: SimTask,
    { abilities, obstacles = {} }: System,
    onStatus: (status: RunStatus) => void,
  ): Promise<RunResult> {
    const channel = randomUUID();
    const statuses = new BroadcastChannel(channel);
    statuses.onmessage = ({ data }) => onStatus(data as RunStatus);
    const whole: ClusterTask = {
      ...task,
      fit: { abilities, obstacles },
      stop: this.#flag,
      channel,
    };
    return this.#pool
      .run<RunResult>(whole, { name: 'runClusterForNight' })
      .finally(() => statuses.close());
  }

  async close(): Promise<void> {
    clearInterval(this.#timer);
    await this.#pool.destroy();
  }

  /** Ends the threads in the middle of their runs, and removes their containers. */
  async stop(): Promise<void> {
    await this.close();
    const unfinished = listRuns(this.#night).flatMap(({ run, verdict }) =>
      verdict ? [] : (run ?? []),
    );
    await Promise.all(unfinished.map((run) => cleanRun(readEngineId(run))));
  }
}
