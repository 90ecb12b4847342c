import { ERRNO } from '../../disk/errno.ts';
import type { CallHost, WasiCalls } from './host.ts';
import { isStream, type OpenFiles } from './open-files.ts';

/** How long it takes to read a clock. */
const CLOCK_READ_NS = 50;
const WALL_CLOCK = 0;

/** Calls that read the clocks. */
export function clockCalls(host: CallHost): WasiCalls {
  const { memory, clock } = host;
  return {
    clock_res_get: (_clock: number, to: number) => {
      memory.view.setBigUint64(to, 1n, true);
      return ERRNO.success;
    },
    clock_time_get: (id: number, _precision: bigint, to: number) => {
      host.spend(CLOCK_READ_NS);
      const nowNs = id === WALL_CLOCK ? clock.wallNs() : BigInt(clock.monotonicNs());
      memory.view.setBigUint64(to, nowNs, true);
      return ERRNO.success;
    },
    sched_yield: () => {
      host.spend(CLOCK_READ_NS);
      return ERRNO.success;
    },
  };
}

/** Sizes of what a program waits for, and of what has happened. */
const SUBSCRIPTION_BYTES = 48;
const EVENT_BYTES = 32;
/** What a subscription is about. */
const CLOCK = 0;
const READ = 1;
const IS_ABSOLUTE = 1;

const POLL_NS = 1_000;
/** No wait is shorter, as on Linux. */
const SHORTEST_WAIT_NS = 50_000;

/** What has come of one subscription. */
type State =
  | { readonly isReady: true; readonly errno: number; readonly bytes: number }
  | { readonly isReady: false; readonly deadlineNs: number };

const READY = { isReady: true, errno: ERRNO.success, bytes: 0 } as const;

/** The WASI call with which a program waits for time or input. */
export function pollCalls(host: CallHost, files: OpenFiles): WasiCalls {
  const { memory, clock, input } = host;

  /** @param startNs when the program began to wait, on the monotonic clock */
  const stateOfClock = (at: number, startNs: number): State => {
    const { view } = memory;
    const timeNs = view.getBigUint64(at + 24, true);
    const isAbsolute = (view.getUint16(at + 40, true) & IS_ABSOLUTE) !== 0;
    const isWall = view.getUint32(at + 16, true) === WALL_CLOCK;
    const nowNs = clock.monotonicNs();
    const deadlineNs = !isAbsolute
      ? startNs + Number(timeNs)
      : isWall
        ? nowNs + Number(timeNs - clock.wallNs())
        : Number(timeNs);
    return clock.hasReached(deadlineNs) ? READY : { isReady: false, deadlineNs };
  };

  const stateOfFile = (at: number, kind: number): State => {
    const file = files.get(memory.view.getUint32(at + 16, true));
    if (file === undefined) return { isReady: true, errno: ERRNO.badf, bytes: 0 };
    if (kind !== READ || !isStream(file) || file.stream !== 0) return { ...READY, bytes: 1 };
    if (input.length > 0) return { ...READY, bytes: input.length };
    return { isReady: false, deadlineNs: Number.POSITIVE_INFINITY };
  };

  const writeEvent = (to: number, subscription: number, errno: number, bytes: number) => {
    const { view } = memory;
    memory.bytes.fill(0, to, to + EVENT_BYTES);
    view.setBigUint64(to, view.getBigUint64(subscription, true), true);
    view.setUint16(to + 8, errno, true);
    view.setUint8(to + 10, view.getUint8(subscription + 8));
    view.setUint32(to + 16, bytes, true);
  };

  return {
    poll_oneoff: (subscriptions: number, events: number, count: number, to: number) => {
      if (count === 0) return ERRNO.inval;
      const startNs = clock.monotonicNs();
      host.spend(POLL_NS);
      for (;;) {
        let ready = 0;
        let deadlineNs = Number.POSITIVE_INFINITY;
        let wakesOnInput = false;
        for (let n = 0; n < count; n++) {
          const at = subscriptions + n * SUBSCRIPTION_BYTES;
          const kind = memory.view.getUint8(at + 8);
          const state = kind === CLOCK ? stateOfClock(at, startNs) : stateOfFile(at, kind);
          if (state.isReady) {
            writeEvent(events + ready * EVENT_BYTES, at, state.errno, state.bytes);
            ready += 1;
          } else if (kind === CLOCK) deadlineNs = Math.min(deadlineNs, state.deadlineNs);
          else wakesOnInput = true;
        }
        if (ready > 0) {
          memory.view.setUint32(to, ready, true);
          return ERRNO.success;
        }
        host.wait(Math.max(deadlineNs, clock.monotonicNs() + SHORTEST_WAIT_NS), wakesOnInput);
        clock.rest();
      }
    },
  };
}
