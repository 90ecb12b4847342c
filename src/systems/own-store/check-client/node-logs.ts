import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { visible } from '../../../../checker/history/visible.ts';

const LINES = 5;
const MAX_LINE_LENGTH = 200;

/** The last lines of each log that a stopped cluster has saved, each on a new line. */
export function describeLogs(nodesFolder: string, nodes: readonly string[]): string {
  const logs = nodes.flatMap((name, i) => {
    const file = join(nodesFolder, `${i + 1}.log`);
    if (!existsSync(file)) return [];
    const log = readFileSync(file, 'utf8').trim();
    if (log === '') return [`${name} printed nothing.`];
    const lines = log.split('\n').slice(-LINES);
    const shown = lines.map((line) => `  ${visible(line.slice(0, MAX_LINE_LENGTH))}`);
    return [`The end of ${name}'s log:`, ...shown];
  });
  return logs.map((line) => `\n${line}`).join('');
}
