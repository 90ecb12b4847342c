import type { Result } from '../../../checker/criteria.ts';
import { MODEL_NAMES } from '../../../checker/formats/files/options.ts';
import type { CheckedHistory } from '../../../checker/formats/files/result.ts';
import { ETCD } from '../../../checker/formats/records/json/etcd-model.ts';
import { plural } from '../../../checker/plural.ts';

export type ShownResult = Omit<Result, 'results' | 'counterexample'>;

const TUPLES =
  'values are read as [key value] tuples of jepsen.independent; if they are not, pass --no-independent';
const STEPS = [
  'every key starts as 0, which is shown as null; T4 is the third transaction of the file',
  'this format has no times, so strict-serializable and strong-snapshot-isolation cannot be tested',
];
const NO_TIMES = 'choose a level that needs no times, such as --consistency serializable';
const TIES =
  'some calls have the same time as a return and count as concurrent with it, so a finer clock may show more';
/** Longer lists are shortened. `--json` has them in full. */
const MAX_LISTED_NAMES = 12;

export function describeReading({
  format,
  notes,
  independent,
  skipped,
  timeUnit,
}: CheckedHistory): string[] {
  if (format === 'steps') return [...STEPS];
  const { fields, unused, remarks } = notes;
  const parts = [
    ...(fields.length === 0 ? [] : [`read with ${fields.join(', ')}`]),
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

export function describeEvidence({ result, evidence }: CheckedHistory): string[] {
  const { answers, writtenValues, acquisitions } = evidence;
  if (result.verdict !== 'valid' || writtenValues + acquisitions === 0) return [];
  const what = acquisitions > 0 ? 'granted a lock' : 'showed a written value';
  return [`${acquisitions || writtenValues} of ${plural(answers, 'answer')} ${what}`];
}

export function describeWeakness({ result, evidence, notes, format }: CheckedHistory): string[] {
  const lines = describeUncheckedCas(result);
  if (result.verdict === 'violation') return lines;
  const { answers, writtenValues, acquisitions, order } = evidence;
  const [timeouts, ignored] = [listCounts(notes.timeouts), listCounts(evidence.ignoredCas ?? {})];
  if (timeouts !== '') {
    const fix = 'if one is an answer, say so in --fields: ok=WORD, fail=WORD or mismatch=WORD';
    lines.push(`taken for timeouts, which may or may not have happened: ${timeouts}; ${fix}`);
  }
  if (ignored !== '') {
    const fix = 'if one says that the value was another, pass --fields mismatch=WORD';
    lines.push(`a failed cas with these errors is ignored: ${ignored}; ${fix}`);
  }
  if (result.verdict !== 'valid' || answers === 0) return lines;
  if (order !== 'some') {
    const why =
      order === 'none'
        ? 'by the times, no operation ended before another began'
        : 'all operations have the same time';
    lines.push(format === 'steps' ? NO_TIMES : `${why}, so every store would pass`);
  } else if (writtenValues + acquisitions === 0 && knowsReads(result)) {
    lines.push('no read showed a written value, so this proves little: every store would pass');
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

function listCounts(counts: Readonly<Record<string, number>>): string {
  const sorted = Object.entries(counts).sort(([, a], [, b]) => b - a);
  return listSome(sorted.map(([word, count]) => `${word} (${count})`));
}

/** With other models, the evidence cannot tell which answers show a written value. */
function knowsReads({ model, guarantee }: ShownResult): boolean {
  return model !== ETCD && MODEL_NAMES.includes(model) && guarantee === undefined;
}
