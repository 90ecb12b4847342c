import type { Operation } from '../../history/operation.ts';
import { valueText } from '../../history/text.ts';
import type { Context } from '../guarantee-model.ts';
import type { Log } from './log.ts';
import type { Entry, Poll, Send, Step } from './steps.ts';

/** The last offset that a client has reached in a key. */
interface Mark {
  readonly offset: number;
  /** Missing if the client chose to begin after this offset. */
  readonly by?: Operation;
}

/** Follows one process: its sends must go forward, and so must its polls, without skipping. */
export class Client {
  readonly #logOf: (key: string) => Log;
  readonly #context: Context;
  readonly #sent = new Map<string, Required<Mark>>();
  readonly #polled = new Map<string, Mark>();
  /** A rebalance can move a subscribed consumer between any two polls. */
  #isSubscribed = false;

  constructor(logOf: (key: string) => Log, context: Context) {
    this.#logOf = logOf;
    this.#context = context;
  }

  /** Call this for each operation of the process, in order. */
  follow(operation: Operation, steps: readonly Step[]): void {
    const { f, outcome } = operation;
    if (f === 'subscribe') this.#isSubscribed = true;
    if (f === 'assign' && outcome === 'ok') this.#isSubscribed = false;
    // An assign may seek, and nobody knows how far a poll without an answer got.
    const isLost = outcome !== 'ok' && steps.some((step) => step.f === 'poll');
    if (f === 'assign' || f === 'subscribe' || isLost) this.#polled.clear();
    for (const step of steps) {
      if (step.f === 'send') this.#followSend(operation, step);
      else this.#followPoll(operation, step);
    }
  }

  #followSend(operation: Operation, { key, value, offset }: Send): void {
    if (offset === null) return;
    const { who, when, report } = this.#context;
    const last = this.#sent.get(key);
    this.#sent.set(key, { offset, by: operation });
    if (last === undefined || last.offset <= offset) return;
    report('nonmonotonic send', operation, [last.by], () => {
      const sent = `${who(operation)} sent ${valueText(value)} at offset ${offset} of ${this.#logOf(key).name}`;
      return `${sent} at ${when(operation.returnAt)}, but an earlier send of the same client got offset ${last.offset}`;
    });
  }

  #followPoll(operation: Operation, { from, entries }: Poll): void {
    const continues = from === null && !this.#isSubscribed;
    for (const [key, some] of entries) {
      const start = from?.get(key);
      let last = continues ? this.#polled.get(key) : undefined;
      if (start !== undefined) last = { offset: start - 1 };
      for (const entry of some) {
        if (last !== undefined) this.#compare(operation, this.#logOf(key), last, entry);
        last = { offset: entry[0], by: operation };
      }
      if (continues && last !== undefined) this.#polled.set(key, last);
    }
  }

  #compare(operation: Operation, log: Log, last: Mark, [offset]: Entry): void {
    const skipped = log.findBetween(last.offset, offset);
    if (offset > last.offset && skipped === undefined) return;
    const { who, when, report } = this.#context;
    const earlier = last.by === undefined ? [] : [last.by];
    const polled = () => {
      const before =
        last.by === undefined
          ? `in a poll from offset ${last.offset + 1}`
          : `right after offset ${last.offset}`;
      return `${who(operation)} polled offset ${offset} of ${log.name} at ${when(operation.returnAt)}, ${before}`;
    };
    if (skipped === undefined) report('nonmonotonic poll', operation, earlier, polled);
    else {
      const explain = () => `${polled()}, but ${log.describe(skipped)}`;
      report('skipped message', operation, [...earlier, skipped.shownBy], explain);
    }
  }
}
