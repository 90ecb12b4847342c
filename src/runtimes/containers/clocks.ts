import { setTimeout as sleep } from 'node:timers/promises';
import { UsageError } from '../../base/errors.ts';
import { NS_PER_MS } from '../../base/time.ts';
import type { ClockProfile, NodeId, Skew } from '../../contract/system.ts';
import type { NodeClocks } from '../remote/observer.ts';
import type { Holders } from './network/holders.ts';

/**
 * The folder in a node's container with `clock.so`, which gives the node its time, and the file
 * `clock`, through which splitbrain sees the time that the node last read. See `docker/clock/`.
 */
export const CLOCK_FOLDER = '/splitbrain';

/** Starts a node's command, and gives Go programs the node's clocks. */
export const LAUNCHER: string = `${CLOCK_FOLDER}/launch`;

const FILE = `${CLOCK_FOLDER}/clock`;
const OBSTACLES_FILE = `${CLOCK_FOLDER}/obstacles`;
const POLL_MS = 20;
/** How long to wait until a node uses a new offset. An idle node may do so only later. */
const SKEW_TIMEOUT_MS = 1000;
/** Long enough, because even idle servers ask for the time several times a second. */
const FIRST_ANSWER_TIMEOUT_MS = 5000;

/** What the library that skews a node's clocks has written about itself. */
interface ClockFile extends NodeClocks {
  readonly hasAsked: boolean;
  /** Whether it has asked since the last change. */
  readonly isUpToDate: boolean;
  /** Whether it has set a timer or a timeout. */
  readonly hasWaited: boolean;
}

/**
 * The environment variables with which any program that loads clock.so changes the clocks of its
 * node.
 */
export function skewVariables({ offsetMs, rate }: Skew): Record<string, string> {
  const offsetNs = offsetMs && Math.round(offsetMs * NS_PER_MS);
  const ppm = rate && Math.round((rate - 1) * 1e6);
  return {
    ...(offsetNs === undefined ? {} : { SPLITBRAIN_SET_OFFSET_NS: String(offsetNs) }),
    ...(ppm === undefined ? {} : { SPLITBRAIN_SET_PPM: String(ppm) }),
  };
}

/**
 * What may keep a node from using its clocks, and the fix.
 *
 * @param notes the lines of `write_note` in `docker/clock/launch.c`
 */
export function explainUnusedClocks(notes: string): string {
  const obstacles = parseNotes(notes).filter(([kind]) => kind !== 'began' && kind !== 'ended');
  // A server starts after its helpers.
  const [kind, , error] = obstacles.at(-1) ?? [];
  const paths = obstacles.flatMap(([each, path = '']) => (each === kind ? path : []));
  const programs = [...new Set(paths)].join(', ');
  switch (kind) {
    case 'static':
      return `A statically linked program keeps the true time, unless it is built with Go 1.13 or later. Link ${programs} dynamically`;
    case 'forbidden':
      return (
        `The kernel or a security policy forbids ptrace for ${programs} (${error}). ` +
        "Check the service's seccomp or AppArmor profile and kernel.yama.ptrace_scope"
      );
    case 'privileged':
      return `Under ptrace, ${programs} would lose the rights of a setuid bit or of file capabilities. Remove them`;
    default:
      return 'Keep LD_PRELOAD in the environment of its programs';
  }
}

/** Whether a Go program runs with the node's clocks, and nothing else lacks them. */
export function hasSkewedGoProgram(notes: string): boolean {
  const kinds = parseNotes(notes).map(([kind]) => kind);
  const count = (kind: string) => kinds.filter((one) => one === kind).length;
  return count('began') > count('ended') && count('began') + count('ended') === kinds.length;
}

function parseNotes(notes: string): string[][] {
  return notes
    .split('\n')
    .map((line) => line.split('\t'))
    .filter((fields) => fields.length === 3);
}

/** The clocks of the nodes. */
export class Clocks {
  readonly #holders: Holders;

  constructor(holders: Holders) {
    this.#holders = holders;
  }

  /**
   * Changes the offset of a node's wall clock, the rate of all its clocks, or both. Resolves when
   * the node has used a new offset, or after a second.
   */
  async skew(node: NodeId, skew: Skew): Promise<void> {
    const variables = Object.entries(skewVariables(skew)).map(
      ([name, value]) => `${name}=${value}`,
    );
    const program = `LD_PRELOAD=${CLOCK_FOLDER}/clock.so /bin/true`;
    await this.#holders.run(node, `${variables.join(' ')} ${program}`);
    if (skew.offsetMs === undefined) return;
    await this.#until(SKEW_TIMEOUT_MS, async () => (await this.#file(node)).isUpToDate);
  }

  /** Null if the node has never asked for the time. */
  async read(node: NodeId): Promise<NodeClocks | null> {
    const file = await this.#file(node);
    return file.hasAsked ? file : null;
  }

  /**
   * @param profiles how the nodes' clocks will be skewed
   * @throws UsageError if the time or the timers of a node would not follow its clocks
   */
  async check(
    services: ReadonlyMap<NodeId, string>,
    profiles: Readonly<Record<NodeId, ClockProfile>>,
  ): Promise<void> {
    for (const [node, name] of services) {
      const hasAsked = async () => (await this.#file(node)).hasAsked;
      if (!(await this.#until(FIRST_ANSWER_TIMEOUT_MS, hasAsked))) {
        const notes = await this.#holders.run(node, `cat ${OBSTACLES_FILE}`);
        // Without timers, it reads no clock until its first request.
        if (hasSkewedGoProgram(notes)) continue;
        const advice = explainUnusedClocks(notes);
        throw new UsageError(
          `the clock of ${name} cannot be skewed, because its server does not read the skewed time. ${advice}, or choose other faults.`,
        );
      }
      if (profiles[node] !== 'rate') continue;
      const hasWaited = async () => (await this.#file(node)).hasWaited;
      if (!(await this.#until(FIRST_ANSWER_TIMEOUT_MS, hasWaited))) {
        throw new UsageError(
          `the clock of ${name} cannot run too fast or too slow, because its program sets no timers through the C ` +
            "library, so they would not follow. Use 'offset' instead of 'rate', or choose other faults.",
        );
      }
    }
  }

  /** Reads the first numbers of `struct shared` in `docker/clock/file.h`. */
  async #file(node: NodeId): Promise<ClockFile> {
    const listed = await this.#holders.run(node, `od -An -v -w40 -N40 -td8 ${FILE}`);
    const numbers = listed.trim().split(/\s+/).map(Number);
    const [version = 0, wallNs = 0, monotonicNs = 0, answeredVersion = 0, hasWaited = 0] = numbers;
    return {
      wallOffsetMs: wallNs / NS_PER_MS,
      monotonicOffsetMs: monotonicNs / NS_PER_MS,
      hasAsked: answeredVersion !== 0,
      isUpToDate: answeredVersion === version + 1,
      hasWaited: hasWaited === 1,
    };
  }

  async #until(timeoutMs: number, isReached: () => Promise<boolean>): Promise<boolean> {
    const deadlineMs = performance.now() + timeoutMs;
    while (!(await isReached())) {
      if (performance.now() > deadlineMs) return false;
      await sleep(POLL_MS);
    }
    return true;
  }
}
