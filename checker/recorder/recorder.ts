import type { RecordedEvent } from '../history/event.ts';
import {
  builtInMethods,
  type Call,
  type Completion,
  type Method,
  ownMethod,
  toCall,
  toCompletion,
  toFailure,
} from './methods.ts';

const NS_PER_MS = 1e6;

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
  readonly #events: RecordedEvent[] = [];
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
   *   its result as the output. Default: the methods of the built-in models.
   */
  wrap<Client extends object>(client: Client, methods?: readonly string[]): Client {
    const known =
      methods === undefined ? builtInMethods : new Map(methods.map((name) => [name, ownMethod]));
    const idle: number[] = [];
    // The proxy's target is an empty object, not the client. The client may be frozen, and a proxy
    // must not replace the methods of a frozen target.
    return new Proxy<Client>(Object.create(Object.getPrototypeOf(client)), {
      get: (_, name) => {
        const property: unknown = Reflect.get(client, name);
        if (typeof property !== 'function') return property;
        const f = String(name);
        const method = known.get(f);
        if (method === undefined) return property.bind(client);
        return (...args: readonly unknown[]) => {
          const call = toCall(f, method, args);
          const run = () => Reflect.apply(property, client, args);
          return call === null ? run() : this.#record(idle, method, call, run);
        };
      },
      set: (_, name, value) => Reflect.set(client, name, value),
      has: (_, name) => name in client,
    });
  }

  /** The events up to now, in the order in which they happened. */
  [Symbol.iterator](): Iterator<RecordedEvent> {
    return this.#events[Symbol.iterator]();
  }

  /**
   * Runs and records one call. As in Jepsen, a process is never reused after an `info`.
   *
   * @param idle the ids of the processes that are free to make a call
   */
  #record(idle: number[], method: Method, call: Call, run: () => unknown): unknown {
    const process = idle.pop() ?? this.#processes++;
    const end = (how: Completion) => {
      this.#add({ process, ...call, ...how });
      if (how.type !== 'info') idle.push(process);
    };
    let isAnswered = false;
    const onError = (error: unknown): never => {
      // If a read returned a value that is not JSON, record an `ok` without a value. The check then
      // reports an error. Recording a `fail` would hide the problem, because the check ignores
      // failed reads.
      end(isAnswered && method.isPure ? { type: 'ok' } : toFailure(method, error));
      throw error;
    };
    const onAnswer = (answer: unknown): unknown => {
      isAnswered = true;
      end(toCompletion(method, answer));
      return answer;
    };
    this.#add({ process, type: 'invoke', ...call });
    try {
      const result = run();
      return isPromise(result) ? result.then(onAnswer).then(undefined, onError) : onAnswer(result);
    } catch (error) {
      return onError(error);
    }
  }

  #add(event: RecordedEvent): void {
    const time = Math.round((this.#nowMs() - this.#startMs) * NS_PER_MS);
    this.#events.push({ time, ...event });
  }
}

function isPromise(value: unknown): value is Promise<unknown> {
  return typeof (value as { readonly then?: unknown } | null | undefined)?.then === 'function';
}
