import type { NodeId } from '../../../contract/system.ts';
import type { Until } from '../../faults/fault-type.ts';
import type { Body } from '../../faults/list.ts';
import type { ConditionName } from '../../scenario/conditions.ts';
import { type ClientsAction, faultActions, type Step } from '../../scenario/scenario.ts';
import type { FaultGroup, Part } from '../fault-group.ts';
import type { DrawOptions } from '../options.ts';

/** A sequence takes the time that it needs. The schedule plans so many election timeouts for it. */
const PLANNED_ELECTIONS = 6;
/** A store that does not get on gets the next step after so many. */
const PATIENCE_ELECTIONS = 6;

/** What clients do for a while. */
const LOADS = {
  usual: {},
  /** Few clients reach this rate, so each works without a pause. */
  burst: { rate: 1000 },
  flood: { scouts: 0, rate: 1000, readers: 0, writers: 100 },
  /** So few writes that a node which misses them catches up from the log. */
  trickle: { scouts: 0, rate: 100, readers: 0, writers: 100 },
  /** Nothing overwrites what a node has lost, or makes it sync. */
  reads: { scouts: 0, rate: 50, readers: 100, writers: 0 },
  /** Reads all keys in use within a moment. */
  audit: { scouts: 0, rate: 400, readers: 100, writers: 0 },
  idle: { rate: 0 },
} as const satisfies Record<string, Omit<ClientsAction, 'type'>>;

/** Writes down the steps of one sequence. All times are in election timeouts. */
export class Script {
  readonly #options: DrawOptions;
  readonly #steps: Step[] = [];
  #faults = 0;

  constructor(options: DrawOptions) {
    this.#options = options;
  }

  /** Begins a fault, which lasts until `heal` gets the result, or the sequence ends. */
  begin(fault: Body): string {
    const id = this.#makeId();
    this.#steps.push({ action: { type: 'fault', id, fault } });
    return id;
  }

  /** The next step waits until its nodes answer again. */
  heal(id: string): void {
    this.#steps.push({ action: { type: 'heal', what: id } });
  }

  /** Has a fault from its beginning to its end. */
  play(fault: Body, elections: number, until?: Until): void {
    const length = { forMs: this.#toMs(elections), ...(until && { until }) };
    const action = { type: 'fault', id: this.#makeId(), ...length, fault } as const;
    this.#steps.push({ action: { type: 'sequence', steps: [{ action }] } });
  }

  wait(elections: number): void {
    if (elections > 0) this.#steps.push({ waitMs: this.#toMs(elections) });
  }

  waitUntil(waitUntil: ConditionName): void {
    this.#steps.push({ waitUntil, limitMs: this.#toMs(PATIENCE_ELECTIONS) });
  }

  /**
   * Leaves out what the user or the workload does not allow.
   *
   * @param avoided a node to which clients send nothing
   */
  steer(load: keyof typeof LOADS, avoided?: NodeId): void {
    const { usual, mayChangeRate, mayChangeMix } = this.#options.clients ?? {};
    const { rate, ...mix } = { rate: undefined, ...LOADS[load] };
    const changes = {
      ...(mayChangeRate && rate !== undefined && { rate }),
      ...(mayChangeMix && mix),
      ...(mayChangeRate && avoided !== undefined && { avoid: { node: avoided } }),
    };
    this.#steps.push({ action: { type: 'clients', ...usual, ...changes } });
  }

  /**
   * Adds faults that were drawn for fixed times. They keep their order and the pauses between them,
   * however long real nodes need to stop and to start.
   */
  follow(parts: readonly Part[], elections: number): void {
    const ids = new Map<Part, string>();
    const events = [
      ...parts.map((part) => ({ part, at: part.from ?? 0 })),
      ...parts.map((part) => ({ part, at: part.to ?? 1 })),
    ].sort((a, b) => a.at - b.at);
    for (const [i, { part, at }] of events.entries()) {
      this.wait((at - (events[i - 1]?.at ?? 0)) * elections);
      const id = ids.get(part);
      if (id === undefined) ids.set(part, this.begin(part.body));
      else this.heal(id);
    }
  }

  /** The sequence as an entry of a schedule. It must have a fault. */
  finish(): FaultGroup {
    const steps = this.#steps;
    const parts = faultActions({ steps }).map(({ fault }): Part => ({ body: fault }));
    const lengthMs = this.#toMs(PLANNED_ELECTIONS);
    return { parts: parts as [Part, ...Part[]], steps, minMs: lengthMs, maxMs: lengthMs };
  }

  #makeId(): string {
    this.#faults += 1;
    return `f${this.#faults}`;
  }

  #toMs(elections: number): number {
    return Math.ceil(elections * this.#options.electionTimeoutMs);
  }
}

/** Makes the ids of a sequence's faults unique in its scenario. */
export function prefixIds(steps: readonly Step[], prefix: string): readonly Step[] {
  return steps.map((step) => {
    const { action } = step;
    switch (action?.type) {
      case 'fault':
        return { ...step, action: { ...action, id: prefix + action.id } };
      case 'heal':
        return { ...step, action: { ...action, what: prefix + action.what } };
      case 'sequence':
        return { ...step, action: { ...action, steps: prefixIds(action.steps, prefix) } };
      default:
        return step;
    }
  });
}
