/** `splitbrain/checker/formats`: reads and checks history files. Unlike the core, it needs Node. */

export type { HistoryFileOptions } from './event-stream.ts';
export { FileFormatError } from './file-format-error.ts';
export { checkHistoryFiles } from './files/check-files.ts';
export type { CheckFilesOptions } from './files/options.ts';
export type { FileResult } from './files/result.ts';
export {
  type HistoryFile,
  type OperationsFile,
  readHistoryFile,
  readOperations,
} from './history-file.ts';
export { type FormatName, formatNames } from './records/format.ts';
