import { namedModels } from '../../../checker/core/models/index.ts';
import type { Result } from '../../../checker/criteria.ts';
import { STANDARD_INPUT } from '../../../checker/formats/bytes/standard-input.ts';
import { MODEL_NAMES } from '../../../checker/formats/files/options.ts';
import {
  type CheckedHistory,
  findViolation,
  type HistorySource,
} from '../../../checker/formats/files/result.ts';
import { WRITES } from '../../../checker/formats/reading/vocabulary.ts';
import { isJepsenFormat } from '../../../checker/formats/records/format.ts';
import { ETCD } from '../../../checker/formats/records/json/etcd-model.ts';
import type { Counterexample } from '../../../checker/index.ts';
import type { Anomaly } from '../../../checker/other-criteria/transactions/result.ts';
import { describeWrongEvent } from '../../../checker/other-criteria/watches/wrong-event.ts';
import { plural } from '../../../checker/plural.ts';
import { findExplainingValue } from '../../../checker/verdict/partition/explaining-value.ts';
import { restateLauncher } from '../../base/command-line.ts';
import { type Diagnosis, formatAccount, formatHeadline } from '../../run/findings/diagnosis.ts';
import { describePromise, listLevelFacts } from '../../run/findings/promise.ts';
import { formatWithCommand, verdictLines } from '../terminal/verdict-lines.ts';
import type { PathResult } from './path-result.ts';

const TUPLES =
  'values are read as [key value] tuples of jepsen.independent; if they are not, pass --no-independent';
const STEPS = [
  'every key starts as 0, which is shown as null; T4 is the third transaction of the file',
  'this format has no times, so strict-serializable and strong-snapshot-isolation cannot be tested',
];
const NO_TIMES = 'choose a level that needs no times, such as --consistency serializable';
const TIES =
  'some calls have the same time as a return and count as concurrent with it, so a more precise clock may reveal more violations';
/** Longer lists are shortened. `--json` has them in full. */
const MAX_LISTED_NAMES = 12;

type CheckedFile = HistorySource & CheckedHistory;

const MAX_LISTED_KEYS = 10;
const MAX_LISTED_FILES = 2;

export const TRUNCATED = 'its last line was incomplete and is ignored';
const CLOCK_WARNING = 'this may be a false alarm if the clocks of the clients differ';
const SINGLE_NAMES =
  'each operation counts as a transaction; T4 is the one invoked at event 4, counting from 0';
const STREAM_HINT = 'without --stream, the checker can use later answers and decide more cases';

/** Formats the result for a single history, line by line. */
export function formatResult(entry: PathResult, diagnosis?: Diagnosis | null): string[] {
  const reading = entry.reading === undefined ? [] : [entry.reading];
  if ('run' in entry) {
    const [first, ...details] = entry.chosenCheck ? formatResult(entry.chosenCheck) : [];
    const alone = first === undefined ? [] : [`the history alone: ${first}`, ...details];
    return [
      ...verdictLines(entry.run, diagnosis, formatWithCommand),
      ...indent([...alone, ...reading]),
    ];
  }
  if (!('result' in entry))
    return [`${entry.verdict}: ${restateLauncher(entry.problem)}`, ...indent(reading)];
  const result: ShownResult = entry.result;
  const { operations, partitions, model, consistency, durationMs } = result;
  const counted = plural(operations, describePromise(result).unit);
  const size = consistency
    ? `${counted} on ${plural(partitions, 'key')}, ${model}, checked as ${consistency}`
    : `${counted} on ${plural(partitions, 'object')}, model ${model}`;
  const name = `${formatName(entry)}${entry.truncated ? ` (${TRUNCATED})` : ''}`;
  return [
    `${entry.verdict}: ${name}${diagnosis ? `: ${formatHeadline(diagnosis)}` : ''}`,
    ...indent([
      ...describeEvidence(entry),
      ...describeDetails(entry, diagnosis),
      ...reading,
      `${size}, ${durationMs.toFixed(0)} ms`,
    ]),
  ];
}

/**
 * Converts a result to the object that `--json` prints.
 *
 * @param file the file that this object is for, if the history has several
 */
export function toJson(entry: PathResult, file: string = entry.file): object {
  const named = entry.files === undefined ? entry : { ...entry, file };
  if ('run' in named) {
    const { leaders, clocks, ...run } = named.run;
    const { file, verdict, chosenCheck } = named;
    const operationCount = run.check?.operations ?? 0;
    if (chosenCheck === undefined) return { file, ...run, operationCount };
    // With such flags, scripts expect the fields of a history.
    return { ...run, ...toJson(chosenCheck), verdict };
  }
  if (!('result' in named)) {
    const { error, ...failure } = named;
    return failure;
  }
  const { result, history, details, timeUnit, skipped, ...rest } = named;
  // `results` and `order` are left out, because they are as long as the history.
  const { results, order, ...summary } = { order: null, ...result };
  return {
    ...summary,
    operationCount: summary.operations,
    ...(timeUnit !== null && { timeUnit }),
    ...(skipped > 0 && { skipped }),
    ...rest,
  };
}

/** Names a history by its file, or by its files: `client-1.jsonl, client-2.jsonl, … (12 files)`. */
export function formatName({ file, files = [file] }: HistorySource): string {
  const listed = files.slice(0, MAX_LISTED_FILES).join(', ');
  return files.length > MAX_LISTED_FILES ? `${listed}, … (${files.length} files)` : listed;
}

export function indent(lines: readonly string[]): string[] {
  return lines.map((line) => `  ${line}`);
}

/**
 * Returns the lines that go below the verdict.
 *
 * @param diagnosis its steps take the place of the sentence that explains a violation
 */
export function describeDetails(entry: PathResult, diagnosis?: Diagnosis | null): string[] {
  if ('run' in entry) return entry.verdict === 'valid' ? [] : verdictLines(entry.run);
  if (!('result' in entry)) return [entry.problem];
  const result: ShownResult = entry.result;
  const levels = listLevelFacts(result).map(([name, value]) => `${name.toLowerCase()}: ${value}`);
  return [
    ...(diagnosis
      ? [...formatAccount(diagnosis), ...explain(entry, diagnosis), ...levels]
      : [...levels, ...explain(entry)]),
    ...describeViolation(entry),
    ...describeCaveats(entry),
  ];
}

/** Returns the remarks for the HTML page. They omit the explanation, which the page has already. */
export function describeForPage(entry: CheckedFile): string[] {
  const details = [...describeViolation(entry), ...describeCaveats(entry)];
  const reading = entry.reading === undefined ? [] : [entry.reading];
  return [...describeEvidence(entry), ...details, ...reading];
}

/** Says where the violation is, and which flags might resolve it. */
function describeViolation(entry: CheckedFile): string[] {
  const violation = findViolation(entry.result);
  // An anomaly names its transactions itself.
  if (violation === null || (entry.result as ShownResult).anomaly) return [];
  const lines = [
    ...describeLocation(entry, violation.violatingOperation),
    ...describeViolatingKeys(entry),
    ...suggestFlags(entry, violation),
  ];
  const culprits = 'minimal' in violation && !violation.minimal ? violation.culprits.length : 0;
  if (culprits > 1) {
    lines.push(`these ${culprits} operations alone are not linearizable; a smaller set may exist`);
  }
  return lines;
}

function describeLocation({ calledAt, calledInLine = 0, details }: CheckedFile, id: number) {
  const subject = 'the violating operation';
  if (calledAt !== undefined) return [`${subject} was invoked in ${calledAt}`, CLOCK_WARNING];
  if (calledInLine > 1) return [`${subject} was invoked in line ${calledInLine}`];
  // In a history without times, the explanation already refers to events by number.
  return details.hasTimes ? [`${subject} was invoked at event ${id}, counting from 0`] : [];
}

function describeViolatingKeys({ result }: CheckedFile): string[] {
  const keys = result.results
    .filter(({ verdict }) => verdict === 'violation')
    .map(({ key }) => key);
  const listed = keys.slice(0, MAX_LISTED_KEYS).join(', ');
  const more = keys.length > MAX_LISTED_KEYS ? ', …' : '';
  return keys.length < 2 ? [] : [`${keys.length} keys have a violation: ${listed}${more}`];
}

/** The sentences about each violation that the diagnosis has not told. */
function explain(
  { files, details, result, watches }: CheckedFile,
  diagnosis?: Diagnosis | null,
): string[] {
  if (watches?.wrong)
    return diagnosis ? [] : [`${watches.wrong.kind}: ${describeWrongEvent(watches.wrong)}`];
  const { anomaly, consistency, model, anomalies: all }: ShownResult = result;
  const violation = findViolation(result);
  if (!anomaly) return violation === null || diagnosis ? [] : [violation.explanation];
  const anomalies = all ?? [{ ...anomaly, consistency, sentences: details.anomalyLines }];
  const edges = anomalies.flatMap(({ cycle }) => cycle);
  const needsClocks = files !== undefined && edges.some(({ kind }) => kind === 'realtime');
  return [
    ...anomalies.flatMap((found) =>
      found.name === diagnosis?.kind
        ? describeTold(found, found.sentences)
        : [
            `${describePromise({ consistency: found.consistency, model }).violation}: ${found.name}`,
            ...indent(found.sentences),
            found.meaning,
          ],
    ),
    ...(describePromise(result).unit === 'operation' ? [SINGLE_NAMES] : []),
    ...(needsClocks ? [CLOCK_WARNING] : []),
  ];
}

/**
 * What the steps of a cycle leave out: its meaning, and why the orders that they do not suppose
 * fail too. The last step of a wrong read says all.
 */
function describeTold({ cycle, meaning }: Anomaly, sentences: readonly string[]): string[] {
  const others = sentences.filter((line) => !cycle.some(({ reason }) => line.includes(reason)));
  return cycle.length > 0 ? [...others, meaning] : [];
}

/** Says why a verdict is inconclusive or weak, and how the file was read. */
function describeCaveats(entry: CheckedFile): string[] {
  const { result, evidence, file } = entry;
  const lines: string[] = [];
  if (result.operations === 0) lines.push('it has no operation that can be checked');
  else if (findViolation(result) === null && evidence.answers === 0)
    lines.push('none of its operations was answered, so it proves nothing');
  else if (result.exhausted !== null) {
    lines.push(result.exhausted);
    if ('unexplained' in result && result.unexplained) lines.push(result.unexplained.explanation);
    if (entry.history === null && file !== STANDARD_INPUT) lines.push(STREAM_HINT);
  }
  return [...lines, ...describeWeakness(entry), ...describeReading(entry)];
}

type Violation = Pick<Counterexample, 'key' | 'violatingOperation'>;

/** The terminal and the page both ask, and each answer may take a search. */
const explainingValues = new WeakMap<Violation, unknown>();

/** A longer initial value is not suggested, because nobody would type it. */
const MAX_VALUE_LENGTH = 80;

/** Suggests flags for a violation that may be caused by the wrong model or initial value. */
function suggestFlags(checked: CheckedHistory, violation: Violation): string[] {
  return [
    ...(checked.details.readsAppendedStrings
      ? ['kv appends to lists; for strings use --model porcupine-kv']
      : []),
    ...suggestKnossosModel(checked, violation),
    ...(describeOtherSpelling(checked, violation) ?? suggestInitialValue(checked, violation)),
  ];
}

/** Points out that the wrong answer was written in another form: the text "1.50" for 1.5. */
function describeOtherSpelling(
  { format, history }: CheckedHistory,
  { key, violatingOperation }: Violation,
): string[] | null {
  if (history === null) return null;
  const { output } = history.table.at(history.table.ids.indexOf(violatingOperation));
  const toNumber = (value: unknown) =>
    typeof value === 'string' && value.trim() !== '' ? Number(value) : value;
  if (typeof toNumber(output) !== 'number' || Number.isNaN(toNumber(output))) return null;
  let written: unknown;
  for (const operation of history.table) {
    if (operation.key !== key || !WRITES.includes(operation.f)) continue;
    if (operation.input === output) return null;
    if (toNumber(operation.input) === toNumber(output)) written ??= operation.input;
  }
  if (written === undefined) return null;
  const why =
    format === 'log'
      ? 'in a table, a value is read as a number only in its shortest form, and otherwise as a string'
      : 'a string never equals a number or a differently spelled string';
  return [`${JSON.stringify(written)} was written, which is not ${JSON.stringify(output)}: ${why}`];
}

/** Explains why a Jepsen history that passes in Knossos is a violation here. */
function suggestKnossosModel(
  { format, history, result }: CheckedHistory,
  { violatingOperation }: Violation,
): string[] {
  if (!isJepsenFormat(format) || !history || !result.model.endsWith('register')) return [];
  const { f, output } = history.table.at(history.table.ids.indexOf(violatingOperation));
  if (f !== 'read' || output !== null) return [];
  const why = 'Knossos treats a read of nil as matching any state, and would accept this read';
  return [`${why}; for its rules, pass --model knossos-cas-register`];
}

/** Suggests `--initial-value` if data from before the test would explain the wrong answer. */
export function suggestInitialValue(
  { history, result }: Pick<CheckedHistory, 'history' | 'result'>,
  violation: Violation,
): string[] {
  const any = 'if the store was not empty when the test began, pass --initial-value any';
  if (history === null) {
    // Without the history, we only know that some initial value can explain a key's first answer.
    const isFirst = result.results.find(({ key }) => key === violation.key)?.explained === 0;
    const model = namedModels.find(({ name }) => name === result.model);
    const helps = isFirst && model?.possibleInitialValues !== undefined;
    return helps ? [`${any}, without --stream`] : [];
  }
  if (!explainingValues.has(violation))
    explainingValues.set(violation, findExplainingValue(history, result.model, violation));
  const value = explainingValues.get(violation);
  if (value === undefined) return [];
  const text = JSON.stringify(value);
  if (result.partitions > 1) return [`${any}, or the value that every key held`];
  if (text.length > MAX_VALUE_LENGTH || text.includes("'")) return [any];
  const word = /^[\w.-]+$/.test(text) ? text : `'${text}'`;
  return [any, `if keys start with ${text} in this test, pass --initial-value ${word}`];
}

/** The result of a whole history or of a stream. */
type ShownResult = Omit<Result, 'results' | 'counterexample'>;

/** Describes what the reader guessed or ignored. */
function describeReading({
  format,
  notes,
  independent,
  skipped,
  timeUnit,
}: CheckedHistory): string[] {
  if (format === 'steps') return [...STEPS];
  const { fields, unused, remarks } = notes;
  const parts = [
    ...(fields.length === 0 ? [] : [`field mapping: ${fields.join(', ')}`]),
    ...(unused.length === 0 ? [] : [`not used: ${listSome(unused)}`]),
  ];
  const showsUnit = fields.some((field) => /^(?:time|callAt)=.*\)$/.test(field));
  return [
    ...(parts.length === 0 ? [] : [parts.join('; ')]),
    ...(independent ? [TUPLES] : []),
    ...(skipped === 0 ? [] : [`${plural(skipped, 'other record')} skipped`]),
    ...(timeUnit === null || showsUnit ? [] : [`times are read as ${timeUnit}`]),
    ...remarks,
  ];
}

/** For a valid history, says how many answers actually tested the store. */
function describeEvidence({ result, evidence, watches }: CheckedHistory): string[] {
  const { answers, writtenValues, acquisitions } = evidence;
  if (result.verdict !== 'valid' || watches?.wrong || writtenValues + acquisitions === 0) return [];
  const what = acquisitions > 0 ? 'granted a lock' : 'returned a written value';
  return [`${acquisitions || writtenValues} of ${plural(answers, 'answer')} ${what}`];
}

/** Lists the reasons why a history without a violation may prove less than it seems to. */
function describeWeakness({ verdict, result, evidence, notes, format }: CheckedHistory): string[] {
  const lines = describeUncheckedCas(result);
  if (verdict === 'violation') return lines;
  const { answers, writtenValues, acquisitions, order } = evidence;
  const timeouts = listCounts(notes.timeouts);
  const ignored = listCounts(evidence.ignoredCas ?? {});
  if (timeouts !== '') {
    const fix =
      'if one of these is a definite answer, declare it with --fields: ok=WORD, fail=WORD or mismatch=WORD';
    lines.push(`treated as timeouts, which may or may not have happened: ${timeouts}; ${fix}`);
  }
  if (ignored !== '') {
    const fix = 'if one of them means that the comparison failed, pass --fields mismatch=WORD';
    lines.push(`a failed cas with these errors is ignored: ${ignored}; ${fix}`);
  }
  if (result.verdict !== 'valid' || answers === 0) return lines;
  if (order !== 'some') {
    const why =
      order === 'none'
        ? 'according to the timestamps, no operation ended before another began'
        : 'all operations have the same time';
    lines.push(format === 'steps' ? NO_TIMES : `${why}, so every store would pass`);
  } else if (writtenValues + acquisitions === 0 && knowsReads(result)) {
    lines.push('no read returned a written value, so this proves little');
  }
  if (evidence.hasTies === true) lines.push(TIES);
  return lines;
}

function describeUncheckedCas({ uncheckedCas: count = 0 }: ShownResult): string[] {
  if (count === 0) return [];
  return [`a cas that found another value is checked only for linearizability; there are ${count}`];
}

function listSome(names: readonly string[]): string {
  const more = names.length - MAX_LISTED_NAMES;
  return names.slice(0, MAX_LISTED_NAMES).join(', ') + (more > 0 ? ` and ${more} more` : '');
}

/** Formats counts as `word (count)`, most frequent first. */
function listCounts(counts: Readonly<Record<string, number>>): string {
  const sorted = Object.entries(counts).sort(([, a], [, b]) => b - a);
  return listSome(sorted.map(([word, count]) => `${word} (${count})`));
}

/** With other models, the evidence cannot tell which answers show a written value. */
function knowsReads({ model, guarantee }: ShownResult): boolean {
  return model !== ETCD && MODEL_NAMES.includes(model) && guarantee === undefined;
}
