import { z } from 'zod';
import { durationMsOf } from '../../base/duration.ts';
import type { Timeouts } from '../../contract/client-factory.ts';
import { textField } from '../../systems/definition-file.ts';

/**
 * The timeouts of a store whose election timeout is at most a second. They grow with a longer one.
 */
const SHORTEST: Timeouts = {
  // Short, so that clients do not wait for a node that is paused.
  operationMs: 1000,
  connectMs: 1000,
  // Nodes may answer long before they have elected a leader.
  startMs: 20_000,
  restartMs: 10_000,
  setupMs: 30_000,
  faultMs: 10_000,
};

const duration = textField(
  'a duration such as 5s',
  (text) => (durationMsOf(text) ?? 0) > 0,
).optional();

export type ChosenTimeouts = z.output<typeof TIMEOUTS_FIELD>;

export const TIMEOUTS_FIELD = z.strictObject(
  {
    operation: duration,
    connect: duration,
    start: duration,
    restart: duration,
    setup: duration,
    fault: duration,
  },
  'durations for some of operation, connect, start, restart, setup and fault, such as { operation: 5s }',
);

/** The timeouts that the user chose. The others follow from the store's election timeout. */
export function deriveTimeouts(electionTimeoutMs: number, chosen: ChosenTimeouts = {}): Timeouts {
  const factor = Math.max(1, electionTimeoutMs / 1000);
  const derive = (key: keyof ChosenTimeouts) =>
    durationMsOf(chosen[key] ?? '') ?? Math.round(SHORTEST[`${key}Ms`] * factor);
  return {
    operationMs: derive('operation'),
    connectMs: derive('connect'),
    startMs: derive('start'),
    restartMs: derive('restart'),
    setupMs: derive('setup'),
    faultMs: derive('fault'),
  };
}
