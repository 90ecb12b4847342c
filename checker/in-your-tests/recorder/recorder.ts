import type { Json, RecordedEvent } from '../../core/history/event.ts';
import type { Model } from '../../core/models/model.ts';
import {
  type Call,
  type CallEnding,
  copyOptionalAnswer,
  DEFAULT_METHODS,
  describeOwnMethod,
  hasOptionalAnswer,
  toCall,
  toCompletion,
  toFailure,
} from './methods.ts';
import {
  listFittingModels,
  type RecorderEntry,
  type Recording,
  selectRecording,
} from './recording.ts';

const NS_PER_MS = 1e6;

/** A method of a client. */
interface Target extends Pick<RecorderEntry, 'name' | 'method'> {
  readonly client: object;
}

/**
 * Records the calls of your store's clients as a history that you can pass to any check.
 *
 * A client is any object with methods such as `read(key)`, `write(key, value)` and
 * `cas(key, from, to)`, which returns whether it swapped the value. If a method throws, nobody
 * knows whether the operation happened, and the history says so. Two exceptions: a failed read is
 * ignored, and an error with `definite: true` says that the operation certainly did not happen.
 * docs/check-in-typescript.md has an example.
 */
export class Recorder implements Iterable<RecordedEvent> {
  readonly #entries: RecorderEntry[] = [];
  /** The methods that were called but not recorded. */
  readonly #skipped = new Set<string>();
  readonly #nowMs: () => number;
  readonly #startMs: number;
  #processes = 0;

  /** @param options.nowMs a monotonic clock. Default: `performance.now` */
  constructor({ nowMs = () => globalThis.performance.now() }: { nowMs?: () => number } = {}) {
    this.#nowMs = nowMs;
    this.#startMs = nowMs();
  }

  /**
   * Returns a proxy of the client that records its calls. Use it instead of the client.
   *
   * @param methods the names of the methods to record. Pass this only for a custom model. Each
   *   method's first argument is then recorded as the key, its other arguments as the input, and
   *   its result as the output. Default: the operations of the built-in models, also in camel case.
   */
  wrap<Client extends object>(client: Client, methods?: readonly string[]): Client {
    const known =
      methods === undefined
        ? DEFAULT_METHODS
        : new Map(methods.map((name) => [name, describeOwnMethod(name)]));
    const idle: number[] = [];
    // The proxy's target is an empty object, not the client. The client may be frozen, and a proxy
    // must not replace the methods of a frozen target.
    return new Proxy<Client>(Object.create(Object.getPrototypeOf(client)), {
      get: (_, name) => {
        const property: unknown = Reflect.get(client, name);
        if (typeof property !== 'function') return property;
        if (typeof name === 'symbol') return property.bind(client);
        const method = known.get(name);
        return new Proxy(property.bind(client), {
          apply: (bound, _this, args) => {
            const run = () => Reflect.apply(bound, client, args);
            const call = method && toCall(method, args);
            if (call) return this.#record(idle, { client, name, method }, call, run);
            this.#skipped.add(name);
            return run();
          },
        });
      },
      set: (_, name, value) => Reflect.set(client, name, value),
      has: (_, name) => name in client,
    });
  }

  /** The events up to now, in the order in which they happened. */
  [Symbol.iterator](): Iterator<RecordedEvent> {
    const models = listFittingModels(this.#entries);
    return selectRecording(this.#entries, models, this.#skipped).events[Symbol.iterator]();
  }

  /** Returns the events that this model can check, and names what is left out. @internal */
  selectFor(model: Model): Recording {
    return selectRecording(this.#entries, [model], this.#skipped);
  }

  /**
   * Runs and records one call. As in Jepsen, a process is never reused after an `info`.
   *
   * @param idle the ids of the processes that are free to make a call
   */
  #record(
    idle: number[],
    { client, name, method }: Target,
    call: Call,
    run: () => unknown,
  ): unknown {
    const process = idle.pop() ?? this.#processes++;
    const add = (how: CallEnding, answer?: Json) => {
      const time = Math.round((this.#nowMs() - this.#startMs) * NS_PER_MS);
      this.#entries.push({ name, method, answer, event: { time, process, ...call, ...how } });
    };
    const end = (how: CallEnding, answer?: Json) => {
      add(how, answer);
      if (how.type !== 'info') idle.push(process);
    };
    let isAnswered = false;
    const onError = (error: unknown): never => {
      // If a read returned a value that is not JSON, record an `ok` without a value. The check then
      // reports an error. Recording a `fail` would hide the problem, because the check ignores
      // failed reads.
      end(isAnswered && method.isReadOnly ? { type: 'ok' } : toFailure(method, error));
      throw error;
    };
    const onAnswer = (answer: unknown): unknown => {
      isAnswered = true;
      const isKept = hasOptionalAnswer(method) && answer !== client;
      end(toCompletion(method, answer), isKept ? copyOptionalAnswer(answer) : undefined);
      return answer;
    };
    add({ type: 'invoke' });
    try {
      const result = run();
      return isPromise(result) ? result.then(onAnswer).then(undefined, onError) : onAnswer(result);
    } catch (error) {
      return onError(error);
    }
  }
}

function isPromise(value: unknown): value is Promise<unknown> {
  return typeof (value as { readonly then?: unknown } | null | undefined)?.then === 'function';
}
