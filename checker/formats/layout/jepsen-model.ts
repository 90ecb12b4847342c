import { isList } from '../../core/history/json.ts';
import { isRegularFile } from '../bytes/standard-input.ts';
import { FileFormatError, hasKind } from '../file-format-error.ts';
import { previewFile } from '../files/join-logs.ts';
import type { CheckSettings } from '../files/options.ts';
import { isJepsenFormat } from '../records/format.ts';

/** Operations that give a test away, its usual model, and others. `sum` is a read of a number. */
const JEPSEN_MODELS: readonly (readonly [operations: string[], model: string, others?: string])[] =
  [
    [['send'], 'kafka'],
    [['poll'], 'kafka'],
    [['transfer'], 'bank', 'bank-negative-balances'],
    [['enqueue'], 'total-queue', 'unordered-queue or fifo-queue'],
    [['add', 'sum'], 'counter', 'g-counter or pn-counter'],
    [['add'], 'set-full', 'g-set or set'],
    [['acquire'], 'knossos-mutex', 'lock, reentrant-lock or fenced-lock'],
    [['broadcast'], 'broadcast'],
    [['generate'], 'unique-ids'],
    [['echo'], 'echo'],
  ];

/**
 * Finds the model that Jepsen uses for the operations of a refused file, if the user named none.
 */
export async function guessJepsenModel(
  error: unknown,
  settings: CheckSettings,
): Promise<{ readonly model: string; readonly others: string | undefined } | null> {
  if (!(error instanceof FileFormatError && hasKind(error, 'invalid event'))) return null;
  if ((settings.model ?? settings.consistency) !== undefined || !isRegularFile(error.file))
    return null;
  const { events, format } = await previewFile(error.file, settings);
  if (format === null || !isJepsenFormat(format)) return null;
  const names = events.flatMap(({ process, f, value }) => {
    if (process === 'nemesis') return [];
    if (f === 'read' && typeof value === 'number') return ['sum'];
    return f === 'txn' && isList(value) && isList(value[0]) ? [String(value[0][0]).slice(1)] : [f];
  });
  const [, model, others] =
    JEPSEN_MODELS.find(([all]) => all.every((f) => names.includes(f))) ?? [];
  // The model that failed may have come from the folder of the test.
  const used = await settings.findModel?.(error.file, true);
  return model === undefined || model === used ? null : { model, others };
}
