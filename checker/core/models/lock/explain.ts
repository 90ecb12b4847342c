import type { Operation } from '../../history/operation.ts';
import type { Violation } from '../model.ts';
import { asProof, mention, type Phrase, phrase } from '../phrase.ts';
import { canProve, nameProcess, wordViolation } from '../wording.ts';

/**
 * Explains a violation of a plain lock. If two processes held the lock at once, it shows both
 * critical sections. Otherwise it falls back to `explainHolding`.
 */
export function explainLock(violation: Violation): Phrase | null {
  return explainOverlap(violation) ?? explainHolding(violation);
}

/**
 * Explains an impossible acquire or release of a lock or semaphore. It uses only the operations'
 * intervals, from which it derives what each process certainly held or may have held.
 *
 * @param permits the number of permits; 1 for a lock
 * @returns null if the intervals alone prove nothing
 */
export function explainHolding(
  violation: Violation,
  permits = 1,
  isReentrant = false,
): Phrase | null {
  const { violatingOperation } = violation;
  const { f, outcome } = violatingOperation;
  const isRefused = outcome === 'mismatch';
  const why =
    f === 'release'
      ? explainRelease(violation, isRefused)
      : isRefused
        ? explainRefusal(violation, permits, isReentrant)
        : explainAcquire(violation, permits, isReentrant);
  if (why === null) return null;
  const say = wordViolation(violation, permits === 1 ? 'the lock' : 'the semaphore');
  const what = permits === 1 ? say.where : `a permit of ${say.where}`;
  const did = isRefused ? `could not ${f}` : `${f}d`;
  return phrase`${nameProcess(violatingOperation)} ${did} ${what} ${say.when(violatingOperation)}, but ${why}`;
}

/** Explains an acquire that succeeded while an earlier acquire had certainly not been released. */
function explainOverlap(violation: Violation): Phrase | null {
  const { operations, violatingOperation: second } = violation;
  const { f, outcome, process, returnAt } = second;
  if (f !== 'acquire' || outcome !== 'ok') return null;
  const held = countHeld(
    operations,
    (operation) => operation.returnAt <= returnAt,
    calledBy(returnAt),
  );
  if ((held.get(process) ?? 0) < 1) return null;
  const first = operations.findLast((operation) => {
    const isHeld = (held.get(operation.process) ?? 0) > (operation.process === process ? 1 : 0);
    const isAcquired =
      operation.f === 'acquire' && operation.outcome === 'ok' && operation.returnAt <= returnAt;
    return isHeld && isAcquired && operation.id !== second.id && canProve(violation, operation);
  });
  if (first === undefined) return null;
  const releases = operations.filter(
    (operation) =>
      operation.f === 'release' && mayHaveHappened(operation) && operation.callAt > returnAt,
  );
  const firstRelease = releases.find((release) => release.process === first.process);
  const secondRelease = releases.find(
    (release) => release.process === process && release !== firstRelease,
  );
  const others = [first, firstRelease, secondRelease].filter(
    (operation) => operation !== undefined,
  );
  const say = wordViolation(violation, 'the lock', ...others);
  const describe = (acquire: Operation, release: Operation | undefined) => {
    const end =
      release === undefined ? 'never released it' : phrase`released it ${say.when(release)}`;
    return phrase`${nameProcess(acquire)} acquired it ${say.when(acquire)} and ${end}`;
  };
  const both = phrase`${describe(first, firstRelease)}; ${describe(second, secondRelease)}`;
  return first.process === process
    ? phrase`${nameProcess(second)} acquired ${say.where} twice before it released it${asProof(': ', phrase`${both}. If a process may do that, the model is reentrant-lock`)}`
    : phrase`${mention(`processes ${first.process} and ${process}`, [first, second])} both held ${say.where}${asProof(': ', phrase`${both}; neither can have come before the other`)}`;
}

function explainRelease(
  { operations, violatingOperation }: Violation,
  isRefused: boolean,
): string | null {
  const { process, callAt, returnAt } = violatingOperation;
  const others = operations.filter((operation) => operation !== violatingOperation);
  const minHeld = countHeld(others, (acquire) => acquire.returnAt < callAt, calledBy(returnAt));
  if (isRefused) return (minHeld.get(process) ?? 0) > 0 ? 'it held it' : null;
  const maxHeld = countHeld(others, calledBy(returnAt), (release) => release.returnAt < callAt);
  return (maxHeld.get(process) ?? 0) > 0 ? null : 'it did not hold it';
}

/** Explains an acquire that was refused although the lock, or a permit, was certainly free. */
function explainRefusal(
  { operations, violatingOperation }: Violation,
  permits: number,
  isReentrant: boolean,
): string | null {
  const { process, callAt, returnAt } = violatingOperation;
  const maxHeld = countHeld(operations, calledBy(returnAt), (release) => release.returnAt < callAt);
  if (isReentrant) maxHeld.delete(process);
  const held = [...maxHeld.values()].reduce((sum, count) => sum + Math.max(0, count), 0);
  if (held >= permits) return null;
  return permits === 1 ? 'no other process held it' : 'not all permits were taken';
}

/** Explains an acquire that succeeded although all permits were certainly taken. */
function explainAcquire(
  { operations, violatingOperation }: Violation,
  permits: number,
  isReentrant: boolean,
): string | null {
  const { process, returnAt } = violatingOperation;
  const minHeld = countHeld(
    operations,
    (operation) => operation.returnAt <= returnAt,
    calledBy(returnAt),
  );
  const own = minHeld.get(process) ?? 0;
  minHeld.delete(process);
  const holders = [...minHeld].filter(([, count]) => count > 0);
  const held = holders.reduce((sum, [, count]) => sum + count, 0);
  if (own < 1 || held + (isReentrant ? 1 : own) <= permits) return null;
  if (holders.length === 0) return 'it still held what it had acquired before';
  const names = holders.map(([name]) => name).join(', ');
  const who = `process${holders.length === 1 ? '' : 'es'} ${names}`;
  return `${who} still held ${permits === 1 ? 'it' : `${held} of the ${permits} permits`}`;
}

/**
 * Returns how many permits each process holds: its acquires minus its releases. Only operations
 * that pass the filters `countsAcquire` and `countsRelease` are counted.
 */
function countHeld(
  operations: readonly Operation[],
  countsAcquire: (acquire: Operation) => boolean,
  countsRelease: (release: Operation) => boolean,
): Map<Operation['process'], number> {
  const held = new Map<Operation['process'], number>();
  for (const operation of operations) {
    if (!mayHaveHappened(operation)) continue;
    const change =
      operation.f === 'acquire'
        ? Number(countsAcquire(operation))
        : -Number(countsRelease(operation));
    held.set(operation.process, (held.get(operation.process) ?? 0) + change);
  }
  return held;
}

function calledBy(moment: number): (operation: Operation) => boolean {
  return ({ callAt }) => callAt <= moment;
}

function mayHaveHappened({ outcome }: Operation): boolean {
  return outcome === 'ok' || outcome === 'info';
}
