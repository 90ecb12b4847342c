/** What a shared folder has and lacks, as data and as its README. */
import { bullets, code, joinBlocks, prose, section } from './issue/markdown.ts';

export const REPEAT_COMMAND = 'sh repeat.sh';

/** A file, a folder or a variable, with a remark on it. */
export interface ShareEntry {
  readonly name: string;
  readonly note: string;
}

/** `share.json`: what a folder of `splitbrain share` has and lacks. */
export interface ShareFile {
  /** Marks the folder as one that `share` may replace. */
  readonly kind: 'splitbrain share';
  readonly included: readonly ShareEntry[];
  /** The files of the store that may differ from those of the failed run. */
  readonly changed: readonly ShareEntry[];
  readonly leftOut: readonly ShareEntry[];
  /** What the receiver must supply to repeat the run. */
  readonly needed: readonly ShareEntry[];
}

/** Writes the README for the receiver of a folder. */
export function formatReadme({ included, changed, leftOut, needed }: ShareFile): string {
  const list = (entries: readonly ShareEntry[]) =>
    bullets(entries.map(({ name, note }) => `${code(name)}: ${prose(note)}`));
  return joinBlocks([
    '# A failure that splitbrain found',
    'Read [issue.md](issue.md), or open [run/report.html](run/report.html) in a browser.',
    `To repeat it, run ${code(REPEAT_COMMAND)}. That installs packages from npm into this folder, and runs the code in it with your permissions. It takes the options of \`splitbrain run\`, such as \`--seeds 10\`, and writes to \`results/\`.`,
    ...section('What you must supply', list(needed)),
    ...section('Included', list(included)),
    ...section('Changed', list(changed)),
    ...section('Left out', list(leftOut)),
  ]);
}
