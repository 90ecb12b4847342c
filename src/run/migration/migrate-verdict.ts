/**
 * Completes the verdict that an older version has stored, when it is read. The oldest versions
 * stored only sentences. That wording can no longer change, so this file, and no other, parses
 * sentences.
 */

import type { Statement } from '../../../checker/verdict/counterexample/statement.ts';
import type { NodeEnd } from '../../base/failed-restart.ts';
import { nodeName } from '../../base/network.ts';
import type { CitedEvent } from '../../contract/trace-check.ts';
import type { FaultRecord } from '../../nemesis/fault-record.ts';
import type { CounterexampleSummary } from '../findings/check-summary.ts';
import type { Coverage } from '../findings/coverage.ts';
import { LARGE_VALUES } from '../findings/coverage.ts';
import type { Failure } from '../findings/failure.ts';
import {
  dropDetails,
  FAILED_RESTART,
  type FindingLabel,
  LOG_FINDING,
  OUTAGE,
  UNCAUGHT,
  UNEXPECTED_EXIT,
  WRONG_ANSWER_KINDS,
} from '../findings/finding.ts';
import { type FoundSymptom, nameBadge, type Symptom, toOwnKind } from '../findings/symptom.ts';
import type { RunConfig } from '../plan/config.ts';
import type { VerdictFile } from '../records/results.ts';

type StoredVerdict = Pick<VerdictFile, 'reasons' | 'findings' | 'check' | 'invariants'>;

/**
 * A stored verdict with the fields that a new one has. Only `symptom` can still be missing, because
 * the records of a run are needed to find it.
 */
export function migrateVerdict(
  stored: VerdictFile,
  readConfig: () => Pick<RunConfig, 'nodes' | 'system'>,
): VerdictFile {
  const findings = readFindings(stored);
  const { key = '' } = findings[0] ?? {};
  const { otherAddresses, symptom = { kind: toOwnKind(key) } } = stored;
  const verdict = {
    ...(findings.length > 0 && { findings }),
    ...(stored.verdict === 'violation' && { symptoms: [simplifySymptom(symptom, key)] }),
    ...(otherAddresses && { outside: otherAddresses.map((address) => ({ from: null, address })) }),
    ...(stored.verdict === 'violation' && { laterFailures: recallFailures(stored, findings) }),
    ...withSummary(stored),
    faults: stored.faults.map(migrateFault),
    ...recallCitations(stored),
    ...recallGuess(stored),
    ...(stored.failure && { failure: recallProof(stored.failure) }),
    coverage: readCoverage(stored),
  };
  const isWhole = verdict.failure !== undefined || verdict.verdict === 'valid';
  return isWhole ? verdict : addFailure(verdict, readConfig());
}

/** Older versions recorded only the start and the end of a fault. */
export function migrateFault(stored: FaultRecord): FaultRecord {
  const { inForceNs = stored.startNs, healingNs = stored.endNs } = stored;
  return { ...stored, inForceNs, healingNs };
}

/** Older versions guessed one or two causes, and cited no event for them. */
function recallGuess({ advice }: VerdictFile): Partial<VerdictFile> {
  if (advice === undefined || advice.cause !== undefined) return {};
  const { alternative } = advice as { alternative?: string };
  const guess = [advice.look, alternative].filter(Boolean).join(' Or: ');
  const note = `An older version of splitbrain guessed, without evidence: ${guess}`;
  return guess === '' ? {} : { advice: { ...advice, note } };
}

/** Older versions cited events by their times. */
function recallCitations({ advice, clues = [], faults }: VerdictFile): Partial<VerdictFile> {
  const { citedNs } = { ...advice } as { citedNs?: readonly number[] };
  if (advice === undefined || citedNs === undefined) return {};
  const cited = citedNs.map((ns): CitedEvent => {
    const isThen = (other: number | null) => Math.abs((other ?? Infinity) - ns) <= 1;
    const sent = clues.findIndex(({ atNs, to }) => isThen(atNs) && to !== undefined);
    const clue = sent >= 0 ? sent : clues.findIndex(({ atNs }) => isThen(atNs));
    const fault = faults.find(({ startNs }) => isThen(startNs))?.id;
    if (clue >= 0) return { clue };
    return fault ? { fault } : { deliveredNs: ns };
  });
  return { advice: { ...advice, cited }, clues: clues.map((clue, id) => ({ ...clue, id })) };
}

/** Older versions had no kind for a dispute, and a second name for a stale read. */
function recallProof(failure: Failure): Failure {
  if ('dispute' in failure) return { ...failure, kind: 'dispute' };
  return failure.name === 'outdated state' ? { ...failure, name: 'stale read' } : failure;
}

/**
 * Older versions stored details only for the first finding. The details of some later findings can
 * be recovered from the verdict's lists.
 */
function recallFailures(
  { reasons, watches, logged, lives = [] }: VerdictFile,
  findings: readonly FindingLabel[],
): Record<number, Failure> {
  const lines = logged?.lines.filter(({ pattern }) => pattern !== undefined) ?? [];
  const exits = lives.filter(({ judgement }) => judgement?.kind === 'finding');
  const failures: Record<number, Failure> = {};
  for (const [at, { kind }] of findings.entries()) {
    const common = { name: kind, statement: {} };
    const line = kind === LOG_FINDING && lines.shift();
    const exit = [FAILED_RESTART, UNCAUGHT, UNEXPECTED_EXIT].includes(kind) && exits.shift();
    if (at === 0) continue;
    if (line) failures[at] = { ...common, ...line, kind: 'log' };
    if (exit) {
      const { node, atNs } = exit;
      failures[at] = {
        ...common,
        kind: 'exit',
        node,
        atNs,
        isAtStart: kind === FAILED_RESTART,
        output: [],
      };
    }
    if (kind === 'wrong event' && watches?.wrong)
      failures[at] = { ...common, kind: 'event', atNs: watches.wrong.event.time };
    if (kind === OUTAGE) failures[at] = { ...common, kind: 'outage', of: readOutage(reasons[at]) };
  }
  return failures;
}

function readOutage(reason = ''): 'writes' | 'reads' {
  return /no (write|operation) succeeded/.test(reason) ? 'writes' : 'reads';
}

/** Adds `summary` to a stored run or night that lacks it: the `sentence` without its verdict. */
export function withSummary<T extends { readonly sentence: string }>(
  stored: T,
): T & { readonly summary: string } {
  return {
    summary: stored.sentence.replace(/^(valid|violation|inconclusive|error): /, ''),
    ...stored,
  };
}

/** The kind and key of each reason of a verdict. */
export function readFindings(verdict: StoredVerdict): readonly FindingLabel[] {
  return verdict.findings ?? verdict.reasons.map((reason) => migrateReason(reason, verdict));
}

/** What a run has covered. Older versions have recorded only what its clients used. */
function readCoverage(
  verdict: VerdictFile & { readonly usage?: { deletes?: number; maxValueBytes?: number } },
): Coverage {
  const { coverage, watches, usage: { deletes, maxValueBytes } = {} } = verdict;
  return (
    coverage ?? {
      ...(deletes !== undefined && { delete: deletes }),
      ...(watches && { watch: watches.events }),
      ...(maxValueBytes && { [LARGE_VALUES]: maxValueBytes }),
    }
  );
}

/** Derives the plain symptom of a run for which an older version stored only a detailed one. */
export function simplifySymptom({ kind, detail }: Symptom, what: string): FoundSymptom {
  const frame = /^in [^, ]+/.exec(detail ?? '')?.[0];
  if (kind === 'outage') return { kind, what };
  if (frame !== undefined || detail?.startsWith("with '"))
    return { kind, detail: frame ?? `${detail}`, what };
  if (what === UNCAUGHT || what === FAILED_RESTART) return { kind, what };
  return { kind, what, group: what.startsWith('broken invariant') ? 'rule' : 'answer' };
}

/** A verdict with its `failure`, and with a `statement` in each counterexample. */
function addFailure(
  verdict: VerdictFile,
  { nodes, system }: Pick<RunConfig, 'nodes' | 'system'>,
): VerdictFile {
  const check = verdict.check && {
    ...verdict.check,
    counterexamples: verdict.check.counterexamples.map((counterexample) => ({
      ...counterexample,
      statement: counterexample.statement ?? splitExplanation(counterexample),
    })),
  };
  const findNode = (text: string) => {
    const words = text.split(/[\s:,]+/);
    return nodes.find((node) => words.includes(nodeName(node, system.nodeNames)));
  };
  return { ...verdict, check, failure: migrateFailure({ ...verdict, check }, findNode) };
}

/** How a node ended, from the message in an observation of an older version. */
export function splitEnd(message: string): NodeEnd {
  const [first = '', ...output] = message.split('\n');
  const thrown = /^\S+ ended with (.*)/.exec(first)?.[1];
  const what = first.replace(/\. (Its log ends with|The end of its log):$/, '');
  return { what, output, hasExited: /\bexit/.test(first), ...(thrown !== undefined && { thrown }) };
}

/** Like `splitEnd`, but from the sentence that a night has stored for a run. */
export function readStoredEnd(sentence: string): NodeEnd {
  return splitEnd(sentence.replace(/^violation: [^:]+: /, ''));
}

function migrateReason(reason: string, { check, invariants }: StoredVerdict): FindingLabel {
  const key = dropDetails(reason);
  if (check?.counterexamples.some(({ explanation }) => reason.endsWith(explanation))) {
    return { kind: 'counterexample', key };
  }
  if (invariants?.findings.some(({ message }) => reason.includes(message))) {
    return { kind: 'trace finding', key };
  }
  const kinds = [...WRONG_ANSWER_KINDS, FAILED_RESTART, OUTAGE] as const;
  return { kind: kinds.find((kind) => kind === key) ?? 'unknown', key };
}

function migrateFailure(
  verdict: VerdictFile,
  findNode: (text: string) => number | undefined,
): Failure {
  const { kind = 'unknown', key = '' } = readFindings(verdict)[0] ?? {};
  const whole = verdict.summary;
  if (verdict.verdict !== 'violation') return { kind: 'other', statement: splitSentence(whole) };
  const text = whole.startsWith(`${key}: `) ? whole.slice(key.length + 2) : whole;
  const [first] = verdict.check?.counterexamples ?? [];
  if (first !== undefined && (kind === 'counterexample' || kind === 'unknown')) {
    const symptom = verdict.invariants?.findings.length ? undefined : verdict.symptom;
    const name = first.kind ?? (symptom ? nameBadge(symptom) : 'not linearizable');
    return { kind: 'answer', name, statement: first.statement ?? {} };
  }
  if (kind === OUTAGE) {
    const of = readOutage(text);
    return { kind: 'outage', name: 'outage', of, statement: splitSentence(text) };
  }
  const { what, output } = splitEnd(text);
  const node = kind === UNCAUGHT || kind === FAILED_RESTART ? findNode(what) : undefined;
  if (node === undefined) {
    const name = key.replace(/^broken invariant '(.*)'$/, 'broken rule: $1');
    const isNamed = text !== whole && name !== '';
    return { kind: 'other', name: isNamed ? name : 'violation', statement: splitSentence(text) };
  }
  const isAtStart = kind === FAILED_RESTART;
  return { kind: 'exit', name: kind, statement: { claim: what }, node, isAtStart, output };
}

function splitExplanation(summary: CounterexampleSummary): Statement {
  const { explanation, failedOperations = [], anomaly } = summary;
  if (anomaly?.cycle.length) return {};
  const at = failedOperations.length > 0 ? explanation.lastIndexOf(', unless ') : -1;
  const text = (at < 0 ? explanation : explanation.slice(0, at)).replace(`${anomaly?.name}: `, '');
  return {
    ...(!text.startsWith('no order ') && splitSentence(text)),
    ...(at >= 0 && { caveat: explanation.slice(at + 2) }),
  };
}

/** Splits at the first colon or semicolon outside of quotes, and drops the times in parentheses. */
function splitSentence(sentence: string): Statement {
  const text = sentence.replaceAll(/ \((called at [^()]*|[\d.]+ s into the run)\)/g, '');
  const [, claim = text, proof] = /^((?:"[^"]*"|[^"])+?)[:;] (.*)$/s.exec(text) ?? [];
  return { claim: claim.replace(/\.$/, ''), ...(proof !== undefined && { proof }) };
}
