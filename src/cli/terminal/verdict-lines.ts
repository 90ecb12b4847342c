import { plural } from '../../../checker/plural.ts';
import { restateCommand } from '../../base/command-line.ts';
import { describeFewSyncs } from '../../contract/crash-points.ts';
import { addCases } from '../../contract/rule-cases.ts';
import { findKind, getKey, nameRule } from '../../run/findings/catalogue.ts';
import { describeCopies } from '../../run/findings/copy-wording.ts';
import {
  type Diagnosis,
  formatAccount,
  formatDiagnosis,
  formatHeadline,
} from '../../run/findings/diagnosis.ts';
import { ERRORS } from '../../run/findings/kinds/errors.ts';
import { adviseOn } from '../../run/findings/kinds/index.ts';
import { describeExits, describeLongSilence } from '../../run/findings/life-wording.ts';
import { describeOutside } from '../../run/findings/outside-wording.ts';
import { describePoints } from '../../run/findings/point-wording.ts';
import { describeBlindness } from '../../run/findings/rule-wording.ts';
import { isSameFamily } from '../../run/findings/same-failure.ts';
import { describeSpeed } from '../../run/findings/speed-wording.ts';
import { type FoundSymptom, nameBadge } from '../../run/findings/symptom.ts';
import { describeUsage } from '../../run/findings/usage-wording.ts';
import { describeLeftOut } from '../../run/findings/wording.ts';
import type { VerdictFile } from '../../run/records/results.ts';
import { quoteLines } from './text.ts';

/** A whole diagnosis, with a command that works in the user's folder. */
export function formatWithCommand(diagnosis: Diagnosis): readonly string[] {
  const { next } = diagnosis;
  const restated = next && { next: { ...next, command: restateCommand(next.command) } };
  return formatDiagnosis({ ...diagnosis, ...restated });
}

/**
 * The verdict of a run, and below it what explains it.
 *
 * @param diagnosis if the run is a violation and its records are there
 * @param format which of its parts are shown
 */
export function verdictLines(
  verdict: VerdictFile,
  diagnosis: Diagnosis | null = null,
  format = formatAccount,
): string[] {
  const { crashPoints } = verdict;
  return [
    ...(diagnosis === null
      ? explainVerdict(verdict)
      : [
          `violation: ${formatHeadline(diagnosis)}`,
          ...[...format(diagnosis), ...countOthers(verdict, diagnosis)].map((line) => `  ${line}`),
        ]),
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
function countOthers(
  { findings = [], symptom, symptoms = [], failure, invariants, doubts = [] }: VerdictFile,
  diagnosis: Diagnosis,
): readonly string[] {
  if (findings.length < 2) return [];
  const told = findKind(diagnosis.kind);
  // An exit is known by the type of its exception.
  const own = [told && getKey(told), failure?.kind === 'exit' && symptom?.kind];
  const first = symptoms.find(({ kind }) => own.includes(kind));
  // Timing decides what the passing wrong answers of one family are called.
  const isOther = (other: FoundSymptom) =>
    !own.includes(other.kind) && (other.isLasting || !first || !isSameFamily(first, other));
  const names = new Set([
    ...symptoms.filter(isOther).map(nameBadge),
    ...(invariants?.findings ?? []).map(({ invariant }) => nameRule(invariant)),
    ...doubts.map((doubt) => `${nameBadge(doubt)} (in doubt)`),
    ...findings.flatMap(({ kind, key }) => (kind in ERRORS ? key : [])),
  ]);
  names.delete(diagnosis.kind);
  const kinds = names.size === 0 ? '' : `; other kinds: ${[...names].join(', ')}`;
  return [`also        ${plural(findings.length - 1, 'more finding')} in the report${kinds}`];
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
