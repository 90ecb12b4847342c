import { join } from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import { putMessageFirst } from '../../base/logs/lines.ts';
import { NS_PER_MS } from '../../base/time.ts';
import { LOG_BYTES, LOG_MARK } from '../../contract/node-files.ts';
import { Excerpt, type Kept } from './excerpt.ts';
import type { OutputLine } from './node-records.ts';
import { cutText, measureHalves, type NodesFolder, readHalves, toRunTime } from './run-folder.ts';

const MAX_LINES = 20_000;
const MAX_OUTPUT_LENGTH = 2_000_000;
const MAX_LINE_LENGTH = 400;
/** This much of a line is searched for colours and for its message. */
const MAX_RAW_LENGTH = 50 * MAX_LINE_LENGTH;
/** The time before each line. Kubernetes may use the time zone of its machine. */
const TIME = /^(\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d)(?:\.(\d{1,9}))?(Z|[+-]\d\d:\d\d)(?: |$)/;

/** What the nodes printed. */
export async function readOutput(folder: NodesFolder, focusNs: number): Promise<Kept<OutputLine>> {
  const { path, run, logNs } = folder;
  const excerpt = new Excerpt<OutputLine>(focusNs, {
    count: MAX_LINES,
    size: MAX_OUTPUT_LENGTH,
    measure: ({ text }) => text.length,
  });
  const isBounded = run.config.cluster === 'sim' || run.config.cluster === 'processes';
  for (const node of run.config.nodes) {
    const file = join(path, `${node}.log`);
    let mayBeCut = isBounded && measureHalves(file) >= LOG_BYTES;
    let atNs: number | null = null;
    await readHalves(file, (line) => {
      const [prefix = '', second, fraction = '', zone] = TIME.exec(line) ?? [];
      // A page has starts and exits as events of their own.
      if (line.startsWith(LOG_MARK, prefix.length)) return;
      // A line without a time continues the one before it.
      if (second !== undefined) {
        const secondNs = Date.parse(`${second}${zone}`) * NS_PER_MS - logNs;
        atNs = toRunTime(secondNs + Number(fraction.padEnd(9, '0')), 0);
      }
      if (atNs === null) return;
      if (mayBeCut && atNs > 0) excerpt.beginAt(atNs);
      mayBeCut = false;
      if (!excerpt.wants(atNs)) return;
      const raw = putMessageFirst(cutText(line.slice(prefix.length), MAX_RAW_LENGTH));
      const text = cutText(stripVTControlCharacters(raw).trimEnd(), MAX_LINE_LENGTH);
      excerpt.add({ atNs, node, text });
    });
  }
  return excerpt.finish();
}
