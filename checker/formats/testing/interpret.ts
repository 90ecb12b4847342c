import type { HistoryEvent } from '../../core/history/event.ts';
import { FileEvents } from '../reading/event-list.ts';
import { Interpreter } from '../reading/interpreter.ts';
import { DEFAULT_READING, parseFields } from '../reading/reading.ts';
import { createRecords, type FormatName } from '../records/format.ts';

/**
 * Parses a text into events, without using a file.
 *
 * @throws Error with the line number if the text is refused
 */
export function interpret(text: string, format: FormatName, fields?: string): HistoryEvent[] {
  const reading = fields === undefined ? DEFAULT_READING : parseFields(fields);
  const list = new FileEvents('history');
  const interpreter = new Interpreter(list, reading, format);
  const records = createRecords(format, 'history', reading);
  for (const [index, line] of text.split('\n').entries()) {
    try {
      for (const record of records.add({ text: line, number: index + 1, ended: true }))
        interpreter.add(record);
    } catch (error) {
      if (!(error instanceof SyntaxError)) throw error;
      throw new Error(`history:${index + 1}: ${error.message}`);
    }
  }
  const cut = records.end();
  if (cut !== null) throw new Error(`history:${cut.line}: ${cut.problem}`);
  list.end();
  return list.events;
}

/** Parses objects into events, as if they were the lines of a JSON Lines file. */
export function interpretObjects(objects: readonly unknown[], fields?: string): HistoryEvent[] {
  const text = objects.map((object) => JSON.stringify(object)).join('\n');
  return interpret(text, fields === undefined ? 'jsonl' : 'log', fields);
}
