import type { Json } from '../../../core/history/event.ts';
import { jsonKey } from '../../../core/history/json.ts';
import type { Operation } from '../../../core/history/operation.ts';
import { isBuiltIn } from '../../../core/models/index.ts';
import type { Model } from '../../../core/models/model.ts';
import type { Engine } from '../../engines/engine.ts';
import { zones } from '../../engines/register/zones.ts';
import type { StreamContext } from '../context.ts';
import type { SegmentStart } from '../segment/segment.ts';
import type { ReturnResult, StreamEngine } from '../stream-engine.ts';
import { ReadableBlocks } from './blocks.ts';
import { OrderBuilder } from './order-builder.ts';
import { readRegisterValues } from './register-values.ts';

/** What another engine needs in order to continue the check when `ZonesStream` gives up. */
interface Handover {
  /** The value that the register holds after all verified operations. */
  readonly state: Json;
  /** The calls and returns of the operations that are not verified yet, in time order. */
  readonly events: readonly HandoverEvent[];
}

/** An event that is replayed to the engine that takes over. */
interface HandoverEvent {
  readonly kind: 'call' | 'return';
  readonly operation: Operation;
}

/**
 * The streaming version of the fast register engine, `zones`. It checks a register whose values are
 * unique, so that each read identifies the write that it saw.
 *
 * The engine gives up in three cases:
 * - A value is written again while its earlier write can still be read.
 * - A failed cas does not fit into the linearization built so far.
 * - The history has an append, or a delete that answered yes.
 *
 * The general engine, `Frontier`, then checks the operations that are not verified yet. This is
 * sound, because no unverified operation can precede a verified one.
 */
export class ZonesStream implements StreamEngine {
  readonly name = 'streaming zones';
  readonly #blocks: ReadableBlocks;
  readonly #order: OrderBuilder;
  /** The operations that were called and have not returned, in call order. Omits info ones. */
  readonly #pending = new Set<Operation>();

  constructor({ model, cutEvery }: StreamContext) {
    this.#blocks = new ReadableBlocks(jsonKey(model.init()));
    this.#order = new OrderBuilder(model, cutEvery);
  }

  get size(): { configurations: number; states: number; operations: number } {
    const { blocks, values } = this.#blocks.size;
    return { configurations: blocks, states: values, operations: this.#order.windowSize };
  }

  get window(): readonly Operation[] {
    return this.#order.window;
  }

  get starts(): readonly SegmentStart[] {
    return [this.#order.start];
  }

  /** True if a failed cas is waiting to be linearized and might not fit anywhere. */
  get hasUncertainCas(): boolean {
    return this.#order.hasUncertainCas;
  }

  call(operation: Operation): boolean {
    const values = readRegisterValues(operation);
    if (values === null) return false;
    const { valueRead, valueWritten } = values;
    if (valueWritten !== undefined) {
      const replacedKey = valueRead === undefined ? undefined : jsonKey(valueRead);
      if (!this.#blocks.addValue(jsonKey(valueWritten), operation, replacedKey)) return false;
    }
    if (Number.isFinite(operation.returnAt)) this.#pending.add(operation);
    this.#order.addCall(operation);
    return true;
  }

  passReturn(operation: Operation): ReturnResult {
    const { valueRead, valueWritten, valueNotHeld } = readRegisterValues(operation) ?? {};
    if (valueNotHeld !== undefined) {
      const hasRoom = this.#blocks.hasRoomFor(operation, jsonKey(valueNotHeld));
      this.#order.addFailedCas(operation, valueNotHeld, hasRoom);
    } else {
      const isRead = valueWritten === undefined;
      const key = jsonKey((isRead ? valueRead : valueWritten) ?? null);
      if (!this.#blocks.passReturn(operation, key, isRead)) return 'refuted';
      this.#order.addReturn(operation);
    }
    this.#pending.delete(operation);
    const settled = this.#blocks.settle(this.#pendingSince);
    return this.#order.addSettled(settled) ? 'explained' : 'undecidable';
  }

  finish(): boolean {
    return this.#order.finish(this.#blocks.settleAll());
  }

  clear(): void {
    this.#order.clear();
    this.#pending.clear();
  }

  /**
   * Verifies as much of the order as possible, and returns what another engine needs to continue.
   */
  handOver(): Handover {
    this.#order.cut();
    const { window, start, passed } = this.#order;
    const calls = window.map((operation): HandoverEvent => ({ kind: 'call', operation }));
    const returns = window
      .filter((operation) => passed.has(operation) && Number.isFinite(operation.returnAt))
      .map((operation): HandoverEvent => ({ kind: 'return', operation }));
    // The sort is stable, so at equal times calls stay before returns.
    return {
      state: start.state,
      events: [...calls, ...returns].sort((a, b) => getEventTime(a) - getEventTime(b)),
    };
  }

  get #pendingSince(): number {
    for (const { callAt } of this.#pending) return callAt;
    return Number.POSITIVE_INFINITY;
  }
}

function getEventTime({ kind, operation }: HandoverEvent): number {
  return kind === 'call' ? operation.callAt : operation.returnAt;
}

/**
 * True if `ZonesStream` supports the model. The model must be built in, because `zones` recognizes
 * models by name, and a custom model may reuse a built-in name.
 */
export function canUseZones(model: Model, engines: readonly Engine[]): boolean {
  return engines.includes(zones) && isBuiltIn(model) && zones.models.includes(model.name);
}
