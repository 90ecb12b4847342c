import type { RepeatedRequest } from '../../contract/system.ts';
import {
  areWrittenAgain,
  EXECUTED_TWICE,
  isConfirmed,
  LOST_WRITE,
  lacksSeenWrite,
  lacksSharedValue,
  MISSED_WRITE,
  STALE_READ,
} from '../findings/answers/anomaly.ts';
import type { KeyProblems } from '../findings/answers/misses.ts';
import type { FoundSymptom, Symptom } from '../findings/symptom.ts';

/**
 * Finds the kind under which older versions stored a stale read or a missed write, if it differs
 * from the current kind. Those versions classified by whether a client had ever seen the write, and
 * treated two misses as a lost write.
 *
 * @param kind what the problems are called today
 */
export function recallFormerKind(
  kind: Symptom['kind'],
  problems: readonly KeyProblems[],
  repeats: readonly RepeatedRequest[],
): Pick<FoundSymptom, 'formerKind'> {
  const misses = problems.flatMap((key) => key.misses);
  if (kind !== STALE_READ.kind && kind !== MISSED_WRITE.kind) return {};
  const nameAsBefore = () => {
    if (areWrittenAgain(misses, repeats)) return EXECUTED_TWICE;
    if (misses.some(lacksSeenWrite)) return STALE_READ;
    const isLost = !misses.some(lacksSharedValue) && misses.some((one) => isConfirmed(one, misses));
    return isLost ? LOST_WRITE : MISSED_WRITE;
  };
  const formerKind = nameAsBefore().kind;
  return formerKind === kind ? {} : { formerKind };
}
