import { NO_FIELDS } from '../reading/reading.ts';
import { LogRecords } from '../records/log/log-records.ts';
import { headerIn } from '../records/log/table.ts';
import { hasTypedValues } from '../records/log/typed-values.ts';
import { EventFitter } from './events.ts';

/** JSON that is read as it is. */
const JSON_LINE = /^[[{\s]*(?:[[{]\s*"|$)/;
/** How an object begins that JavaScript or Python printed. */
const PRINTED = /^[[{\s]*\{\s*(?:'[^']*'\s*:|\w+: )/;

/**
 * Whether a file is a log or a table whose fields have the usual names, by its first line: an event behind other text, in
 * logfmt or as a program printed it; or the names of columns.
 */
export function isLog(text: string): boolean {
  if (JSON_LINE.test(text) && !hasTypedValues(text)) return false;
  if (PRINTED.test(text)) return true;
  const columns = headerIn(text)?.columns.map((column) => column.toLowerCase()) ?? [];
  if (columns.includes('f')) return columns.includes('type') || columns.includes('callat');
  return hasEvent(text);
}

/** Whether a line has an event whose fields have the usual names, also behind other text. */
export function hasEvent(text: string): boolean {
  try {
    const records = new LogRecords(() => false).add({ text, number: 1, ended: true });
    return new EventFitter(NO_FIELDS).eventsIn(records[0]?.object ?? {}, '').length > 0;
  } catch (error) {
    if (error instanceof SyntaxError) return false;
    throw error;
  }
}
