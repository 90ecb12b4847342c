import { plural } from '../../../checker/plural.ts';
import { describeFewSyncs } from '../../contract/crash-points.ts';
import { addCases } from '../../contract/rule-cases.ts';
import { describeCopies } from '../../run/findings/copy-wording.ts';
import { formatAccount } from '../../run/findings/diagnosis.ts';
import { adviseOn } from '../../run/findings/kinds/index.ts';
import { describeExits, describeLongSilence } from '../../run/findings/life-wording.ts';
import { describeOutside } from '../../run/findings/outside-wording.ts';
import { describePoints } from '../../run/findings/point-wording.ts';
import { describeBlindness } from '../../run/findings/rule-wording.ts';
import { describeSpeed } from '../../run/findings/speed-wording.ts';
import { describeUsage } from '../../run/findings/usage-wording.ts';
import { describeLeftOut } from '../../run/findings/wording.ts';
import { readDiagnosis } from '../../run/records/folder.ts';
import type { VerdictFile } from '../../run/records/results.ts';
import { quoteLines } from './text.ts';

/**
 * The verdict of a run, and below it what explains it.
 *
 * @param diagnosis its lines, if the run is a violation and its records are there
 */
export function verdictLines(verdict: VerdictFile, diagnosis: readonly string[] = []): string[] {
  const { crashPoints } = verdict;
  return [
    ...(diagnosis.length > 0 ? explainViolation(verdict, diagnosis) : explainVerdict(verdict)),
    ...(verdict.disturbance === undefined
      ? []
      : quoteLines(`  restarts    ${verdict.disturbance}`)),
    ...lifeLines(verdict),
    ...(verdict.doubts ?? []).slice(0, 1).map(({ doubt }) => `  in doubt    ${adviseOn(doubt)}`),
    ...describeUsage(verdict).flatMap(([name, phrase]) =>
      quoteLines(`  ${name.padEnd(12)}${phrase}`),
    ),
    ...(crashPoints === undefined
      ? []
      : quoteLines(`  points      ${describePoints(crashPoints)}`)),
    ...describeOutside(verdict.outside ?? []).flatMap((line) =>
      quoteLines(`  outside     ${line}`),
    ),
    ...describeCopies(verdict.copies).flatMap((line) => quoteLines(`  files       ${line}`)),
    ...(verdict.assumptions ?? []).flatMap((line) => quoteLines(`  assumed     ${line}`)),
    ...(verdict.verdict === 'violation' ? [] : blindLines([verdict])),
    ...(verdict.invariants?.limits ?? []).flatMap((line) => quoteLines(`  unchecked   ${line}`)),
  ];
}

/**
 * A broken store shows its problem on many keys, so the other findings share one line. The report
 * lists them all.
 */
function explainViolation(verdict: VerdictFile, diagnosis: readonly string[]): readonly string[] {
  const { sentence, findings = [] } = verdict;
  const counts = new Map<string, number>();
  for (const { key } of findings.slice(1)) counts.set(key, (counts.get(key) ?? 0) + 1);
  const kinds = [...counts].map(([key, count]) =>
    count > 1 && counts.size > 1 ? `${key} (${count})` : key,
  );
  const also = `${plural(findings.length - 1, 'more finding')} in the report: ${kinds.join(', ')}`;
  // If a node did not start, the sentence goes on with its log, of which the diagnosis has the best
  // part.
  return [
    sentence.split('\n')[0] ?? '',
    ...[...diagnosis, ...(counts.size > 0 ? [`also        ${also}`] : [])].map(
      (line) => `  ${line}`,
    ),
  ];
}

/** One reason of each kind. */
function explainVerdict(verdict: VerdictFile): readonly string[] {
  const { sentence, reasons, fewSyncs, victim, advice } = verdict;
  const keys = (verdict.findings ?? []).map(({ key }) => key);
  const others = reasons.filter((_, i) => i > 0 && keys.indexOf(keys[i] ?? '') === i);
  const hidden = reasons.length - 1 - others.length;
  const { kind = 'unknown' } = verdict.findings?.[0] ?? {};
  // A doubt comes with its own advice.
  const isDoubt = kind === 'rule in doubt' || (verdict.doubts ?? []).length > 0;
  const needsAdvice = verdict.verdict === 'inconclusive' && !isDoubt;
  const lines = [
    sentence,
    ...others.map((reason) => `  also: ${reason}`),
    hidden > 0 && `  and ${plural(hidden, 'more finding')} of the same kinds, listed in the report`,
    needsAdvice && kind !== 'unknown' && `  next        ${adviseOn(kind)}`,
    advice?.loop && `  stuck       ${advice.loop}`,
    advice?.waits && `  waiting     ${advice.waits}`,
    fewSyncs && `  warning     ${describeFewSyncs(fewSyncs)}`,
    victim && `  damage      ${victim}`,
  ];
  return lines.flatMap((line) => (line ? quoteLines(line) : []));
}

/**
 * The lines of the diagnosis in a run's folder, as far as it tells what happened. None without one.
 */
export function accountLines(folder: string): readonly string[] {
  const diagnosis = readDiagnosis(folder);
  return diagnosis === null ? [] : formatAccount(diagnosis);
}

/** The speed of a run, the exits that it has gone on after, and a long time without service. */
export function lifeLines(verdict: VerdictFile): readonly string[] {
  const silence = describeLongSilence(verdict);
  const speed = describeSpeed(verdict);
  return [
    ...(speed === null ? [] : [`  speed       ${speed}`]),
    ...describeExits(verdict).map((line) => `  exits       ${line}`),
    ...(silence === null ? [] : [`  service     ${silence}`]),
  ].flatMap(quoteLines);
}

/**
 * Where a mistake would have passed in these runs: faults were left out, or evidence was unclear.
 */
export function blindLines(verdicts: readonly VerdictFile[]): readonly string[] {
  const cases = addCases(
    verdicts.flatMap(({ invariants }) => Object.values(invariants?.cases ?? {})),
  );
  const leftOut = new Set(verdicts.flatMap((verdict) => describeLeftOut(verdict.leftOut)));
  return [
    ...[...leftOut].map((line) => `  left out    ${line}`),
    ...describeBlindness(cases).map((line) => `  unchecked   ${line}`),
  ].flatMap(quoteLines);
}
