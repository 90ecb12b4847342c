import { plural } from '../../../../checker/plural.ts';
import { formatSeconds } from '../../../base/time.ts';
import type { Line, TraceLine } from '../../events.ts';
import type { Records } from './records.ts';

/** A process that is still busy after this time has finished the write for an earlier answer. */
const WRITE_NS = 50e6;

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
 * what was synced.
 *
 * @param promise the event in which it showed others that it had this
 * @returns nothing without a restart
 */
export function guessLoss(
  records: Records,
  rule: LossRule,
  promise: TraceLine,
  restarts: readonly Line<'start'>[],
): readonly string[] {
  if (restarts.length === 0) return [];
  const name = records.name(promise.node);
  const what = FORGOTTEN[rule];
  const lifeNs = records.measureLifeAfterNs(promise);
  const hasLivedOn = lifeNs >= WRITE_NS;
  const ranOn = `${name} ran on for ${formatSeconds(lifeNs)} or more after its answer`;
  const tooLate = `it probably sends its answer before it has written ${what}`;
  if (areCrashes(restarts)) {
    const crash = 'without a power cut, so its disk kept everything that it had written';
    return hasLivedOn
      ? [
          `${ranOn}, and then crashed ${crash}. So it probably does not write ${what} when it answers, or does not read that back at the start.`,
        ]
      : [
          `${name} crashed, perhaps right after its answer. That was ${crash}. So ${tooLate}.`,
          ...(rule === 'acknowledged entries stay'
            ? []
            : [`It may not write ${what} at all, or not read that back at the start.`]),
        ];
  }
  if (!restarts.some(({ hasLostPower }) => hasLostPower === true)) {
    return [
      `${name} restarted in between. So it probably had not saved ${what} when it answered, or does not read that back at the start.`,
    ];
  }
  const others = records.listRestartsIn(...RULES);
  if (others.some(areCrashes)) {
    return [
      `${name} lost power in between. Later in this run, a node also forgot something in a plain crash, which keeps all writes. So a missing fsync does not explain it: ${tooLate}, or does not write or read that at all.`,
    ];
  }
  const noSync = `writes ${what} without fsync (of the file, and of its folder after a rename)`;
  const crashes = records
    .list('start', null, Number.POSITIVE_INFINITY)
    .filter(({ incarnation, hasLostPower }) => incarnation > 1 && hasLostPower === false).length;
  const onlyPower =
    crashes === 0
      ? ''
      : ` No loss was seen after the ${plural(crashes, 'plain crash', 'plain crashes')} of this run, in which unsynced writes are kept.`;
  const stop = hasLivedOn
    ? `${ranOn}, and then lost power.`
    : `${name} lost power, perhaps right after its answer.`;
  const unsynced = hasLivedOn ? noSync : `${noSync}, or answers before the fsync is done`;
  const hasOtherLosses = records
    .listRestartsIn(...RULES.filter((other) => other !== rule))
    .some((starts) => starts.length > 0);
  // A missing fsync would lose entries much more often than a vote.
  if (rule === 'one vote per term' && !hasOtherLosses) {
    return [
      `${stop} No node was seen to lose a term or an entry. So it probably does not save ${what} when it grants it, or does not read that back at the start.`,
      `It probably ${unsynced}.`,
    ];
  }
  return [
    `${stop}${onlyPower} So it probably ${unsynced}.`,
    ...(hasOtherLosses ? [] : [`It may not write ${what} at that moment at all.`]),
  ];
}

function areCrashes(restarts: readonly Line<'start'>[]): boolean {
  return restarts.length > 0 && restarts.every(({ hasLostPower }) => hasLostPower === false);
}
