/** What a run has tested, what it has not, and what its verdict rests on. */
import { getTraits } from '../../contract/runtime.ts';
import { countSituations, SITUATION_NAMES, SITUATIONS } from '../../contract/situations.ts';
import { describeExits, describeLongSilence } from '../../run/findings/life-wording.ts';
import { describeOutside } from '../../run/findings/outside-wording.ts';
import { describeSpeed } from '../../run/findings/speed-wording.ts';
import { describeUsage } from '../../run/findings/usage-wording.ts';
import { describeLeftOut, describeRefusals } from '../../run/findings/wording.ts';
import type { RunFile, VerdictFile } from '../../run/records/results.ts';
import {
  capitalize,
  count,
  countNoun,
  duration,
  durationOfMs,
  endSentence,
  shorten,
} from '../format.ts';
import { type Html, h } from '../html.ts';
import { section } from './parts.ts';
import { situationsTable } from './reached.ts';
import { listBlindRules, rulesSection } from './rules.ts';

const MAX_CAVEAT_LENGTH = 240;

/** What the verdict is based on, the most important first. Each is a sentence. */
function listCaveats({ config }: RunFile, verdict: VerdictFile): readonly string[] {
  const {
    assumptions = [],
    refusals,
    disturbance,
    victim,
    outside = [],
    failure,
    invariants,
  } = verdict;
  const { raft } = config.system;
  const silence = describeLongSilence(verdict);
  const isViolation = verdict.verdict === 'violation';
  const speed = describeSpeed(verdict);
  // Rules that were checked would show where a wrong answer comes from.
  const lacksRules = !invariants?.cases && (!isViolation || failure?.kind === 'answer');
  const caveats = [
    silence && `Service: ${silence}.`,
    ...describeOutside(outside).map((phrase) => `Outside the run: ${phrase}.`),
    refusals && `The simulator ${describeRefusals(refusals)}.`,
    disturbance && `Restarts: ${disturbance}.`,
    ...assumptions.map((assumption) => `Assumed: ${endSentence(assumption)}`),
    speed && `Speed: ${speed}`,
    victim && !isViolation && `${victim}.`,
    raft && lacksRules && `Raft: ${raft}.`,
  ];
  return caveats.flatMap((caveat) => caveat || []);
}

/** Where a mistake would have passed. */
function listGaps(verdict: VerdictFile): readonly string[] {
  const { faults, situations, leftOut } = verdict;
  const never = SITUATION_NAMES.filter((name) => situations?.[name] === false);
  return [
    ...(faults.length === 0 ? ['Never happened in this run: a fault of any kind.'] : []),
    ...listBlindRules(verdict),
    ...never.map((name) => `Never happened in this run: ${SITUATIONS[name]}`),
    ...describeLeftOut(leftOut).map((phrase) => endSentence(`Left out ${phrase}`)),
  ];
}

/** The one line of this that stands beside the verdict; nothing if there is nothing to say. */
export function summarizeCoverage(run: RunFile, verdict: VerdictFile): Html {
  const [first, ...others] = [
    ...listCaveats(run, verdict),
    ...(verdict.verdict === 'valid' ? listGaps(verdict) : []),
  ];
  const link = others.length === 0 ? 'Coverage' : `${count(others.length)} more in Coverage`;
  return first && [shorten(first, MAX_CAVEAT_LENGTH), ' ', h('a', { href: '#coverage' }, link)];
}

export function renderCoverage(run: RunFile, verdict: VerdictFile): Html {
  const { situations, invariants, leftOut, faults } = verdict;
  const { raft } = run.config.system;
  const list = (items: readonly Html[]) =>
    h(
      'ul',
      null,
      items.map((item) => h('li', null, item)),
    );
  const caveats = listCaveats(run, verdict);
  const gaps = [
    ...(faults.length === 0 ? ['A fault of any kind.'] : []),
    ...describeLeftOut(leftOut).map((phrase) => endSentence(`Left out ${phrase}`)),
    ...listBlindRules(verdict),
  ];
  const tried = [
    ...(verdict.verdict === 'valid' ? [endSentence(verdict.summary)] : []),
    ...describeTried(run, verdict),
    ...describeUsage(verdict).map(
      ([name, phrase]) => `${capitalize(`${name} `).trim()}: ${phrase}.`,
    ),
    ...describeExits(verdict).map((phrase) => `Exits: ${endSentence(phrase)}`),
    ...(raft !== undefined && invariants?.cases ? [`Raft: ${raft}.`] : []),
  ];
  const caption = 'The verdict says nothing about what the run never reached';
  return [
    caveats.length > 0 && section('assumptions', 'What the verdict is based on', list(caveats)),
    section('tried', 'What was tried', list(tried)),
    gaps.length > 0 && section('untried', 'What was never tried', list(gaps)),
    section(
      'situations',
      'What the run reached',
      situations === undefined
        ? h('p', null, 'This version of splitbrain did not record what a run reached.')
        : situationsTable(caption, countSituations([situations])),
    ),
    rulesSection(verdict),
  ];
}

function describeTried({ config }: RunFile, verdict: VerdictFile): readonly string[] {
  const { faults, effects, ending } = verdict;
  const planned = durationOfMs(config.durationMs);
  const length = ending.how === 'complete' ? planned : `${duration(ending.atNs)} of ${planned}`;
  const time = getTraits(config).hasVirtualTime ? ' of simulated time' : '';
  const kinds = Object.entries(effects).flatMap(([kind, { effective }]) =>
    effective > 0 ? `${effective} ${kind}` : [],
  );
  const idle = faults.filter(({ state, hadEffect }) => state !== 'skipped' && !hadEffect).length;
  return [
    `${length}${time} on ${countNoun(config.nodes.length, 'node')}.`,
    ...(kinds.length === 0 ? [] : [`Faults with an effect: ${kinds.join(', ')}.`]),
    ...(idle === 0 ? [] : [`${countNoun(idle, 'fault')} had no visible effect.`]),
    `Final reads: ${verdict.convergence.detail}.`,
  ];
}
