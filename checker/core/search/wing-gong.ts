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
 * It keeps its own stack, so that `Search` can pause it after any step.
 */
export class WingGong {
  /** If set, it chooses the info operations. Otherwise they are tried like all others. */
  inserter: InfoInserter | null = null;
  readonly #current: SearchConfiguration;
  readonly #steps: Steps;
  readonly #visited: ConfigurationSet;
  readonly #furthest: FurthestOrder;
  readonly #stack: Frame[] = [];
  /** The state after the operation that was just linearized. NONE once that has been entered. */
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
    if (this.#state !== NONE) return this.#enter(this.#state);
    const frame = this.#stack[this.#stack.length - 1];
    if (frame === undefined) return 'exhausted';
    const next = this.#linearizeNext(frame);
    if (next === NONE) {
      this.#furthest.update(this.#current);
      this.#stack.pop();
      this.#backtrack();
    } else if (next !== PAUSED) this.#state = next;
    return 'running';
  }

  /** Passes the returns that are explained, and goes on from there unless it has been there. */
  #enter(state: number): StepResult {
    const current = this.#current;
    const hasChoice = this.#steps.takeForced(state);
    if (current.isFinished) return 'found';
    if (!hasChoice) return 'running';
    this.#state = NONE;
    const answer = this.#steps.nextAnswer;
    if (!this.#steps.canReach(state, answer)) this.#furthest.update(current);
    else if (this.#visited.add(current.event, state, current.mask)) {
      this.#stack.push(new Frame(state, current.trail.length, answer));
      return 'entered';
    }
    this.#backtrack();
    return 'running';
  }

  /** Linearizes the next pending operation that the model accepts. Returns the state, or NONE. */
  #linearizeNext(frame: Frame): number {
    const { inserter } = this;
    this.#steps.spent += 1;
    for (;;) {
      const operation = this.#steps.pickCandidate(frame, inserter === null);
      if (operation === NONE) return inserter?.insertNext(frame) ?? NONE;
      const next = this.#steps.take(frame.state, operation, frame.answer);
      if (next !== NONE) return next;
    }
  }

  /** Takes back all that was linearized since the configuration on top of the stack. */
  #backtrack(): void {
    const length = this.#stack[this.#stack.length - 1]?.trail ?? 0;
    this.#current.undoTo(length);
    this.#furthest.undoTo(length);
  }

  /** Goes to the beginning of the history, where the object has this state. */
  beginWith(state: number): void {
    this.dropStack();
    this.#backtrack();
    this.#state = state;
  }

  dropStack(): void {
    this.#stack.length = 0;
  }
}
