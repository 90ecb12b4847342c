import { createInterface } from 'node:readline';
import { HarnessError, messageOf, NoAnswerError } from '../../base/errors.ts';
import { type Subprocess, startSubprocess } from '../../base/subprocess.ts';
import { within } from '../../base/within.ts';
import type { NodePoints, Trap } from '../../contract/crash-points.ts';
import type { DiskProblem } from '../../contract/system.ts';
import { CLOCK_FOLDER } from './clocks.ts';

/** Starts a node's command with a listener for its crash points. See `docker/points/`. */
export const LISTEN: string = `${CLOCK_FOLDER}/listen`;
/** Runs in the node's holder. */
export const RELAY: string = `${CLOCK_FOLDER}/relay`;
/** Tells the listener which folders hold the node's data. */
export const DATA_VARIABLE = 'SPLITBRAIN_DATA';

/** Why a program may fail with a listener, and work without it. */
export const NO_NEW_RIGHTS =
  'With the listener, programs gain no rights through sudo, setuid or file capabilities';
const NEEDS =
  'Crash points take Linux 5.19 or later, a native image, and a seccomp profile that allows seccomp';
/** As Linux numbers them, whatever this machine runs. */
const EBUSY = 16;
const EINVAL = 22;

const ANSWER_TIMEOUT_MS = 20_000;
/** A node that has just died never answers. */
const REST_TIMEOUT_MS = 2000;
const NO_TRAP: Trap = { points: [], isExcept: false, skips: 0, hold: 'point' };

/**
 * Our end of the listener that sees the syncs, renames and removals of one node. It speaks the
 * protocol of `docker/points/channel.h`.
 */
export class Listener implements NodePoints {
  readonly calls: Map<string, number> = new Map();
  held: string | null = null;
  /** How many calls were delayed or failed. */
  affectedCalls = 0;
  /** Why the node runs without a listener. Null if it has one. */
  obstacle: string | null = `it did not start through the launcher. ${NEEDS}`;
  /** Whether the node's current process has seen a sync fail. */
  hasFailedSync = false;
  /**
   * Whether the process that saw it was the only one to use the disk since. Another one cannot know
   * of the error.
   */
  isAnswerable = false;
  /**
   * Gets the file of a sync that is about to fail, as `major:minor:inode`. The node's calls wait
   * for it.
   */
  dropPages: (file: string) => Promise<void> | undefined = () => undefined;
  problem: DiskProblem = {};
  readonly #name: string;
  readonly #relay: Subprocess;
  readonly #onFailure: (error: HarnessError) => void;
  /** Those who wait until their orders are in force. */
  readonly #waiting: (() => void)[] = [];
  #failure: HarnessError | null = null;
  #trap: Trap | null = null;
  /** Tell one trap from the next, and one failure from the next. */
  #trapNumber = 0;
  #failureNumber = 0;
  #droppedNumber = 0;
  #isFailureDue = false;
  #isOff = false;
  /** Set while the listener is asked to rest. */
  #onResting: (() => void) | null = null;

  /**
   * @param name of the node
   * @param command starts the relay, and connects it to its own input and output
   * @param onFailure called if the listener or its relay ends too early
   */
  constructor(
    name: string,
    command: readonly [string, ...string[]],
    onFailure: (error: HarnessError) => void,
  ) {
    this.#name = name;
    this.#onFailure = onFailure;
    this.#relay = startSubprocess(command);
    this.#relay.stdin.on('error', () => {});
    void this.#relay.then(() => this.#fail('has lost its relay'));
    createInterface({ input: this.#relay.stdout }).on('line', (line) => this.#read(line));
  }

  async setTrap(trap: Trap | null): Promise<void> {
    if (trap === null || this.#trap === null) {
      this.#trapNumber += 1;
      this.held = null;
    }
    this.#trap = trap;
    await this.update();
  }

  async setProblem(problem: DiskProblem): Promise<void> {
    if (problem.failsNextSync !== this.problem.failsNextSync) {
      this.#failureNumber += 1;
      this.#isFailureDue = problem.failsNextSync === true;
    }
    this.problem = problem;
    await this.update();
  }

  /** From its next start on, the node runs without a listener. */
  async switchOff(obstacle: string): Promise<void> {
    this.#isOff = true;
    await this.update();
    this.obstacle = obstacle;
  }

  /**
   * Linux cannot freeze a process whose call the listener has received, and a frozen listener never
   * answers it. So the listener answers all its calls first, and takes no others until `freeze` is
   * done.
   */
  async restDuring(freeze: () => Promise<void>): Promise<void> {
    const resting = new Promise<void>((resolve) => {
      this.#onResting = resolve;
    });
    try {
      await this.update();
      if (this.obstacle === null) await within(resting, REST_TIMEOUT_MS).catch(() => {});
      await freeze();
    } finally {
      this.#onResting = null;
      await this.update();
    }
  }

  /**
   * Resolves when all orders are in force, and all that the node has done so far is known here.
   *
   * @throws HarnessError if the listener has failed
   */
  async update(): Promise<void> {
    const { latencyMs = 0, isStalled = false } = this.problem;
    const { points, isExcept, skips, hold, isAfter = false } = this.#trap ?? NO_TRAP;
    const failure = this.#isFailureDue ? this.#failureNumber : 0;
    const trap = this.#trap === null ? 0 : this.#trapNumber;
    const fields = [
      Math.ceil(latencyMs),
      isStalled,
      failure,
      trap,
      skips,
      hold === 'disk',
      isExcept,
      this.#onResting !== null,
      this.#isOff,
      this.#droppedNumber,
      isAfter,
    ];
    if (this.#failure === null) {
      const done = new Promise<void>((resolve) => this.#waiting.push(resolve));
      this.#relay.stdin.write(`${[fields.map(Number).join(' '), ...points].join('\t')}\n`);
      await within(done, ANSWER_TIMEOUT_MS).catch(() =>
        this.#fail('does not answer', NoAnswerError),
      );
    }
    if (this.#failure !== null) throw this.#failure;
  }

  close(): void {
    this.#failure ??= new HarnessError('the cluster is stopping');
    this.#relay.stdin.end();
    this.#relay.kill('SIGKILL');
  }

  #read(line: string): void {
    const [report, first = '', second = ''] = line.split('\t');
    switch (report) {
      case 'done':
        this.#waiting.shift()?.();
        break;
      case 'ready':
        this.obstacle = null;
        this.hasFailedSync = false;
        this.isAnswerable = false;
        break;
      case 'obstacle':
        this.obstacle = explainRefusal(Number(first), second);
        break;
      case 'seen':
        this.calls.set(second, (this.calls.get(second) ?? 0) + Number(first));
        break;
      case 'affected':
        this.affectedCalls += Number(first);
        break;
      case 'held':
        if (Number(first) === this.#trapNumber) this.held = second;
        break;
      case 'failed':
        this.#failSync(Number(first), second).catch((error) =>
          this.#fail(`could not fail a sync (${messageOf(error)})`),
        );
        break;
      case 'answerable':
        this.isAnswerable = first === '1';
        break;
      case 'resting':
        this.#onResting?.();
        break;
      case 'lost':
        this.#fail('has ended, so its disk no longer answers');
    }
  }

  async #failSync(failure: number, file: string): Promise<void> {
    this.hasFailedSync = true;
    // Otherwise the relay would give the same order to the node's next process.
    this.#isFailureDue = false;
    await Promise.all([this.update(), file !== '' && this.dropPages(file)]);
    this.#droppedNumber = failure;
    await this.update();
  }

  #fail(what: string, Failure = HarnessError): void {
    if (this.#failure === null) {
      this.#failure = new Failure(
        `splitbrain's listener for the crash points of ${this.#name} ${what}. This is no fault of the store.`,
      );
      this.#onFailure(this.#failure);
    }
    for (const resolve of this.#waiting.splice(0)) resolve();
  }
}

/** Says what to do if the kernel refuses a listener with this error of Linux. */
function explainRefusal(errno: number, message: string): string {
  const advice = {
    [EBUSY]:
      'Linux allows only one, and the Docker engine already runs under another. WSL has one with mirrored ' +
      "networking: set networkingMode=nat in .wslconfig, and run 'wsl --shutdown'",
    [EINVAL]: `${NEEDS}. On Ubuntu 22.04, linux-generic-hwe-22.04 has a newer kernel`,
  }[errno];
  return `the kernel refused a seccomp listener (${message}). ${advice ?? NEEDS}`;
}
