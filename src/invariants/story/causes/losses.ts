import { formatSeconds } from '../../../base/time.ts';
import type { LineOfKind, TraceLine } from '../../events.ts';
import { type CauseGuess, chooseGuess, type Records } from './records.ts';

/** What a node has forgotten if it breaks each of these rules after a restart. */
const FORGOTTEN = {
  'acknowledged entries stay': 'its entries',
  'terms never decrease': 'its term (currentTerm)',
  'one vote per term': 'its vote (votedFor)',
} as const;
type LossRule = keyof typeof FORGOTTEN;
const RULES = Object.keys(FORGOTTEN) as readonly LossRule[];

/**
 * Why a node forgot something in a restart. A crash keeps what was written, and a power cut only
 * what was synced. No event shows whether it wrote too late or reads wrongly, so the guess names
 * both.
 *
 * @param promise the event in which it showed others that it had this
 */
export function guessLoss(
  records: Records,
  rule: LossRule,
  promise: TraceLine,
  restarts: readonly LineOfKind<'start'>[],
): CauseGuess | undefined {
  const name = records.name(promise.node);
  const what = FORGOTTEN[rule];
  const cited = records.tell(...restarts);
  const lifeNs = records.measureLifeAfterNs(promise);
  const ranOn =
    lifeNs === 0 ? '' : ` It was still running ${formatSeconds(lifeNs)} after its answer.`;
  const unwritten = `So it probably has not written ${what} before it answers, or does not read that back at startup.`;
  const hasLostPower = restarts.some((start) => start.hasLostPower === true);
  return chooseGuess(
    [
      'does not write or read back',
      areCrashes(restarts) && cited,
      `${name} crashed without a power cut, so its disk kept everything that it had written.${ranOn} ${unwritten}`,
    ],
    [
      'does not write or read back',
      hasLostPower && records.listRestartsIn(...RULES).some(areCrashes) && cited,
      `${name} lost power. Later in this run, a node also forgot something in a plain crash, which keeps all writes. ${unwritten}`,
    ],
    [
      'not on disk',
      cited,
      `${name} ${hasLostPower ? 'lost power' : 'restarted'} in between.${ranOn} So it probably has not written and synced ${what} before it answers, or does not read that back at startup.`,
    ],
  );
}

function areCrashes(restarts: readonly LineOfKind<'start'>[]): boolean {
  return restarts.length > 0 && restarts.every(({ hasLostPower }) => hasLostPower === false);
}
