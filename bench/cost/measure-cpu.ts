import { readdirSync, readFileSync } from 'node:fs';

const SAMPLE_MS = 250;
const TICKS_PER_S = 100;

/** The CPU time of one process, with all its threads. */
export interface ProcessCost {
  readonly program: string;
  readonly parent: number;
  readonly seconds: number;
}

/** The CPU time of the whole machine, without that of this process. */
interface MachineCost {
  readonly seconds: number;
  /** Lacks what a process used after its last sample. */
  readonly processes: readonly ProcessCost[];
}

/** Samples Linux's `/proc` until the returned function is called. */
export function measureCpu(): () => MachineCost {
  const first = readProcesses();
  const last = new Map(first);
  const beforeS = readBusyS();
  const sample = () => {
    for (const [key, cost] of readProcesses()) last.set(key, cost);
  };
  const timer = setInterval(sample, SAMPLE_MS).unref();
  return () => {
    clearInterval(timer);
    sample();
    const processes = [...last].map(([key, cost]) => ({
      ...cost,
      seconds: cost.seconds - (first.get(key)?.seconds ?? 0),
    }));
    return { seconds: readBusyS() - beforeS, processes };
  };
}

/** By process ID and start time, because Linux reuses IDs. */
function readProcesses(): ReadonlyMap<string, ProcessCost> {
  const costs = new Map<string, ProcessCost>();
  for (const pid of readdirSync('/proc').filter(Number)) {
    try {
      const stat = readFileSync(`/proc/${pid}/stat`, 'utf8');
      const end = stat.lastIndexOf(')');
      const fields = stat.slice(end + 2).split(' ');
      costs.set(`${pid} ${fields[19]}`, {
        program: stat.slice(stat.indexOf('(') + 1, end),
        parent: Number(fields[1]),
        seconds: (Number(fields[11]) + Number(fields[12])) / TICKS_PER_S,
      });
    } catch {
      // It has just exited.
    }
  }
  return costs;
}

/** Unlike `os.cpus()`, this includes soft interrupts, in which Linux moves packets. */
function readBusyS(): number {
  const [, user, nice, system, , , hard, soft] = readFileSync('/proc/stat', 'utf8').split(/\s+/);
  const ticks = [user, nice, system, hard, soft].reduce((sum, one) => sum + Number(one), 0);
  const own = process.cpuUsage();
  return ticks / TICKS_PER_S - (own.user + own.system) / 1e6;
}
