import type { DiskCallback } from './host.ts';

/** One asynchronous operation on a disk. */
export type DiskStep = (done: DiskCallback) => void;

/** Runs the steps one after the other and stops at the first that fails. */
export function runInOrder(steps: readonly DiskStep[], done: DiskCallback): void {
  const run = (at: number) => {
    const step = steps[at];
    if (step === undefined) return done(null);
    step((error) => (error === null ? run(at + 1) : done(error)));
  };
  run(0);
}
