import { copyFileSync, existsSync, mkdtempSync, readdirSync, readFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { visible } from '../../../../checker/history/visible.ts';

const LINES = 5;
const MAX_LINE_LENGTH = 200;
/** The runtime adds it to each line. */
const TIMESTAMP = /^\d{4}-\S+Z /;

export function describeLogs(nodesFolder: string, nodes: readonly string[]): string {
  const logs = nodes.flatMap((name, i) => {
    const file = join(nodesFolder, `${i + 1}.log`);
    if (!existsSync(file)) return [];
    const log = readFileSync(file, 'utf8').trim();
    if (log === '') return [`${name} printed nothing.`];
    const lines = log
      .split('\n')
      .slice(-LINES)
      .map((line) => line.replace(TIMESTAMP, ''));
    const shown = lines.map((line) => `  ${visible(line.slice(0, MAX_LINE_LENGTH))}`);
    return [`The end of ${name}'s log:`, ...shown];
  });
  return logs.map((line) => `\n${line}`).join('');
}

/** Copies the logs to a folder that stays. Returns a sentence that names it, if there are any. */
export function keepLogs(nodesFolder: string, separator: string): string {
  const logs = readdirSync(nodesFolder).filter((file) => file.endsWith('.log'));
  if (logs.length === 0) return '';
  const kept = mkdtempSync(join(tmpdir(), 'splitbrain-logs-'));
  for (const file of logs) copyFileSync(join(nodesFolder, file), join(kept, file));
  return `${separator}The nodes' logs are in ${kept}.`;
}
