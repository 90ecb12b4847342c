import { BroadcastChannel } from 'node:worker_threads';
import { NS_PER_S } from '../../../../../base/time.ts';
import type { Sandbox } from '../api/sandbox.ts';
import { replaceProperties } from '../shared-objects.ts';
import { listBundleFrames } from '../source-map.ts';
import { Breakpoint } from './breakpoint.ts';
import type { BundleFrame, OutputOrigin, Tracing } from './tracing.ts';

/** How long before it is printed a message may be made, for example while a disk is stalled. */
const MAX_QUEUED_NS = 5 * NS_PER_S;
/** An array of more items is no pair of a receiver and a body. */
const MAX_TUPLE_LENGTH = 4;

const { stringify } = JSON;
const { push } = Array.prototype;

/** Where each error was made. The thread adds an error when its stack is first read. */
export const FRAMES_OF_ERRORS: WeakMap<object, readonly BundleFrame[]> = new WeakMap();

/** The moment at which a program made a message. */
type Making = Pick<OutputOrigin, 'frames' | 'hits'>;

/**
 * Finds out where one run of a program makes its messages. Many programs print them much later, so
 * a message counts as made when it enters an array, or else when it becomes JSON. Nothing here
 * takes simulated time, so the run stays the same.
 */
export class OriginTracer {
  readonly #sandbox: Sandbox;
  readonly #tracing: Tracing;
  readonly #channel: BroadcastChannel;
  readonly #byObject = new WeakMap<object, Making>();
  readonly #byText = new Map<string, Making>();
  /** The kinds of message that were sent through each position. */
  readonly #kinds = new Map<string, Set<string>>();
  #breakpoint: Breakpoint | null = null;
  #partialLine = '';

  /** Call it after the program is compiled, and before it runs. */
  constructor(sandbox: Sandbox, tracing: Tracing) {
    this.#sandbox = sandbox;
    this.#tracing = tracing;
    this.#channel = new BroadcastChannel(tracing.channel);
    sandbox.onEnd(() => {
      this.#channel.close();
      this.#breakpoint?.remove();
    });
    const order = tracing.breakpoint;
    if (order?.seed === sandbox.start.seed) {
      this.#breakpoint = new Breakpoint(order, sandbox.host.clock);
    }
    // A user who steps through the program must not get into our code.
    if (order?.pause !== undefined) return;
    this.#watchObjects();
    this.#watchOutput();
  }

  /** @param error it ends the program */
  reportException(error: unknown): void {
    const frames = FRAMES_OF_ERRORS.get(Object(error)) ?? [];
    this.#report(null, { frames, hits: this.#breakpoint?.hitsAtException ?? 0 });
  }

  get #isTracing(): boolean {
    const { nowNs } = this.#sandbox.host.clock;
    return nowNs >= this.#tracing.fromNs - MAX_QUEUED_NS && nowNs <= this.#tracing.toNs;
  }

  #watchObjects(): void {
    const tracer = this;
    replaceProperties(Array.prototype, {
      push(this: unknown[], ...items: unknown[]) {
        if (tracer.#isTracing) tracer.#noteQueued(items[0]);
        return Reflect.apply(push, this, items);
      },
    });
    replaceProperties(JSON, {
      stringify: (...args: Parameters<typeof stringify>) => {
        const text: string | undefined = stringify(...args);
        if (this.#isTracing && text?.includes('"type"')) this.#noteText(text, Object(args[0]));
        return text;
      },
    });
  }

  /** An item may be a message, its body, or anything that holds one of them. */
  #noteQueued(item: unknown): void {
    if (typeof item !== 'object' || item === null || ArrayBuffer.isView(item)) return;
    if (Array.isArray(item) && item.length > MAX_TUPLE_LENGTH) return;
    // Reading the properties could call getters of the program.
    const parts = Object.values(Object.getOwnPropertyDescriptors(item)).map(({ value }) => value);
    const found = [item, ...parts].filter((part) => isMessage(part) && !this.#byObject.has(part));
    if (found.length === 0) return;
    const making = this.#capture();
    for (const part of found) this.#byObject.set(part, making);
  }

  #noteText(text: string, value: object): void {
    if (this.#byText.has(text)) return;
    const body = Object.getOwnPropertyDescriptor(value, 'body')?.value;
    this.#byText.set(
      text,
      this.#byObject.get(value) ?? this.#byObject.get(body) ?? this.#capture(),
    );
  }

  #watchOutput(): void {
    const { host } = this.#sandbox;
    const [write, writeText] = [host.write.bind(host), host.writeText.bind(host)];
    let isInText = false;
    host.write = (stream, bytes) => {
      if (stream === 1 && !isInText) this.#noteOutput(Buffer.from(bytes).toString());
      write(stream, bytes);
    };
    host.writeText = (stream, text) => {
      if (stream === 1) this.#noteOutput(text);
      isInText = true;
      try {
        writeText(stream, text);
      } finally {
        isInText = false;
      }
    };
  }

  #noteOutput(text: string): void {
    if (!this.#isTracing) return;
    const lines = (this.#partialLine + text).split('\n');
    this.#partialLine = lines.pop() ?? '';
    const keys = lines.map((line) => (this.#byText.has(line) ? line : findBody(line)));
    for (const [i, line] of lines.entries()) {
      const { frames, hits } = this.#byText.get(keys[i] ?? '') ?? this.#capture();
      const type = /"type": ?"(.*?)"/.exec(line)?.[1] ?? '';
      // A function that applies entries may answer all requests, and is still no helper.
      const kind = /"dest": ?"c/.test(line) ? 'answer' : type;
      const marked = frames.map((frame, depth) => {
        return { ...frame, isShared: this.#addKind(frame, depth === 0 ? type : kind) };
      });
      if (this.#sandbox.host.clock.nowNs < this.#tracing.fromNs) continue;
      this.#report(line, { frames: marked, hits });
    }
    for (const key of keys) this.#byText.delete(key);
  }

  /** Returns whether this position has sent another kind too. */
  #addKind({ line, column }: BundleFrame, kind: string): boolean {
    const kinds = this.#kinds.get(`${line}:${column}`) ?? new Set();
    this.#kinds.set(`${line}:${column}`, kinds.add(kind));
    return kinds.size > 1;
  }

  #capture(): Making {
    const { prepareStackTrace } = Error;
    Error.prepareStackTrace = (_, sites) => sites;
    const sites = new Error().stack as unknown as NodeJS.CallSite[];
    Error.prepareStackTrace = prepareStackTrace;
    // A function that awaits is not on the stack, so no debugger can stop in it.
    const frames = listBundleFrames(sites.filter((site) => !site.isAsync()));
    return { frames, hits: this.#breakpoint?.hits ?? 0 };
  }

  #report(line: string | null, making: Making): void {
    const { host, start } = this.#sandbox;
    const { node } = this.#tracing;
    const origin: OutputOrigin = {
      node,
      seed: start.seed,
      atNs: host.clock.nowNs,
      line,
      ...making,
    };
    this.#channel.postMessage(origin);
  }
}

function isMessage(value: unknown): value is object {
  if (typeof value !== 'object' || value === null) return false;
  return Object.hasOwn(value, 'type') || Object.hasOwn(value, 'body');
}

/** Some programs turn only the body into JSON, and write the rest of the line by hand. */
function findBody(line: string): string {
  return /"body": ?(\{.*\})\}\s*$/.exec(line)?.[1] ?? line;
}
