import { join } from 'node:path';
import { type NodeId, nameLogFile, nodeName } from '../../base/network.ts';
import type { RunFile } from '../../run/records/results.ts';
import { NO_RECORDS, type NodeMessage, type NodeRecords, type RoleChange } from './node-records.ts';
import { readTraffic } from './read-messages.ts';
import { readOutput } from './read-output.ts';
import { readProcesses } from './read-processes.ts';
import { readProgress } from './read-progress.ts';
import { measureFile, openNodesFolder } from './run-folder.ts';

/** Later than the end of any run, and small enough for exact differences. */
const FAR_NS = 1e15;

/**
 * Reads what the folder of a run shows of its nodes. Missing, cut and damaged files show less, but
 * are no error.
 *
 * @param focusNs if a list is too long for a page, the part around this time is kept
 */
export async function readNodeRecords(
  folder: string,
  run: RunFile,
  focusNs: number,
): Promise<NodeRecords> {
  const nodes = await openNodesFolder(folder, run);
  if (nodes === null) return NO_RECORDS;
  const atNs = focusNs < FAR_NS ? Math.max(focusNs, -FAR_NS) : FAR_NS;
  const { roles, logs } = await readProgress(nodes, atNs);
  const { messages, messageIds, answers, sources } = await readTraffic(nodes, atNs);
  const output = await readOutput(nodes, atNs);
  return {
    roles: addStepDowns(roles, messages.items),
    logs: logs.items,
    messages: messages.items,
    messageIds,
    processes: await readProcesses(nodes),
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
 * A refusal promises nothing, so it is no event of Raft. But a node that sends one with a later term
 * follows in that term, and may show nothing else for a long time.
 */
export function addStepDowns(
  roles: readonly RoleChange[],
  messages: readonly NodeMessage[],
): readonly RoleChange[] {
  const known = new Map<NodeId, RoleChange>();
  const added: RoleChange[] = [];
  let next = 0;
  for (const { atNs, from: node, body } of messages) {
    for (let change = roles[next]; change && change.atNs <= atNs; change = roles[++next]) {
      known.set(change.node, change);
    }
    const own = known.get(node);
    // The answer to a pre-vote may repeat a term that nobody has begun.
    const isTelling =
      own?.role === 'leader' ? !/pre.?vote/i.test(body) : /"success":false/i.test(body);
    if (own === undefined || own.role === null || !isTelling) continue;
    const term = Number(/^[^[]*?"term":(\d+)/i.exec(body)?.[1]);
    if (!(term > own.term)) continue;
    const change = { atNs, node, role: 'follower', term } as const;
    added.push(change);
    known.set(node, change);
  }
  return [...roles, ...added].sort((a, b) => a.atNs - b.atNs);
}

/**
 * The name of a node's log in `<folder>/nodes/`, such as `n0.log`. In the folder of an older version
 * it may be `5.log`. Null if the node printed nothing.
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
