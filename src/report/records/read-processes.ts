import { join } from 'node:path';
import { NODE_FILES, PROCESS_EVENTS } from '../../contract/node-files.ts';
import type { ProcessChange } from './node-records.ts';
import { type NodesFolder, parseObject, readHalves, toRunTime } from './run-folder.ts';

/**
 * When the processes of the nodes started and ended. Of calls that fail in a row, only the first.
 */
export function readProcesses(folder: NodesFolder): readonly ProcessChange[] {
  const changes: ProcessChange[] = [];
  const lasts = new Map<number, ProcessChange['event']>();
  readHalves(join(folder.path, NODE_FILES.processes), (text) => {
    const line = parseObject(text);
    const [atNs, node] = [
      toRunTime(line?.time, folder.traceNs),
      folder.nodesByName.get(line?.node),
    ];
    const event = PROCESS_EVENTS.find((known) => known === line?.event);
    if (atNs === null || node === undefined || event === undefined) return;
    if (event !== 'failed write' || lasts.get(node) !== event) changes.push({ atNs, node, event });
    lasts.set(node, event);
  });
  return changes;
}
