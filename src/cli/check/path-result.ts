import type {
  CheckedHistory,
  FileResult,
  HistorySource,
} from '../../../checker/formats/files/result.ts';
import type { Verdict, VerdictFile } from '../../run/records/results.ts';

/** The result for a history, or for the folder of a splitbrain run. */
export type PathResult = FileResult | RunResult;

/** The result for the folder of a splitbrain run. */
interface RunResult extends HistorySource {
  readonly verdict: Verdict;
  readonly run: VerdictFile;
  /** The result for its history alone, if flags such as `--model` chose that check. */
  readonly chosenCheck?: HistorySource & CheckedHistory;
}
