import { isList, nameOf } from '../../../core/history/json.ts';
import type { Operation } from '../../../core/history/operation.ts';
import type { Extras } from '../../../core/history/paired.ts';
import { valueText } from '../../../core/history/text.ts';
import { type Context, describeEnd } from '../guarantee-model.ts';
import type { KafkaLog, Position } from './log.ts';
import type { KafkaStep, PolledMessage, Send } from './steps.ts';

/** The last offset that a client has reached in a key. */
interface Mark {
  readonly offset: number;
  /** Missing if the client chose to begin after this offset. */
  readonly by?: Operation;
}

/** Follows one process: its sends must go forward, and so must its polls, without skipping. */
export class KafkaProcess {
  readonly #logOf: (key: string) => KafkaLog;
  readonly #context: Context;
  readonly #sent = new Map<string, Position>();
  readonly #polled = new Map<string, Mark>();
  /** A rebalance can move a subscribed consumer between any two operations. */
  #isSubscribed = false;

  constructor(logOf: (key: string) => KafkaLog, context: Context) {
    this.#logOf = logOf;
    this.#context = context;
  }

  /** Call this for each operation of the process, in order. */
  follow(operation: Operation, steps: readonly KafkaStep[]): void {
    const { id, f, input, outcome } = operation;
    if ((f === 'assign' || f === 'subscribe') && outcome !== 'fail') {
      const seeks = this.#context.extras?.get(id)?.['seek-to-beginning?'];
      const kept = new Set(f === 'assign' && !seeks && isList(input) ? input.map(nameOf) : []);
      for (const key of this.#polled.keys()) if (!kept.has(key)) this.#polled.delete(key);
      this.#isSubscribed = f === 'subscribe';
    }
    for (const step of steps) if (step.f === 'send') this.#followSend(operation, step);
    const marks = this.#followPolls(operation, steps);
    if (outcome === 'ok' && !this.#isSubscribed)
      for (const [key, mark] of marks) this.#polled.set(key, mark);
    // An abort rewinds the consumer. But nobody knows how far a poll without an answer got.
    if (f === 'poll' && outcome !== 'ok' && marks.size === 0) this.#polled.clear();
  }

  #followSend(operation: Operation, { key, value }: Send): void {
    const log = this.#logOf(key);
    const position = log.find(value)?.position;
    if (position === undefined || operation.outcome === 'fail') return;
    const last = this.#sent.get(key);
    this.#sent.set(key, position);
    if (last === undefined || last.offset <= position.offset) return;
    const contradicts = [last.message.send, last.shownBy, position.shownBy];
    this.#context.report('nonmonotonic send', operation, contradicts, () => {
      const [first, second] = [last.message.value, value].map(valueText);
      const sent = `${this.#context.who(operation)} sent ${first} and then ${second} to ${log.name}`;
      return `${sent}, but they have the offsets ${last.offset} and ${position.offset}`;
    });
  }

  /** Returns how far the polls of an operation moved the consumer in each key. */
  #followPolls(operation: Operation, steps: readonly KafkaStep[]): Map<string, Mark> {
    const marks = new Map<string, Mark>();
    const rebalanced = listRebalancedKeys(this.#context.extras?.get(operation.id));
    for (const { from, entries } of steps.filter((step) => step.f === 'poll')) {
      for (const [key, some] of entries) {
        const start = from?.get(key);
        let last = from === null ? (marks.get(key) ?? this.#polled.get(key)) : undefined;
        if (start !== undefined) last = { offset: start - 1 };
        for (const entry of some) {
          if (last !== undefined && !rebalanced.has(key))
            this.#compare(operation, this.#logOf(key), last, entry);
          last = { offset: entry[0], by: operation };
          if (from === null) marks.set(key, last);
        }
      }
    }
    return marks;
  }

  #compare(operation: Operation, log: KafkaLog, last: Mark, [offset]: PolledMessage): void {
    const skipped = log.findBetween(last.offset, offset);
    if (offset > last.offset && skipped === undefined) return;
    const { who, report } = this.#context;
    const earlier = last.by === undefined ? [] : [last.by];
    const polled = () => {
      const before =
        last.by === undefined
          ? `in a poll from offset ${last.offset + 1}`
          : `right after offset ${last.offset}`;
      return `${who(operation)} polled offset ${offset} of ${log.name} ${describeEnd(operation, this.#context)}, ${before}`;
    };
    if (skipped === undefined) report('nonmonotonic poll', operation, earlier, polled);
    else {
      const explain = () => `${polled()}, but ${log.describe(skipped)}`;
      report('skipped message', operation, [...earlier, skipped.shownBy], explain);
    }
  }
}

/** Jepsen records the rebalances during an operation as `:rebalance-log [{:keys [1 2]}]`. */
function listRebalancedKeys({ 'rebalance-log': log }: Extras = {}): Set<string> {
  const keys = (isList(log) ? log : []).flatMap(
    (entry) => Object(entry)[':keys'] ?? Object(entry).keys,
  );
  return new Set(keys.map(nameOf));
}
