/**
 * The two ways in which a store can fail to recover from faults. Each is a violation, but says nothing about the answers
 * that clients got.
 */
export const FAILED_RESTART = 'failed restart';
export const OUTAGE = 'no service';

export type RecoveryProblem = typeof FAILED_RESTART | typeof OUTAGE;

/** Which of them a reason of a verdict, or its kind, is; null if neither. */
export function findRecoveryProblem(reason = ''): RecoveryProblem | null {
  const [kind] = reason.split(':');
  return kind === FAILED_RESTART || kind === OUTAGE ? kind : null;
}
