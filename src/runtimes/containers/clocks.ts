import { HarnessError, messageOf, UsageError } from '../../base/errors.ts';
import { REAL_MACHINE } from '../../base/machine.ts';
import { NS_PER_MS } from '../../base/time.ts';
import { poll } from '../../base/waits.ts';
import type { FastClock } from '../../contract/fast-clock.ts';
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

/** Where the holder of the first node has the clock folders of the services that are no nodes. */
export const OTHER_CLOCKS_FOLDER = '/clocks';

/** How long to wait until a node uses a new offset. An idle node may do so only later. */
const NEW_SKEW = { time: REAL_MACHINE, limitMs: 1000, pauseMs: 20 };
/** Long enough, because even idle servers ask for the time several times a second. */
const FIRST_ANSWER = { time: REAL_MACHINE, limitMs: 5000, pauseMs: 20 };

/** What the library that skews a node's clocks has written about itself. */
interface ClockFile extends NodeClocks {
  readonly hasAsked: boolean;
  /** Whether it has asked since the last change. */
  readonly isUpToDate: boolean;
  /** Whether it has set a timer or a timeout. */
  readonly hasWaited: boolean;
  /** Whether it has set a repeating timer while its clocks ran fast. */
  readonly hasTicker: boolean;
  /** When it last asked, on the clock that all services share. */
  readonly askedMs: number;
}

/** What is known about a node's clocks between two changes. */
interface Course {
  readonly rate: number;
  last?: ClockFile;
  /** Whether further readings would be the same: at rate 1, offsets change only with a skew. */
  isSteady?: boolean;
}

/** A running service that is no node. */
export interface OtherService {
  readonly name: string;
  readonly isListening: boolean;
}

/**
 * Like `skewVariables`, for the time that all services share. It leaves the true time at
 * `originMs`.
 */
export function speedVariables(speed: number, originMs: number): Record<string, string> {
  return { SPLITBRAIN_CLOCK_SPEED: String(speed), SPLITBRAIN_CLOCK_ORIGIN_MS: String(originMs) };
}

/**
 * The environment variables with which any program that loads clock.so changes the clocks of its
 * node.
 */
export function skewVariables({ offsetMs, rate }: Skew): Record<string, string> {
  const offsetNs = offsetMs && Math.round(offsetMs * NS_PER_MS);
  const ppm = rate && Math.round((rate - 1) * 1e6);
  return {
    ...(offsetNs !== undefined && { SPLITBRAIN_SET_OFFSET_NS: String(offsetNs) }),
    ...(ppm !== undefined && { SPLITBRAIN_SET_PPM: String(ppm) }),
  };
}

/**
 * What may keep a node from using its clocks, and the fix.
 *
 * @param notes the lines of `write_note` in `docker/clock/launch.c`
 */
export function explainUnusedClocks(notes: string): string {
  const obstacles = listObstacles(notes);
  // A server starts after its helpers.
  const [kind, , error] = obstacles.at(-1) ?? [];
  const paths = obstacles.flatMap(([each, path = '']) => (each === kind ? path : []));
  const programs = [...new Set(paths)].join(', ');
  switch (kind) {
    case 'static':
      return `A statically linked program keeps the real time, unless it is built with Go 1.13 or later. Link ${programs} dynamically`;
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
  const count = (kind: string) => kinds.filter((other) => other === kind).length;
  return count('began') > count('ended') && count('began') + count('ended') === kinds.length;
}

function listObstacles(notes: string): string[][] {
  return parseNotes(notes).filter(([kind]) => kind !== 'began' && kind !== 'ended');
}

function parseNotes(notes: string): string[][] {
  return notes
    .split('\n')
    .map((line) => line.split('\t'))
    .filter((fields) => fields.length === 3);
}

/**
 * The clocks of a cluster. All services share one time, which may be fast. A skew is relative to
 * it.
 */
export class ClusterClocks implements FastClock {
  readonly #holders: Pick<Holders, 'nodes' | 'run'>;
  /** Since each node's last skew. */
  readonly #courses = new Map<NodeId, Course>();
  #speed = 1;
  #originMs = 0;
  /** That moment on the clock of this process. */
  #startMs = 0;
  /** For how long the shared time runs fast. */
  #fastMs = Infinity;
  #others: readonly string[] = [];

  constructor(holders: Pick<Holders, 'nodes' | 'run'>) {
    this.#holders = holders;
  }

  /**
   * Lets the shared time run faster from now on. No service may have started yet.
   *
   * @param others the services that are no nodes
   */
  async speedUp(speed: number, others: readonly string[]): Promise<void> {
    this.#speed = speed;
    // The engine may be in a virtual machine, with a time of its own.
    this.#originMs = Number(await this.#holders.run(this.#first, 'date +%s%3N'));
    this.#startMs = performance.now();
    this.#others = others;
    const variables = speedVariables(speed, this.#originMs);
    await Promise.all(this.#holders.nodes.map(({ node }) => this.#change(node, variables)));
    const files = ['clock', 'clock.so', 'launch', 'obstacles', 'vdso.so'].map(
      (name) => `${CLOCK_FOLDER}/${name}`,
    );
    for (const name of others) {
      await this.#holders.run(
        this.#first,
        `cp -p ${files.join(' ')} ${OTHER_CLOCKS_FOLDER}/${name}`,
      );
    }
  }

  get hasEnded(): boolean {
    return this.#elapsedMs >= this.#fastMs;
  }

  get leadMs(): number {
    return Math.min(this.#elapsedMs, this.#fastMs) * (this.#speed - 1);
  }

  async hasFastTimers(): Promise<boolean> {
    const files = await Promise.all(this.#holders.nodes.map(({ node }) => this.#file(node)));
    return files.some(({ hasTicker }) => hasTicker);
  }

  async endIn(delayMs: number): Promise<void> {
    if (this.#fastMs !== Infinity) return;
    this.#fastMs = Math.round(this.#elapsedMs + delayMs);
    await this.#changeAll({ SPLITBRAIN_CLOCK_FAST_MS: String(this.#fastMs) }).catch((error) => {
      throw new HarnessError(
        `the clocks did not return to normal speed together, most likely because this machine is too busy: ${messageOf(error)}`,
      );
    });
  }

  async setDate(aheadMs: number): Promise<void> {
    await this.#changeAll(skewVariables({ offsetMs: aheadMs - this.leadMs }));
    this.#courses.clear();
  }

  /** The true time at which the shared wall clock showed this one. */
  toTrueMs(sharedMs: number): number {
    const elapsedMs = Math.min((sharedMs - this.#originMs) / this.#speed, this.#fastMs);
    return sharedMs - elapsedMs * (this.#speed - 1);
  }

  /**
   * Changes the offset of a node's wall clock, the rate of all its clocks, or both. Resolves when
   * the node has used a new offset, or after a second.
   */
  async skew(node: NodeId, skew: Skew): Promise<void> {
    await this.#change(node, skewVariables(skew));
    this.#courses.set(node, { rate: skew.rate ?? this.#courses.get(node)?.rate ?? 1 });
    if (skew.offsetMs === undefined) return;
    await poll(async () => (await this.#file(node)).isUpToDate, NEW_SKEW);
  }

  /** Null if the node has never asked for the time. */
  async read(node: NodeId): Promise<NodeClocks | null> {
    const course = this.#courses.get(node) ?? { rate: 1 };
    this.#courses.set(node, course);
    if (course.isSteady && course.last) return course.last;
    const file = await this.#file(node);
    // The first reading after a change may mix old and new numbers.
    course.isSteady = course.rate === 1 && file.isUpToDate && course.last?.isUpToDate === true;
    course.last = file;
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
      if (!(await poll(hasAsked, FIRST_ANSWER))) {
        const notes = await this.#readNotes(node);
        // Without timers, it reads no clock until its first request.
        if (hasSkewedGoProgram(notes)) continue;
        const advice = explainUnusedClocks(notes);
        throw new UsageError(
          `the clock of ${name} cannot be skewed, because its server does not read the skewed time. ${advice}, or choose other faults.`,
        );
      }
      if (profiles[node] !== 'rate') continue;
      const hasWaited = async () => (await this.#file(node)).hasWaited;
      if (!(await poll(hasWaited, FIRST_ANSWER))) {
        throw new UsageError(
          `the clock of ${name} cannot run too fast or too slow, because its program sets no timers through the C ` +
            "library, so they would not follow. Use 'offset' instead of 'rate', or choose other faults.",
        );
      }
    }
  }

  /**
   * Checks that all services use the fast clock. A service that is no node may be idle, so it needs
   * less evidence.
   *
   * @throws UsageError that names the first one that does not
   */
  async checkSpeed(
    nodes: ReadonlyMap<NodeId, string>,
    others: readonly OtherService[],
  ): Promise<void> {
    const refuse = (name: string, notes: string) =>
      new UsageError(`${name} does not read the fast clock. ${explainUnusedClocks(notes)}.`);
    for (const [node, name] of nodes) {
      const isFast = async () => {
        const { hasAsked, hasWaited } = await this.#file(node);
        return hasAsked && hasWaited;
      };
      if (await poll(isFast, FIRST_ANSWER)) continue;
      if ((await this.#file(node)).hasAsked) {
        throw new UsageError(
          `${name} sets no timers through the C library, so they would not follow the fast clock.`,
        );
      }
      const notes = await this.#readNotes(node);
      if (!hasSkewedGoProgram(notes)) throw refuse(name, notes);
    }
    for (const { name, isListening } of others) {
      const folder = `${OTHER_CLOCKS_FOLDER}/${name}`;
      const notes = await this.#readNotes(this.#first, folder);
      if (isListening ? hasSkewedGoProgram(notes) : listObstacles(notes).length === 0) continue;
      const isFast = async () => {
        const { hasAsked, hasWaited } = await this.#file(this.#first, folder);
        return hasAsked || hasWaited;
      };
      if (!(await poll(isFast, FIRST_ANSWER))) throw refuse(name, notes);
    }
  }

  /**
   * Checks that a node which read the fast clock before a restart does so again.
   *
   * @param stoppedMs when it last stopped, in the engine's true time
   * @throws HarnessError if it serves without that
   */
  async checkRejoined(
    node: NodeId,
    name: string,
    stoppedMs: number,
    isServing: () => boolean,
  ): Promise<void> {
    const hasRejoined = async () => {
      const { hasAsked, askedMs } = await this.#file(node);
      return !isServing() || !hasAsked || this.toTrueMs(askedMs) > stoppedMs;
    };
    if (await poll(hasRejoined, FIRST_ANSWER)) return;
    throw new HarnessError(`${name} has not read the fast clock since its restart. Use --speed 1.`);
  }

  get #first(): NodeId {
    return this.#holders.nodes[0]?.node ?? 1;
  }

  get #elapsedMs(): number {
    return performance.now() - this.#startMs;
  }

  async #changeAll(variables: Readonly<Record<string, string>>): Promise<void> {
    const files = this.#others.map((name) => `${OTHER_CLOCKS_FOLDER}/${name}/clock`);
    await Promise.all([
      ...this.#holders.nodes.map(({ node }) => this.#change(node, variables)),
      ...files.map((file) =>
        this.#change(this.#first, { ...variables, SPLITBRAIN_CLOCK_FILE: file }),
      ),
    ]);
  }

  async #change(node: NodeId, variables: Readonly<Record<string, string>>): Promise<void> {
    const words = Object.entries(variables).map(([name, value]) => `${name}=${value}`);
    await this.#holders.run(
      node,
      `${words.join(' ')} LD_PRELOAD=${CLOCK_FOLDER}/clock.so /bin/true`,
    );
  }

  #readNotes(node: NodeId, folder = CLOCK_FOLDER): Promise<string> {
    return this.#holders.run(node, `cat ${folder}/obstacles`);
  }

  /** Reads the first numbers of `struct shared` in `docker/clock/file.h`. */
  async #file(node: NodeId, folder = CLOCK_FOLDER): Promise<ClockFile> {
    const listed = await this.#holders.run(node, `od -An -v -w56 -N56 -td8 ${folder}/clock`);
    const numbers = listed.trim().split(/\s+/).map(Number);
    const [
      version = 0,
      wallNs = 0,
      monotonicNs = 0,
      answeredVersion = 0,
      hasWaited = 0,
      askedNs = 0,
      hasTicker = 0,
    ] = numbers;
    return {
      wallOffsetMs: wallNs / NS_PER_MS,
      // It is compared with true durations, to find the rate of a skew.
      monotonicOffsetMs: monotonicNs / NS_PER_MS / this.#speed,
      hasAsked: answeredVersion !== 0,
      isUpToDate: answeredVersion === version + 1,
      hasWaited: hasWaited === 1,
      hasTicker: hasTicker === 1,
      askedMs: askedNs / NS_PER_MS,
    };
  }
}
