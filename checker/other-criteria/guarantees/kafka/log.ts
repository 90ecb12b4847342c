import type { Json } from '../../../core/history/event.ts';
import { type JsonKey, jsonKey } from '../../../core/history/json.ts';
import type { Operation } from '../../../core/history/operation.ts';
import { keyText, valueText } from '../../../core/history/text.ts';
import { countLeading } from '../../../count-leading.ts';
import { type Context, describeEnd, describeFailedWrite } from '../guarantee-model.ts';
import type { PolledMessage } from './steps.ts';

/** One value that was sent to a log, and what the answers showed about it. */
export interface KafkaMessage {
  readonly value: Json;
  readonly send: Operation;
  /** The first offset that an answer showed for it. */
  position?: Position;
  /** Whether an `ok` poll returned it. */
  isPolled: boolean;
}

/** An answer that shows a message at an offset. */
export interface Position {
  readonly offset: number;
  readonly message: KafkaMessage;
  readonly shownBy: Operation;
}

/** The log of one key, as far as the answers show it. Offsets may have gaps. */
export class KafkaLog {
  /** The key, for sentences. */
  readonly name: string;
  readonly #context: Context;
  readonly #messages = new Map<JsonKey, KafkaMessage>();
  readonly #positions = new Map<number, Position>();
  #sorted: readonly Position[] | null = null;

  constructor(key: string, context: Context) {
    this.name = keyText(key);
    this.#context = context;
  }

  get messages(): Iterable<KafkaMessage> {
    return this.#messages.values();
  }

  find(value: Json): KafkaMessage | undefined {
    return this.#messages.get(jsonKey(value));
  }

  /** Call this for all sends first. */
  addSend(value: Json, send: Operation): void {
    if (this.find(value) !== undefined) {
      const problem = `expected each message of a key to be unique, but ${valueText(value)} is sent to ${this.name} twice`;
      this.#context.refuse(send, problem);
    }
    this.#messages.set(jsonKey(value), { value, send, isPolled: false });
  }

  /** Notes the offset that a send was given, or an entry that a poll returned. */
  addAnswer([offset, value]: PolledMessage, operation: Operation, isPoll: boolean): void {
    const { who, report } = this.#context;
    const message = this.find(value);
    const saw = () =>
      `${who(operation)} ${isPoll ? 'polled' : 'sent'} ${valueText(value)} at offset ${offset} of ${this.name} ${describeEnd(operation, this.#context)}`;
    if (message === undefined || message.send.callAt > operation.returnAt) {
      report('made-up message', operation, [], () => `${saw()}, which nobody had sent`);
      return;
    }
    const { send, position: known } = message;
    if (send.outcome === 'fail' && operation.outcome === 'ok')
      report('aborted read', operation, [send], () => `${saw()}, ${describeFailedWrite(send)}`);
    if (isPoll && send === operation) {
      const explain = () => `${saw()}, in the transaction that sent it and had not committed yet`;
      report('precommitted read', operation, [], explain);
    }
    message.isPolled ||= isPoll && operation.outcome === 'ok';
    if (known?.offset === offset) return;
    const position = { offset, message, shownBy: operation };
    const other = this.#positions.get(offset);
    if (known === undefined) message.position = position;
    else {
      const explain = () => `${saw()}, but ${this.#cite(known, `it at offset ${known.offset}`)}`;
      report('duplicate message', operation, [known.shownBy], explain);
    }
    if (other === undefined) this.#positions.set(offset, position);
    else if (other.message !== message) {
      const what = () => `${valueText(other.message.value)} at that offset`;
      const explain = () => `${saw()}, but ${this.#cite(other, what())}`;
      report('inconsistent offsets', operation, [other.shownBy], explain);
    }
  }

  /** The first message after one offset and before another. Call this after all answers. */
  findBetween(after: number, before: number): Position | undefined {
    if (before <= after + 1) return undefined;
    this.#sorted ??= [...this.#positions.values()].sort((a, b) => a.offset - b.offset);
    const sorted = this.#sorted;
    const next = sorted[countLeading(sorted.length, (at) => (sorted[at]?.offset ?? 0) <= after)];
    return next !== undefined && next.offset < before ? next : undefined;
  }

  /** Says who knows of a message: `process 1 sent 7 at offset 2 at 1.204 s`. */
  describe(position: Position): string {
    return this.#cite(
      position,
      `${valueText(position.message.value)} at offset ${position.offset}`,
    );
  }

  #cite({ shownBy, message }: Position, what: string): string {
    const verb = shownBy === message.send ? 'sent' : 'polled';
    return `${this.#context.who(shownBy)} ${verb} ${what} ${describeEnd(shownBy, this.#context)}`;
  }
}
