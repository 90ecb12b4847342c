import { setTimeout as sleep } from 'node:timers/promises';
import type { Clock } from './clock.ts';

/** The real time since this object was created. */
export class RealClock implements Clock {
  readonly #origin = process.hrtime.bigint();

  nowNs(): number {
    return Number(process.hrtime.bigint() - this.#origin);
  }

  sleep(durationMs: number): Promise<void> {
    return sleep(durationMs);
  }
}
