import { join } from 'node:path';
import { type NodeId, nameLogFile, nodeName } from '../../base/network.ts';
import type { RunFile } from '../../run/records/results.ts';
import { NO_RECORDS, type NodeRecords } from './node-records.ts';
import { readTraffic } from './read-messages.ts';
import { readOutput } from './read-output.ts';
import { readProcesses } from './read-processes.ts';
import { readProgress } from './read-progress.ts';
import { readStatuses } from './read-statuses.ts';
import { measureFile, openNodesFolder } from './run-folder.ts';
import { addStepDowns, addUnknownRoles } from './step-downs.ts';

/** Later than the end of any run, and small enough for exact differences. */
const FAR_NS = 1e15;

/**
 * Reads what the folder of a run shows of its nodes. Missing, cut and damaged files show less, but
 * are no error.
 *
 * @param focusNs if a list is too long for a page, the part around this time is kept
 */
export function readNodeRecords(folder: string, run: RunFile, focusNs: number): NodeRecords {
  const nodes = openNodesFolder(folder, run);
  if (nodes === null) return NO_RECORDS;
  const atNs = focusNs < FAR_NS ? Math.max(focusNs, -FAR_NS) : FAR_NS;
  const { roles, logs } = readProgress(nodes, atNs);
  const { messages, messageIds, answers, sources } = readTraffic(nodes, atNs);
  const output = readOutput(nodes, atNs);
  const statuses = readStatuses(nodes, atNs);
  const shown = addStepDowns(roles, messages.items);
  // A trace has every change of a role.
  const hasTraces = run.config.system.evidence.includes('traces');
  return {
    roles: hasTraces ? shown : addUnknownRoles(shown, messages.items),
    logs: logs.items,
    ...(statuses.length > 0 && { statuses }),
    messages: messages.items,
    messageIds,
    processes: readProcesses(nodes),
    answers,
    output: output.items,
    sources,
    excerpts: {
      ...(logs.span && { logs: logs.span }),
      ...(messages.span && { messages: messages.span }),
      ...(output.span && { output: output.span }),
    },
  };
}

/**
 * The name of a node's log in `<folder>/nodes/`, such as `n0.log`. In the folder of an older
 * version it may be `5.log`. Null if the node printed nothing.
 */
export function findLogName(folder: string, run: RunFile, node: NodeId): string | null {
  const named = nameLogFile(node, nodeName(node, run.config.system.nodeNames));
  const numbered = `${node}.log`;
  const measure = (name: string) => measureFile(join(folder, 'nodes', name));
  const size = measure(numbered);
  if (size === 0) return null;
  // A file of another size is the log of another service, or a copy that was never finished.
  return measure(named) === size ? named : numbered;
}
