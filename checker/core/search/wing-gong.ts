import type { SearchConfiguration } from './configuration.ts';
import type { ConfigurationSet } from './configuration-set.ts';
import { Frame } from './frame.ts';
import type { FurthestOrder } from './furthest-order.ts';
import { NONE } from './prepared-operations.ts';
import { type InfoInserter, PAUSED } from './pruning/info-inserter.ts';
import type { Steps } from './steps.ts';

/**
 * `entered` a new configuration, `found` a linearization, `exhausted` all orders, or none of these.
 */
export type StepResult = 'entered' | 'found' | 'exhausted' | 'running';

/**
 * The search of Wing and Gong (1993), with Lowe's set of visited configurations (2017).
 *
 * It goes depth-first from return to return. To pass a return, it must have linearized the
 * operation that returns. Before that, it may linearize any other pending operation that the model
 * accepts. An info operation never returns, so it may be left out. A configuration is the next
 * return, the pending operations that are linearized, and the state. Each is entered only once.
 *
 * Porcupine lifts calls out of a linked list, and remembers all that it has linearized. This search
 * forgets an operation once it has passed its return, so a configuration needs only a few bits.
 * It keeps its own stack, so that `Search` can pause it after any step.
 */
export class WingGong {
  /** Chooses the info operations of a hard search. Without it, they are tried like all others. */
  inserter: InfoInserter | null = null;
  readonly #current: SearchConfiguration;
  readonly #steps: Steps;
  readonly #visited: ConfigurationSet;
  readonly #furthest: FurthestOrder;
  readonly #stack: Frame[] = [];
  /** Whether an operation was just linearized, which has led to `#state`. */
  #isGoingDown = false;
  #state = NONE;

  constructor(
    current: SearchConfiguration,
    steps: Steps,
    visited: ConfigurationSet,
    furthest: FurthestOrder,
  ) {
    this.#current = current;
    this.#steps = steps;
    this.#visited = visited;
    this.#furthest = furthest;
  }

  /** The body of the loop: goes down to the next configuration, or back up. */
  step(): StepResult {
    if (this.#isGoingDown) return this.#enter(this.#state);
    const frame = this.#stack[this.#stack.length - 1];
    if (frame === undefined) return 'exhausted';
    this.#state = this.#linearizeNext(frame);
    if (this.#state === NONE) {
      this.#furthest.update(this.#current);
      this.#stack.pop();
      return this.#backtrack();
    }
    this.#isGoingDown = this.#state !== PAUSED;
    return 'running';
  }

  /** Passes the returns that are explained, and goes on from there unless it has been there. */
  #enter(state: number): StepResult {
    const current = this.#current;
    const isPaused = this.#steps.takeForced(state);
    if (current.isFinished) return 'found';
    if (isPaused) return 'running';
    this.#isGoingDown = false;
    const { nextRead } = this.#steps;
    if (!this.#steps.canReach(state, nextRead)) {
      this.#furthest.update(current);
      return this.#backtrack();
    }
    const isNew = this.#visited.add(current.event, state, current.mask);
    if (!isNew) return this.#backtrack();
    this.#stack.push(new Frame(state, current.trail.length, nextRead));
    return 'entered';
  }

  /**
   * Linearizes the next pending operation that the model accepts (`Steps.take` asks it). Returns
   * the new state, NONE if no operation is left, or the inserter's PAUSED.
   */
  #linearizeNext(frame: Frame): number {
    const withInfo = this.inserter === null;
    this.#steps.spent += 1;
    for (;;) {
      const operation = this.#steps.pickCandidate(frame, withInfo);
      if (operation === NONE) return this.inserter?.insertNext(frame) ?? NONE;
      const next = this.#steps.take(frame.state, operation, frame.nextRead);
      if (next !== NONE) return next;
    }
  }

  /** Takes back all that was linearized since the configuration on top of the stack. */
  #backtrack(): 'running' {
    const length = this.#stack[this.#stack.length - 1]?.trailLength ?? 0;
    this.#current.undoTo(length);
    this.#furthest.undoTo(length);
    return 'running';
  }

  /** Goes to the beginning of the history, where the object has this state. */
  beginWith(state: number): void {
    this.dropStack();
    this.#backtrack();
    this.#state = state;
    this.#isGoingDown = true;
  }

  dropStack(): void {
    this.#stack.length = 0;
  }
}
