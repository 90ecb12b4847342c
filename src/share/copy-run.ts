import { appendFileSync, existsSync, mkdirSync, readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { readLines } from '../base/read-lines.ts';
import { OLDER_SUFFIX } from '../contract/node-files.ts';
import { parseChoice } from '../contract/store-choice.ts';
import { findLogName } from '../report/records/read-records.ts';
import { parseObject } from '../report/records/run-folder.ts';
import { RUN_FILES } from '../run/records/folder.ts';
import { REPEAT_COMMAND, type ShareEntry } from './contents.ts';
import type { SharedRun } from './origin.ts';
import type { Redactor } from './privacy/redactor.ts';

const RECORD =
  /^((scenario|verdict|words|states|source)\.json|(history|observations|watches)\.jsonl|operations\.mjs|nodes\/(senders\.json|.*\.(log|jsonl)))$/;
const CHUNK_LENGTH = 1_000_000;

/**
 * Copies the records of a run without secrets and local paths.
 *
 * @param target the options that choose the copy of its store
 * @returns what it has left out
 */
export function copyRun(
  out: string,
  { folder, run }: SharedRun,
  target: readonly string[],
  redactor: Redactor,
): readonly ShareEntry[] {
  const leftOut: ShareEntry[] = [];
  // Readers of a run find each log by its node's number, so the copy needs no second name for it.
  const secondNames = run.config.nodes.flatMap((node) => {
    const name = findLogName(folder, run, node);
    return name === null || name === `${node}.log` ? [] : `nodes/${name}`;
  });
  mkdirSync(join(out, RUN_FILES.nodes), { recursive: true });
  for (const prefix of ['', 'nodes/'].filter((part) => existsSync(join(folder, part)))) {
    for (const entry of readdirSync(join(folder, prefix), { withFileTypes: true })) {
      const name = prefix + entry.name;
      if (secondNames.includes(name)) continue;
      const kind = name.replace(OLDER_SUFFIX, '');
      if (entry.isFile() && RECORD.test(kind)) {
        const isJson = /\.jsonl?$/.test(kind);
        copyLines(join(folder, name), join(out, redactor.hide(name)), (line) =>
          isJson ? redactor.cleanJson(line) : redactor.cleanRecord(line),
        );
      } else if (prefix !== '' || name === 'docker') {
        leftOut.push({
          name: `run/${name}`,
          note: 'it may hold secrets, or details of the machine',
        });
      }
    }
  }
  const portable = {
    ...run,
    command: REPEAT_COMMAND,
    target,
    store: parseChoice(target),
    harness: undefined,
  };
  writeFileSync(
    join(out, RUN_FILES.run),
    `${redactor.cleanJson(JSON.stringify(portable, null, 2))}\n`,
  );
  return leftOut;
}

function copyLines(from: string, to: string, clean: (line: string) => string): void {
  let chunk = '';
  let separator = '';
  for (const line of readLines(from, 'keep')) {
    chunk += separator + clean(line);
    separator = '\n';
    if (chunk.length < CHUNK_LENGTH) continue;
    appendFileSync(to, chunk);
    chunk = '';
  }
  // Readers forgive the last line of a killed run only if it has no end.
  const isCut =
    from.endsWith('.jsonl') && parseObject(chunk.slice(chunk.lastIndexOf('\n') + 1)) === null;
  appendFileSync(to, isCut ? chunk : chunk + separator);
}
