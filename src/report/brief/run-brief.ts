import { stripVTControlCharacters } from 'node:util';
import { findCauseEntry } from '../../base/logs/exit-cause.ts';
import { findLastLine, splitLine } from '../../base/logs/lines.ts';
import { keepOwnFrames } from '../../base/logs/stacks.ts';
import { nodeName } from '../../base/network.ts';
import { getTraits } from '../../contract/runtime.ts';
import { SITUATION_NAMES, SITUATIONS } from '../../contract/situations.ts';
import type { SourceLine } from '../../contract/source-line.ts';
import { showSettings } from '../../contract/upgrade.ts';
import { isInvariant, UNCAUGHT, WRONG_ANSWER_KINDS } from '../../run/findings/finding.ts';
import {
  describeExits,
  describeLastStops,
  describeLongSilence,
} from '../../run/findings/life-wording.ts';
import { describeOutside } from '../../run/findings/outside-wording.ts';
import { describePromise } from '../../run/findings/promise.ts';
import { describeSpeed } from '../../run/findings/speed-wording.ts';
import { describeUsage } from '../../run/findings/usage-wording.ts';
import { describeLeftOut, describeRefusals } from '../../run/findings/wording.ts';
import type { RunFile, VerdictFile } from '../../run/records/results.ts';
import type { ReportedOperation } from '../data/operations.ts';
import type { Scene } from '../explorer/scene.ts';
import { countNoun, duration, durationOfMs, endSentence, joinLine, joinWords } from '../format.ts';
import { type Html, h } from '../html.ts';
import { cycleFigure } from '../sections/cycle.ts';
import { expectedIn } from '../sections/expected-violation.ts';
import { countOtherFindings } from '../sections/findings.ts';
import { ISOLATION_HINT, suggestNextStep } from '../sections/next-steps.ts';
import { listBlindRules } from '../sections/rules.ts';
import { drawsFaults, repeatCommand, shrinkCommand } from '../shown-commands.ts';
import { type Block, type Brief, CAUSE, linkFindings, paragraph, RECORDS } from './brief.ts';
import { findCitations, renderCause, renderRule } from './cause.ts';
import { describeCircumstances } from './circumstances.ts';
import { listEvidence } from './evidence.ts';
import { type Headline, toHeadline } from './headline.ts';
import { renderSenders } from './senders.ts';
import { listUnusualEntries } from './unusual-entries.ts';
import { wordCounterexample } from './wrong-answer.ts';

/** What the brief of a run is made of. */
export interface RunEvidence {
  /** Where the run is, as commands name it. */
  readonly folder: string;
  readonly run: RunFile;
  readonly verdict: VerdictFile;
  readonly scene: Scene;
  readonly operations: readonly ReportedOperation[];
  readonly source: SourceLine | null;
  /** The run that failed first, if `run` is a simpler one. It decides how bad the failure is. */
  readonly original?: VerdictFile;
}

const MAX_SETTINGS = 4;
const MAX_NEVER = 3;
const MAX_REASONS = 2;
const CONTEXT_LINES = 2;
/** More lines of evidence in a column would push the picture out of the first screen. */
const MAX_LINES = 6;
const MAX_ENTRIES_BESIDE_MESSAGES = 2;

const NOT_RECORDED =
  'The recorded history lacks the violating operation, so the picture cannot show it.';

const FALLBACKS = {
  valid: 'The store kept its promise in this run',
  violation: 'The store broke a promise',
  inconclusive: 'This run proves nothing about the store',
  error: 'The test setup or the machine failed, which says nothing about the store',
} as const;

/**
 * The first screen of a run.
 *
 * @param name of the run in the address, if it is the second one of its page
 */
export function briefRun(evidence: RunEvidence, name?: string): Brief {
  const { run, verdict, scene, operations, original } = evidence;
  const { failure, check } = verdict;
  const { headline, rest, lines } = wordVerdict(evidence);
  const excerpt =
    lines.length > 0 &&
    h(
      'pre',
      { class: 'log-excerpt', tabIndex: 0 },
      lines.map((line) => joinLine(splitLine(stripVTControlCharacters(line)))).join('\n'),
    );
  const isViolation = verdict.verdict === 'violation';
  const columns = isViolation
    ? explainViolation(evidence, [rest, excerpt], name)
    : verdict.verdict === 'valid'
      ? [[describeTried(run, verdict, rest)], [describeUntried(verdict)]]
      : explainDoubt(evidence, rest, excerpt);
  const isAboutAnswers = failure?.kind === 'answer';
  const { raft } = run.config.system;
  return {
    verdict: verdict.verdict,
    kind: failure?.name ?? verdict.verdict,
    headline,
    columns,
    command: chooseCommand(evidence),
    remarks: [
      isAboutAnswers && scene.data.focus === null && NOT_RECORDED,
      // Rules that were checked would show where a wrong answer comes from.
      (!isViolation || (isAboutAnswers && !verdict.invariants?.cases)) &&
        raft !== undefined && [h('strong', null, 'Raft: '), `${raft}.`],
      ...listRemarks(verdict, original),
    ],
    figure: cycleFigure(
      isAboutAnswers ? check?.counterexamples[0]?.anomaly : undefined,
      operations,
    ),
  };
}

/** Outside the simulator, a seed does not repeat the faults that it has drawn. */
function chooseCommand({ run, verdict, folder }: RunEvidence): readonly [string, string] {
  if (verdict.verdict !== 'violation') return ['Run it again', repeatCommand(run)];
  if (getTraits(run.config).isRepeatable) return ['Repeat it', repeatCommand(run)];
  return !(verdict.tried || drawsFaults(run)) || expectedIn(run, verdict) !== undefined
    ? ['Repeat it (timing varies, so 3 times)', `${repeatCommand(run)} --seeds 3`]
    : ['Find the faults that repeat it (up to 5 minutes)', shrinkCommand(folder)];
}

/** The headline, the rest of the first reason, and the lines of a log or a stack that follow it. */
function wordVerdict({
  run,
  verdict,
  scene,
}: RunEvidence): Headline & { readonly lines: readonly string[] } {
  const { check, failure } = verdict;
  if (check && failure?.kind === 'answer')
    return { ...wordCounterexample(check, scene), lines: [] };
  const statement = failure?.statement ?? { claim: verdict.summary };
  if (failure?.kind === 'exit') {
    const name = nodeName(failure.node, run.config.system.nodeNames);
    const isThrown = failure.name === UNCAUGHT;
    const how = isThrown ? 'ended with an uncaught exception' : 'exited unexpectedly';
    const fallback = `${name} ${failure.isAtStart ? 'did not start again' : how}`;
    const lines = keepOwnFrames(failure.output);
    // The box shows only a few lines, so it begins just before the one that says why.
    const why = findCauseEntry(lines, 1)?.line ?? findLastLine(lines, 1) ?? '';
    const at = isThrown ? 0 : lines.findLastIndex((line) => line.includes(why));
    return {
      ...toHeadline(statement, fallback),
      lines: lines.slice(Math.max(0, at - CONTEXT_LINES)),
    };
  }
  if (failure?.kind === 'log') {
    const name = nodeName(failure.node, run.config.system.nodeNames);
    return { ...toHeadline(statement, `${name} logged a line that is a finding`), lines: [] };
  }
  // The message of an error may go on with the lines of a log.
  const [claim = '', ...lines] = stripVTControlCharacters(statement.claim ?? '').split('\n');
  return { ...toHeadline({ ...statement, claim }, FALLBACKS[verdict.verdict]), lines };
}

function explainViolation(
  { run, verdict, scene, source, original }: RunEvidence,
  [rest, excerpt]: readonly [string, Html],
  name: string | undefined,
): Brief['columns'] {
  const { advice, check, failure } = verdict;
  const expected = expectedIn(run, verdict);
  const isTransaction = failure?.kind === 'answer' && check?.consistency !== undefined;
  const facts = isTransaction ? [] : describeCircumstances(scene);
  const blame =
    failure?.kind === 'answer' && !isTransaction ? check?.counterexamples[0] : undefined;
  const named = blame?.namedOperations ?? blame?.conflictingOperations ?? [];
  const cause: readonly Html[] = expected
    ? [
        h('p', null, [
          h('strong', null, ['Expected: the run used ', h('code', null, expected.option), '. ']),
          expected.reason,
        ]),
      ]
    : [renderCause(scene, advice, name)];
  const records: Block = [
    RECORDS,
    [
      paragraph(advice?.loop, advice?.waits, rest, ...facts, describeAnswers(verdict, original)),
      excerpt,
      // The stack of an exception has that line already.
      !(excerpt && source?.kind === 'exception') && renderSenders(scene, source, named),
    ],
  ];
  const more = linkFindings(
    countOtherFindings(original ?? verdict),
    original && ' in the original run',
  );
  const links = (advice || more) && h('div', { class: 'more' }, [more, renderRule(advice)]);
  const hint: Block = [
    'Where to look',
    [isTransaction && paragraph(ISOLATION_HINT, describeSettings(run))],
  ];
  // Messages need the right column. Without them, the logs get it, and what reached the node is short.
  const hasMessages = scene.data.records.messages.length > 0;
  const logs = listUnusualEntries(
    scene,
    hasMessages ? MAX_ENTRIES_BESIDE_MESSAGES : MAX_LINES - 1,
    name,
  );
  const room = MAX_LINES - (logs.length > 0 ? MAX_ENTRIES_BESIDE_MESSAGES : 0);
  const reached = isTransaction
    ? []
    : listEvidence(scene, findCitations(scene, advice), room, name).filter(([, content]) =>
        content.some(Boolean),
      );
  const [left, right] =
    hasMessages || logs.length === 0 ? [[], [...reached, ...logs]] : [reached, logs];
  const told: Block = [
    RECORDS,
    [...records[1], right.length === 0 || !cause.some(Boolean) ? links : null],
  ];
  const guess: Block = [CAUSE, cause.some(Boolean) ? [...cause, right.length > 0 && links] : []];
  return right.length > 0 ? [[told, guess, hint, ...left], right] : [[told], [guess, hint]];
}

function describeSettings({ config }: RunFile): string | undefined {
  const settings = showSettings(config).map(([name, value]) => `${name}=${value}`);
  return settings.length === 0 || settings.length > MAX_SETTINGS
    ? undefined
    : `The run had ${joinWords(settings, 'and')}.`;
}

/** What clients saw, if the headline is about the nodes; and the other way round. */
function describeAnswers(verdict: VerdictFile, original = verdict): string | undefined {
  const { check, invariants, failure } = verdict;
  if (failure?.kind === 'event') return 'The reads and writes alone are linearizable.';
  if (failure?.kind !== 'answer') {
    const { broken } = describePromise(original.check);
    const where = original === verdict ? 'Clients' : 'In the original run, clients';
    if (original.check?.verdict === 'violation') return `${where} also got answers that ${broken}.`;
    if (check?.verdict === 'violation') return `Clients also got answers that ${broken}.`;
    const isRight = (one: VerdictFile) =>
      one.check?.verdict === 'valid' &&
      !isOrderProblem(one) &&
      (one.findings ?? []).every(({ kind }) => kind !== 'disagreement' && kind !== 'wrong event');
    return isRight(verdict) && isRight(original) ? 'No client got a wrong answer.' : undefined;
  }
  const broken = invariants?.findings.find(({ invariant }) => isInvariant(invariant));
  const answeredNs = check?.counterexamples[0]?.atNs ?? 0;
  if (broken === undefined || (broken.atNs ?? Infinity) > answeredNs) return undefined;
  return `Before that, '${broken.invariant}' was broken: ${broken.message}.`;
}

/** Whether answers contradict the log, although their values may be linearizable. */
function isOrderProblem(verdict: VerdictFile): boolean {
  return (verdict.findings ?? []).some(({ kind }) =>
    WRONG_ANSWER_KINDS.some((one) => one === kind),
  );
}

function explainDoubt({ verdict }: RunEvidence, rest: string, excerpt: Html): Brief['columns'] {
  const others = verdict.reasons
    .slice(1, 1 + MAX_REASONS)
    .map((one) => paragraph(endSentence(one)));
  const more = linkFindings(verdict.reasons.length - 1 - MAX_REASONS);
  return [
    [[RECORDS, [paragraph(rest), excerpt, ...others, more]]],
    [['What to do', [h('p', null, suggestNextStep(verdict))]]],
  ];
}

function describeTried({ config }: RunFile, verdict: VerdictFile, rest: string): Block {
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
    `Final reads: ${verdict.convergence.detail}.`,
    reached.length === 0 ? undefined : `Situations reached: ${reached.join(', ')}.`,
  ];
  return ['What was tried', [paragraph(rest, ...sentences)]];
}

function describeUntried(verdict: VerdictFile): Block {
  const { faults, situations } = verdict;
  const never = SITUATION_NAMES.filter((name) => situations?.[name] === false);
  const unseen = SITUATION_NAMES.filter((name) => situations?.[name] === undefined).length;
  const more = [
    ...(never.length > MAX_NEVER ? [`The run never reached ${never.length - MAX_NEVER} more`] : []),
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
function listRemarks(verdict: VerdictFile, original?: VerdictFile): readonly Html[] {
  const { disturbance, victim } = verdict;
  const { assumptions = [], refusals } = original ?? verdict;
  const leftOut = verdict.verdict === 'violation' ? [] : describeLeftOut(verdict.leftOut);
  const stops = describeLastStops(verdict);
  const silence = describeLongSilence(verdict);
  const isViolation = verdict.verdict === 'violation';
  const exits = isViolation ? [] : describeExits(verdict);
  const errors = isViolation ? 0 : (verdict.logged?.lines.length ?? 0);
  const speed = describeSpeed(verdict);
  return [
    speed !== null && [h('strong', null, 'Speed: '), speed],
    ...describeUsage(verdict).map(([name, phrase]) => [
      h('strong', null, `${name.charAt(0).toUpperCase()}${name.slice(1)}: `),
      `${phrase}.`,
    ]),
    silence !== null && [h('strong', null, 'Service: '), `${silence}.`],
    exits.length > 0 && [h('strong', null, 'Exits: '), endSentence(exits.join('; '))],
    errors > 0 &&
      h('a', { href: '#exits' }, `The logs have ${countNoun(errors, 'distinct error line')}.`),
    stops.length > 0 && [h('strong', null, 'Before it went wrong: '), `${stops.join('; ')}.`],
    assumptions.length > 0 && [
      h('strong', null, original ? 'Assumed in the original run: ' : 'Assumed: '),
      assumptions.map(endSentence).join(' '),
    ],
    refusals && `The simulator ${describeRefusals(refusals)}.`,
    disturbance !== undefined && `Restarts: ${disturbance}.`,
    ...describeOutside(verdict.outside ?? []).map((phrase) => `Outside the run: ${phrase}.`),
    victim !== undefined && `${victim}.`,
    ...listBlindRules(verdict),
    ...leftOut.map((phrase) => endSentence(`Left out ${phrase}`)),
  ];
}
