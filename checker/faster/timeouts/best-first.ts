import type { Json } from '../../core/history/event.ts';
import type { Operation } from '../../core/history/operation.ts';
import type { Model } from '../../core/models/model.ts';
import type { Memory } from '../../memory.ts';
import { type Positions, type TimeoutSearchConfiguration, Visited } from './configurations.ts';
import { Echoes } from './echoes.ts';
import { Moves } from './moves.ts';
import type { Schedule } from './schedule.ts';

/**
 * - `dive`: go on from the configuration that has got furthest. This finds an order quickly.
 * - `sweep`: finish each mark before the next. This proves that there is none, in little memory.
 */
type Strategy = 'dive' | 'sweep';

/** `gave up`: the memory ran out, or a dive would need a configuration that it has forgotten. */
type Status = 'running' | 'found' | 'refuted' | 'gave up';

/** What a read adds to the score from when it is explained until it is due. A mark adds 1. */
const READ_SCORE = 3;
/** What an info operation right at its timeout takes from the score. */
const COST = 4;
/** The cost rises by `COST` whenever the lateness, counted in this many marks, doubles. */
const MARKS_PER_LATENESS = 4;
/** A dive forgets what is this many marks behind the furthest configuration. */
const HORIZON = 1024;
/** A sweep sorts the configurations of a mark by their costs, up to this one. */
const MAX_SWEEP_COST = 63;

/** A configuration, and the moves that have not been tried from it. */
interface Choice {
  readonly from: TimeoutSearchConfiguration;
  /** What the info operations have cost since the order last set a record. */
  readonly cost: number;
  /** The next operation to try: -1 is the one that is due, others are indexes into `pending`. */
  next: number;
  /** The info operations to try after those. */
  unused: Positions;
}

/**
 * Searches for an order in which info operations take effect soon after their timeouts, or
 * never, as they do in real stores.
 *
 * An order scores for the marks that it has passed and the reads that it explains. Each info
 * operation in it has a cost, which grows with its lateness, unless an answer shows its effect (see
 * `Echoes`). The search goes on from the best order, like the stack algorithm for sequential
 * decoding (Jelinek 1969). So where it is stuck, it widens by itself: it goes back further, and
 * tries more and older info operations. Costs only decide what is tried first; they exclude no
 * order.
 */
export class BestFirstSearch {
  status: Status = 'running';
  readonly #schedule: Schedule;
  readonly #strategy: Strategy;
  readonly #moves: Moves;
  readonly #visited: Visited;
  readonly #echoes: Echoes | null;
  /** A stack of choices for each priority, so that the search is depth-first among equals. */
  readonly #queue = new Map<number, Choice[]>();
  #topPriority = Number.NEGATIVE_INFINITY;
  /** Lower marks and priorities are forgotten. */
  #minMark = 0;
  #minPriority: number;
  #hasDroppedChoices = false;
  #furthest: TimeoutSearchConfiguration;
  #tries = 0;
  #stepsAtRecord = 0;

  /** @param starts the states from which an order may begin; at least one */
  constructor(
    schedule: Schedule,
    model: Model,
    starts: readonly Json[],
    memory: Memory,
    strategy: Strategy,
  ) {
    this.#schedule = schedule;
    this.#strategy = strategy;
    this.#moves = new Moves(schedule, model);
    this.#visited = new Visited(model, memory);
    this.#echoes = strategy === 'dive' ? new Echoes(schedule) : null;
    this.#minPriority = strategy === 'dive' ? -HORIZON : Number.NEGATIVE_INFINITY;
    const roots = starts.map((state) => this.#moves.begin(state));
    this.#furthest = roots[0] as TimeoutSearchConfiguration;
    for (const root of roots) if (this.status === 'running') this.#enter(root, 0);
  }

  /** The work so far. Unlike time, it is the same on every machine. */
  get steps(): number {
    return this.#tries + this.#moves.steps;
  }

  /** The work since an order last got further than all before it. */
  get stepsStuck(): number {
    return this.steps - this.#stepsAtRecord;
  }

  get marksPassed(): number {
    return this.#furthest.mark;
  }

  /** The order that has got furthest, as operation ids. */
  get order(): number[] {
    const ids: number[] = [];
    for (let cell = this.#furthest.order; cell !== null; cell = cell.rest) {
      ids.push((this.#schedule.operations[cell.first] as Operation).id);
    }
    return ids.reverse();
  }

  /** The first answer that `order` does not explain. Null if it explains all. */
  get stuckAt(): Operation | null {
    const { operations, due, numbers } = this.#schedule;
    const { mark, pending } = this.#furthest;
    let position = due.subarray(mark).find((position) => pending.includes(position));
    if (position === undefined) return null;
    // An answer with a lower number has to come first, so that one is in the way.
    for (const other of pending) {
      if ((numbers[other] as number) < (numbers[position] as number)) position = other;
    }
    return operations[position] as Operation;
  }

  /** Runs until the search ends, or `steps` reaches the limit. */
  runUntil(maxSteps: number): Status {
    while (this.status === 'running' && this.steps < maxSteps) {
      const choice = this.#pop();
      if (choice === undefined) this.#end(this.#hasDroppedChoices ? 'gave up' : 'refuted');
      else this.#tryNext(choice);
    }
    return this.status;
  }

  abandon(): void {
    if (this.status === 'running') this.#end('gave up');
  }

  #tryNext(choice: Choice): void {
    const { from, cost, unused } = choice;
    this.#tries += 1;
    const found = choice.next < from.pending.length ? this.#tryAnswered(choice) : null;
    if (found === null) choice.unused = unused?.rest ?? null;
    if (choice.next < from.pending.length || choice.unused !== null) this.#push(choice);
    if (found !== null) {
      for (const next of found) if (this.status === 'running') this.#enter(next, cost);
    } else if (unused !== null) {
      const next = this.#moves.apply(from, unused.first);
      if (next === null) return;
      const isSeen = this.#echoes?.isSeenSoon(from, next.state) === true;
      this.#enter(next, cost + (isSeen ? 0 : this.#price(unused.first, from.mark)));
    }
  }

  /**
   * Tries answered operations until one can take effect. If a read is waiting, goes on until one
   * explains a read: a write that comes too early dooms the read, which shows only much later.
   */
  #tryAnswered(choice: Choice): TimeoutSearchConfiguration[] {
    const { operations, due, isPure } = this.#schedule;
    const { from } = choice;
    const required = due[from.mark] as number;
    const reads = from.pending.filter((position) => isPure[position] === 1);
    const cause = choice.next < 0 ? this.#moves.findNextCause(from) : -1;
    // An info operation that is known to come next costs nothing.
    const afterCause = cause < 0 ? null : this.#moves.apply(from, cause);
    const found = afterCause === null ? [] : [afterCause];
    while (choice.next < from.pending.length) {
      const position = choice.next < 0 ? required : (from.pending[choice.next] as number);
      const isRepeated = choice.next >= 0 && position === required;
      choice.next += 1;
      if (isRepeated || isPure[position] === 1) continue;
      const isInfo = operations[position]?.outcome === 'info';
      const next = isInfo ? this.#moves.expire(from) : this.#moves.apply(from, position);
      if (next === null) continue;
      found.push(next);
      if (!reads.every((read) => next.pending.includes(read)) || reads.length === 0) break;
    }
    return found;
  }

  #enter(from: TimeoutSearchConfiguration, cost: number): void {
    const isRecord = from.mark > this.#furthest.mark;
    if (isRecord) {
      this.#furthest = from;
      this.#stepsAtRecord = this.steps;
    }
    if (from.mark === this.#schedule.due.length) return this.#end('found');
    if (isRecord && this.#strategy === 'dive') {
      this.#forgetMarks(from.mark - HORIZON);
      this.#dropChoices(from.mark - HORIZON);
    }
    // A record clears the cost. Otherwise many timeouts would outweigh the progress between them.
    const choice = { from, cost: isRecord ? 0 : cost, next: -1, unused: from.unused };
    if (this.#visited.add(from)) this.#push(choice);
    if (this.#visited.isFull) this.#end('gave up');
  }

  #price(info: number, mark: number): number {
    const lateness = Math.max(0, mark - (this.#schedule.timeoutMarks.get(info) as number));
    return Math.round(COST * (1 + Math.log2(1 + lateness / MARKS_PER_LATENESS)));
  }

  /** The priority of the next move of a choice. */
  #prioritize({ from, cost, next, unused }: Choice): number {
    const isInfo = next >= from.pending.length && unused !== null;
    const total = cost + (isInfo ? this.#price(unused.first, from.mark) : 0);
    if (this.#strategy === 'dive') return score(from) - total;
    return -(from.mark * (MAX_SWEEP_COST + 1) + Math.min(total, MAX_SWEEP_COST));
  }

  #push(choice: Choice): void {
    const priority = this.#prioritize(choice);
    if (priority < this.#minPriority) {
      this.#hasDroppedChoices = true;
      return;
    }
    const stack = this.#queue.get(priority);
    if (stack === undefined) this.#queue.set(priority, [choice]);
    else stack.push(choice);
    this.#topPriority = Math.max(this.#topPriority, priority);
  }

  #pop(): Choice | undefined {
    for (; this.#queue.size > 0; this.#topPriority--) {
      const choice = this.#queue.get(this.#topPriority)?.pop();
      if (choice === undefined) this.#queue.delete(this.#topPriority);
      else {
        if (this.#strategy === 'sweep') this.#forgetMarks(choice.from.mark);
        return choice;
      }
    }
    return undefined;
  }

  #forgetMarks(minMark: number): void {
    for (; this.#minMark < minMark; this.#minMark++) this.#visited.forget(this.#minMark);
  }

  #dropChoices(minPriority: number): void {
    for (; this.#minPriority < minPriority; this.#minPriority++) {
      this.#hasDroppedChoices ||= (this.#queue.get(this.#minPriority)?.length ?? 0) > 0;
      this.#queue.delete(this.#minPriority);
    }
  }

  #end(status: Status): void {
    this.status = status;
    this.#visited.clear();
    this.#queue.clear();
  }
}

function score({ mark, earlyReads }: TimeoutSearchConfiguration): number {
  return mark + READ_SCORE * earlyReads;
}
