import type { Pair } from '../../contract/pairs.ts';
import type { Until } from '../faults/fault-type.ts';
import type { Body } from '../faults/list.ts';
import { getKind, isRequest } from '../faults/list.ts';
import type { Step } from '../scenario/scenario.ts';
import { faultActions, withRepeated } from '../scenario/scenario.ts';

/** A few faults that belong together, with the load of the clients. */
export interface Chain {
  readonly steps: readonly Step[];
  readonly tries: readonly PairTry[];
  /** A guess, because real nodes take their own time. */
  readonly lengthMs: number;
}

/** A pair has taken effect if all these faults had one: its own, and the one that brings about its event. */
interface PairTry extends Pair {
  readonly ids: readonly string[];
}

/** How many election timeouts a step waits for an event. */
export const PATIENCE = 6;
/** In a shorter time, the effect of a fault cannot be measured. */
export const MIN_FAULT_MS = 300;

/** Writes down one chain as the steps of a scenario. */
export class Script {
  /** A fault that is not listed here counts as one at any time. */
  readonly tries: PairTry[] = [];
  readonly #name: string;
  #steps: Step[] = [];
  #faults = 0;

  /** @param number of the chain in its run. The ids of its faults begin with it: `c3f1` */
  constructor(number: number) {
    this.#name = `c${number}`;
  }

  add(step: Step): void {
    this.#steps.push(step);
  }

  /**
   * Begins a fault, and returns its id. The next step does not wait for the answer to a request, because
   * that step may be what the answer needs.
   *
   * @param forMs default: until it is healed
   */
  begin(fault: Body, forMs?: number, until?: Until): string {
    const id = `${this.#name}f${++this.#faults}`;
    const length = {
      ...(forMs && { forMs: Math.max(MIN_FAULT_MS, forMs) }),
      ...(until && { until }),
    };
    this.add({
      ...(isRequest(fault) && { isInBackground: true }),
      action: { type: 'fault', id, fault, ...length },
    });
    return id;
  }

  /** The next step waits until the nodes of the fault answer again. */
  heal(id: string): void {
    this.add({ action: { type: 'heal', what: id } });
  }

  /** Makes a sequence of all that `write` adds. The next step waits for the end of its faults, unless it is in the background. */
  group<T>(write: () => T, step: Step = {}): T {
    const outer = this.#steps;
    this.#steps = [];
    const result = write();
    this.#steps = [...outer, { ...step, action: { type: 'sequence', steps: this.#steps } }];
    return result;
  }

  finish(): Chain {
    const others = faultActions({ steps: this.#steps })
      .filter(({ id }) => !this.tries.some(({ ids }) => ids.at(-1) === id))
      .map(
        ({ id, fault }): PairTry => ({
          event: fault.kind === 'ambush' ? 'rare disk call' : 'any time',
          kind: getKind(fault),
          ids: [id],
        }),
      );
    return {
      steps: this.#steps,
      tries: [...this.tries, ...others],
      lengthMs: guessLengthMs(this.#steps),
    };
  }
}

/** Takes half of each limit, and lets faults follow each other, which leaves time for the starts of nodes. */
function guessLengthMs(steps: readonly Step[]): number {
  const all = withRepeated(steps);
  const healed = all.flatMap(({ action }) => (action?.type === 'heal' ? action.what : []));
  return all.reduce((sum, { waitMs = 0, limitMs = 0, action }) => {
    const { forMs = 0, until } =
      action?.type === 'fault' && !healed.includes(action.id) ? action : {};
    return sum + waitMs + limitMs / 2 + (until ? forMs / 2 : forMs);
  }, 0);
}
