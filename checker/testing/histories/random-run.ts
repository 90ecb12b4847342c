import fc from 'fast-check';
import type { HistoryEvent, Json } from '../../core/history/event.ts';
import { Chance } from './chance.ts';
import type { Invocation, OperationStyle } from './invocation.ts';
import { type ModelTest, testOf } from './model-tests.ts';
import type { Answer } from './spec.ts';
import { drawWrongAnswer } from './wrong-answer.ts';

/** The parameters of a random history. */
export interface RunPlan {
  readonly model: string;
  readonly operations: number;
  readonly clients: number;
  /** The number of objects, with the keys `k0`, `k1` and so on. Default: one, without a key. */
  readonly keys?: number;
  /** The percentage of operations that crash. */
  readonly crashes: number;
  /** The percentage of answers that are wrong. */
  readonly wrongAnswers: number;
  /** The percentage of events that have the same time as the previous event. */
  readonly equalTimes: number;
  /** Whether the events have times. */
  readonly timed: boolean;
  /**
   * Whether the history is merged from several recorders. If so, events with equal times count as
   * concurrent.
   */
  readonly merged?: boolean;
  readonly style: OperationStyle;
  /** The store and its operations. Default: those in the model's `testing.ts`. */
  readonly test?: ModelTest;
}

/** One object of the simulated store. */
interface StoredObject {
  readonly key: string | null;
  /** The object's current state, as JSON text. */
  state: string;
  /** Every state that the object has had. Wrong answers are generated from these states. */
  readonly states: string[];
}

/** An operation that a simulated client has called. */
interface OpenOperation {
  readonly process: number;
  readonly object: StoredObject;
  readonly invocation: Invocation;
}

/** One simulated client. */
interface Client {
  process: number;
  open: OpenOperation | null;
  /** The answer to the client's pending operation; null until that operation takes effect. */
  answer: Answer | null;
  willCrash: boolean;
  /** The name (`f`) of the client's last successful operation. */
  last: string | null;
}

/** Draws the parameters of a small history, to cover many different cases. */
export function smallPlan(model: string, chance: Chance, maxOperations = 8): RunPlan {
  return {
    model,
    operations: 2 + chance.int(maxOperations - 1),
    clients: 1 + chance.int(4),
    crashes: chance.pick([0, 0, 10, 30]),
    wrongAnswers: chance.pick([0, 10, 25]),
    equalTimes: chance.pick([0, 30, 60]),
    timed: chance.percent(80),
    merged: chance.percent(50),
    style: {
      unique: chance.percent(75),
      reads: chance.percent(50),
      removes: chance.percent(60),
      delta: chance.pick([1, 1, 1, 2, -1, null]),
    },
  };
}

/** Draws the parameters of a small history of up to three registers. */
export function registersPlan(chance: Chance, maxOperations = 7): RunPlan {
  const plan = smallPlan('cas-register', chance, maxOperations);
  const keys = chance.pick([0, 1, 1, 1, 2, 3]);
  return { ...plan, wrongAnswers: chance.pick([0, 25, 40]), ...(keys !== 0 && { keys }) };
}

/** Small histories of up to three registers, for tests that use fast-check. */
export function randomHistory(maxOperations = 7): fc.Arbitrary<HistoryEvent[]> {
  return fc.noShrink(fc.noBias(fc.integer())).map((seed) => {
    const chance = new Chance(seed);
    return randomRun(registersPlan(chance, maxOperations), chance);
  });
}

/** Returns the parameters of a linearizable history of one register, in which cas often fails. */
export function busyRegisterPlan(operations: number, clients: number, crashes: number): RunPlan {
  const style = { unique: true, reads: false, removes: false, delta: null };
  const faultless = { wrongAnswers: 0, equalTimes: 0, timed: true };
  return { model: 'cas-register', keys: 1, operations, clients, crashes, style, ...faultless };
}

/**
 * Simulates clients that use a store, and records their history. An operation takes effect
 * between its call and its return. One that crashes may take effect later or never. Some answers
 * are wrong on purpose.
 */
export function randomRun(plan: RunPlan, chance: Chance): HistoryEvent[] {
  return [...generateEvents(plan, chance)];
}

/** Like `randomRun`, without keeping the history in memory. */
export function generateEvents(plan: RunPlan, chance: Chance): Iterable<HistoryEvent> {
  return new Simulation(plan, chance).run();
}

/** Lets random clients work on correct objects, and records their history. */
class Simulation {
  readonly #plan: RunPlan;
  readonly #chance: Chance;
  readonly #test: ModelTest;
  readonly #clients: Client[];
  readonly #objects: readonly StoredObject[];
  /** Info operations that may still take effect. */
  readonly #late: OpenOperation[] = [];
  #events = 0;
  #time = 0;
  #called = 0;
  #processes: number;

  constructor(plan: RunPlan, chance: Chance) {
    this.#plan = plan;
    this.#chance = chance;
    this.#test = plan.test ?? testOf(plan.model);
    this.#processes = plan.clients;
    this.#clients = Array.from({ length: plan.clients }, (_, process) => idle(process));
    this.#objects = Array.from({ length: plan.keys ?? 1 }, (_, key) => {
      return { key: plan.keys === undefined ? null : `k${key}`, state: 'null', states: ['null'] };
    });
  }

  *run(): Generator<HistoryEvent> {
    const maxSteps = this.#plan.operations * 20;
    for (let step = 0; step < maxSteps; step++) {
      const isOver = this.#called === this.#plan.operations;
      const active = isOver ? this.#clients.filter(({ open }) => open !== null) : this.#clients;
      if (active.length === 0) return;
      const client = this.#chance.pick(active);
      if (this.#late.length > 0 && this.#chance.percent(20)) this.#takeLateEffect();
      if (client.open === null) yield this.#invoke(client);
      else if (client.answer === null && !client.willCrash) this.#takeEffect(client, client.open);
      else yield this.#complete(client, client.open);
    }
  }

  #invoke(client: Client): HistoryEvent {
    const { style, crashes, keys } = this.#plan;
    const chance = this.#chance;
    const object = this.#objects[keys === undefined ? 0 : chance.int(keys)] as StoredObject;
    const context = { chance, style, fresh: this.#called, state: object.state, last: client.last };
    const invocation = this.#test.draw(context);
    this.#called += 1;
    client.open = { process: client.process, object, invocation };
    client.willCrash = chance.percent(crashes);
    return this.#record(client.open, 'invoke');
  }

  #takeEffect(client: Client, open: OpenOperation): void {
    const answer = this.#answer(open);
    // Simulate blocking: an operation that would fail, such as acquiring a held lock, usually waits
    // and tries again later. A cas never waits.
    const isRefused = answer.outcome !== 'ok' && open.invocation.f !== 'cas';
    if (isRefused && !this.#chance.percent(20 + this.#plan.wrongAnswers)) return;
    client.answer = answer;
    this.#change(open.object, answer.state);
  }

  #takeLateEffect(): void {
    const [late] = this.#late.splice(this.#chance.int(this.#late.length), 1);
    if (late !== undefined) this.#change(late.object, this.#answer(late).state);
  }

  #answer({ process, object, invocation }: OpenOperation): Answer {
    return this.#test.spec(object.state, { process, input: null, ...invocation });
  }

  #complete(client: Client, open: OpenOperation): HistoryEvent {
    const { answer: right, process, willCrash } = client;
    const { invocation, object } = open;
    client.open = null;
    client.answer = null;
    if (willCrash || right === null) {
      const event = this.#record(open, 'info');
      if (this.#chance.percent(50)) this.#late.push(open);
      client.process = this.#processes++;
      client.last = null;
      return event;
    }
    const answer = this.#chance.percent(this.#plan.wrongAnswers)
      ? drawWrongAnswer(right, invocation, process, this.#test, object.states, this.#chance)
      : right;
    if (answer.error !== undefined && this.#chance.percent(30)) {
      return this.#record(open, 'fail', invocation.input, answer.error);
    }
    client.last = answer.outcome === 'ok' ? invocation.f : client.last;
    const seen = answer.seen === null ? invocation.input : (JSON.parse(answer.seen) as Json);
    const type = answer.outcome === 'ok' ? 'ok' : 'fail';
    return this.#record(open, type, seen, answer.outcome === 'mismatch' ? 'mismatch' : null);
  }

  #change(object: StoredObject, state: string): void {
    if (state === object.state) return;
    object.state = state;
    if (this.#plan.wrongAnswers > 0) object.states.push(state);
  }

  #record(
    { process, object, invocation }: OpenOperation,
    type: HistoryEvent['type'],
    value: Json | undefined = invocation.input,
    error: string | null = null,
  ): HistoryEvent {
    if (!this.#chance.percent(this.#plan.equalTimes)) this.#time += 1;
    const index = this.#events++;
    return {
      index,
      ...(this.#plan.timed && { time: this.#time }),
      ...(this.#plan.merged === true && { recorder: index % 2 }),
      process,
      type,
      f: invocation.f,
      ...(object.key !== null && { key: object.key }),
      ...(value !== undefined && { value }),
      ...(error !== null && { error }),
    };
  }
}

function idle(process: number): Client {
  return { process, open: null, answer: null, willCrash: false, last: null };
}
