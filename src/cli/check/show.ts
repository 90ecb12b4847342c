import { STANDARD_INPUT } from '../../../checker/formats/bytes/standard-input.ts';
import { isOfJepsen } from '../../../checker/formats/records/format.ts';
import type { CheckResult, StreamResult } from '../../../checker/index.ts';
import { ADJECTIVES } from '../../../checker/transactions/consistency.ts';
import { isOfTransactions, type TransactionResult } from '../../../checker/transactions/result.ts';
import { plural } from '../../base/plural.ts';
import { consistencyFacts } from '../../explain/check-summary.ts';
import { verdictLines } from '../terminal/verdict-lines.ts';
import type { Checked, FileResult } from './check-file.ts';
import { initialValueHint } from './initial-value-hint.ts';
import { describeEvidence, describeReading, describeWeakness } from './show-notes.ts';

/** The output for a single file. */
export function linesOf(one: FileResult): string[] {
  if ('run' in one) return verdictLines(one.run);
  if (!('result' in one)) return [`${one.verdict}: ${one.problem}`, ...readingOf(one)];
  const { operations, partitions, model, durationMs } = one.result;
  const cut = one.truncated ? ` (${CUT})` : '';
  const milliseconds = durationMs.toFixed(0);
  const checked = isOfTransactions(one.result)
    ? `${plural(operations, 'transaction')} on ${plural(partitions, 'key')}, ${model}, checked as ${one.result.consistency}`
    : `${plural(operations, 'operation')} on ${plural(partitions, 'object')}, model ${model}`;
  return [
    `${one.verdict}: ${nameOf(one)}${cut}`,
    ...indent(describeEvidence(one)),
    ...detailsOf(one),
    ...readingOf(one),
    `  ${checked}, ${milliseconds} ms`,
  ];
}

const MAX_KEYS = 10;
const MAX_FILES = 2;
export const CUT = 'its last line was incomplete and is ignored';
/** For a violation between several files. */
const CLOCKS = 'this may be a false alarm if the clocks of the clients differ';
/** `client-1.jsonl, client-2.jsonl, … (12 files)`. */
export function nameOf({ file, files }: FileResult): string {
  return files === undefined ? file : namesOf(files);
}

export function namesOf(files: readonly string[]): string {
  const few = files.slice(0, MAX_FILES).join(', ');
  return files.length > MAX_FILES ? `${few}, … (${files.length} files)` : few;
}

function readingOf({ reading }: FileResult): string[] {
  return reading === undefined ? [] : [`  ${reading}`];
}

const NOT_STREAMED = '  without --stream, later answers help, so more can be decided';

/** What is to be said about a result, apart from its verdict. */
export function detailsOf(one: FileResult): string[] {
  if ('run' in one) {
    return one.verdict === 'valid' ? [] : verdictLines(one.run).map((line) => `  ${line}`);
  }
  if (!('result' in one)) return [`  ${one.problem}`];
  const { operations, exhausted } = one.result;
  const violation = 'violation' in one.result ? one.result.violation : one.result.counterexample;
  const lines: string[] = [];
  if (isOfTransactions(one.result))
    lines.push(...transactionLines(one.result, one.files !== undefined));
  else if (violation !== null) {
    lines.push(`  ${violation.explanation}`);
    const event = `event ${violation.violatingOperation}`;
    if (one.calledAt !== undefined) {
      lines.push(`  this operation was called in ${one.calledAt}`, `  ${CLOCKS}`);
    } else if (one.calledInLine !== undefined && one.calledInLine > 1) {
      lines.push(`  this operation was called in line ${one.calledInLine}`);
    } else if (!violation.explanation.includes(event)) {
      // Without times, the sentence names events anyway.
      lines.push(`  this operation was called at ${event}, counted from 0`);
    }
    lines.push(...otherViolations(one.result), ...modelHint(one.result, violation.explanation));
    lines.push(...knossosHint(one, violation.violatingOperation));
    lines.push(...initialValueHint(one, violation));
    const culprits = 'minimal' in violation && !violation.minimal ? violation.culprits.length : 0;
    if (culprits > 1) {
      lines.push(`  these ${culprits} operations alone are not linearizable; fewer may be enough`);
    }
  }
  if (operations === 0) lines.push('  it has no operation that can be checked');
  else if (violation === null && one.evidence.answers === 0)
    lines.push('  none of its operations was answered, so it proves nothing');
  else if (exhausted !== null) {
    lines.push(`  ${exhausted}`);
    if ('violation' in one.result && one.file !== STANDARD_INPUT) lines.push(NOT_STREAMED);
  }
  return [...lines, ...indent([...describeWeakness(one), ...describeReading(one)])];
}

function indent(lines: readonly string[]): string[] {
  return lines.map((line) => `  ${line}`);
}

function transactionLines(result: TransactionResult, hasSeveralClocks: boolean): string[] {
  const { anomaly, counterexample, consistency } = result;
  const levels = consistencyFacts(result).map(
    ([name, value]) => `  ${name.toLowerCase()}: ${value}`,
  );
  if (anomaly === null || counterexample === null) return levels;
  const reasons = anomaly.cycle.map(({ reason }) => reason);
  const text = counterexample.explanation.slice(`${anomaly.name}: `.length);
  // The explanation of a long cycle does not have all of its sentences.
  const told = reasons.filter((reason) => text.includes(reason));
  const sentences = [...told, text.slice(told.join(' ').length).trim()].filter(Boolean);
  const needsClocks = hasSeveralClocks && anomaly.cycle.some(({ kind }) => kind === 'realtime');
  return [
    ...levels,
    `  not ${ADJECTIVES[consistency]}: ${anomaly.name}`,
    ...sentences.map((sentence) => `    ${sentence}`),
    `  ${anomaly.meaning}`,
    ...(needsClocks ? [`  ${CLOCKS}`] : []),
  ];
}

function otherViolations({ results }: CheckResult | StreamResult): string[] {
  const keys = results.filter(({ verdict }) => verdict === 'violation').map(({ key }) => key);
  const few = keys.slice(0, MAX_KEYS).join(', ');
  const more = keys.length > MAX_KEYS ? ', …' : '';
  return keys.length < 2 ? [] : [`  ${keys.length} keys have a violation: ${few}${more}`];
}

/** With a model of lists, appends to strings look like violations. */
function modelHint({ model }: CheckResult | StreamResult, explanation: string): string[] {
  const isLikely =
    model === 'kv' && / read "|ok "/.test(explanation) && explanation.includes('append("');
  return isLikely ? ['  kv appends to lists; for strings use --model porcupine-kv'] : [];
}

/** A history of Jepsen that Knossos passes may be a violation here, and its user should learn why. */
function knossosHint({ format, history, result }: Checked, wrong: number): string[] {
  if (!isOfJepsen(format) || !history || !result.model.endsWith('register')) return [];
  const { f, output } = history.table.at(history.table.ids.indexOf(wrong));
  if (f !== 'read' || output !== null) return [];
  const why = 'Knossos lets a read of nil fit every state, and would accept this one';
  return [`  ${why}; for its rules, pass --model knossos-cas-register`];
}
