import { stripVTControlCharacters } from 'node:util';
import { getTraits } from '../../contract/runtime.ts';
import { SITUATION_NAMES, SITUATIONS } from '../../contract/situations.ts';
import { CULPRIT_PHRASES, describeFrame, type SourceLine } from '../../contract/source-line.ts';
import { isInvariant, OUTAGE, WRONG_ANSWER_KINDS } from '../../run/findings/finding.ts';
import { describeOutside, listOutside } from '../../run/findings/outside-wording.ts';
import { describeLastStrike } from '../../run/findings/point-wording.ts';
import { describePromise } from '../../run/findings/promise.ts';
import { describeDoubt } from '../../run/findings/rule-wording.ts';
import { readFindings } from '../../run/findings/stored-findings.ts';
import { formatSymptom, type Symptom } from '../../run/findings/symptom.ts';
import { describeLeftOut, describeRefusals, omitVerdict } from '../../run/findings/wording.ts';
import type { RunFile, VerdictFile } from '../../run/records/results.ts';
import { isAboutAnswers } from '../data/focus/answers.ts';
import { hasNodeEnded } from '../data/focus/told-events.ts';
import { isRead } from '../data/is-read.ts';
import type { ReportedOperation } from '../data/operations.ts';
import type { Scene } from '../explorer/scene.ts';
import { countNoun, duration, durationOfMs, joinWords, shorten } from '../format.ts';
import { type Html, h } from '../html.ts';
import { cycleFigure } from '../sections/cycle.ts';
import { expectedIn } from '../sections/expected-violation.ts';
import { countOtherFindings } from '../sections/findings.ts';
import { findLeadingDoubt } from '../sections/headline.ts';
import { ISOLATION_HINT, suggestNextStep } from '../sections/next-steps.ts';
import { listBlindRules } from '../sections/rules.ts';
import { repeatCommand } from '../shown-commands.ts';
import {
  type Brief,
  CAUSE,
  type Column,
  linkFindings,
  nameGuess,
  paragraph,
  RECORDS,
  renderGuess,
} from './brief.ts';
import { describeActiveFaults, describeCircumstances } from './circumstances.ts';
import { endSentence, splitHeadline } from './sentence.ts';
import { type AnswerWords, findWrongOperation, wordCounterexample } from './wrong-answer.ts';

/** What the brief of a run is made of. */
export interface RunEvidence {
  readonly run: RunFile;
  readonly verdict: VerdictFile;
  readonly scene: Scene;
  readonly operations: readonly ReportedOperation[];
  readonly source: SourceLine | null;
  /** Set if the list of findings on the page is that of this run, and not of `run`. */
  readonly original?: VerdictFile;
}

const MAX_SETTINGS = 4;
const MAX_NEVER = 3;
const MAX_REASONS = 2;

const NOT_RECORDED =
  'The recorded history lacks the violating operation, so the picture cannot show it.';

const FALLBACKS = {
  valid: 'The store kept its promise in this run',
  violation: 'The store broke a promise',
  inconclusive: 'This run proves nothing about the store',
  error: 'The test setup or the machine failed, which says nothing about the store',
} as const;

/** The first screen of a run. */
export function briefRun(evidence: RunEvidence): Brief {
  const { run, verdict, scene, operations } = evidence;
  const [first = '', ...log] = stripVTControlCharacters(omitVerdict(verdict)).split('\n');
  const { kind, headline, rest } = wordVerdict(evidence, first);
  const excerpt = log.length > 0 && h('pre', { class: 'log-excerpt', tabIndex: 0 }, log.join('\n'));
  const isViolation = verdict.verdict === 'violation';
  const columns: readonly Column[] = isViolation
    ? explainViolation(evidence, rest, excerpt)
    : verdict.verdict === 'valid'
      ? [describeTried(run, verdict, rest), describeUntried(verdict)]
      : explainDoubt(evidence, rest, excerpt);
  const isUncertain = isViolation && !getTraits(run.config).isRepeatable;
  const anomaly = isAboutAnswers(verdict) ? verdict.check?.counterexamples[0]?.anomaly : undefined;
  return {
    verdict: verdict.verdict,
    kind,
    headline,
    columns,
    command: isUncertain
      ? ['Repeat it (timing varies, so 10 times)', `${repeatCommand(run)} --seeds 10`]
      : [isViolation ? 'Repeat it' : 'Run it again', repeatCommand(run)],
    remarks: [
      isAboutAnswers(verdict) && scene.data.focus === null && NOT_RECORDED,
      ...listRemarks(verdict),
    ],
    figure: cycleFigure(anomaly, operations),
  };
}

/** @param wording the first line of the verdict's sentence */
function wordVerdict({ verdict, scene, operations }: RunEvidence, wording: string): AnswerWords {
  const { check, symptom, invariants } = verdict;
  const [counterexample] = check?.counterexamples ?? [];
  if (check && counterexample && verdict.verdict === 'violation' && isAboutAnswers(verdict)) {
    const words = wordCounterexample(check, counterexample, scene, operations);
    // If a rule was broken too, the symptom names that rule.
    const isNamed = (invariants?.findings.length ?? 0) === 0 && counterexample.kind === undefined;
    // The symptom is that of all keys, and may be about another operation, or say less.
    const isWrongRead = isRead(operations[findWrongOperation(scene) ?? -1]?.f);
    const unfit = [
      describePromise(check).violation,
      ...(isWrongRead ? [] : ['stale read']),
      ...(counterexample.failedOperations?.length ? [] : ['failed write took effect']),
    ];
    const isRefined = !unfit.includes(symptom?.kind ?? '');
    const kind = isNamed && isRefined && symptom ? nameSymptom(symptom) : words.kind;
    const isLoss =
      kind === 'stale read' && /\bwas (probably )?lost\b/.test(verdict.advice?.look ?? '');
    return { ...words, kind: isLoss ? 'missed write' : kind };
  }
  const doubt = findLeadingDoubt(verdict);
  if (doubt)
    return {
      kind: verdict.verdict,
      headline: describeDoubt(doubt),
      rest: endSentence(doubt.message),
    };
  const key = verdict.verdict === 'violation' ? readFindings(verdict)[0]?.key : undefined;
  const isLabelled = key !== undefined && wording.startsWith(`${key}: `);
  const { headline, rest } = splitHeadline(
    isLabelled ? wording.slice(key.length + 2) : wording,
    hasNodeEnded(verdict) || verdict.verdict === 'error',
  );
  const rule = /^broken invariant '(.*)'$/.exec(key ?? '')?.[1];
  const name = key === OUTAGE ? 'outage' : isLabelled ? key : symptom?.kind;
  return {
    kind: rule === undefined ? (name ?? verdict.verdict) : `broken rule: ${rule}`,
    headline: headline ?? FALLBACKS[verdict.verdict],
    rest,
  };
}

/** A write that clients had seen may never have been acknowledged, so that detail matters. */
function nameSymptom(symptom: Symptom): string {
  return symptom.kind === 'lost write' ? formatSymptom(symptom) : symptom.kind;
}

function explainViolation(evidence: RunEvidence, rest: string, excerpt: Html): readonly Column[] {
  const { run, verdict, scene, source, original } = evidence;
  const { advice, check } = verdict;
  const expected = expectedIn(run, verdict);
  const isTransaction = isAboutAnswers(verdict) && check?.consistency !== undefined;
  const guess = expected === undefined ? (advice?.look ?? '') : '';
  const facts = (isTransaction ? [] : describeCircumstances(scene)).filter(
    (fact) => !guess.includes(fact.slice(0, -1)),
  );
  const isGuessed = advice !== undefined || expected !== undefined;
  const records = [
    // The rest of the sentence may introduce the excerpt.
    excerpt
      ? paragraph(...facts, describeAnswers(verdict), rest)
      : paragraph(advice?.loop, advice?.waits, rest, ...facts, describeAnswers(verdict)),
    excerpt,
    isGuessed && source !== null && renderSourceLine(source),
    linkFindings(countOtherFindings(original ?? verdict), original && ' in the original run'),
  ];
  const setting =
    expected &&
    h('p', null, [
      h('strong', null, ['Expected: the run used ', h('code', null, expected.option), '. ']),
      expected.reason,
    ]);
  const hint =
    source === null
      ? paragraph(
          ...(isTransaction
            ? [ISOLATION_HINT, describeSettings(run)]
            : [describeActiveFaults(scene), suggestNextStep(verdict) ?? undefined]),
        )
      : [renderSourceLine(source), h('p', null, h('code', null, shorten(source.text, 140)))];
  return [
    [RECORDS, records],
    [
      expected === undefined ? nameGuess(advice) : CAUSE,
      isGuessed ? [setting, ...renderGuess(advice, expected !== undefined)] : [hint],
    ],
  ];
}

function describeSettings({ config }: RunFile): string | undefined {
  const settings = Object.entries(config.settings).map(([name, value]) => `${name}=${value}`);
  return settings.length === 0 || settings.length > MAX_SETTINGS
    ? undefined
    : `The run had ${joinWords(settings, 'and')}.`;
}

/** Where in the user's source the failure shows. */
function renderSourceLine(source: SourceLine): Html {
  return h('p', null, [
    `${source.node} ${CULPRIT_PHRASES[source.kind]} at `,
    h(
      'code',
      { title: [source.text, ...source.frames.map(describeFrame)].join('\n') },
      describeFrame(source),
    ),
    source.kind === 'exception' ? '.' : '. The mistake is often in code that ran earlier.',
  ]);
}

/** What clients saw, if the headline is about the nodes; and the other way round. */
function describeAnswers(verdict: VerdictFile): string | undefined {
  const { check, invariants } = verdict;
  if (!isAboutAnswers(verdict)) {
    if (check?.verdict === 'violation')
      return `Clients also got answers that ${describePromise(check).broken}.`;
    return check?.verdict === 'valid' && !isOrderProblem(verdict)
      ? 'No client got a wrong answer.'
      : undefined;
  }
  const broken = invariants?.findings.find(({ invariant }) => isInvariant(invariant));
  const answeredNs = check?.counterexamples[0]?.atNs ?? 0;
  if (broken === undefined || (broken.atNs ?? Infinity) > answeredNs) return undefined;
  return `Before that, '${broken.invariant}' was broken: ${broken.message}.`;
}

/** Whether answers contradict the log, although their values may be linearizable. */
function isOrderProblem(verdict: VerdictFile): boolean {
  return readFindings(verdict).some(({ kind }) => WRONG_ANSWER_KINDS.some((one) => one === kind));
}

function explainDoubt({ verdict }: RunEvidence, rest: string, excerpt: Html): readonly Column[] {
  const others = verdict.reasons
    .slice(1, 1 + MAX_REASONS)
    .map((one) => paragraph(endSentence(one)));
  return [
    [
      RECORDS,
      [paragraph(rest), excerpt, ...others, linkFindings(verdict.reasons.length - 1 - MAX_REASONS)],
    ],
    ['What to do', [h('p', null, suggestNextStep(verdict))]],
  ];
}

function describeTried({ config }: RunFile, verdict: VerdictFile, rest: string): Column {
  const { faults, effects, leaderChanges, ending, situations = {} } = verdict;
  const planned = durationOfMs(config.durationMs);
  const length = ending.how === 'complete' ? planned : `${duration(ending.atNs)} of ${planned}`;
  const time = getTraits(config).hasVirtualTime ? ' of simulated time' : '';
  const kinds = Object.entries(effects).map(([kind, { effective }]) => `${effective} ${kind}`);
  const idle = faults.filter(({ hadEffect }) => !hadEffect).length;
  const reached = SITUATION_NAMES.filter((name) => situations[name] === true);
  const sentences = [
    `${length}${time} on ${countNoun(config.nodes.length, 'node')}.`,
    kinds.length === 0
      ? undefined
      : `Faults with an effect: ${kinds.join(', ')}${idle === 0 ? '' : `; ${idle} had none that was seen`}.`,
    leaderChanges === null
      ? undefined
      : `The leader was seen to change ${countNoun(leaderChanges.total, 'time')}.`,
    reached.length === 0 ? undefined : `Situations reached: ${reached.join(', ')}.`,
  ];
  return ['What was tried', [paragraph(rest, ...sentences)]];
}

function describeUntried(verdict: VerdictFile): Column {
  const { faults, situations } = verdict;
  const never = SITUATION_NAMES.filter((name) => situations?.[name] === false);
  const unseen = SITUATION_NAMES.filter((name) => situations?.[name] === undefined).length;
  const more = [
    ...(never.length > MAX_NEVER ? [`${never.length - MAX_NEVER} more were never reached`] : []),
    ...(unseen > 0 ? [`the records cannot show ${countNoun(unseen, 'situation')}`] : []),
  ];
  const items = [
    ...(faults.length === 0 ? ['A fault of any kind.'] : []),
    ...never.slice(0, MAX_NEVER).map((name) => SITUATIONS[name]),
  ];
  const summary = endSentence(joinWords(more, 'and'));
  return [
    'What was never tried',
    [
      items.length > 0 &&
        h(
          'ul',
          null,
          items.map((item) => h('li', null, item)),
        ),
      situations === undefined
        ? paragraph('This version of splitbrain did not record which situations a run reached.')
        : h(
            'p',
            null,
            h(
              'a',
              { href: '#situations' },
              summary ||
                (items.length === 0 ? 'The run reached every situation.' : 'All situations'),
            ),
          ),
    ],
  ];
}

/** What the verdict rests on. */
function listRemarks(verdict: VerdictFile): readonly Html[] {
  const { assumptions = [], refusals, disturbance, victim } = verdict;
  const leftOut = verdict.verdict === 'violation' ? [] : describeLeftOut(verdict.leftOut);
  const strike = describeLastStrike(verdict);
  return [
    strike !== null && [h('strong', null, 'Crash point: '), strike],
    assumptions.length > 0 && [
      h('strong', null, 'Assumed: '),
      assumptions.map((one) => endSentence(one.replace('No client noticed it. ', ''))).join(' '),
    ],
    refusals && `The simulator ${describeRefusals(refusals)}.`,
    disturbance !== undefined && `Restarts: ${disturbance}.`,
    ...describeOutside(listOutside(verdict)).map((phrase) => `Outside the run: ${phrase}.`),
    victim !== undefined && `${victim}.`,
    ...listBlindRules(verdict),
    ...leftOut.map((phrase) => endSentence(`Left out ${phrase}`)),
  ];
}
