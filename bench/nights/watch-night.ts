/**
 * Runs a night as a user would, and notes from outside what it holds on the machine. Needs Linux.
 */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { execa, execaNode } from 'execa';
import { getTraits } from '../../src/contract/runtime.ts';
import { readNightFolders } from '../../src/nightly/night-folder.ts';
import { type NightRecord, seedKey } from '../../src/nightly/records.ts';

const LOOK_MS = 500;
const SAMPLE_MS = 10_000;

/** What a night could leave behind, as counts by their names. */
export type Holdings = Readonly<Record<string, number>>;

/** One look at a night in progress. */
export interface Sample {
  readonly atMs: number;
  readonly memoryBytes: number;
  readonly openFiles: number;
  readonly holdings: Holdings;
  readonly night: NightRecord | undefined;
}

/** All that was seen of a night. */
export interface Watch {
  readonly samples: readonly Sample[];
  /**
   * For each run in containers: when it ended, and how much longer it took than its planned length.
   */
  readonly runs: readonly { readonly atMs: number; readonly extraMs: number }[];
}

/** One start of `splitbrain nightly`. */
export interface Start {
  readonly options: readonly string[];
  readonly results: string;
  /** An empty folder for its temporary files, by which its processes are also known. */
  readonly scratch: string;
  /** Its process then gets SIGKILL. */
  readonly killAfterMs: number;
}

/** Makes one start after the other, and gives them one clock. */
export async function watchNight(root: string, starts: readonly Start[]): Promise<Watch> {
  const samples: Sample[] = [];
  const runs: Watch['runs'][number][] = [];
  const zeroMs = performance.now();
  for (const { options, results, scratch, killAfterMs } of starts) {
    const command = execaNode('bin/splitbrain.js', ['nightly', ...options, '--results', results], {
      cwd: root,
      env: { TMPDIR: scratch },
      stdio: ['ignore', 'inherit', 'inherit'],
      reject: false,
    });
    const killMs = performance.now() + killAfterMs;
    const plannedEnds = new Map<string, number>();
    while ((await Promise.race([command, sleep(LOOK_MS)])) === undefined) {
      const atMs = performance.now() - zeroMs;
      const night = readNightFolders(results)[0]?.night;
      // The record of a killed process still lists its runs.
      const jobs = night && night.harness.pid === command.pid ? night.running : [];
      const running = jobs.filter((job) => getTraits(job).usesContainers && job.why !== 'study');
      for (const [key, endMs] of plannedEnds) {
        if (running.some((job) => seedKey(job) === key)) continue;
        runs.push({ atMs, extraMs: atMs - endMs });
        plannedEnds.delete(key);
      }
      for (const job of running)
        if (!plannedEnds.has(seedKey(job))) plannedEnds.set(seedKey(job), atMs + job.durationMs);
      if (atMs >= (samples.at(-1)?.atMs ?? 0) + SAMPLE_MS) {
        const used = measureProcess(command.pid);
        if (used) samples.push({ atMs, ...used, holdings: await countHoldings(scratch), night });
      }
      if (performance.now() >= killMs) command.kill('SIGKILL');
    }
  }
  return { samples, runs };
}

/** Containers, networks, volumes and loop devices are those of the whole machine. */
export async function countHoldings(scratch: string): Promise<Holdings> {
  const countInDocker = async (...words: string[]) =>
    (await execa('docker', [...words, '--quiet'], { lines: true })).stdout.length;
  const isAttached = (device: string) => existsSync(`/sys/block/${device}/loop/backing_file`);
  const isOfNight = (pid: string) => readOfProcess(pid, 'environ').includes(`TMPDIR=${scratch}\0`);
  return {
    containers: await countInDocker('ps', '--all'),
    networks: await countInDocker('network', 'ls'),
    volumes: await countInDocker('volume', 'ls'),
    'loop devices': readdirSync('/sys/block').filter(isAttached).length,
    processes: readdirSync('/proc').filter((name) => /^\d+$/.test(name) && isOfNight(name)).length,
    // Node keeps compiled code there on purpose.
    'temporary files': readdirSync(scratch).filter((name) => name !== 'node-compile-cache').length,
  };
}

/** Null if it has just ended. */
function measureProcess(pid = 0): Pick<Sample, 'memoryBytes' | 'openFiles'> | null {
  const kibibytes = /VmRSS:\s+(\d+)/.exec(readOfProcess(pid, 'status'))?.[1];
  if (kibibytes === undefined) return null;
  // Node has not yet waited for its child, so this folder is still there.
  return {
    memoryBytes: 1024 * Number(kibibytes),
    openFiles: readdirSync(`/proc/${pid}/fd`).length,
  };
}

/** Empty if it has ended, or belongs to another user. */
function readOfProcess(pid: number | string, file: string): string {
  try {
    return readFileSync(`/proc/${pid}/${file}`, 'utf8');
  } catch {
    return '';
  }
}
