import { plural } from '../../../checker/plural.ts';
import { describeFewSyncs } from '../../contract/crash-points.ts';
import { addCases } from '../../contract/rule-cases.ts';
import { describeCopies } from '../../run/findings/copy-wording.ts';
import { adviseOn } from '../../run/findings/kinds/index.ts';
import {
  describeExits,
  describeLastStops,
  describeLongSilence,
} from '../../run/findings/life-wording.ts';
import { describeOutside } from '../../run/findings/outside-wording.ts';
import { describePoints } from '../../run/findings/point-wording.ts';
import { describeBlindness } from '../../run/findings/rule-wording.ts';
import { describeSpeed } from '../../run/findings/speed-wording.ts';
import { describeUsage } from '../../run/findings/usage-wording.ts';
import { describeLeftOut } from '../../run/findings/wording.ts';
import type { VerdictFile } from '../../run/records/results.ts';
import { quoteLines } from './text.ts';

/**
 * The verdict of a run, and below it one finding for each other kind and symptom. A broken store shows the same
 * problem on many keys; the report lists them all.
 */
export function verdictLines(verdict: VerdictFile): string[] {
  const { sentence, reasons, crashPoints, symptoms = [] } = verdict;
  const keys = (verdict.findings ?? []).map(({ key }) => key);
  const others = [
    ...new Set([
      ...reasons.filter((_, i) => keys.indexOf(keys[i] ?? '') === i),
      ...symptoms.flatMap(({ reason }) => reason ?? []),
    ]),
  ].filter((reason) => reason !== reasons[0]);
  const hidden = reasons.slice(1).filter((reason) => !others.includes(reason)).length;
  return [
    // If a node did not start, the reason ends with its log.
    ...quoteLines(sentence),
    ...others.flatMap((reason) => quoteLines(`  also: ${reason}`)),
    ...(hidden > 0
      ? [`  and ${plural(hidden, 'more finding')} of the same kinds, listed in the report`]
      : []),
    ...(verdict.advice?.loop === undefined
      ? []
      : quoteLines(`  stuck       ${verdict.advice.loop}`)),
    ...(verdict.advice?.waits === undefined
      ? []
      : quoteLines(`  waiting     ${verdict.advice.waits}`)),
    ...(verdict.disturbance === undefined
      ? []
      : quoteLines(`  restarts    ${verdict.disturbance}`)),
    ...lifeLines(verdict),
    ...(verdict.doubts ?? []).slice(0, 1).map(({ doubt }) => `  in doubt    ${adviseOn(doubt)}`),
    ...describeUsage(verdict).flatMap(([name, phrase]) =>
      quoteLines(`  ${name.padEnd(12)}${phrase}`),
    ),
    ...describeLastStops(verdict).flatMap((one) => quoteLines(`  before      ${one}`)),
    ...(crashPoints === undefined
      ? []
      : quoteLines(`  points      ${describePoints(crashPoints)}`)),
    ...(verdict.fewSyncs ? quoteLines(`  warning     ${describeFewSyncs(verdict.fewSyncs)}`) : []),
    ...(verdict.victim === undefined ? [] : quoteLines(`  damage      ${verdict.victim}`)),
    ...describeOutside(verdict.outside ?? []).flatMap((one) => quoteLines(`  outside     ${one}`)),
    ...describeCopies(verdict.copies).flatMap((one) => quoteLines(`  files       ${one}`)),
    ...(verdict.assumptions ?? []).flatMap((one) => quoteLines(`  assumed     ${one}`)),
    ...(verdict.verdict === 'violation' ? [] : blindLines([verdict])),
    ...(verdict.invariants?.limits ?? []).flatMap((one) => quoteLines(`  unchecked   ${one}`)),
  ];
}

/** The speed of a run, the exits that it has gone on after, and a long time without service. */
export function lifeLines(verdict: VerdictFile): readonly string[] {
  const silence = describeLongSilence(verdict);
  const speed = describeSpeed(verdict);
  return [
    ...(speed === null ? [] : [`  speed       ${speed}`]),
    ...describeExits(verdict).map((one) => `  exits       ${one}`),
    ...(silence === null ? [] : [`  service     ${silence}`]),
  ].flatMap(quoteLines);
}

/** Where a mistake would have passed in these runs: faults were left out, or evidence was unclear. */
export function blindLines(verdicts: readonly VerdictFile[]): readonly string[] {
  const cases = addCases(
    verdicts.flatMap(({ invariants }) => Object.values(invariants?.cases ?? {})),
  );
  const leftOut = new Set(verdicts.flatMap((verdict) => describeLeftOut(verdict.leftOut)));
  return [
    ...[...leftOut].map((one) => `  left out    ${one}`),
    ...describeBlindness(cases).map((one) => `  blind       ${one}`),
  ].flatMap(quoteLines);
}
