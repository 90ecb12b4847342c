import { visible } from '../../../checker/core/history/visible.ts';
import { REAL_MACHINE } from '../../base/machine.ts';

const INTERVAL_MS = 5000;

export function describeSeries(store: string, count: number, ended: number): string {
  return visible(`${ended}/${count} runs of ${store} done`);
}

/** Returns a function that prints now and then how many runs of a series have ended. */
export function logSeries(
  store: string,
  count: number,
  output: NodeJS.WriteStream,
): (ended: number) => void {
  let shownMs = REAL_MACHINE.nowMs();
  return (ended) => {
    if (REAL_MACHINE.nowMs() - shownMs < INTERVAL_MS) return;
    shownMs = REAL_MACHINE.nowMs();
    output.write(`${describeSeries(store, count, ended)}\n`);
  };
}
