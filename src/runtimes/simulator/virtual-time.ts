import TinyQueue from 'tinyqueue';
import type { Scheduler, Timer } from '../../base/clock.ts';
import { hashOf } from '../../base/random.ts';
import { NS_PER_MS } from '../../base/time.ts';

/** An action that is scheduled for some moment. */
interface Event {
  readonly timeNs: number;
  /** Events with the same time happen in the order in which they were scheduled. */
  readonly sequence: number;
  action: (() => void) | null;
}

const WAKE_UPS_PER_TURN = 16;
/** The day on which all runs begin. It is fixed, so that they are repeatable. */
const DAY = { startMs: Date.UTC(2026, 0, 1), lengthMs: 86_400_000 };

/**
 * Virtual time. Events happen one at a time, in order of (time, sequence), each followed by all
 * microtasks that it caused.
 *
 * Time passes only while the harness (clients, nemesis, tests) waits for something. So whatever the
 * harness does between two waits takes no virtual time, however long it really takes.
 * @internal
 */
export class VirtualTime implements Scheduler {
  readonly #queue = new TinyQueue<Event>(
    [],
    (a, b) => a.timeNs - b.timeNs || a.sequence - b.sequence,
  );
  #nowNs = 0;
  #sequence = 0;
  /** Number of waits of the harness in progress. */
  #waits = 0;
  #isRunning = false;
  /** Set when an event has ended a wait: the harness continues before the next event. */
  #isHarnessAwake = false;
  #wakeUps = 0;
  /** Rejects the waits in progress if the simulator itself fails. */
  readonly #rejections = new Set<(error: unknown) => void>();
  #failure: { readonly error: unknown } | null = null;

  /** The true date at time 0, in ms since 1970. */
  readonly epochMs: number;

  /**
   * @param seed decides the time of day, so that some runs see a new minute or hour begin. Default:
   * midnight
   */
  constructor(seed?: number) {
    const timeOfDayMs = seed === undefined ? 0 : hashOf(seed, 0) % DAY.lengthMs;
    this.epochMs = DAY.startMs + timeOfDayMs;
  }

  nowNs(): number {
    return this.#nowNs;
  }

  /** Schedules an event. */
  after(delayNs: number, action: () => void): Timer {
    const event: Event = {
      timeNs: this.#nowNs + Math.max(0, Math.round(delayNs)),
      sequence: this.#sequence++,
      action,
    };
    this.#queue.push(event);
    return {
      cancel: () => {
        event.action = null;
      },
    };
  }

  /**
   * Runs events synchronously, for a harness that never awaits: for `durationNs`, or until
   * `isDone`.
   */
  advance(durationNs: number, isDone: () => boolean = () => false): void {
    const endNs = this.#nowNs + durationNs;
    while (!isDone()) {
      const event = this.#queue.peek();
      if (event === undefined || event.timeNs > endNs) {
        this.#nowNs = endNs;
        return;
      }
      this.#queue.pop();
      this.#run(event);
    }
  }

  sleep(durationMs: number): Promise<void> {
    return this.wait((done) => {
      this.after(durationMs * NS_PER_MS, () => done());
    });
  }

  /**
   * Lets time pass until `done` is called for the first time.
   *
   * @param begin schedules the events that lead to that call
   */
  wait<T>(begin: (done: (value: T) => void) => void): Promise<T> {
    if (this.#failure !== null) return Promise.reject(this.#failure.error);
    this.#waits += 1;
    if (!this.#isRunning) {
      this.#isRunning = true;
      setImmediate(this.#runAll);
    }
    return new Promise((resolve, reject) => {
      let isDone = false;
      this.#rejections.add(reject);
      begin((value) => {
        if (isDone) return;
        isDone = true;
        this.#rejections.delete(reject);
        this.#waits -= 1;
        this.#isHarnessAwake = true;
        resolve(value);
      });
    });
  }

  /**
   * If an event throws, nobody else can catch the error. So all waits fail with it, and time stops.
   */
  readonly #runAll = (): void => {
    try {
      this.#runEvents();
    } catch (error) {
      this.#failure = { error };
      for (const reject of this.#rejections) reject(error);
    }
  };

  /**
   * A tick that a microtask asks for runs after all other microtasks, like an immediate. It saves a
   * turn of the event loop, but timers and signals of the real process need one now and then.
   */
  #continueAfterMicrotasks(): void {
    this.#wakeUps += 1;
    if (this.#wakeUps % WAKE_UPS_PER_TURN === 0) setImmediate(this.#runAll);
    else void Promise.resolve().then(() => process.nextTick(this.#runAll));
  }

  #run(event: Event): void {
    if (event.action === null) return;
    this.#nowNs = event.timeNs;
    event.action();
  }

  #runEvents(): void {
    while (this.#waits > 0) {
      const event = this.#queue.pop();
      if (event === undefined)
        throw new Error('the harness waits for something that will never happen');
      this.#run(event);
      if (this.#isHarnessAwake) {
        this.#isHarnessAwake = false;
        this.#continueAfterMicrotasks();
        return;
      }
    }
    this.#isRunning = false;
  }
}
