import { NS_PER_MS, NS_PER_S } from '../../../../../base/time.ts';
import { replaceProperties, type SharedObjects } from '../shared-objects.ts';
import { createRefusal } from './refusals.ts';
import type { Sandbox } from './sandbox.ts';

/** The functions of `process` that tell the time. */
export function createProcessClocks({ host, loop }: Sandbox): object {
  const startNs = host.clock.monotonicNs();
  const readNs = () => {
    loop.countCall();
    return host.clock.monotonicNs();
  };
  const hrtime = ([seconds, nanoseconds]: readonly [number, number] = [0, 0]) => {
    const ns = readNs() - seconds * NS_PER_S - nanoseconds;
    return [Math.floor(ns / NS_PER_S), ns % NS_PER_S];
  };
  return {
    hrtime: Object.assign(hrtime, { bigint: () => BigInt(readNs()) }),
    uptime: () => (readNs() - startNs) / NS_PER_S,
  };
}

/** `performance`. As in Node, it counts from the start of the program, on the monotonic clock. */
export function createPerformance(sandbox: Sandbox): { now(): number; timeOrigin: number } {
  const { clock } = sandbox.host;
  const startNs = clock.monotonicNs();
  const others = ['mark', 'measure', 'timerify', 'eventLoopUtilization'];
  return {
    ...Object.fromEntries(others.map((key) => [key, createRefusal(sandbox, `performance.${key}`)])),
    timeOrigin: Number(clock.wallNs() / 1_000n) / 1_000,
    now: () => {
      sandbox.loop.countCall();
      return (clock.monotonicNs() - startNs) / NS_PER_MS;
    },
  };
}

/** Makes `Date`, `Intl.DateTimeFormat`, `File` and `Temporal` use the node's wall clock. */
export function installWallClock({ host, loop, objects }: Sandbox): void {
  const nowNs = () => {
    loop.countCall();
    return host.clock.wallNs();
  };
  const now = () => Number(nowNs() / BigInt(NS_PER_MS));
  const simulated = new Proxy(Date, {
    apply: (real) => new real(now()).toString(),
    construct: (real, args, target) =>
      Reflect.construct(real, args.length > 0 ? args : [now()], target),
  });
  replaceProperties(Date, { now });
  replaceProperties(Date.prototype, { constructor: simulated });
  replaceProperties(globalThis, {
    Date: simulated,
    File: new Proxy(File, {
      construct: (real, [parts, name, options], target) => {
        const lastModified = options?.lastModified ?? now();
        return Reflect.construct(real, [parts, name, { ...options, lastModified }], target);
      },
    }),
  });
  installTemporal(objects, nowNs);

  objects.watch(Intl.DateTimeFormat);
  const { prototype } = Intl.DateTimeFormat;
  const { formatToParts } = prototype;
  const getFormat = Object.getOwnPropertyDescriptor(prototype, 'format')?.get;
  prototype.formatToParts = function (date = now()) {
    return formatToParts.call(this, date);
  };
  Object.defineProperty(prototype, 'format', {
    get() {
      return (date = now()) => getFormat?.call(this)(date);
    },
  });
}

/** The part of `Temporal` that `Temporal.Now` is made of. The types of Node 20 do not have it. */
interface TemporalApi {
  readonly Now: { timeZoneId(): string };
  readonly Instant: new (
    ns: bigint,
  ) => {
    toZonedDateTimeISO(
      zone: unknown,
    ): Record<'toPlainDateTime' | 'toPlainDate' | 'toPlainTime', () => unknown>;
  };
}

function installTemporal(objects: SharedObjects, nowNs: () => bigint): void {
  const { Temporal } = globalThis as { Temporal?: TemporalApi };
  if (Temporal === undefined) return;
  objects.watch(Temporal);
  const instant = () => new Temporal.Instant(nowNs());
  const zoned = (zone: unknown = Temporal.Now.timeZoneId()) => instant().toZonedDateTimeISO(zone);
  replaceProperties(Temporal.Now, {
    instant,
    zonedDateTimeISO: zoned,
    plainDateTimeISO: (zone?: unknown) => zoned(zone).toPlainDateTime(),
    plainDateISO: (zone?: unknown) => zoned(zone).toPlainDate(),
    plainTimeISO: (zone?: unknown) => zoned(zone).toPlainTime(),
  });
}

/**
 * Node stamps an event with the real time. Here, it gets the time at which the stamp is first read.
 */
export function installEventTimes({ objects }: Sandbox, nowMs: () => number): void {
  objects.watch(Event);
  const stampsMs = new WeakMap<Event, number>();
  Object.defineProperty(Event.prototype, 'timeStamp', {
    get(this: Event) {
      if (!stampsMs.has(this)) stampsMs.set(this, nowMs());
      return stampsMs.get(this);
    },
  });
}
