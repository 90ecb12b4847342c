/** `splitbrain/checker/formats`: reads history files. Needs Node; the checker itself does not. */

export type { HistoryFileOptions } from './event-stream.ts';
export { FileFormatError } from './file-format-error.ts';
export {
  type HistoryFile,
  type OperationsFile,
  readHistoryFile,
  readOperations,
} from './history-file.ts';
export { type FormatName, formatNames } from './records/format.ts';
