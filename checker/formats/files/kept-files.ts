import { ArgumentError } from '../../criteria.ts';
import { checkWithWorkers } from '../../workers/check-with-workers.ts';
import { refuseMissingFields } from '../event-stream.ts';
import { locateErrors } from '../file-format-error.ts';
import type { FilePart } from '../file-part.ts';
import { EvidenceCounter } from './evidence.ts';
import { mergeFiles } from './merge-files.ts';
import { type CheckSettings, findCriterion, SAMPLED_OPERATIONS } from './options.ts';
import type { Pass, Source } from './source.ts';

export function keptFiles(parts: readonly FilePart[], settings: CheckSettings): Source {
  const [first, ...others] = parts;
  if (first === undefined) throw new Error('internal error: a history without files');
  return {
    listFiles: () => [first, ...others],
    check: () => checkParts([first, ...others], settings),
    reread: async (fields) => {
      const again: FilePart[] = [];
      for (const part of parts) again.push(await part.readAgain(fields));
      return keptFiles(again, settings);
    },
  };
}

async function checkParts(
  parts: readonly [FilePart, ...FilePart[]],
  settings: CheckSettings,
): Promise<Pass> {
  const [{ file, format }] = parts;
  refuseMissingFields(parts);
  if (format === 'steps' && settings.initialValue !== undefined)
    throw new ArgumentError('--initial-value: in this format, every key starts as 0. Leave it out');
  const { history, locate } = parts.length === 1 ? parts[0] : mergeFiles(parts);
  const { table, clock } = history;
  const length = Math.min(SAMPLED_OPERATIONS, table.length);
  const sample = Array.from({ length }, (_, row) => table.at(row));
  const criterion = await findCriterion(file, settings, sample);
  if (settings.maxLatenessMs !== undefined && clock !== 'time')
    throw new ArgumentError(`--max-lateness needs times, and ${file} has none`);
  const { objectModel } = criterion;
  const options = { ...settings, stopAtViolation: false };
  const checked = await locateErrors(locate, async () =>
    objectModel === undefined
      ? criterion.check(history, options)
      : { result: await checkWithWorkers(history, objectModel, options) },
  );
  return {
    ...{ ...checked, criterion, history, locate },
    lastNs: clock === 'time' ? (table.callsAt[table.length - 1] ?? 0) : null,
    readMs: parts.reduce((sum, { readMs }) => sum + readMs, 0),
    countEvidence: () => {
      const counter = new EvidenceCounter(checked.result.model, settings);
      for (const operation of table) counter.add(operation);
      return counter;
    },
  };
}
